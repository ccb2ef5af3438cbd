/**
 * What a page says to the class of its room: by HTTP to the server that it came from, and where there is none, to the tab of this browser that has founded the room.
 */
import { CLASS_CHANNEL } from '../../bridge/classroom'
import type { ChannelWords, ClassCall, ClassReply } from '../../bridge/classroom'

/** Nobody has said so. */
const NOT_FOUND: ClassReply = { status: 404, body: null }

/** Null: not known yet. A page has one or the other as long as it is open. */
let hasServer: boolean | null = null

/** The node of this tab has asked already. */
export function knowServer(has: boolean): void {
  hasServer = has
}

let sayAlone = (): void => undefined
/** Keeps its word once it is known that this page has no server: a class can only be elsewhere, or among the tabs of this browser. */
export const alone = new Promise<void>(resolve => (sayAlone = resolve))

/** @returns with status 404: no class can be here. Rejects when nobody answers in time */
export async function askClass(call: ClassCall, patienceMs: number): Promise<ClassReply> {
  if (hasServer !== false) {
    const answer = await byHttp(call, patienceMs)
    if (hasServer === true || answer.status !== 404) {
      hasServer = true
      return answer
    }
  }
  sayAlone()
  const answer = await byChannel(call, patienceMs)
  hasServer = false
  return answer
}

async function byHttp(call: ClassCall, patienceMs: number): Promise<ClassReply> {
  const url = new URL('api/class', document.baseURI)
  if (call.ask === 'past') {
    url.pathname += '/past'
    url.search = `after=${call.after}`
  }
  if (call.ask === 'board') url.search = `${call.wall ? 'wall&' : ''}since=${call.since}`
  const how = call.ask === 'words' ? { method: 'POST', body: call.text } : {}
  const response = await fetch(url, { ...how, signal: AbortSignal.timeout(patienceMs) })
  // A static host knows no such address, or has its own page for those that it does not know.
  const isOurs = response.headers.get('content-type')?.startsWith('application/json') === true
  if (isOurs) return { status: response.status, body: await response.json() }
  // What stands before a server that has just gone has words of its own for that.
  if (response.status >= 500) throw new Error(response.statusText)
  return NOT_FOUND
}

function byChannel(call: ClassCall, patienceMs: number): Promise<ClassReply> {
  const id = [...crypto.getRandomValues(new Uint32Array(2))].join('-')
  const channel = new BroadcastChannel(CLASS_CHANNEL)
  return new Promise<ClassReply>((resolve, reject) => {
    const timer = setTimeout(() => reject(new Error('no tab answers for the class')), patienceMs)
    channel.onmessage = ({ data }: MessageEvent<ChannelWords>) => {
      if (data.say !== 'answer' || data.id !== id) return
      clearTimeout(timer)
      resolve(data.reply)
    }
    channel.postMessage({ say: 'ask', id, call } satisfies ChannelWords)
  }).finally(() => channel.close())
}

/** Hears when a class of tabs opens, and when its room gives way to a new one. @returns ends it */
export function hearOfTabs(heard: (what: 'open' | 'next') => void): () => void {
  let channel: BroadcastChannel
  try {
    channel = new BroadcastChannel(CLASS_CHANNEL)
  } catch {
    // Firefox refuses channels when cookies are blocked. A class on a server works without one.
    return () => undefined
  }
  channel.onmessage = ({ data }: MessageEvent<ChannelWords>) => {
    if (data.say === 'open' || data.say === 'next') heard(data.say)
  }
  return () => channel.close()
}

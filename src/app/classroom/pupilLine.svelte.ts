/**
 * The line from a student's page to the class of its room: tells who is here and what its node sees, answers, and hands the wishes of the class to the node, which follows them at its
 * network port. While there is no class it asks now and then whether there is one. Where no server is, the tab that founded the room has the class, and its page is no student's.
 */
import type { ClassBoard, ClassCall, ClassNews, ClassReply, PupilWords, SignedWords } from '../../bridge/classroom'
import type { Status } from '../../bridge/views'
import type { ThisTab } from '../state/node/thisTab.svelte'
import { askClass, hearOfTabs, knowServer } from './askClass'

/** In a class what a node sees is told so often, ms: a wall is a second or two behind. */
const TELL_MS = 1000
/** Whether there is a class is asked so seldom, ms: most rooms never have one. */
const LOOK_MS = 5000
/** A node that is just starting cannot sign its first words yet, ms. */
const SOON_MS = 50
/** A server that says nothing for so long, ms, is asked again. */
const ANSWER_MS = 8000

/** A server that is just starting knows nothing yet: it is as if it did not answer. */
async function ask(call: ClassCall): Promise<ClassReply> {
  const reply = await askClass(call, ANSWER_MS)
  if (reply.status >= 500) throw new Error(`status ${reply.status}`)
  return reply
}

/** The class at the door, until its student's page has taken it over. */
interface Met {
  /** Of its room. */
  networkId: string
  /** Its clock is so much ahead, ms. */
  aheadMs: number
  /** By which it knows this page; null: it has not heard of it. */
  token: string | null
}

let met: Met | null = null

export function meet({ board, now }: ClassNews): void {
  met = board && { networkId: board.networkId, aheadMs: now - Date.now(), token: null }
}

/** Says who comes while the node still starts: its key is there a second before it runs, and so its owner is on the wall. Where this fails, the page says it later. */
export async function sayName(tab: ThisTab, name: string): Promise<void> {
  while (tab.phase === 'starting' && met?.token === null) {
    const said = met
    const signed = await tab.early?.classroom({ say: JSON.stringify({ at: Date.now() + said.aheadMs, name }) })
    if (signed?.ok === true && signed.value !== null && 'text' in signed.value) {
      const reply = await ask(wordsOf(signed.value))
      if (reply.status === 200) said.token = (reply.body as ClassNews).token ?? null
      return
    }
    await new Promise(resolve => setTimeout(resolve, SOON_MS))
  }
}

const wordsOf = (body: PupilWords | SignedWords): ClassCall => ({ ask: 'words', text: JSON.stringify(body) })

export class PupilLine {
  board = $state.raw<ClassBoard | null>(null)
  /** Why the last words were not taken. */
  refusal = $state('')
  aheadMs = $state(0)
  follows = $state(true)
  /** The class has answered, and does not any more. */
  isLost = $state(false)
  /** This tab has founded the room: it directs the class, and is none of its students. */
  isHost = $state(false)
  /** What somebody has said, and the server has not heard yet. */
  #unsaid: Partial<PupilWords> = {}
  #token: string | null = null
  #wished = false
  #ended = false
  #isStarting = true
  #since = 0

  readonly #endHearing: () => void

  /** @param onnext the room of this browser's tabs has given way to a new one */
  constructor(
    readonly tab: ThisTab,
    onnext: () => void
  ) {
    this.#endHearing = hearOfTabs(what => {
      if (!tab.ownNetwork) return
      if (what === 'next') onnext()
      else void this.#once()
    })
    void this.#live()
  }

  end(): void {
    this.#ended = true
    this.#endHearing()
  }

  async #live(): Promise<void> {
    while (!this.#ended) {
      await this.#once()
      const pauseMs = this.board !== null ? TELL_MS : this.#isStarting ? SOON_MS : LOOK_MS
      await new Promise(resolve => setTimeout(resolve, pauseMs))
    }
  }

  /** Says something at once: a name, an answer, whether the node takes part. */
  async say(words: Partial<PupilWords>): Promise<void> {
    if (words.follows !== undefined) this.follows = words.follows
    this.#unsaid = { ...this.#unsaid, ...words }
    await this.#once()
  }

  async #once(): Promise<void> {
    const words = this.#unsaid
    this.#unsaid = {}
    try {
      const isHeard = await this.#speak(words)
      this.isLost = false
      if (isHeard) return
    } catch {
      this.isLost = true
    }
    // Whatever was said meanwhile is newer.
    this.#unsaid = { ...words, ...this.#unsaid }
  }

  /** @returns whether the class has heard it, and taken it or said why not */
  async #speak(words: Partial<PupilWords>): Promise<boolean> {
    const { status } = this.tab.view
    if (status === null) return false
    knowServer(this.tab.server?.networkId != null)
    this.isHost = this.tab.ownNetwork && status.room.authority?.mine === true
    if (this.isHost) return this.#direct()
    const token = this.#token ?? (await this.#greet(status))
    if (token === null) return false
    // The worker knows it also while nobody looks at the page.
    const told = await this.tab.ask(api => api.classroom({ tell: 'blocks' }))
    const report = told.ok && told.value !== null && 'blocks' in told.value ? told.value : undefined
    const reply = await ask(wordsOf({ token, since: this.#since, report, ...words }))
    if (reply.status === 200) await this.#take(reply.body as ClassNews)
    else if (reply.status === 400) this.refusal = (reply.body as { message: string }).message
    // The class was started anew, or does not know this page any more: it introduces itself again.
    else if (reply.status === 403) this.#token = null
    else this.#forget()
    return reply.status === 200 || reply.status === 400
  }

  /** The class is at this tab's own node. */
  async #direct(): Promise<boolean> {
    await this.tab.ask(api => api.classroom({ host: true }))
    this.#isStarting = false
    const { body } = await ask({ ask: 'board', since: this.#since, wall: false })
    const { board, now } = body as ClassNews
    this.aheadMs = now - Date.now()
    if (board !== null) {
      this.board = board
      this.#since = board.serial
    }
    return true
  }

  /** @returns null: there is no class of this room */
  async #greet({ name, networkId }: Status): Promise<string | null> {
    if (met === null) {
      const { body, status } = await ask({ ask: 'board', since: 0, wall: false })
      if (status === 200) meet(body as ClassNews)
    }
    const seen = met
    // It may be another one by the next time.
    met = null
    this.#isStarting = false
    if (seen?.networkId !== networkId) return this.#forget()
    if (seen.token !== null) return (this.#token = seen.token)
    const signed = await this.tab.ask(api => api.classroom({ say: JSON.stringify({ at: Date.now() + seen.aheadMs, name }) }))
    this.#isStarting = !signed.ok
    if (!signed.ok || signed.value === null || 'blocks' in signed.value) return null
    const reply = await ask(wordsOf(signed.value))
    if (reply.status !== 200) return this.#forget()
    const news = reply.body as ClassNews
    this.#token = news.token ?? null
    await this.#take(news)
    return this.#token
  }

  #forget(): null {
    this.#token = this.board = null
    this.#since = 0
    return null
  }

  async #take({ board, now, wish }: ClassNews): Promise<void> {
    this.refusal = ''
    this.aheadMs = now - Date.now()
    if (board !== null) {
      if (board.experiment?.since !== this.board?.experiment?.since) this.follows = true
      this.board = board
      this.#since = board.serial
    }
    const follow = this.follows ? wish : null
    if (follow === null && !this.#wished) return
    this.#wished = follow !== null
    const servers = this.tab.ownNetwork ? null : (this.tab.server?.relays ?? []).map(relay => relay.split('/p2p/')[1] ?? '')
    await this.tab.ask(api => api.classroom({ follow, servers }))
  }
}

/**
 * The class client of a student's page. It reports the student's presence, answers and chain, and
 * passes the class's network commands to the node, which applies them at its network port. While
 * there is no class, it polls slowly for one.
 *
 * Without a server, the tab that founded the room hosts the class and is not a student.
 */
import type { ClassBoard, ClassCall, ClassNews, ClassReply, PupilWords, SignedWords } from '../../bridge/classroom'
import type { Status } from '../../bridge/views'
import type { ThisTab } from '../state/node/thisTab.svelte'
import { askClass, hearOfTabs, knowServer } from './askClass'

/** How often the node's state is reported during a class. The projector lags by a second or two. */
const TELL_MS = 1000
/**
 * How often to check whether a class has started. The interval is long because most rooms never
 * have one.
 */
const LOOK_MS = 5000
/** The retry delay while the node is starting and cannot sign its first message yet. */
const SOON_MS = 50
/** A request that gets no reply within this time is retried. */
const ANSWER_MS = 8000

/**
 * Sends a request. A server that is still starting returns a 5xx status, which is treated as no
 * reply.
 */
async function ask(call: ClassCall): Promise<ClassReply> {
  const reply = await askClass(call, ANSWER_MS)
  if (reply.status >= 500) throw new Error(`the class server responded with status ${reply.status}`)
  return reply
}

/** A class that the join form has found and that `StudentClient` has not yet taken over. */
interface Met {
  /** The network id of the class's room. */
  networkId: string
  /** How far the class's clock is ahead of this device's clock. */
  aheadMs: number
  /**
   * The token that identifies this page to the class, or null if the page has not registered yet.
   */
  token: string | null
}

let met: Met | null = null

export function meet({ board, now }: ClassNews): void {
  met = board && { networkId: board.networkId, aheadMs: now - Date.now(), token: null }
}

/**
 * Registers the student while the node is still starting. The key is available about a second
 * before the node runs, so the name appears on the projector sooner. If this fails, `StudentClient`
 * registers the student later.
 */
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
  /** Why the class rejected the last message, or empty if it was accepted. */
  refusal = $state('')
  aheadMs = $state(0)
  follows = $state(true)
  /** Whether the last request to the class failed. */
  isLost = $state(false)
  /** Whether this tab founded the room, in which case it hosts the class and is not a student. */
  isHost = $state(false)
  /** The student's input that has not reached the class yet. */
  #unsaid: Partial<PupilWords> = {}
  #token: string | null = null
  #wished = false
  #ended = false
  #isStarting = true
  #since = 0

  readonly #endHearing: () => void

  /** @param onnext called when a new room replaces this browser-only room */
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

  /** Immediately sends a name, an answer or whether the node takes part in the experiment. */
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
    // Queue the message again. Input that arrived in the meantime is newer and takes precedence.
    this.#unsaid = { ...words, ...this.#unsaid }
  }

  /** @returns whether the class received the message and either accepted or rejected it */
  async #speak(words: Partial<PupilWords>): Promise<boolean> {
    const { status } = this.tab.view
    if (status === null) return false
    knowServer(this.tab.server?.networkId != null)
    this.isHost = this.tab.ownNetwork && status.room.authority?.mine === true
    if (this.isHost) return this.#direct()
    const token = this.#token ?? (await this.#greet(status))
    if (token === null) return false
    // Ask the worker, whose view of the chain stays current even while the page is hidden.
    const told = await this.tab.ask(api => api.classroom({ tell: 'blocks' }))
    const report = told.ok && told.value !== null && 'blocks' in told.value ? told.value : undefined
    const reply = await ask(wordsOf({ token, since: this.#since, report, ...words }))
    if (reply.status === 200) await this.#take(reply.body as ClassNews)
    else if (reply.status === 400) this.refusal = (reply.body as { message: string }).message
    // The class has restarted or no longer knows this token, so the page must register again.
    else if (reply.status === 403) this.#token = null
    else this.#forget()
    return reply.status === 200 || reply.status === 400
  }

  /** Polls the class that this tab's own node hosts. */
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

  /**
   * Registers with the class.
   * @returns the token, or null if this room has no class or registration failed
   */
  async #greet({ name, networkId }: Status): Promise<string | null> {
    if (met === null) {
      const { body, status } = await ask({ ask: 'board', since: 0, wall: false })
      if (status === 200) meet(body as ClassNews)
    }
    const seen = met
    // Use the discovered class only once, because a different one may be running at the next
    // attempt.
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

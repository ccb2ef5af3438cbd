/**
 * Connects a student's page to the class. It reports the student's presence, answers and chain. It
 * also passes the teacher's network commands to the node. While there is no class, it polls slowly
 * for one. Without a server, the tab that founded the room hosts the class and is not a student.
 */
import type {
  ClassBoard,
  ClassCall,
  ClassUpdate,
  ClassReply,
  ClassScore,
  StudentMessage,
  SignedPayload
} from '#shared/classroom/classroom'
import type { Status } from '#shared/views/status'
import type { TabNode } from '#app/session/node/tabNode.svelte.js'
import { studentLink } from '../../apps/studentLink'
import { isAway, wasJustAway } from './recentAbsence'
import { reportedBlock } from '../../room/connection/serverLink.svelte'
import { askClass, onTabClassEvent, setHasServer } from '../classTransport'
import { classNameOf, rememberClassName } from '../joining/className'
import { getPlaceClaim, setPlaceClaim } from '../joining/placeClaim'
import { displayNameOf } from '#app/session/displayName'

/** How often the node's state is reported during a class. The projector lags by a second or two. */
const REPORT_INTERVAL_MS = 1000
/** The interval for a student without a vote in a large class, which halves the host's requests. */
const HALL_REPORT_INTERVAL_MS = 2000
/**
 * How often to check whether a class has started. The interval is long because most rooms never
 * have one.
 */
const DISCOVERY_INTERVAL_MS = 5000
/** The retry delay while the node is starting and cannot sign its first message yet. */
const STARTUP_RETRY_MS = 50
/** A request that gets no reply within this time is retried. */
const REQUEST_TIMEOUT_MS = 8000
/** The retry needs a new connection, which with TLS takes 9 to 12 s on slow Wi-Fi. */
const RETRY_TIMEOUT_MS = 15_000

let hasTimedOut = false

/**
 * Sends a request. A server that is still starting returns a 5xx status, which is treated as no
 * reply.
 */
async function request(call: ClassCall): Promise<ClassReply> {
  const reply = await askClass(call, hasTimedOut ? RETRY_TIMEOUT_MS : REQUEST_TIMEOUT_MS).catch((error: unknown) => {
    hasTimedOut = (error as Error).name === 'TimeoutError'
    throw error
  })
  hasTimedOut = false
  if (reply.status >= 500) throw new Error(`the class server responded with status ${reply.status}`)
  return reply
}

/** A class that the join form has found and that `StudentClient` has not yet taken over. */
interface DiscoveredClass {
  /** The network id of the class's room. */
  networkId: string
  /** How far the class's clock is ahead of this device's clock. */
  aheadMs: number
  /**
   * The token that identifies this page to the class, or null if the page has not registered yet.
   */
  token: string | null
}

let discovered: DiscoveredClass | null = null

const greetingText = (name: string, aheadMs: number): string =>
  JSON.stringify({ at: Date.now() + aheadMs, name, ...getPlaceClaim() })

/** Sends a signed greeting. A claim is made only once, so that the teacher can undo it. */
async function greet(greeting: SignedPayload): Promise<ClassReply> {
  const reply = await request(toClassCall(greeting))
  if (reply.status === 200 || (reply.body as Rejection | null)?.code === 'return-refused') setPlaceClaim({})
  return reply
}

export function rememberDiscoveredClass({ board, now }: ClassUpdate): void {
  discovered = board && { networkId: board.networkId, aheadMs: now - Date.now(), token: null }
}

/**
 * Registers the student while the node is still starting. The key is available about a second
 * before the node runs, so the name appears on the projector sooner. If this fails, `StudentClient`
 * registers the student later.
 */
export async function announceName(tab: TabNode, name: string): Promise<void> {
  while (tab.phase === 'starting' && discovered?.token === null) {
    const joining = discovered
    const signed = await tab.startingApi?.classroom({ say: greetingText(name, joining.aheadMs) })
    if (signed?.ok === true && signed.value !== null && 'text' in signed.value) {
      const reply = await greet(signed.value)
      if (reply.status === 200) joining.token = (reply.body as ClassUpdate).token ?? null
      return
    }
    await new Promise(resolve => setTimeout(resolve, STARTUP_RETRY_MS))
  }
}

const toClassCall = (body: StudentMessage | SignedPayload): ClassCall => ({
  ask: 'message',
  text: JSON.stringify({ ...body, brief: true })
})

/** Why the class rejected a student's input. */
interface Rejection {
  code: string
  message: string
}

/** The codes with which a class refuses a page that may be admitted later. */
const REFUSAL_CODES = [
  'class-full',
  'class-closed',
  'place-in-use',
  'place-removed',
  'return-waiting',
  'return-refused'
]

export class StudentClient {
  board = $state.raw<ClassBoard | null>(null)
  /** Why the class does not admit this page, or null. */
  refusal = $state.raw<Rejection | null>(null)
  /** The student's score over all of their devices, once the class has ended. */
  score = $state.raw<ClassScore>({ right: 0, all: 0 })
  /** The student's answer to the current question, as the class has recorded it. */
  answer = $state.raw<ClassUpdate['answer']>()
  ownReturn = $state<ClassUpdate['ownReturn']>()
  otherDevice = $state.raw<ClassUpdate['otherDevice']>()
  ownEntry = $state.raw<ClassUpdate['ownEntry']>()
  aheadMs = $state(0)
  follows = $state(true)
  /** When the first of the requests was sent that have failed in a row, or null if none has. */
  lostSince = $state<number | null>(null)
  /** Whether this tab founded the room, in which case it hosts the class and is not a student. */
  isHost = $state(false)
  /** Whether the page has learned if there is a class, or has failed to. */
  hasAsked = $state(false)
  /** The student's latest tap on an answer, which the class may not have yet. */
  tapped = $state.raw<ClassUpdate['answer']>()
  /** The student's input that the class has not confirmed. Each request carries it, so no older input comes last. */
  #unsent: Partial<StudentMessage> = {}
  #token: string | null = null
  #hasActiveCommand = false
  /** False after a reload, until the student or the class has said whether the node takes part. */
  #knowsParticipation = false
  #isStopped = false
  #isStarting = true
  #since = 0

  readonly #unsubscribe: () => void

  /** @param onnext called when a new room replaces this browser-only room */
  constructor(
    readonly tab: TabNode,
    onnext: () => void
  ) {
    this.#unsubscribe = onTabClassEvent(event => {
      if (!tab.ownNetwork) return
      if (event === 'next') onnext()
      else void this.#sync()
    })
    studentLink.token = () => this.#token
    void this.#poll()
  }

  stop(): void {
    this.#isStopped = true
    this.#unsubscribe()
  }

  async #poll(): Promise<void> {
    while (!this.#isStopped) {
      await this.#sync()
      this.hasAsked ||= this.board !== null || this.lostSince !== null || !this.#isStarting
      await new Promise(resolve => setTimeout(resolve, this.#pauseMs))
    }
  }

  get #pauseMs(): number {
    const { board } = this
    if (this.refusal?.code === 'return-waiting') return HALL_REPORT_INTERVAL_MS
    if (board === null) return this.#isStarting ? STARTUP_RETRY_MS : DISCOVERY_INTERVAL_MS
    const own = board.pupils.find(({ publicKey }) => publicKey === this.tab.view.status?.publicKey)
    const isInCrowd = board.excerpt !== undefined && own?.votes !== true && own?.votesSoon !== true
    return isInCrowd ? HALL_REPORT_INTERVAL_MS : REPORT_INTERVAL_MS
  }

  /**
   * Immediately sends the student's input to the class. The input is a name, an answer to a
   * question, or whether the node takes part in the experiment.
   * @returns the rejection, or null if the input was accepted or is queued for another attempt
   */
  async send(message: Partial<StudentMessage>): Promise<Rejection | null> {
    if (message.follows !== undefined) [this.follows, this.#knowsParticipation] = [message.follows, true]
    this.tapped = message.answer ?? this.tapped
    this.#unsent = { ...this.#unsent, ...message }
    return this.#sync()
  }

  /** Asks a class that has refused this page for the place of the student with its name. */
  async askForPlace(): Promise<void> {
    setPlaceClaim({ isReturning: true })
    await this.#sync()
  }

  /** Lets the next key of this tab take over the place. */
  passPlaceOn(): void {
    rememberClassName(this.#name)
    setPlaceClaim({ isReturning: true, formerToken: this.#token ?? undefined })
    this.#token = null
  }

  /** A student who has typed no name for a class has the agent's. */
  get #name(): string {
    const { name = '', publicKey } = this.tab.view.status ?? {}
    return classNameOf(publicKey) ?? displayNameOf(name)
  }

  async #sync(): Promise<Rejection | null> {
    const sentAt = Date.now()
    const message = this.#unsent
    try {
      const result = await this.#exchange(message)
      this.lostSince = null
      if (result === false) return null
      const newer = Object.entries(this.#unsent).filter(([field, value]) => value !== Reflect.get(message, field))
      this.#unsent = { ...Object.fromEntries(newer), ...(this.isAnswerOnItsWay && { answer: this.tapped }) }
      return result === true ? null : result
    } catch {
      this.lostSince ??= sentAt
      return null
    }
  }

  /** Whether the class still takes answers and has another than the latest tap, as it can if a request was delayed. */
  get isAnswerOnItsWay(): boolean {
    const { answer, board, tapped } = this
    if (tapped === undefined || board?.question?.id !== tapped.question) return false
    const isOpen = board.question.counts === null && board.experiment === null && board.outcome === null
    return isOpen && (answer?.question !== tapped.question || answer.option !== tapped.option)
  }

  /** @returns the rejection if the class sent one, otherwise whether it received the message */
  async #exchange(message: Partial<StudentMessage>): Promise<Rejection | boolean> {
    const { status } = this.tab.view
    if (status === null) return false
    setHasServer(this.tab.server?.networkId != null)
    this.isHost = this.tab.ownNetwork && status.room.authority?.mine === true
    if (this.isHost) return this.#pollAsHost()
    const token = this.#token ?? (await this.#register(status))
    if (token === null) return false
    // Ask the worker, whose view of the chain stays current even while the page is hidden.
    const result = await this.tab.ask(api => api.classroom({ tell: 'blocks' }))
    const report = result.ok && result.value !== null && 'blocks' in result.value ? result.value : undefined
    const pendingActions = this.board?.app && studentLink.pendingActions(this.board.app.launch)
    const reply = await request(
      toClassCall(
        studentLink.addActions(this.board, {
          token,
          since: this.#since,
          report,
          pendingActions,
          appError: studentLink.firstError?.launch === this.board?.app?.launch ? studentLink.firstError : undefined,
          blocked: reportedBlock(),
          wasAway: wasJustAway(),
          isAway: isAway(),
          ...message
        })
      )
    )
    if (reply.status === 200) await this.#applyUpdate(reply.body as ClassUpdate)
    else if (reply.status === 400) return reply.body as Rejection
    // The class has restarted or no longer knows this token, so the page must register again.
    else if (reply.status === 403) this.#token = null
    else this.#reset()
    return reply.status === 200
  }

  /** Polls the class that this tab's own node hosts. */
  async #pollAsHost(): Promise<boolean> {
    await this.tab.ask(api => api.classroom({ host: true }))
    this.#isStarting = false
    const { body } = await request({ ask: 'board', since: this.#since, isProjector: false })
    const { board, now } = body as ClassUpdate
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
  async #register({ networkId }: Status): Promise<string | null> {
    if (discovered === null) {
      const { body, status } = await request({ ask: 'board', since: 0, isProjector: false, brief: true })
      if (status === 200) rememberDiscoveredClass(body as ClassUpdate)
    }
    const target = discovered
    // Use the discovered class only once, because a different one may be running at the next
    // attempt.
    discovered = null
    this.#isStarting = false
    if (target?.networkId !== networkId) return this.#reset()
    if (target.token !== null) return (this.#token = target.token)
    const say = greetingText(this.#name, target.aheadMs)
    const signed = await this.tab.ask(api => api.classroom({ say }))
    this.#isStarting = !signed.ok
    if (!signed.ok || signed.value === null || 'blocks' in signed.value) return null
    const reply = await greet(signed.value)
    if (reply.status !== 200) {
      const rejection = reply.body as Rejection | null
      // The teacher's refusal stays on the screen, although the class then only says that it is closed.
      if (this.refusal?.code === 'return-refused' && rejection?.code.startsWith('class-') === true) return null
      return this.#reset(REFUSAL_CODES.includes(rejection?.code ?? '') ? rejection : null)
    }
    this.refusal = null
    const update = reply.body as ClassUpdate
    this.#token = update.token ?? null
    await this.#applyUpdate(update)
    return this.#token
  }

  #reset(refusal: Rejection | null = null): null {
    this.refusal = refusal
    this.#token = this.board = null
    this.#since = 0
    return null
  }

  async #applyUpdate(update: ClassUpdate): Promise<void> {
    const { answer, board, follows, now, score, signedCommand: command } = update
    this.ownReturn = update.ownReturn
    this.otherDevice = update.otherDevice
    if (update.lacksName === true) this.#unsent = { name: this.#name, ...this.#unsent }
    if (score !== undefined) this.score = score
    // A reply with `follows` has the recorded answer, if any. One that a restart has lost is then sent again.
    if (follows !== undefined) [this.answer, this.ownEntry] = [answer, update.ownEntry]
    this.aheadMs = now - Date.now()
    if (board !== null) {
      if (board.experiment?.since !== this.board?.experiment?.since) this.follows = true
      this.board = board
      this.#since = board.serial
    }
    if (follows !== undefined && !this.#knowsParticipation) [this.follows, this.#knowsParticipation] = [follows, true]
    const follow = this.follows ? command : null
    if (follow === null && !this.#hasActiveCommand) return
    this.#hasActiveCommand = follow !== null
    const servers = this.tab.ownNetwork
      ? null
      : (this.tab.server?.relays ?? []).map(relay => relay.split('/p2p/')[1] ?? '')
    await this.tab.ask(api => api.classroom({ follow, servers }))
  }
}

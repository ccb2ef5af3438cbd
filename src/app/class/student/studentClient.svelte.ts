/**
 * Connects a student's page to the class. It reports the student's presence, answers and chain. It
 * also passes the teacher's network commands to the node. While there is no class, it polls slowly
 * for one. Without a server, the tab that founded the room hosts the class and is not a student.
 */
import { NOT_STORED_STATUS } from '#shared/classroom/classCall'
import type { ClassBoard, ClassReply, ClassScore, ClassUpdate, StudentCommand } from '#shared/classroom/classroom'
import type { Status } from '#shared/views/status'
import { displayNameOf } from '#app/session/displayName'
import type { TabNode } from '#app/session/node/tabNode.svelte.js'
import { studentLink } from '../../apps/studentLink.ts'
import { reportedBlock } from '../../room/connection/serverLink.svelte.ts'
import { onTabClassEvent, setHasServer } from '../classTransport.ts'
import { admission } from '../joining/admission.svelte.ts'
import { classNameOf, rememberClassName } from '../joining/className.ts'
import { STARTUP_RETRY_MS, takeEarlyToken } from '../joining/earlyGreeting.ts'
import { greetClass, signatureIn } from '../joining/greeting.ts'
import { setPlaceClaim } from '../joining/placeClaim.ts'
import { isAway, wasJustAway } from './recentAbsence.ts'
import { rejectionOf, request } from './studentRequest.ts'
import type { Rejection } from './studentRequest.ts'

/** How often the node's state is reported during a class. The projector lags by a second or two. */
const REPORT_INTERVAL_MS = 1000
/** The interval for a student without a vote in a large class, which halves the host's requests. */
const HALL_REPORT_INTERVAL_MS = 2000
/**
 * How often to check whether a class has started. The interval is long because most rooms never
 * have one.
 */
const DISCOVERY_INTERVAL_MS = 5000

/** The codes with which a class refuses a page that may be admitted later. */
const REFUSAL_CODES = [
  'class-full',
  'class-closed',
  'code-rationed',
  'not-stored',
  'place-in-use',
  'place-removed',
  'return-waiting',
  'return-refused'
]
/** The codes with which it refuses a page until its user enters the class's code. */
const OUTSIDE_CODES = ['needs-code', 'wrong-code']

type Answer = Extract<StudentCommand, { kind: 'answer' }>

export class StudentClient {
  readonly tab: TabNode
  board = $state.raw<ClassBoard | null>(null)
  /** The public board of a lesson for which this page lacks the code or a name. */
  lessonOutside = $state.raw<ClassBoard | null>(null)
  /** Why the class does not admit this page although it has both, or null. */
  refusal = $state.raw<Rejection | null>(null)
  /** The student's score over all of their devices, once the class has ended. */
  score = $state.raw<ClassScore>({ right: 0, all: 0 })
  /** The student's answer to the current question, as the class has stored it. */
  answer = $state.raw<ClassUpdate['answer']>()
  /** The student's latest tap on an answer. It is sent for as long as `answer` differs. */
  tapped = $state.raw<Answer>()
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
  /** The latest command of each other kind, until the class has replied to it. */
  #unconfirmed = $state.raw<StudentCommand[]>([])
  /** Whether the host has failed to store the last command. */
  #hasWriteFailed = $state(false)
  #token: string | null = null
  /** The attempt to get a token that is under way. A second greeting would end the first one's session. */
  #registering: Promise<string | null> | null = null
  #hasActiveCommand = false
  /** False after a reload, until the student or the class has said whether the node takes part. */
  #knowsParticipation = false
  #isStopped = false
  #isStarting = true
  /** Whether the host has left for a new room, and has not arrived there yet. */
  #awaitsHost = false
  /** Cuts short the long pause of a page that was outside the class. */
  #endPause = (): void => undefined

  readonly #readToken = (): string | null => this.#token
  readonly #unsubscribe: () => void

  /** @param onnext called when a new room replaces this browser-only room */
  constructor(tab: TabNode, onnext: () => void) {
    this.tab = tab
    this.#unsubscribe = onTabClassEvent(event => {
      if (!tab.ownNetwork) return
      if (event === 'open') void this.sync()
      else if (this.#isTimeToMove(event)) onnext()
    })
    studentLink.token = this.#readToken
    void this.#poll()
  }

  /** The first tab to enter a new room becomes its founder, so the students follow once the host is there. */
  #isTimeToMove(event: 'next' | 'hosting'): boolean {
    if (this.isHost) return event === 'next'
    const wasWaiting = this.#awaitsHost
    this.#awaitsHost = event === 'next'
    return wasWaiting && event === 'hosting'
  }

  stop(): void {
    this.#isStopped = true
    if (studentLink.token === this.#readToken) studentLink.token = () => null
    this.#unsubscribe()
  }

  async #poll(): Promise<void> {
    while (!this.#isStopped) {
      await this.sync()
      this.hasAsked ||= this.board !== null || this.lostSince !== null || !this.#isStarting
      await new Promise<void>(resolve => {
        this.#endPause = resolve
        setTimeout(resolve, this.#pauseMs)
      })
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
   * Sends the student's input at once, and again with each report until the class has stored it.
   * @returns the rejection, or null if the input was accepted or is queued for another attempt
   */
  async send(command: StudentCommand): Promise<Rejection | null> {
    if (command.kind === 'follow') [this.follows, this.#knowsParticipation] = [command.follows, true]
    if (command.kind === 'answer') this.tapped = command
    else this.#unconfirmed = [...this.#unconfirmed.filter(({ kind }) => kind !== command.kind), command]
    const reply = await this.#attempt(command)
    return reply?.status === 400 ? rejectionOf(reply) : null
  }

  /** Sends what the class does not have yet, and brings the board up to date. */
  async sync(): Promise<void> {
    const due = [...(this.isAnswerOnItsWay ? [this.tapped!] : []), ...this.#unconfirmed]
    let hasBoard = false
    for (const command of due) {
      // The student may have changed their mind while an earlier command was on its way.
      if (command !== this.tapped && !this.#unconfirmed.includes(command)) continue
      const reply = await this.#attempt(command)
      if (reply === null) return
      hasBoard ||= reply.status === 200
    }
    if (!hasBoard) await this.#attempt()
  }

  /** Asks a class that has refused this page for the place of the student with its name. */
  async askForPlace(): Promise<void> {
    setPlaceClaim({ isReturning: true })
    await this.sync()
  }

  /** Lets the next key of this tab take over the place. */
  passPlaceOn(): void {
    rememberClassName(this.#name)
    setPlaceClaim({ isReturning: true, formerToken: this.#token ?? undefined })
    this.#token = null
  }

  /** Whether the class still takes answers and has another than the latest tap, as it can if a request was delayed. */
  get isAnswerOnItsWay(): boolean {
    const { board } = this
    const isOpen = board?.question?.counts === null && board.experiment === null && board.outcome === null
    return isOpen && this.#isTapUnconfirmed
  }

  /** Whether the host has received an input that it could not store, and so would lose in a restart. */
  get hasUnstoredInput(): boolean {
    return this.#hasWriteFailed && (this.#isTapUnconfirmed || this.#unconfirmed.length > 0)
  }

  get #isTapUnconfirmed(): boolean {
    const { answer, board, tapped } = this
    if (tapped === undefined || board?.question?.id !== tapped.question) return false
    return answer?.question !== tapped.question || answer.option !== tapped.option
  }

  /** A student who has typed no name for a class has the agent's. */
  get #name(): string {
    const { name = '', publicKey } = this.tab.view.status ?? {}
    return classNameOf(publicKey) ?? displayNameOf(name)
  }

  /** @returns null if the message was not sent or got no reply */
  async #attempt(command?: StudentCommand): Promise<ClassReply | null> {
    const sentAt = Date.now()
    try {
      const reply = await this.#exchange(command)
      this.lostSince = null
      return reply
    } catch {
      this.lostSince ??= sentAt
      return null
    }
  }

  async #exchange(command: StudentCommand | undefined): Promise<ClassReply | null> {
    const { status } = this.tab.view
    if (status === null || this.#isStopped) return null
    setHasServer(this.tab.server?.networkId != null)
    this.isHost = this.tab.ownNetwork && status.room.authority?.mine === true
    if (this.isHost) return this.#pollAsHost()
    const token =
      this.#token ?? (await (this.#registering ??= this.#register(status).finally(() => (this.#registering = null))))
    if (token === null) return null
    const reply = await this.#report(token, command)
    const isSettled = reply.status === 200 || reply.status === 400
    if (command !== undefined) this.#hasWriteFailed = reply.status === NOT_STORED_STATUS
    if (isSettled) this.#unconfirmed = this.#unconfirmed.filter(each => each !== command)
    if (reply.status === 200) await this.#applyUpdate(reply.body as ClassUpdate)
    else if (reply.status === 403) {
      // The class has restarted or begun another lesson, so the page must greet again.
      if (this.#token === token) this.#token = null
      return null
    } else if (!isSettled && reply.status !== NOT_STORED_STATUS) return this.#reset()
    return reply
  }

  async #report(token: string, command: StudentCommand | undefined): Promise<ClassReply> {
    // Ask the worker, whose view of the chain stays current even while the page is hidden.
    const result = await this.tab.ask(api => api.classroom({ tell: 'blocks' }))
    const { board } = this
    const message = studentLink.addActions(board, {
      token,
      since: board?.serial ?? 0,
      brief: true,
      report: result.ok && result.value !== null && 'blocks' in result.value ? result.value : undefined,
      pendingActions: board?.app && studentLink.pendingActions(board.app.launch),
      appError: studentLink.firstError?.launch === board?.app?.launch ? studentLink.firstError : undefined,
      blocked: reportedBlock(),
      wasAway: wasJustAway(),
      isAway: isAway(),
      do: command
    })
    return request({ kind: 'student', ...message })
  }

  /** Polls the class that this tab's own node hosts. */
  async #pollAsHost(): Promise<null> {
    await this.tab.ask(api => api.classroom({ host: true }))
    this.#isStarting = false
    const { body } = await request({ kind: 'board', since: this.board?.serial ?? 0 })
    const { board, now } = body as ClassUpdate
    this.aheadMs = now - Date.now()
    this.board = board ?? this.board
    return null
  }

  /** @returns the token, or null if this room has no lesson or it has not admitted the page */
  async #register({ networkId, publicKey }: Status): Promise<string | null> {
    this.#token = takeEarlyToken(networkId)
    if (this.#token !== null) return this.#token
    const code = admission.uncheckedCode
    const found = await request({ kind: 'arrival', code })
    const { arrival, board, now } = (found.status === 200 ? found.body : {}) as Partial<ClassUpdate>
    admission.record(code, arrival)
    this.#isStarting = false
    if (board?.networkId !== networkId) return this.#reset()

    const sign = async (say: string) => signatureIn(await this.tab.ask(api => api.classroom({ say })))
    const reply = await greetClass({ networkId, aheadMs: now! - Date.now(), name: () => this.#name, sign }, publicKey)
    this.#isStarting = reply === null
    if (reply === null) return null
    if (reply.status !== 200) return this.#stayOut(rejectionOf(reply), board)
    const update = reply.body as ClassUpdate
    this.refusal = this.lessonOutside = null
    this.#token = update.token ?? null
    await this.#applyUpdate(update)
    this.#endPause()
    return this.#token
  }

  #stayOut(rejection: Rejection | null, board: ClassBoard): null {
    const code = rejection?.code ?? ''
    // The teacher's refusal stays on the screen, although the class then only says that it is closed.
    if (this.refusal?.code === 'return-refused' && code.startsWith('class-')) return null
    this.#reset()
    if (REFUSAL_CODES.includes(code)) this.refusal = rejection
    if (!OUTSIDE_CODES.includes(code)) return null
    this.lessonOutside = board
    // The page may enter again as another student.
    this.tapped = this.answer = undefined
    this.#unconfirmed = []
    return null
  }

  #reset(): null {
    this.#token = this.board = this.lessonOutside = this.refusal = null
    return null
  }

  async #applyUpdate(update: ClassUpdate): Promise<void> {
    const { answer, board, follows, now, score, signedCommand: command } = update
    this.ownReturn = update.ownReturn
    this.otherDevice = update.otherDevice
    if (update.lacksName === true && !this.#unconfirmed.some(({ kind }) => kind === 'name'))
      this.#unconfirmed = [...this.#unconfirmed, { kind: 'name', name: this.#name }]
    if (score !== undefined) this.score = score
    // A reply with `follows` has the stored answer, if any. One that a restart has lost is then sent again.
    if (follows !== undefined) [this.answer, this.ownEntry] = [answer, update.ownEntry]
    this.aheadMs = now - Date.now()
    if (board !== null) {
      if (board.experiment?.since !== this.board?.experiment?.since) this.follows = true
      this.board = board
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

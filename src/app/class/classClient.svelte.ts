/**
 * Connects the projector view and the teacher's screen to the class. It polls for the class's
 * shared state (the board) and sends the teacher's commands.
 */
import type { ClassAddress } from '#shared/classroom/classAddress'
import type {
  ClassBoard,
  ClassCall,
  ClassResults,
  ClassUpdate,
  OwnQuestion,
  PreparedList,
  ReturnRequest,
  TeacherCommand
} from '#shared/classroom/classroom'
import type { TeacherMessage } from '#shared/classroom/classRequests'
import type { ClassInvitation, GroupView, TermResults } from '#shared/classroom/group'
import { declaredServer } from '../session/declaredServer.ts'
import { newRequestId, repeatWhileLost } from '../session/repeatRequest.ts'
import { askClass } from './classTransport.ts'

/**
 * How often the class state is polled. The interval is short because students expect to appear on
 * the projector as soon as they join.
 */
const POLL_INTERVAL_MS = 250
/**
 * The delay before the next poll after an error. It is longer than the poll interval to avoid
 * flooding a server that is restarting.
 */
const RETRY_MS = 2000
const REQUEST_TIMEOUT_MS = 10_000
/** This many of the longest questions, in any script, fit into one request to the class. */
const QUESTIONS_PER_REQUEST = 5
/** If a question is longer than this, each takes a request of its own. */
const SHORT_QUESTION_BYTES = 3000

/** Sends one of the teacher's commands, and resolves to whether the class accepted it. */
export type SendCommand = (command: TeacherCommand) => Promise<boolean>

/** The part of a teacher's message that a poll lacks. */
type Order = Pick<TeacherMessage, 'do' | 'requestId' | 'sequence'>

/** Keeps the object that the screens already have if its contents are the same, so that they are not drawn again. */
const keepIfEqual = <T>(current: T, next: T): T => (JSON.stringify(next) === JSON.stringify(current) ? current : next)

export class ClassClient {
  readonly secret: string | null
  board = $state.raw<ClassBoard | null>(null)
  /** The address at which students join, or null if the class has no server. */
  advertised = $state.raw<ClassAddress | null>(null)
  /** The class's code, or null if the class has no server or this page may not show it. */
  invitation = $state.raw<ClassInvitation | null>(null)
  /** The group's students and this lesson's questions. Only the teacher is told. */
  group = $state.raw<GroupView | null>(null)
  /**
   * The current connection error:
   * - `server`: no class server responds.
   * - `lost`: the server has stopped responding.
   * - `teacher`: the teacher's secret is wrong.
   * - `refused`: the server does not serve the class to this page, for the reason in `refusal`.
   */
  error = $state<'server' | 'lost' | 'teacher' | 'refused' | null>(null)
  refusal = $state('')
  /** Why the host cannot save the class, or empty if it can. Only the teacher is told. */
  saveFailure = $state('')
  /** Whether the room has backing. Only the teacher is told. */
  hasBacking = $state(false)
  lacksAnchor = $state(false)
  appErrors = $state.raw<ClassUpdate['appErrors']>()
  /** The prepared questions, or null on the projector and with a host that keeps none. */
  prepared = $state.raw<PreparedList | null>(null)
  past = $state.raw<ClassUpdate['past']>()
  returns = $state.raw<readonly ReturnRequest[]>([])
  /** Whether the host has replied that no class is open. */
  isOnBreak = $state(false)
  /** How far the class's clock is ahead of this device's clock. */
  aheadMs = $state(0)
  #isStopped = false
  readonly #screen = newRequestId()
  #commands = 0
  #commandReplies = 0
  /** The latest command, until the class responds to anything. The screen cannot show yet whether it has arrived. */
  #unconfirmed: { json: string; requestId: string } | null = null

  /** The key with which a projector view sees typed names. A server tells the teacher, whose link hands it on. */
  projectorKey = $state('')

  /** @param secret the secret from the teacher's address, or null for the projector view */
  constructor(secret: string | null, projectorKey = '') {
    this.secret = secret
    this.projectorKey = projectorKey
    void this.#poll()
  }

  stop(): void {
    this.#isStopped = true
  }

  /** Replaces the address of a board that dates from before it changed. */
  withCurrentAddress(board: ClassBoard): ClassBoard {
    const { address } = this.advertised ?? board
    return address === board.address ? board : { ...board, address }
  }

  async #poll(): Promise<void> {
    while (!this.#isStopped) {
      await this.#request()
      await new Promise(resolve => setTimeout(resolve, this.error === null ? POLL_INTERVAL_MS : RETRY_MS))
    }
  }

  /**
   * Sends a command, and repeats it a few times if there is no reply. The class carries it out once.
   * @returns null on success, otherwise the reason for the rejection. It is empty if the class has not
   *   responded, in which case the command may still have arrived.
   */
  async send(command: TeacherCommand, onupdate?: (update: ClassUpdate) => void): Promise<string | null> {
    const json = JSON.stringify(command)
    const requestId = this.#unconfirmed?.json === json ? this.#unconfirmed.requestId : newRequestId()
    const sequence = { screen: this.#screen, number: ++this.#commands }
    const failure = await repeatWhileLost(
      () => this.#request({ do: command, requestId, sequence }, onupdate),
      reply => reply === ''
    )
    this.#unconfirmed = failure === '' ? { json, requestId } : null
    return failure
  }

  /**
   * Saves all of these questions or none, and returns the same as `send`. After a rejection, `prepared` is current.
   * @param replaces the revision of the list that they replace. Without it, they are added to the list.
   */
  async saveQuestions(all: readonly OwnQuestion[], replaces?: string): Promise<string | null> {
    const save = { kind: 'save', upload: newRequestId(), total: all.length, replaces } as const
    const isShort = all.every(question => new Blob([JSON.stringify(question)]).size <= SHORT_QUESTION_BYTES)
    const perRequest = isShort ? QUESTIONS_PER_REQUEST : 1
    for (let from = 0; from === 0 || from < all.length; from += perRequest) {
      const failure = await this.send({ ...save, from, questions: all.slice(from, from + perRequest) })
      if (failure === null) continue
      if (failure !== '') await this.#request()
      return failure
    }
    return null
  }

  /**
   * @param id names a past lesson
   * @returns every student's answers, or null if the request failed
   */
  async fetchResults(id?: string): Promise<ClassResults | null> {
    let results: ClassResults | undefined
    await this.send({ kind: 'results', id }, update => (results = update.results))
    return results ?? null
  }

  /**
   * @param id names a past lesson, if the term is that of its group
   * @returns the results of all lessons of a group, or null if the request failed
   */
  async fetchTerm(id?: string): Promise<TermResults | null> {
    let term: TermResults | undefined
    await this.send({ kind: 'term', id }, update => (term = update.term))
    return term ?? null
  }

  #callOf(order: Order): ClassCall {
    const since = this.board?.serial ?? 0
    if (this.secret === null) return { kind: 'projector', since, key: this.projectorKey }
    return {
      kind: 'teacher',
      teacher: this.secret,
      since,
      preparedSince: this.prepared?.serial,
      pastSince: this.past?.serial,
      groupSince: this.group?.serial,
      ...order
    }
  }

  async #request(order: Order = {}, onupdate?: (update: ClassUpdate) => void): Promise<string | null> {
    const repliesBefore = this.#commandReplies
    try {
      const timeoutMs = order.do?.kind === 'next' ? 6 * REQUEST_TIMEOUT_MS : REQUEST_TIMEOUT_MS
      const { body, status } = await askClass(this.#callOf(order), timeoutMs)
      if (status === 403) this.#noteRefusal(body as { code: string; message: string })
      if (status >= 300) return status === 404 ? this.#fail('server') : (body as { message: string }).message
      this.error = null
      this.#unconfirmed = null
      // A poll that a command has overtaken would put back what the command has changed.
      if (order.do === undefined && this.#commandReplies !== repliesBefore) return null
      if (order.do !== undefined) this.#commandReplies++
      this.#take(body as ClassUpdate)
      onupdate?.(body as ClassUpdate)
      return null
    } catch {
      return this.#fail(this.board === null && declaredServer().kind !== 'own' ? 'server' : 'lost')
    }
  }

  #take(update: ClassUpdate): void {
    this.aheadMs = update.now - Date.now()
    this.saveFailure = update.saveFailure ?? ''
    this.hasBacking = update.hasBacking === true
    this.lacksAnchor = update.lacksAnchor === true
    this.appErrors = update.appErrors
    this.advertised = keepIfEqual(this.advertised, update.advertised ?? null)
    this.invitation = keepIfEqual(this.invitation, update.invitation ?? null)
    this.returns = keepIfEqual(this.returns, update.returns ?? [])
    this.#takeChanged(update)
  }

  /** The host leaves these out of a reply if the page has them already. */
  #takeChanged({ board, group, past, prepared, projectorKey }: ClassUpdate): void {
    this.group = group ?? this.group
    this.past = past ?? this.past
    this.prepared = prepared ?? this.prepared
    this.projectorKey = projectorKey ?? this.projectorKey
    const latest = board ?? this.board
    this.isOnBreak = latest === null
    if (latest !== null) this.board = this.withCurrentAddress(latest)
  }

  #noteRefusal({ code, message }: { code: string; message: string }): void {
    this.error = code === 'not-teacher' ? 'teacher' : 'refused'
    this.refusal = message
  }

  #fail(error: 'server' | 'lost'): string {
    this.error = error
    return ''
  }
}

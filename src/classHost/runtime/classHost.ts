/**
 * Hosts a classroom lesson in a room, independently of the transport. It is used by a server's
 * `/api/class` endpoint, and by the tab that founded a room without a server. See docs/guides/teaching.md
 * for the user guide.
 */
import type { TransactionIntent } from '#shared/api'
import type { ApiResult } from '#shared/apiResult'
import { questionsBeyond } from '#shared/classroom/classQuestions'
import { SignedGreeting, StudentMessage, TeacherMessage } from '#shared/classroom/classRequests'
import type {
  ClassBoard,
  ClassCall,
  ClassUpdate,
  ClassReply,
  ClassStudent,
  SignedPayload,
  TeacherCommand
} from '#shared/classroom/classroom'
import { withTypedNames } from '#shared/classroom/typedNames'
import type { NameOf } from '#shared/classroom/typedNames'
import type { Hex } from '#shared/hex'
import { parse } from '#shared/parse'
import { toHex } from '#core/encoding/bytes'
import { classMessageHash } from '#core/classroom/classSigning'
import type { Signer } from '#core/crypto/ed25519'
import type { Result } from '#core/result'
import { AwakeClock } from '#node/awakeClock'
import { BoardExcerpts } from '../boardExcerpts'
import { ClassState, NO_MATCHES } from '../classState'
import { FrameLog } from '../frameLog'
import { HandledRequests, LessonSteps } from '../handledRequests'
import { PreparedQuestions } from '../preparedQuestions'
import { roomSnapshotOf } from '../roomSnapshot'
import type { HostNode } from '../roomSnapshot'
import { CLASS_IDLE_TIMEOUT_MS, ClassArchive } from './classArchive'
import { errorReply, malformed, parseJsonObject, reply } from './classMessages'
import type { ClassRecord, ClassStorage } from './classRecord'
import type { Identify, MATCH_HOSTING } from './matchHosting'
import { readStudentReport } from '../studentReport'
import { rulesChangeIntent } from './rulesChange'
import { SimulatedClass } from './simulatedClass'
import type { SimulatedNodes } from './simulatedClass'
import { StudentSessions, UNKNOWN_SESSION } from './studentSessions'

/**
 * The maximum length of a request in characters. It is enough for a student's report of recent
 * blocks, or for a teacher's question with its answers.
 */
export const MAX_MESSAGE_LENGTH = 16 * 1024
/** How often the host polls its node while a class is open. */
const POLL_INTERVAL_MS = 500
/** A longer time between two polls is sleep or a clock step. A hidden tab may poll once a minute. */
const MAX_POLL_GAP_MS = 65_000
/**
 * How often the teacher's current command is signed again. The signed text includes the command's
 * remaining duration, which keeps changing.
 */
const SIGN_EVERY_MS = 1000
/** How often the students' changes to a large class are saved. Its answers can take a megabyte. */
const LARGE_SAVE_INTERVAL_MS = 3000
/** The time of the teacher's last request is saved at this resolution, to avoid constant writes. */
const SAVED_TIME_RESOLUTION_MS = 60_000

const NOT_TEACHER = errorReply(
  403,
  'not-teacher',
  'This is not the teacher’s address. To get it, run the server’s command with --teacher-url added.'
)

interface CommandFailure {
  code: string
  message: string
}

const failureOf = (result: Result<unknown>): CommandFailure | null =>
  result.ok ? null : { code: result.code, message: `${result.detail[0]!.toUpperCase()}${result.detail.slice(1)}.` }

/** The operations that a class can perform on the host's node. */
export interface HostControls {
  signer: Signer
  /** Suspends the node so that it neither sends nor receives messages, or resumes it. */
  setSuspended(on: boolean): void
  /**
   * Cuts the node off from these keys and holds back its recovery, or ends both if given null. Only the
   * room's anchor votes in a split (R23), and only a server can be one.
   */
  setSplit?(cutOff: readonly Hex[] | null): void
  /** Whether the room that `ClassInit.next` opens has an anchor. Only a server sets it. */
  anchorsNextRoom?: boolean
  submit(intent: TransactionIntent): Promise<ApiResult<unknown>>
  forceRestart(): Promise<ApiResult<unknown>>
}

export interface ClassInit {
  node: () => HostNode | null
  controls: () => HostControls | null
  /** Returns whether `secret` matches the secret in the teacher's link. */
  isTeacher: (secret: unknown) => boolean
  /** Returns whether a projector view with this key is the teacher's. */
  isProjectorKey: (key: string | undefined) => boolean
  /**
   * Returns the page's address as a user would type it, or an empty string if students need no
   * address.
   */
  address: () => string
  now: () => number
  /**
   * Calls `callback` at a fixed interval.
   * @returns a function that stops the timer
   */
  every: (ms: number, callback: () => void) => () => void
  /** Returns a random integer below the given bound. */
  draw: (below: number) => number
  /** Returns an unguessable session token. */
  token: () => string
  file: ClassStorage
  /** Reports an exception in the host's own timer, which must not stop the node that it shares. */
  onError: (error: unknown) => void
  /**
   * Replaces this room with a new one.
   * @returns null, or the cause and the remedy if the old room continues instead
   */
  next: () => Promise<string | null>
  /** Returns the runner of simulated students. A host that cannot run any omits it. */
  simulated?: () => SimulatedNodes | null
  /** Returns the application that the teacher shows in this room. A host that keeps none omits it. */
  shownApp?: (networkId: Hex) => ClassBoard['app']
  /** A host that holds no matches omits it. */
  matches?: typeof MATCH_HOSTING
}

export class ClassHost {
  #state: ClassState | null = null
  #board: ClassBoard | null = null
  #excerpts = new BoardExcerpts()
  #cachedCommand: { message: SignedPayload | null; serial: number; at: number } | null = null
  #history = new FrameLog()
  #prepared = new PreparedQuestions(0)
  readonly #steps = new LessonSteps()
  readonly #handled = new HandledRequests<CommandFailure | null>()
  /** Read at the first request, because a server locks its data folder after it has made the host. */
  #archive: ClassArchive | null = null
  #startedAt = 0
  #savedAt = -Infinity
  readonly #sessions: StudentSessions
  readonly #simulated = new SimulatedClass(() => this.init.simulated?.() ?? null)
  /** The time of the last request from a teacher or a projector view. */
  #taughtAt = -Infinity
  readonly #awake = new AwakeClock(MAX_POLL_GAP_MS)
  /** The wall clock minus `#awake`, as last read. It changes only with an interruption. */
  #wallOffset: number | null = null
  #stopPolling: (() => void) | null = null
  #isSuspended = false
  /** The keys from which a split has cut off the host's node, or null while the node is in no half. */
  #cutOff: readonly Hex[] | null = null
  #hasPollFailed = false

  constructor(readonly init: ClassInit) {
    this.#sessions = new StudentSessions(init.token)
  }

  get isOpen(): boolean {
    return this.#state !== null
  }

  /** Whether an experiment has suspended the host's node. */
  get isSuspended(): boolean {
    return this.#isSuspended
  }

  /** Whether an experiment is the reason why no block becomes final. */
  get explainsStall(): boolean {
    return this.#state?.explainsStall(this.init.now()) === true
  }

  /** Saves the current class and closes it. */
  close(): void {
    this.#save()
    this.#setSuspended(false)
    this.#setSplit(null)
    this.#state = this.#board = this.#cachedCommand = null
    this.#sessions.clear()
    this.#simulated.dismissAll()
    this.#excerpts = new BoardExcerpts()
    this.#history = new FrameLog()
  }

  end(): void {
    this.#save()
    this.#stopPolling?.()
    this.#stopPolling = null
  }

  /** Gives a simulated student a place. Only the host calls this, so no page can pose as one. */
  admitSimulated({ name, publicKey }: Pick<ClassStudent, 'name' | 'publicKey'>): void {
    const isAdmitted = this.#state?.roster.checkIn(publicKey, this.init.now(), { called: name, isSimulated: true })
    if (isAdmitted !== true) this.#simulated.pool()?.dismiss(publicKey)
  }

  /** Returns the typed name of a student of the open class. It is for the teacher alone. */
  readonly typedNameOf: NameOf = publicKey => this.#state?.roster.typedNameOf(publicKey)

  /** Returns the student whose page holds this session token, under the name on the chain, unless the teacher has removed them. */
  studentWith(token: string): ClassStudent | null {
    const publicKey = this.#state && this.#sessions.checkIn(this.#state, token, this.init.now())
    return this.#board?.pupils.find(student => student.publicKey === publicKey) ?? null
  }

  async handle(call: ClassCall, node: HostNode): Promise<ClassReply> {
    this.#skipInterruption()
    this.#resume(node)
    if (call.ask === 'past') return reply(this.#history.after(call.after, call.packed === true))
    if (call.ask === 'board') return reply(this.#boardFor(call, node))
    if (call.text.length > MAX_MESSAGE_LENGTH) return BODY_TOO_LARGE
    const body = parseJsonObject(call.text)
    if (body === null) return errorReply(400, 'malformed', 'The request body must be a JSON object.')
    if ('teacher' in body) {
      if (!this.init.isTeacher(body['teacher'])) return NOT_TEACHER
      const message = parse(TeacherMessage, body)
      return message.ok ? this.#handleTeacher(node, message.value) : malformed(message.detail)
    }
    const state = this.#state
    if (state === null) return errorReply(409, 'no-class', 'No class is open in this room at the moment.')
    if ('match' in body) return this.#handleMatch(state, body)
    if ('text' in body) {
      const greeting = parse(SignedGreeting, body)
      return greeting.ok ? this.#handleGreeting(state, greeting.value) : malformed(greeting.detail)
    }
    const message = parse(StudentMessage, body)
    return message.ok ? this.#handleStudent(state, message.value) : malformed(message.detail)
  }

  /** Records a request from a teacher or a projector view, and opens the class if necessary. */
  #keepOpen(node: HostNode): ClassState {
    if (this.#state !== null && this.#state.snapshot.networkId !== node.networkId) this.close()
    this.#taughtAt = this.init.now()
    return this.#state ?? this.#open(node)
  }

  /** Continues the stored class, or else keeps its results and opens a new one. */
  #open(node: HostNode): ClassState {
    this.#stopPolling ??= this.init.every(POLL_INTERVAL_MS, () => this.#pollSafely())
    const slices = node.slices()
    const snapshot = roomSnapshotOf(node, slices.agents, this.init.address(), 0)
    const now = this.init.now()
    const archive = this.#archive!
    const { latest } = archive
    const { draw, matches } = this.init
    const stateOf = (record: ClassRecord | null): ClassState =>
      new ClassState(snapshot, draw, now, record?.class, roster => matches?.open(roster, draw, now, record?.match))
    const stored = stateOf(latest)
    const isOver = archive.phaseOf(node.networkId, now) === 'over'
    if (isOver && latest !== null) archive.add(latest, this.#prepared.numbered(stored.results(now)))
    this.#state = isOver ? stateOf(null) : stored
    this.#startedAt = isOver ? now : latest!.startedAt
    this.#cachedCommand = null
    recordNodes(this.#state, slices)
    this.#refresh()
    this.#save()
    return this.#state
  }

  /**
   * On the first request after a restart, restores the saved class if it belongs to this room and
   * has not timed out. The prepared questions are restored in any case.
   */
  #resume(node: HostNode): void {
    if (this.#archive !== null) return
    const now = this.init.now()
    this.#archive = new ClassArchive(this.init.file, now)
    const { latest } = this.#archive
    this.#prepared = new PreparedQuestions(now, latest?.prepared)
    if (this.#archive.phaseOf(node.networkId, now) !== 'open') return
    this.#taughtAt = latest!.taughtAt
    this.#open(node)
  }

  // ------------------------------------------------------------------------------ Request handlers

  /** Anyone can open a class, but only its teacher can end a break, because a newcomer would then see the names. */
  #boardFor({ brief, isProjector, key, since }: Extract<ClassCall, { ask: 'board' }>, node: HostNode): ClassUpdate {
    const isTeachers = isProjector && this.init.isProjectorKey(key)
    const isOnBreak = this.#state === null && this.#archive!.phaseOf(node.networkId, this.init.now()) === 'break'
    const state = isTeachers || (isProjector && !isOnBreak) ? this.#keepOpen(node) : null
    if (brief) return this.#update(this.#excerpts.forVisitor(), since)
    const board = this.#board && (state?.waitingActions.forProjector(this.#board) ?? this.#board)
    return this.#update(board, since, isTeachers && board?.namesHidden === false ? this.typedNameOf : undefined)
  }

  #handleGreeting(state: ClassState, greeting: SignedGreeting): ClassReply {
    const token = this.#sessions.greet(state, greeting, this.init.now())
    if (typeof token !== 'string') return token
    this.#refresh()
    return reply({ ...this.#updateFor(greeting.publicKey, { since: 0, brief: greeting.brief }), token })
  }

  #handleStudent(state: ClassState, message: StudentMessage): ClassReply {
    const publicKey = this.#sessions.checkIn(state, message.token, this.init.now())
    if (publicKey === null) return UNKNOWN_SESSION
    // A removed student's page keeps polling, so that it notices when the teacher brings it back.
    if (state.roster.isRemoved(publicKey)) return reply(this.#updateFor(publicKey, message))
    state.roster.recordBlock(publicKey, message.blocked)
    state.roster.recordAway(publicKey, message.isAway === true)
    if (message.wasAway === true || message.blocked !== undefined) state.overload.excuse(publicKey, this.init.now())
    state.waitingActions.report(publicKey, message.pendingActions ?? 0, message.appActions)
    if (message.appError !== undefined) state.appErrors.report(publicKey, message.appError)
    if (message.report !== undefined) state.report(publicKey, readStudentReport(message.report))
    if (message.follows !== undefined) state.setParticipation(publicKey, message.follows)
    if (message.answer !== undefined) state.answer(publicKey, message.answer.question, message.answer.option)
    const named = message.name === undefined ? null : state.roster.rename(publicKey, message.name)
    if (named?.ok === false) {
      const lead = named.code === 'name-locked' ? 'Your name was not changed' : 'Choose another name'
      return errorReply(400, named.code, `${lead}: ${named.detail}.`)
    }
    if (named?.ok === true) state.returns.offer(publicKey, message.name!)
    if (message.isReturning !== undefined) state.returns.decide(publicKey, message.isReturning)
    if (message.vouch !== undefined) state.returns.vouch(publicKey, message.vouch.who, message.vouch.isOwn)
    // A student's action shows at once. A report of blocks waits for the next poll, and so does an
    // action in a large class, where hundreds answer within seconds.
    const hasActed = [message.answer, message.name, message.follows, message.vouch].some(each => each !== undefined)
    if (hasActed && !state.isLarge) this.#refresh()
    // The student may have passed the place to another device.
    if (!state.roster.members.has(publicKey)) return UNKNOWN_SESSION
    return reply({ ...this.#updateFor(publicKey, message), ...state.privateUpdateOf(publicKey) })
  }

  async #handleTeacher(node: HostNode, message: TeacherMessage): Promise<ClassReply> {
    const { since, preparedSince, pastSince, requestId, do: command } = message
    const state = this.#keepOpen(node)
    if (command !== undefined) {
      const failure = await this.#handled.once(requestId, async () =>
        this.#steps.admit(message) ? this.#execute(node, state, command) : OVERTAKEN
      )
      if (failure !== null) return { status: 409, body: failure }
      if (command.kind === 'rules' || command.kind === 'restart') state.endReplay()
      this.#refresh()
      this.#save()
    }
    const results = command?.kind === 'results' ? this.#resultsOf(state, command.id) : undefined
    const { waiting } = state.returns
    const lists = {
      results,
      past: this.#archive!.listSince(pastSince),
      ...(waiting.length > 0 && { returns: waiting })
    }
    const prepared = this.#prepared.listFor(this.#state?.askedQuestions ?? [], preparedSince)
    const problems = {
      saveFailure: this.init.file.failure,
      appErrors: state.appErrors.summaryOf(this.#board?.app?.launch)
    }
    const backing = this.#state?.snapshot.draw !== undefined && { hasBacking: true }
    const isNextAnchored = this.init.controls()?.anchorsNextRoom
    // With a leak, the room resumes by itself without an anchor.
    const mayPause = this.#state?.snapshot.anchor === undefined && !state.snapshot.hasLeak
    const noAnchor = mayPause && isNextAnchored !== undefined && { noAnchor: { isNextAnchored } }
    const update = this.#update(this.#board, since, this.typedNameOf)
    return reply({ ...update, ...lists, prepared, ...problems, ...backing, ...noAnchor })
  }

  #handleMatch(state: ClassState, body: unknown): ClassReply {
    const identify: Identify = (role, credential) => {
      if (role === 'teacher')
        return this.init.isTeacher(credential) ? { sender: 'teacher', nameOf: this.typedNameOf } : NOT_TEACHER
      if (role === 'projector') {
        const seesNames = this.init.isProjectorKey(credential) && this.#board?.namesHidden === false
        return { sender: null, nameOf: seesNames ? this.typedNameOf : () => undefined }
      }
      const key = this.#sessions.checkIn(state, credential, this.init.now())
      if (key === null || state.roster.isRemoved(key)) return UNKNOWN_SESSION
      return { sender: { key }, nameOf: this.#namesSeenBy(key) }
    }
    const answer = (state.match && this.init.matches?.answer(state.match, body, identify)) ?? NO_MATCHES
    if ('status' in answer) return answer
    if (!answer.ok) return { status: 409, body: failureOf(answer) }
    return reply({ ...this.#update(null, 0), matchReply: JSON.stringify(answer.value) })
  }

  /** @param id names a past class */
  #resultsOf(state: ClassState, id: string | undefined): ClassUpdate['results'] {
    return id === undefined ? this.#prepared.numbered(state.results(this.init.now())) : this.#archive!.resultsOf(id)
  }

  /** @returns the reason for the failure, or null on success */
  async #execute(node: HostNode, state: ClassState, command: TeacherCommand): Promise<CommandFailure | null> {
    if (command.kind === 'next') return this.#startNextClass(state)
    if (command.kind === 'delete') {
      this.#archive!.delete(command.id)
      return null
    }
    if (command.kind === 'restart') {
      // The teacher's screen may be out of date, and a forced restart of a working room can fork
      // it.
      if (state.isRoomInterrupted || node.status().paused === null)
        return { code: 'not-paused', message: 'The room is not paused, so it needs no restart.' }
      return this.#control(controls => controls.forceRestart())
    }
    if (command.kind === 'rules')
      return this.#control(controls => controls.submit(rulesChangeIntent(node.status(), command)))
    if (command.kind === 'save') {
      const prepared = this.#prepared
      const before = prepared.all
      const saved = prepared.save(command)
      state.correctKeys(questionsBeyond(before, prepared.all))
      return failureOf(saved)
    }
    // The projector would show the oldest frame under the time of an earlier one, such as one from before a restart.
    if (command.kind === 'wind') command.to &&= Math.max(command.to, this.#history.startsAt)
    return failureOf(this.#simulated.execute(state, this.#board!, command) ?? state.execute(command, this.init.now()))
  }

  /** If the room cannot be replaced, the class resumes with its names and answers, as after a restart. */
  async #startNextClass({ snapshot }: ClassState): Promise<CommandFailure | null> {
    this.close()
    const message = await this.init.next()
    const node = this.init.node()
    // A student can arrive before the teacher's next request, and would find no class to bring their name to.
    if (node !== null && (message || node.networkId !== snapshot.networkId)) this.#keepOpen(node)
    return message ? { code: 'room-unchanged', message } : null
  }

  async #control(call: (controls: HostControls) => Promise<ApiResult<unknown>>): Promise<CommandFailure | null> {
    const controls = this.init.controls()
    if (controls === null) return { code: 'stopped', message: 'The room is closing. Try again in a moment.' }
    const result = await call(controls)
    return result.ok ? null : { code: result.code, message: result.message }
  }

  #namesSeenBy(student: Hex): NameOf {
    const seesAll = this.#board?.namesHidden === false && this.#state?.roster.isRemoved(student) === false
    return key => (seesAll || key === student ? this.typedNameOf(key) : undefined)
  }

  #updateFor(student: Hex, { brief, since }: Pick<StudentMessage, 'brief' | 'since'>): ClassUpdate {
    const nameOf = this.#namesSeenBy(student)
    return this.#update(brief ? this.#excerpts.forStudent(student, since) : this.#board, since, nameOf)
  }

  /** @param nameOf returns the typed names that the reader may see. Without it, there are none. */
  #update(board: ClassBoard | null, since: number, nameOf?: NameOf): ClassUpdate {
    const signedCommand = this.#signedCommand()
    const changed = board?.serial === since ? null : board
    return {
      now: this.init.now(),
      board: changed && nameOf ? withTypedNames(changed, nameOf, this.#board!.pupils) : changed,
      signedCommand
    }
  }

  // ------------------------------------------------------------------ Polling and network commands

  /** Reports only the first of consecutive failures, which would otherwise flood the log. */
  #pollSafely(): void {
    try {
      this.#poll()
      this.#hasPollFailed = false
    } catch (error) {
      if (!this.#hasPollFailed) this.init.onError(error)
      this.#hasPollFailed = true
    }
  }

  /** Keeps sleep and clock steps from counting as the absence of the teacher or the students. */
  #skipInterruption(): void {
    const now = this.init.now()
    const offset = now - this.#awake.read(now)
    const skippedMs = offset - (this.#wallOffset ?? offset)
    this.#wallOffset = offset
    if (skippedMs === 0 || this.#state === null) return
    this.#taughtAt += skippedMs
    this.#state.roster.shiftTimes(skippedMs)
  }

  #poll(): void {
    this.#skipInterruption()
    const node = this.init.node()
    const state = this.#state
    const now = this.init.now()
    if (node === null || state === null) return
    if (now - this.#taughtAt > CLASS_IDLE_TIMEOUT_MS) {
      this.close()
      return this.end()
    }
    const slices = node.slices()
    state.update(
      this.#isSuspended ? state.snapshot : roomSnapshotOf(node, slices.agents, this.init.address(), state.finalHeight),
      now
    )
    // The snapshot is frozen while the node is suspended, but the roster needs its current peers.
    recordNodes(state, slices)
    this.#refresh()
    if (!state.isLarge || Math.abs(now - this.#savedAt) >= LARGE_SAVE_INTERVAL_MS) this.#save()
  }

  /** A student's request never calls this, so students cannot cause more than one write per poll. */
  #save(): void {
    if (this.#state === null) return
    this.#savedAt = this.init.now()
    this.#archive!.save({
      startedAt: this.#startedAt,
      taughtAt: SAVED_TIME_RESOLUTION_MS * Math.floor(this.#taughtAt / SAVED_TIME_RESOLUTION_MS),
      class: this.#state.saved,
      match: this.#state.match?.saved,
      ...(this.#prepared.all.length > 0 && { prepared: this.#prepared.all })
    })
  }

  #refresh(): void {
    const state = this.#state
    if (state === null) return
    const now = this.init.now()
    this.#setSuspended(state.shouldSuspendHost)
    this.#setSplit(state.cutFromHost)
    this.#simulated.forgetDeparted(state)
    const app = this.init.shownApp?.(state.snapshot.networkId)
    this.#board = state.refreshBoard(now, this.#board, this.#simulated.view(state), app)
    this.#simulated.follow(state, this.#board)
    this.#excerpts.update(this.#board)
    this.#history.record(this.#board, now)
  }

  #setSuspended(on: boolean): void {
    if (this.#isSuspended === on) return
    this.#isSuspended = on
    this.init.controls()?.setSuspended(on)
  }

  #setSplit(cutOff: readonly Hex[] | null): void {
    if (this.#cutOff?.join() === cutOff?.join()) return
    this.#cutOff = cutOff
    this.init.controls()?.setSplit?.(cutOff)
  }

  /** All students get the same command, so it is built and signed once however many ask. */
  #signedCommand(): SignedPayload | null {
    const state = this.#state
    const controls = this.init.controls()
    const now = this.init.now()
    if (state === null || controls === null) return null
    const cached = this.#cachedCommand
    if (cached?.serial === state.commandSerial && Math.abs(now - cached.at) < SIGN_EVERY_MS) return cached.message
    const command = state.networkCommand(now)
    const text = JSON.stringify(command)
    const message = command && {
      text,
      publicKey: toHex(controls.signer.publicKey),
      signature: toHex(controls.signer.sign(classMessageHash(command.networkId, text)))
    }
    this.#cachedCommand = { message, serial: state.commandSerial, at: now }
    return message
  }
}

const OVERTAKEN: CommandFailure = {
  code: 'overtaken',
  message: 'This command arrived after a later one, so it was not carried out.'
}

/** Exported for transports that reject an oversized body before they have read all of it. */
export const BODY_TOO_LARGE = errorReply(
  413,
  'body-too-large',
  `The request is too large. A class message can have at most ${MAX_MESSAGE_LENGTH} characters.`
)

function recordNodes({ roster, snapshot }: ClassState, { agents, peers }: ReturnType<HostNode['slices']>): void {
  const keysOf = (nodes: readonly { publicKey: Hex | null }[]) => nodes.flatMap(({ publicKey }) => publicKey ?? [])
  // The link to a device that has left the network stays open until it times out. A member that
  // waits for a seat is silent anyway, so only its link shows whether it is there.
  const shouldSpeak = (key: Hex): boolean => snapshot.committee === undefined || snapshot.weights.has(key)
  const registered = roster.index(agents)
  const isSilent = (key: Hex): boolean => registered.get(key)?.online === false && shouldSpeak(key)
  roster.recordNodes(
    keysOf(peers),
    keysOf(peers).filter(key => !isSilent(key))
  )
}

/**
 * The state of a class: its students, the teacher's commands and the results of experiments.
 *
 * The class learns about the room only from node reports. It can affect nodes only through a
 * temporary `NetworkCommand`, and has no control over their votes, keys or balances.
 */
import type {
  ClassBoard,
  ClassQuestion,
  NetworkCommand,
  ClassStudent,
  StudentReport,
  TeacherCommand
} from '../../bridge/classroom'
import type { Hex } from '../../bridge/hex'
import { joinCodeOfAddress } from '../../core/classroom/joinCode'
import { fail, ok } from '../../core/result'
import type { Result } from '../../core/result'
import { FinalBlockLog } from './finalBlockLog'
import { pronounceableCodeOf } from './pronounceableCode'
import { ExperimentRun } from './experimentRun'
import type { Sides } from './experimentRun'
import { ASLEEP_AFTER_MS, Roster } from './roster'
import type { Newcomer, SavedRoster } from './roster'

/**
 * The delay that the slow-node experiment adds to a node's messages. It is long enough for the node
 * to miss two turns to propose.
 */
const SLOW_NODE_DELAY_MS = 2500
/**
 * The time that devices need to reconnect and vote after a partition or pause experiment ends.
 * During this time, the room is not reported as paused even if no blocks become final.
 */
const RECONNECT_MS = 12_000
/** The number of blocks that the projector view shows. */
const SHOWN_BLOCKS = 6
/** Limits on the size of a multiple-choice question that the teacher asks the class. */
const MAX_QUESTION_LENGTH = 200
const MAX_OPTION_LENGTH = 60
const MAX_OPTIONS = 6
/** The maximum number of memes that a teacher can hide in one lesson. */
const MAX_HIDDEN_MEMES = 256

/** The room as seen by the server's own node. */
export interface RoomSnapshot extends StudentReport {
  networkId: Hex
  address: string
  family: string
  blockIntervalMs: number
  needed: number
  /** All registered agents, in order of registration. */
  agents: readonly { publicKey: Hex; name: string; votes: boolean; isConvicted: boolean }[]
  /** The server's own public key. Its node belongs to no student and is left out of experiments. */
  self: Hex
  /** The missing validators while the room is paused, otherwise null. */
  missing: readonly { publicKey: Hex; name: string }[] | null
  /**
   * The height of the newest recovery checkpoint among the recent blocks, or 0 if there is none.
   */
  checkpointHeight: number
}

/**
 * The part of a class that survives a server restart. Experiments are not saved, because their
 * network commands expire on their own.
 */
export interface SavedClass extends SavedRoster {
  networkId: Hex
  question: AskedQuestion | null
  hidden: Hex[]
  order: { studioLocked: boolean; namesHidden: boolean }
  isOver: boolean
}

type AskedQuestion = Pick<ClassQuestion, 'id' | 'about' | 'text' | 'options'> & { isRevealed: boolean }

const isText = (value: unknown, maxLength: number): value is string =>
  typeof value === 'string' && value.trim().length > 0 && value.length <= maxLength

export class ClassState {
  readonly roster: Roster
  readonly #finals = new FinalBlockLog()
  #experiment: ExperimentRun | null = null
  #question: AskedQuestion | null = null
  readonly #hidden = new Set<Hex>()
  #order = { studioLocked: false, namesHidden: false }
  #isOver = false
  #woundTo: number | null = null
  /**
   * The serial number of the class overview (the board). This counter and the next two start at the
   * current time, so a restarted server never reuses a number.
   */
  #boardSerial: number
  #commandSerial: number
  #lastQuestionId: number
  /**
   * The number of agents that had been penalised for equivocation before the current experiment
   * began.
   */
  #convictedBefore = 0
  #reconnectedAt = 0

  /**
   * @param randomInt returns a random integer below its argument, for choosing students
   * @param saved the class of the same room before a server restart. Its members are shown as
   *   asleep until they report again.
   */
  constructor(
    public snapshot: RoomSnapshot,
    readonly randomInt: (below: number) => number,
    now: number,
    saved: SavedClass | null = null
  ) {
    this.#boardSerial = this.#commandSerial = this.#lastQuestionId = now
    this.roster = new Roster(now, saved)
    if (saved === null) return
    for (const meme of saved.hidden) this.#hidden.add(meme)
    this.#question = saved.question
    this.#order = saved.order
    this.#isOver = saved.isOver
  }

  get saved(): SavedClass {
    return {
      networkId: this.snapshot.networkId,
      ...this.roster.saved,
      question: this.#question,
      hidden: [...this.#hidden],
      order: this.#order,
      isOver: this.#isOver
    }
  }

  // ----------------------------------------------------------------- Input from nodes and students

  /**
   * Records the latest snapshot from the server's node, and ends the experiment if its time is up.
   */
  update(snapshot: RoomSnapshot, now: number): void {
    if (this.#experiment?.isOver === false && snapshot.checkpointHeight > this.snapshot.checkpointHeight)
      this.#experiment.hadCheckpoint = true
    this.snapshot = snapshot
    this.#finals.record(snapshot, now, true)
    if (this.#experiment !== null && !this.#experiment.isOver && now >= this.#experiment.until) this.#end(now)
  }

  /**
   * Adds a student, or records that a known student is still present.
   * @returns false if the class is full or closed
   */
  checkIn(publicKey: Hex, now: number, newcomer?: Newcomer): boolean {
    if (!this.roster.checkIn(publicKey, now, newcomer)) return false
    if (!this.roster.isRemoved(publicKey)) this.#experiment?.admit(publicKey)
    return true
  }

  report(publicKey: Hex, report: StudentReport, now: number): void {
    // Trust the blocks that the student reports, because at most one side of a partition can
    // finalise blocks. If the report is false, the server's own node overrides it later.
    this.#experiment?.recordReport(publicKey, report, now)
    this.#finals.record(report, now)
  }

  answer(publicKey: Hex, question: number, option: number): void {
    const open = this.#question
    // The teacher's question asks students to predict an experiment's result. They cannot change
    // their answer once that experiment has begun.
    if (
      open === null ||
      open.id !== question ||
      open.isRevealed ||
      this.#experiment !== null ||
      !Number.isInteger(option) ||
      option < 0 ||
      option >= open.options.length
    )
      return
    this.roster.members.get(publicKey)!.option = option
  }

  /**
   * Lets a student opt out of an experiment or volunteer for it. Only a volunteer's node ever
   * equivocates.
   */
  setParticipation(publicKey: Hex, follows: boolean): void {
    this.roster.members.get(publicKey)!.follows = follows
    if (follows && this.#experiment?.name === 'lie' && !this.#experiment.isOver) this.#experiment.volunteer(publicKey)
    this.#commandSerial++
  }

  // ------------------------------------------------------------------------------ Teacher commands

  /**
   * Executes a teacher's command. `ClassHost` handles the commands that concern the server itself
   * (`rules`, `next` and `restart`).
   * @param command untrusted input, exactly as it was received
   */
  execute(command: TeacherCommand, now: number): Result<null> {
    switch (command.kind) {
      case 'begin':
        return this.#begin(command, now)
      case 'normal':
        if (this.#experiment?.isOver === false) this.#end(now)
        return ok(null)
      case 'ask':
        return this.#openQuestion(command)
      case 'reveal':
        if (this.#question !== null) this.#question.isRevealed = true
        return ok(null)
      case 'clear':
        this.#question = null
        if (this.#experiment?.isOver === true) this.#experiment = null
        return ok(null)
      case 'rename':
        return this.roster.rename(command.who, command.name, true)
      case 'remove':
        this.#commandSerial++
        return command.back ? this.roster.bringBack(command.who, now) : this.roster.remove(command.who)
      case 'close':
        this.roster.isClosed = !command.back
        return ok(null)
      case 'prune':
        this.roster.forgetWithoutNode(now)
        return ok(null)
      case 'hide':
        if (command.back) this.#hidden.delete(command.meme)
        else if (this.#hidden.size < MAX_HIDDEN_MEMES && /^[0-9a-f]{64}$/.test(command.meme))
          this.#hidden.add(command.meme)
        return ok(null)
      case 'order':
        this.#order = {
          studioLocked: command.studioLocked ?? this.#order.studioLocked,
          namesHidden: command.namesHidden ?? this.#order.namesHidden
        }
        return ok(null)
      case 'wind':
        this.#woundTo = typeof command.to === 'number' ? command.to : null
        return ok(null)
      case 'end':
        this.#isOver = !command.back
        return ok(null)
      default:
        return fail('unknown-wish', 'this class command is not supported')
    }
  }

  #openQuestion({ about, text, options }: Extract<TeacherCommand, { kind: 'ask' }>): Result<null> {
    if (this.#experiment?.isOver === false) return fail('busy', 'an experiment is still running, so end it first')
    const isValid =
      isText(text, MAX_QUESTION_LENGTH) && Array.isArray(options) && options.length > 1 && options.length <= MAX_OPTIONS
    if (!isValid || !options.every(option => isText(option, MAX_OPTION_LENGTH)))
      return fail(
        'bad-question',
        `a question must have at most ${MAX_QUESTION_LENGTH} characters, and 2 to ${MAX_OPTIONS} answers of at most ${MAX_OPTION_LENGTH} characters each`
      )
    this.#question = {
      id: ++this.#lastQuestionId,
      about,
      text: text.trim(),
      options: options.map(option => option.trim()),
      isRevealed: false
    }
    this.#experiment = null
    for (const member of this.roster.members.values()) member.option = null
    return ok(null)
  }

  #begin({ name, who }: Extract<TeacherCommand, { kind: 'begin' }>, now: number): Result<null> {
    if (!Object.hasOwn(EXPERIMENT_ROLES, name)) return fail('unknown-wish', 'there is no experiment with that name')
    if (this.#experiment?.isOver === false) return fail('busy', 'another experiment is still running, so end it first')
    const present = this.roster.presentKeys(now)
    const chosen = present.filter(key => Array.isArray(who) && who.includes(key))
    let [hit, sides]: [Hex[], Sides | null] = [chosen, null]
    if (name === 'split') {
      if (present.length < 2) return fail('too-few', 'this experiment needs at least two students to be present')
      const left =
        chosen.length > 0 && chosen.length < present.length
          ? chosen
          : this.#pickRandom(present, Math.floor(present.length / 2))
      sides = { left: new Set(left), right: new Set(present.filter(key => !left.includes(key))) }
      hit = []
    } else if (name === 'pause' || name === 'lie') hit = []
    else if (chosen.length === 0) {
      const voting = present.filter(key => this.#voterKeys.has(key))
      const from = voting.length > 0 ? voting : present
      if (from.length === 0) return fail('too-few', 'this experiment needs at least one student to be present')
      hit = this.#pickRandom(
        from,
        name === 'third' ? Math.ceil(this.snapshot.agents.filter(({ votes }) => votes).length / 3) : 1
      )
    }
    this.#convictedBefore = this.#convictedCount
    this.#experiment = new ExperimentRun(name, new Set(hit), sides, now, this.#finals)
    for (const member of this.roster.members.values()) member.follows = true
    this.#commandSerial++
    return ok(null)
  }

  #end(now: number): void {
    if (this.shouldSuspendHost) this.#reconnectedAt = now + RECONNECT_MS
    this.#experiment!.end(now)
    this.#commandSerial++
  }

  #pickRandom(keys: readonly Hex[], count: number): Hex[] {
    const left = [...keys]
    return Array.from({ length: Math.min(count, keys.length) }, () => left.splice(this.randomInt(left.length), 1)[0]!)
  }

  // --------------------------------------------------------------------------------- Derived state

  get #voterKeys(): ReadonlySet<Hex> {
    return new Set(this.snapshot.agents.flatMap(({ publicKey, votes }) => (votes ? [publicKey] : [])))
  }

  get #convictedCount(): number {
    return this.snapshot.agents.filter(({ isConvicted }) => isConvicted).length
  }

  /**
   * Whether the server's own node must be suspended, which is the case during a partition or pause
   * experiment. That node belongs to neither side of a partition. If it kept running, it would
   * conclude that the other nodes have left.
   */
  get shouldSuspendHost(): boolean {
    return (
      this.#experiment?.isOver === false && (this.#experiment.name === 'split' || this.#experiment.name === 'pause')
    )
  }

  /**
   * Returns the faults that nodes should apply at their network ports, or null if there are none.
   */
  networkCommand(now: number): NetworkCommand | null {
    const experiment = this.#experiment?.isOver === false ? this.#experiment : null
    const removed = this.roster.removedKeys
    if (experiment === null && removed.length === 0) return null
    const hasOptedOut = (key: Hex): boolean => this.roster.members.get(key)?.follows === false
    const hit = (...names: string[]): Hex[] =>
      experiment !== null && names.includes(experiment.name)
        ? [...experiment.affected].filter(key => !hasOptedOut(key))
        : []
    return {
      networkId: this.snapshot.networkId,
      serial: this.#commandSerial,
      forMs: experiment === null ? ASLEEP_AFTER_MS : Math.max(0, experiment.until - now),
      groups: experiment?.sides == null ? [] : [[...experiment.sides.left], [...experiment.sides.right]],
      out: [...removed, ...hit('out', 'third')],
      slow: hit('slow'),
      slowMs: SLOW_NODE_DELAY_MS,
      liars: hit('lie'),
      pause: experiment?.name === 'pause'
    }
  }

  /** Lists all students, including removed ones. */
  #students(now: number): ClassStudent[] {
    const votes = this.#voterKeys
    const experiment = this.#experiment?.isOver === false ? this.#experiment : null
    return this.roster.list(this.snapshot.agents, now).map(entry => {
      const { publicKey } = entry
      const { follows, option } = this.roster.members.get(publicKey)!
      const isAffected = experiment?.affected.has(publicKey) === true && follows
      const part =
        experiment === null ? null : isAffected ? EXPERIMENT_ROLES[experiment.name] : experiment.sideOf(publicKey)
      return { ...entry, votes: votes.has(publicKey), answered: option !== null, part }
    })
  }

  #server(): ClassBoard['server'] {
    const place = this.snapshot.agents.findIndex(({ publicKey }) => publicKey === this.snapshot.self)
    return { publicKey: this.snapshot.self, place: Math.max(0, place), name: this.snapshot.agents[place]?.name ?? '' }
  }

  /**
   * Returns the missing validators if the room is paused, otherwise null. Also returns null while
   * the server's node is suspended for an experiment, because that node then cannot see the room.
   */
  #paused(students: readonly ClassStudent[], now: number): { missing: string[] } | null {
    const { missing } = this.snapshot
    if (missing === null || this.shouldSuspendHost || now < this.#reconnectedAt) return null
    return {
      missing: missing.map(
        ({ publicKey, name }) => students.find(student => student.publicKey === publicKey)?.name ?? name
      )
    }
  }

  board(now: number): ClassBoard {
    const { address, blockIntervalMs, family, needed, networkId } = this.snapshot
    const votes = this.#voterKeys
    const experiment = this.#experiment
    const options = [...this.roster.members.values()].flatMap(({ option }) => (option === null ? [] : [option]))
    const open = this.#question
    const allStudents = this.#students(now)
    const isRemoved = ({ publicKey }: ClassStudent): boolean => this.roster.isRemoved(publicKey)
    return {
      networkId,
      serial: this.#boardSerial,
      at: now,
      letters: joinCodeOfAddress(address) ?? pronounceableCodeOf(networkId),
      address,
      pupils: allStudents.filter(student => !isRemoved(student)),
      removed: allStudents.filter(isRemoved).map(({ publicKey, name }) => ({ publicKey, name })),
      isClosed: this.roster.isClosed,
      server: this.#server(),
      voters: votes.size,
      needed,
      blockIntervalMs,
      family,
      blocks: this.#finals.newest(SHOWN_BLOCKS),
      paused: this.#paused(allStudents, now),
      experiment: experiment === null || experiment.isOver ? null : experiment.view(votes),
      outcome:
        experiment?.outcome(votes, votes.size, needed, Math.max(0, this.#convictedCount - this.#convictedBefore)) ??
        null,
      question:
        open === null
          ? null
          : {
              ...publicQuestionFields(open),
              answers: options.length,
              counts: open.isRevealed ? open.options.map((_, i) => options.filter(option => option === i).length) : null
            },
      hidden: [...this.#hidden],
      ...this.#order,
      isOver: this.#isOver,
      woundTo: this.#woundTo
    }
  }

  /**
   * Returns the class overview (the board) that the screens display. If nothing has changed, the
   * result is the previous board `before`. Otherwise it is a new board with a higher serial number.
   */
  refreshBoard(now: number, before: ClassBoard | null): ClassBoard {
    const board = this.board(now)
    if (before !== null && sameBoard(before, board)) return before
    return { ...board, serial: ++this.#boardSerial }
  }
}

const EXPERIMENT_ROLES = { split: null, pause: null, out: 'out', third: 'out', slow: 'slow', lie: 'liar' } as const

const publicQuestionFields = ({
  id,
  about,
  text,
  options
}: AskedQuestion): Pick<ClassQuestion, 'id' | 'about' | 'text' | 'options'> => ({ id, about, text, options })

const sameBoard = (a: ClassBoard, b: ClassBoard): boolean =>
  JSON.stringify({ ...a, serial: 0, at: 0 }) === JSON.stringify({ ...b, serial: 0, at: 0 })

/**
 * The state of a lesson: it carries out the teacher's commands, runs the experiments and builds the board.
 *
 * The class takes its facts from the host's own node and from verified certificates. It can affect
 * nodes only through a temporary `NetworkCommand`, and has no control over their votes, keys or
 * balances.
 */
import type {
  ClassBoard,
  ClassPause,
  ClassResults,
  ClassUpdate,
  NetworkCommand,
  ClassStudent,
  ExperimentName,
  StudentReport,
  TeacherCommand
} from '#shared/classroom/classroom'
import { isSameStudent } from '#shared/classroom/classFrames'
import { faceFinder } from '#shared/social/faces'
import type { Hex } from '#shared/hex'
import { weighSplit } from '#shared/classroom/halves'
import { isHall, keepsSeat, MAX_LISTED_STUDENTS, VOLUNTEER_BLOCKS } from '#shared/classroom/hall'
import { readinessOf } from '#shared/classroom/readiness'
import { fail, ok } from '#core/result'
import type { Result } from '#core/result'
import { quorumWeight } from '#core/state/worldState'
import { ReportedAppErrors } from './appErrors.ts'
import type { NamedMember } from './campaignLog.ts'
import type { ClassMatch } from './classMatch.ts'
import { classBlockOf, FinalBlockLog } from './finalBlockLog.ts'
import { DURATIONS_MS, ExperimentRun, stretchOf } from './experimentRun.ts'
import type { Attendance, ExperimentPlan } from './experimentRun.ts'
import { chooseTargets } from './experimentTargets.ts'
import { isLessonStep } from './handledRequests.ts'
import type { Invitation } from './invitation.ts'
import { LessonQuestions } from './lessonQuestions.ts'
import { OverloadWatch } from './overloadWatch.ts'
import { ReturnRequests } from './returnRequests.ts'
import { canRecover, totalWeight } from './roomSnapshot.ts'
import type { RoomSnapshot } from './roomSnapshot.ts'
import { ASLEEP_AFTER_MS, MAX_STUDENTS, Roster } from './roster.ts'
import type { Newcomer } from './roster.ts'
import { executeRosterCommand } from './rosterCommands.ts'
import type { SavedClass } from './savedClass.ts'
import { SeatingChart } from './seatingChart.ts'
import { countVotes } from './voteTally.ts'
import type { CountedVotes } from './voteTally.ts'
import { WaitingActions } from './waitingActions.ts'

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
/** The maximum number of memes that a teacher can hide in one room. */
const MAX_HIDDEN_MEMES = 256
/** A large class is filling for this long after so many students have joined within that time. */
const FILLING = { ms: 15_000, arrivals: 5 }

const TOO_MANY_HIDDEN = fail(
  'too-many-hidden',
  `a class can hide at most ${MAX_HIDDEN_MEMES} memes, so show another one again first`
)
const NO_BACKING = fail(
  'no-backing',
  'a campaign needs a room with backing, and this room’s rules have none, so choose another experiment'
)

export const NO_MATCHES = fail('no-matches', 'a match needs a class on a server')

interface Plan extends ExperimentPlan {
  participants: ReadonlySet<Hex> | null
}

export class ClassState {
  snapshot: RoomSnapshot
  readonly randomInt: (below: number) => number
  readonly roster: Roster
  readonly returns: ReturnRequests
  readonly questions: LessonQuestions
  /** Undefined if the class needs no code. */
  invitation: Invitation | undefined
  /** Undefined if the host holds no matches. */
  readonly match: ClassMatch | undefined
  readonly waitingActions = new WaitingActions()
  readonly appErrors = new ReportedAppErrors()
  readonly overload = new OverloadWatch()
  readonly #finals = new FinalBlockLog()
  readonly #seats = new SeatingChart()
  #experiment: ExperimentRun | null = null
  /** The students that the experiment can act on, or null if it can act on all, including late ones. */
  #participants: ReadonlySet<Hex> | null = null
  readonly #hidden = new Set<Hex>()
  /** The latest simulated students, whose blocks keep their names after they have left. */
  readonly #simulated = new Map<Hex, Pick<ClassStudent, 'publicKey' | 'name' | 'place' | 'face'>>()
  #order = { studioLocked: false, namesHidden: false }
  #isOver = false
  #showsJoinCode = false
  #rewoundTo: number | null = null
  /**
   * The serial number of the class overview (the board). This counter and the next start at the
   * current time, so a restarted server never reuses a number.
   */
  #boardSerial: number
  #commandSerial: number
  /** The number of removed students' keys in the network command. */
  #cutOffCount = 0
  #reconnectedAt = 0
  #updatedAt = 0
  #fillingUntil = 0

  /**
   * @param randomInt returns a random integer below its argument, for choosing students
   * @param saved the class of the same room before a server restart. Its members are shown as
   *   asleep until they report again.
   */
  constructor(
    snapshot: RoomSnapshot,
    randomInt: (below: number) => number,
    now: number,
    saved: SavedClass | null = null,
    openMatch?: (roster: Roster) => ClassMatch | undefined
  ) {
    this.snapshot = snapshot
    this.randomInt = randomInt
    this.#boardSerial = this.#commandSerial = now
    this.roster = new Roster(now, saved)
    this.returns = new ReturnRequests(this.roster, saved?.requests)
    this.invitation = saved?.invitation
    this.match = openMatch?.(this.roster)
    this.questions = new LessonQuestions(this.roster, () => this.#experiment?.name, now, saved)
    this.#finals.record(snapshot.finals)
    this.#seats.update(snapshot)
    if (saved === null) return
    for (const meme of saved.hidden) this.#hidden.add(meme)
    this.#order = saved.order
    this.#isOver = saved.isOver
  }

  get saved(): SavedClass {
    return {
      networkId: this.snapshot.networkId,
      ...this.roster.saved,
      requests: this.returns.saved,
      invitation: this.invitation,
      ...this.questions.saved,
      hidden: [...this.#hidden],
      order: this.#order,
      isOver: this.#isOver
    }
  }

  /** Whether the teacher has ended the lesson. */
  get isOver(): boolean {
    return this.#isOver
  }

  /** The height up to which the class has recorded the host's final blocks. */
  get finalHeight(): number {
    return this.#finals.height
  }

  /** Changes whenever the faults in `networkCommand` do. */
  get commandSerial(): number {
    return this.#commandSerial
  }

  /** Whether the class is so large that the host must not do work per student for each request. */
  get isLarge(): boolean {
    return this.roster.attending.length > MAX_LISTED_STUDENTS
  }

  // ----------------------------------------------------------------- Input from nodes and students

  /**
   * Records the latest snapshot from the server's node, and ends the experiment if its time is up.
   */
  update(snapshot: RoomSnapshot, now: number): void {
    this.snapshot = snapshot
    this.#updatedAt = now
    this.#seats.update(snapshot)
    const expected = this.#fault === null ? this.roster.attending : []
    this.overload.update(snapshot, expected, key => this.roster.isPresent(key, now), now)
    const finals = this.#finals.record(snapshot.finals)
    const affected = this.#experiment?.affected
    const until = this.#running?.until ?? Infinity
    this.#experiment?.update(snapshot, finals, now)
    const isExtended = this.#running !== null && this.#running.until > until
    if (this.#experiment?.affected !== affected || isExtended) this.#commandSerial++
    if (this.#running !== null && now >= this.#running.until) this.#end(now)
    this.#decideQuestion()
    const cutOffCount = this.roster.cutOffKeys.length
    if (cutOffCount !== this.#cutOffCount) this.#commandSerial++
    this.#cutOffCount = cutOffCount
  }

  /**
   * Adds a student, or records that a known student is still present.
   * @returns false if the roster refuses the student
   */
  checkIn(publicKey: Hex, now: number, newcomer?: Newcomer): boolean {
    const isNew = !this.roster.isAttending(publicKey)
    if (!this.roster.checkIn(publicKey, now, newcomer)) return false
    if (isNew && this.isLarge && this.roster.joinedSince(now - FILLING.ms) >= FILLING.arrivals)
      this.#fillingUntil = now + FILLING.ms
    const takesPart = !this.roster.isRemoved(publicKey) && this.#participants?.has(publicKey) !== false
    if (takesPart && this.#running?.partition?.admit(publicKey) === true) this.#commandSerial++
    return true
  }

  report(publicKey: Hex, report: StudentReport): void {
    this.#running?.recordReport(publicKey, report)
  }

  answer(publicKey: Hex, question: number, option: number): void {
    if (!this.#isOver) this.questions.answer(publicKey, question, option)
  }

  /**
   * Lets a student opt out of an experiment or volunteer for it. Only a volunteer's node ever
   * equivocates, and a student without a vote can volunteer only if no student votes. On a
   * committee, a volunteer needs a seat that is not about to end.
   */
  setParticipation(publicKey: Hex, follows: boolean): void {
    this.roster.members.get(publicKey)!.follows = follows
    const { committee, convicted, weights } = this.snapshot
    const hasVote = weights.has(publicKey) && !convicted.includes(publicKey)
    const mayVolunteer =
      committee === undefined
        ? hasVote || totalWeight(weights, this.roster.attending) === 0
        : keepsSeat({ votes: hasVote, ...this.#seats.seatOf(publicKey, hasVote) }, committee.height + VOLUNTEER_BLOCKS)
    if (follows && mayVolunteer && this.#running?.name === 'lie') this.#running.volunteer(publicKey)
    this.#commandSerial++
  }

  // ------------------------------------------------------------------------------ Teacher commands

  /** Executes a teacher's command that concerns this lesson alone. `TeacherDesk` handles the others. */
  execute(command: TeacherCommand, now: number): Result<null> {
    const result = this.#apply(command, now)
    this.#decideQuestion()
    if (command.kind === 'remove' || command.kind === 'prune') this.#commandSerial++
    if (result.ok && (isLessonStep(command) || command.kind === 'invite')) this.endReplay()
    return result
  }

  /**
   * Deletes a member with their answers, requests and entries.
   * @returns the keys whose pages may still send the member's name
   */
  erase(publicKey: Hex): Hex[] {
    const keys = this.roster.allKeysOf(publicKey)
    this.questions.erase(keys)
    this.match?.erase(keys)
    // A removed student's name is in no search.
    this.roster.bringBack(publicKey)
    const asking = this.returns.erase(publicKey)
    this.roster.forget(publicKey)
    return [...keys, ...asking].filter(key => !this.roster.members.has(key))
  }

  /** Returns the projector to the present. The phones never leave it, so every new step must do this. */
  endReplay(): void {
    this.#rewoundTo = null
  }

  #apply(command: TeacherCommand, now: number): Result<null> {
    switch (command.kind) {
      case 'begin':
        return this.#begin(command, now)
      case 'normal':
        if (this.#running !== null) this.#end(now)
        return ok(null)
      case 'ask':
        return this.#openQuestion(command)
      case 'reveal':
        if (!this.#isOver) this.questions.reveal()
        return ok(null)
      case 'clear':
        if (!this.#isOver) this.questions.clear()
        if (this.#experiment?.isOver === true) this.#experiment = null
        return ok(null)
      case 'withdraw-question':
        return this.questions.setWithdrawn(command.question, !command.back)
      case 'hide':
        if (command.back) this.#hidden.delete(command.meme)
        else if (this.#hidden.size < MAX_HIDDEN_MEMES) this.#hidden.add(command.meme)
        else if (!this.#hidden.has(command.meme)) return TOO_MANY_HIDDEN
        return ok(null)
      case 'order':
        this.#order = {
          studioLocked: command.studioLocked ?? this.#order.studioLocked,
          namesHidden: command.namesHidden ?? this.#order.namesHidden
        }
        return ok(null)
      case 'invite':
        this.#showsJoinCode = !command.back
        return ok(null)
      case 'wind':
        this.#rewoundTo = command.to
        return ok(null)
      case 'end':
        this.#isOver = !command.back
        if (this.#isOver) this.#stopLesson(now)
        return ok(null)
      case 'match':
        return this.#stepMatch(command, now)
      case 'withdraw':
        return this.match?.execute(command) ?? NO_MATCHES
      default:
        return executeRosterCommand(this, command, now)
    }
  }

  /** A question or an experiment covers the match on every screen, so a step of the match clears them. */
  #stepMatch(command: Extract<TeacherCommand, { kind: 'match' }>, now: number): Result<null> {
    if (this.match === undefined) return NO_MATCHES
    if (command.step === 'hide') return this.match.execute(command)
    if (this.#isBusy) return fail('busy', 'an experiment is still running, so end it first')
    if (this.questions.isOpen && !this.#isOver)
      return fail('busy', 'a question is still open, so show its results first')
    const result = this.match.execute(command)
    if (!result.ok) return result
    this.#isOver = this.#showsJoinCode = false
    return this.#apply({ kind: 'clear' }, now)
  }

  #openQuestion(command: Extract<TeacherCommand, { kind: 'ask' }>): Result<null> {
    if (this.#isBusy) return fail('busy', 'an experiment is still running, so end it first')
    const asked = this.questions.ask(command)
    if (!asked.ok) return asked
    this.#isOver = this.#showsJoinCode = false
    this.#experiment = null
    return ok(null)
  }

  #begin({ name, who }: Extract<TeacherCommand, { kind: 'begin' }>, now: number): Result<null> {
    if (this.#isBusy) return fail('busy', 'another experiment is still running, so end it first')
    const plan = this.#plan(name, who, now)
    if (!plan.ok) return plan
    this.#isOver = false
    this.#start(plan.value, now)
    return ok(null)
  }

  #plan(name: ExperimentName, who: readonly Hex[] | undefined, now: number): Result<Plan> {
    if (name === 'campaign' && this.snapshot.draw === undefined) return NO_BACKING
    const board = this.board(now)
    // In a hall, the others only follow the server, so a split leaves them where the server is.
    const isValidatorsOnly = name === 'split' && isHall(board)
    const pupils = board.pupils.filter(({ votes, votesSoon }) => !isValidatorsOnly || votes || votesSoon)
    const targets = chooseTargets(
      name,
      { ...board, pupils },
      {
        who,
        lastHeight: this.finalHeight + Math.ceil(DURATIONS_MS[name] / board.blockIntervalMs),
        randomInt: this.randomInt,
        canRecover: (present, total) => canRecover(this.snapshot, present, total)
      }
    )
    if (!targets.ok) return targets
    const obstacle = readinessOf(name, board, targets.value)?.obstacle ?? null
    const keys = pupils.map(({ publicKey }) => publicKey)
    return ok({
      name,
      targets: targets.value,
      present: keys.filter(key => this.roster.isPresent(key, now)),
      obstacle,
      participants: isValidatorsOnly ? new Set(keys) : null,
      serverSide: name === 'split' ? weighSplit(targets.value, board).serverSide : null
    })
  }

  #start(plan: Plan, now: number): void {
    this.#showsJoinCode = false
    this.questions.makeWayFor(plan.name)
    this.#participants = plan.participants
    this.#experiment = new ExperimentRun(plan, this.snapshot, this.#finals, this.#attendance, now)
    for (const member of this.roster.members.values()) member.follows = true
    this.#commandSerial++
  }

  #end(now: number): void {
    if (this.isRoomInterrupted) this.#reconnectedAt = now + RECONNECT_MS * stretchOf(this.snapshot)
    this.#experiment!.end(now, [...this.roster.list(this.snapshot.agents, now), this.#server(null)])
    // A pause has no result that is worth keeping a question waiting for.
    if (this.#experiment!.name === 'pause' && this.questions.isOpen) this.#experiment = null
    this.#commandSerial++
  }

  /** Ends the experiment. Its result and the question leave the screens, and return if the class continues. */
  #stopLesson(now: number): void {
    if (this.#running !== null) this.#end(now)
    this.#showsJoinCode = false
  }

  #decideQuestion(): void {
    const verdict = this.#experiment?.outcome?.verdict
    if (verdict?.state === 'conclusive' && verdict.answer !== null) this.questions.decide(verdict.answer)
  }

  // --------------------------------------------------------------------------------- Derived state

  get #running(): ExperimentRun | null {
    return this.#experiment?.isOver === false ? this.#experiment : null
  }

  get #isBusy(): boolean {
    return this.#running !== null
  }

  /** The running experiment, unless it leaves the network alone. */
  get #fault(): ExperimentRun | null {
    return this.#running?.name === 'campaign' ? null : this.#running
  }

  readonly #attendance: Attendance = {
    studentOf: key => {
      const holder = this.roster.holderOf(key)
      return holder !== undefined && this.roster.isAttending(holder) ? holder : undefined
    },
    isAwake: key => this.roster.isPresent(key, this.#updatedAt),
    hasOptedOut: key => this.roster.members.get(key)?.follows === false
  }

  /** Returns the answers and the places in the match of this lesson's students, apart from simulated ones. */
  results(now: number): ClassResults {
    const { roster } = this
    const people = roster.list(this.snapshot.agents, now).filter(({ isSimulated }) => !isSimulated)
    const students = people.map(({ name, publicKey }) => ({
      publicKey,
      name: roster.typedNameOf(publicKey) ?? name,
      ...(roster.isRemoved(publicKey) && { isRemoved: true })
    }))
    const listed = new Set(students.map(({ publicKey }) => publicKey))
    const rounds = (this.match?.places ?? []).map(places => places.filter(({ publicKey }) => listed.has(publicKey)))
    return { students, questions: this.questions.results, ...(rounds.length > 0 && { rounds }) }
  }

  /** Returns what only this student may see. A reloaded page learns its own choices from it. */
  privateUpdateOf(publicKey: Hex): Partial<ClassUpdate> {
    const { follows, isNameLocked, name } = this.roster.members.get(publicKey)!
    return {
      answer: this.questions.answerOf(publicKey),
      follows: follows || this.#running === null,
      score: this.#isOver ? this.questions.scoreOf(publicKey) : undefined,
      ...(name === null && isNameLocked !== true && { lacksName: true }),
      ownEntry: this.match?.ownEntryOf(publicKey),
      ownReturn: this.returns.stateOf(publicKey),
      otherDevice: this.returns.askingFor(publicKey)
    }
  }

  /** Whether a split or a pause is running, so that the server's own node cannot see the whole room. */
  get isRoomInterrupted(): boolean {
    return this.#running?.name === 'split' || this.#running?.name === 'pause'
  }

  /**
   * Whether the server's own node must be suspended: during a pause, and during a split in which it is in
   * neither half. If it kept running, it would conclude that the other nodes have left.
   */
  get shouldSuspendHost(): boolean {
    return this.isRoomInterrupted && this.cutFromHost === null
  }

  /** The nodes that the server must not hear while it votes in one half of a split, otherwise null. */
  get cutFromHost(): Hex[] | null {
    return this.#running?.partition?.cutFromServer ?? null
  }

  /** Whether an experiment has stopped the room on purpose, or has ended so recently that the nodes still reconnect. */
  explainsStall(now: number): boolean {
    return this.isRoomInterrupted || now < this.#reconnectedAt
  }

  /**
   * Returns the faults that nodes should apply at their network ports, or null if there are none.
   */
  networkCommand(now: number): NetworkCommand | null {
    const experiment = this.#fault
    const removed = this.roster.cutOffKeys
    if (experiment === null && removed.length === 0) return null
    const sides = experiment?.partition?.members
    const hit = (...names: string[]): Hex[] =>
      experiment !== null && names.includes(experiment.name)
        ? [...experiment.affected].filter(key => !this.#attendance.hasOptedOut(key))
        : []
    return {
      networkId: this.snapshot.networkId,
      serial: this.#commandSerial,
      forMs: experiment === null ? ASLEEP_AFTER_MS : Math.max(0, experiment.until - now),
      groups: sides === undefined ? [] : [[...sides.left], [...sides.right]],
      out: [...removed, ...hit('out', 'third')],
      slow: hit('slow'),
      slowMs: SLOW_NODE_DELAY_MS,
      liars: hit('lie'),
      pause: experiment?.name === 'pause'
    }
  }

  /** Lists this lesson's students, including removed ones. */
  #students(weights: RoomSnapshot['weights'], counted: CountedVotes | null, now: number): ClassStudent[] {
    const { agents, committee, hasEqualVotes } = this.snapshot
    const alive = new Set(this.snapshot.alive)
    const convicted = new Set(this.snapshot.convicted)
    const experiment = this.#running
    return this.roster.list(agents, now).map(entry => {
      const { publicKey } = entry
      const { follows } = this.roster.members.get(publicKey)!
      const isAffected = experiment?.affected.has(publicKey) === true && follows
      // A penalised agent stays in the sets that were decided before its conviction (R9).
      const isExcluded = convicted.has(publicKey)
      const weight = isExcluded ? 0 : (weights.get(publicKey) ?? 0)
      const campaignBlocks = experiment?.campaign?.blocksOf(entry) ?? 0
      return {
        ...entry,
        ...(campaignBlocks > 0 && { campaignBlocks }),
        votes: weight > 0,
        ...(weight > 1 && { weight }),
        ...(isExcluded
          ? { isExcluded }
          : committee !== undefined
            ? this.#seats.seatOf(publicKey, weight > 0)
            : weight === 0 && hasEqualVotes && alive.has(publicKey) && { votesSoon: true }),
        voted: counted?.hasVoted(publicKey),
        answered: this.questions.answerOf(publicKey) !== undefined,
        part: isAffected ? EXPERIMENT_ROLES[experiment.name] : (experiment?.partition?.sideOf(publicKey) ?? null)
      }
    })
  }

  #server(counted: CountedVotes | null): ClassBoard['server'] {
    const { agents, self } = this.snapshot
    const place = this.roster.index(agents).positionOf(self) ?? -1
    const name = agents[place]?.name
    return {
      publicKey: self,
      place: Math.max(0, place),
      face: name === undefined ? undefined : faceFinder(agents)(place, name),
      name: name ?? '',
      voted: counted?.hasVoted(self)
    }
  }

  /**
   * Returns the missing validators if the room is paused, otherwise null. Also returns null while
   * an experiment explains the stall.
   */
  #paused(students: readonly ClassStudent[], now: number): ClassPause | null {
    const { isDiskFull, missing, pauseCause, recovery, votesToResume } = this.snapshot
    if (missing === null || this.explainsStall(now)) return null
    const entries = missing.map(({ publicKey, name }) => {
      const holder = this.roster.holderOf(publicKey)
      const student = students.find(each => each.publicKey === holder)
      const isBack = student !== undefined && holder !== publicKey && !this.roster.isVacant(student.publicKey, now)
      return { name: student?.name ?? name, isBack: isBack && !this.roster.isRemoved(student.publicKey) }
    })
    const ordinaryCause = recovery === 'anchored' ? 'recovering' : undefined
    const cause = pauseCause === 'anchor' || pauseCause === 'restored' ? pauseCause : ordinaryCause
    const returned = entries.filter(({ isBack }) => isBack && cause === undefined).map(({ name }) => name)
    return {
      missing: entries.map(({ name }) => name),
      cause,
      votesToResume,
      ...(returned.length > 0 && { returned }),
      ...(isDiskFull === true && { isDiskFull })
    }
  }

  /** @param members those whom a campaign may name */
  #experimentViews(members: readonly NamedMember[]): Pick<ClassBoard, 'experiment' | 'outcome'> {
    const run = this.#experiment
    if (run === null || this.#isOver) return { experiment: null, outcome: null }
    const { outcome, view } = run
    const campaign = run.campaign && { campaign: run.campaign.view(members, run.isOver) }
    return { experiment: view && { ...view, ...campaign }, outcome: outcome && { ...outcome, ...campaign } }
  }

  board(now: number): ClassBoard {
    const { address, agents, anchor, blockIntervalMs, family, hasTurns, isHostAnchor, networkId, pending } =
      this.snapshot
    const weights = this.#running?.partition?.weights ?? this.snapshot.weights
    const counted = this.isRoomInterrupted ? null : countVotes(this.snapshot, this.#finals.latest, now)
    const isListed = (key: Hex): boolean => this.roster.members.get(key)?.isAbsent === false
    const others = this.roster.index(agents).online.filter(({ publicKey }) => !isListed(publicKey))
    const match = this.match?.view
    const allStudents = this.#students(weights, counted, now)
    const pupils = allStudents.filter(({ publicKey }) => !this.roster.isRemoved(publicKey))
    const server = this.#server(counted)
    const blocks = this.#finals.newest(SHOWN_BLOCKS)
    return {
      networkId,
      serial: this.#boardSerial,
      at: now,
      address,
      pupils,
      namesSerial: this.roster.namesSerial,
      removed: this.roster.removedKeys.map(publicKey => ({ publicKey, name: this.roster.publicNameOf(publicKey) })),
      isClosed: this.roster.isClosed,
      ...(now < this.#fillingUntil && { isFilling: true }),
      ...(this.overload.isOverloaded && { isOverloaded: true }),
      ...(this.#seats.view !== undefined && { committee: this.#seats.view }),
      ...(this.#showsJoinCode && { showsJoinCode: true }),
      ...(this.snapshot.everyoneVotes && { everyoneVotes: true }),
      server,
      voters: totalWeight(weights),
      needed: quorumWeight(totalWeight(weights)),
      otherVotes: totalWeight(
        weights,
        others.map(({ publicKey }) => publicKey)
      ),
      ...(isHostAnchor === true ? { serverVotes: weights.get(server.publicKey) } : { anchor }),
      hasTurns,
      blockIntervalMs,
      family,
      blocks,
      formerProposers: [...this.#simulated.values()].filter(
        ({ publicKey }) => !this.roster.members.has(publicKey) && blocks.some(({ maker }) => maker === publicKey)
      ),
      tentative:
        counted?.tally.status === 'waiting'
          ? pending.slice(0, SHOWN_BLOCKS).map(block => classBlockOf(block, false))
          : [],
      tally: counted?.tally,
      paused: this.#paused(allStudents, now),
      ...this.#experimentViews([...pupils, server]),
      question: this.#isOver ? null : this.questions.view(this.roster.attending),
      ...(match !== undefined && { match }),
      hidden: [...this.#hidden],
      ...this.#order,
      isOver: this.#isOver,
      rewoundTo: this.#rewoundTo
    }
  }

  /**
   * Returns the class overview (the board) that the screens display. If nothing has changed, the
   * result is the previous board `before`. Otherwise it is a new board with a higher serial number,
   * which shares the objects of its unchanged students with `before`.
   */
  refreshBoard(
    now: number,
    before: ClassBoard | null,
    simulated?: ClassBoard['simulated'],
    app?: ClassBoard['app']
  ): ClassBoard {
    if (before !== null && app?.launch !== before.app?.launch) this.endReplay()
    const board = { ...this.board(now), simulated }
    board.app = this.waitingActions.shownOn(board, app)
    const earlier = new Map(before?.pupils.map(student => [student.publicKey, student]))
    board.pupils = board.pupils.map(student => {
      const known = earlier.get(student.publicKey)
      return known !== undefined && isSameStudent(known, student) ? known : student
    })
    for (const { isSimulated, name, place, face, publicKey } of board.pupils)
      if (isSimulated) this.#simulated.set(publicKey, { publicKey, name, place, face })
    for (const key of [...this.#simulated.keys()].slice(0, -MAX_STUDENTS)) this.#simulated.delete(key)
    if (before !== null && sameBoard(before, board)) return before
    return { ...board, serial: ++this.#boardSerial }
  }
}

const EXPERIMENT_ROLES = {
  split: null,
  pause: null,
  campaign: null,
  out: 'out',
  third: 'out',
  slow: 'slow',
  lie: 'liar'
} as const

const sameBoard = (a: ClassBoard, b: ClassBoard): boolean =>
  a.pupils.length === b.pupils.length &&
  a.pupils.every((student, i) => student === b.pupils[i]) &&
  JSON.stringify({ ...a, pupils: [], serial: 0, at: 0 }) === JSON.stringify({ ...b, pupils: [], serial: 0, at: 0 })

/**
 * One run of a classroom experiment. It collects the evidence for the verdict from the host's own
 * node and from verified certificates.
 */
import type {
  Cast,
  ClassBoard,
  Equivocation,
  Experiment,
  ExperimentName,
  Outcome,
  StudentReport,
  Verdict
} from '#shared/classroom/classroom'
import type { Hex } from '#shared/hex'
import { SIDES } from '#shared/classroom/halves'
import type { Side } from '#shared/classroom/halves'
import type { Obstacle } from '#shared/classroom/readiness'
import { isQuorum, quorumWeight } from '#core/state/worldState'
import type { AcceptedCheckpoint } from '#node/chain/checkpointState'
import type { VerifiedBlock, Weights } from '#node/views/finalityView'
import { CampaignLog } from './campaignLog.ts'
import type { FinalBlockLog } from './finalBlockLog.ts'
import { PartitionLog } from './partitionLog.ts'
import { canRecover, totalWeight } from './roomSnapshot.ts'
import type { RoomSnapshot } from './roomSnapshot.ts'
import { inconclusive, verdictOf } from './verdict.ts'
import type { Evidence } from './verdict.ts'

/** The maximum duration of each experiment in a healthy room. In a class of thirty, a turn comes once a minute. */
export const DURATIONS_MS: Readonly<Record<ExperimentName, number>> = {
  split: 45_000,
  out: 30_000,
  third: 45_000,
  slow: 180_000,
  pause: 300_000,
  lie: 90_000,
  campaign: 180_000
}
/** The share by which times grow with each step of the host's patience. They double on the slowest network. */
const STRETCH_PER_PATIENCE = 0.5
/** How long the slow-node experiment continues after the slow node has lost a turn. */
const AFTER_TURN_MS = 20_000
/**
 * The time that a fault needs to take full effect. Tabs receive the command within a second, and
 * votes in flight still arrive. Blocks that are proposed in this time do not affect the verdict.
 */
const SETTLING_MS = 3000
/** A partition must hold for this many block intervals before a lack of final blocks counts. */
const MIN_HELD_INTERVALS = 2
/** How long the verdict waits for the host to finalise a block after the experiment. */
const CHECK_TIMEOUT_MS = 40_000
/** The blocks that the proof of an equivocation may need to become final after the experiment. */
const EVIDENCE_BLOCKS = 3

/** Returns the factor by which the room's experiments take longer than a healthy room's. */
export const stretchOf = ({ patience = 1 }: RoomSnapshot): number => 1 + STRETCH_PER_PATIENCE * (patience - 1)

export interface ExperimentPlan {
  name: ExperimentName
  /** The affected students, or the left half of a partition. */
  targets: readonly Hex[]
  /** The students who are present, and whom a partition divides. */
  present: readonly Hex[]
  /** The half of a partition in which the server votes, or null if there is none. */
  serverSide: Side | null
  /** Why the experiment cannot show its point, or null if it can. */
  obstacle: Obstacle | null
}

/** What the class knows about a student from the student's page. */
export interface Attendance {
  isAwake(publicKey: Hex): boolean
  hasOptedOut(publicKey: Hex): boolean
  /** Returns the current key of the student who uses or has used this key, unless that student is removed. */
  studentOf(publicKey: Hex): Hex | undefined
}

export class ExperimentRun {
  readonly attendance: Attendance
  readonly since: number
  readonly name: ExperimentName
  readonly partition: PartitionLog | null
  readonly campaign: CampaignLog | null
  /** Replaced by a new set whenever it changes. */
  affected: ReadonlySet<Hex>
  /** The greatest `stretchOf` so far. It never falls, so that the end does not jump closer. */
  #stretch: number
  /** When the experiment ends because it has shown all that it can. */
  #doneAt = Infinity
  #endedAt: number | null = null
  #room: RoomSnapshot
  #updatedAt: number
  readonly #obstacle: Obstacle | null
  readonly #settledAt: number
  #weights: Weights
  #hitVotes: number
  readonly #usualMs: number | null
  readonly #volunteers = new Set<Hex>()
  readonly #turns = { all: 0, lost: 0 }
  #lapse: Evidence['lapse'] = null
  #pausedBy: Evidence['pausedBy'] = null
  #canRecover = true
  #wasRecovered = false
  /** The first checkpoint while the fault was in effect. */
  #checkpointDuring: AcceptedCheckpoint | null = null
  /** Otherwise, the first checkpoint between the end and the next new final block. */
  #checkpointAfter: AcceptedCheckpoint | null = null
  #blocksWithoutTargets = 0
  /** How long the partition has been in force since both halves last finalised a block together. */
  #heldMs = 0
  #finals = 0
  #lastFinalAt: number
  #longestMs = 0
  #blocksAfter = 0
  #afterMs: number | null = null
  #afterVotes: number | undefined
  #equivocation: Equivocation | undefined
  #cast: Cast | undefined
  /** A conclusive verdict, which later events do not change. */
  #conclusion: Verdict | null = null

  constructor(
    { name, targets, present, serverSide, obstacle }: ExperimentPlan,
    room: RoomSnapshot,
    chain: FinalBlockLog,
    attendance: Attendance,
    since: number
  ) {
    this.attendance = attendance
    this.since = since
    this.name = name
    this.#stretch = stretchOf(room)
    this.#room = room
    this.#updatedAt = this.#lastFinalAt = since
    this.#obstacle = obstacle
    this.#settledAt = since + SETTLING_MS * this.#stretch
    this.#weights = room.weights
    this.#usualMs = chain.medianIntervalMs
    const halves = { left: [...targets], right: present.filter(key => !targets.includes(key)) }
    if (serverSide !== null) halves[serverSide].push(room.self)
    this.partition = name === 'split' ? new PartitionLog(halves, room, chain, this.#settledAt) : null
    this.campaign =
      name === 'campaign' && room.draw !== undefined
        ? new CampaignLog(room.draw, key => attendance.studentOf(key))
        : null
    this.affected = new Set(name === 'split' ? [] : targets)
    this.#hitVotes = totalWeight(room.weights, this.affected)
  }

  /** When the experiment ends by itself. A slow network prolongs neither a pause nor a campaign. */
  get until(): number {
    const stretch = this.name === 'pause' || this.name === 'campaign' ? 1 : this.#stretch
    return Math.min(this.#doneAt, this.since + DURATIONS_MS[this.name] * stretch)
  }

  get isOver(): boolean {
    return this.#endedAt !== null
  }

  /** Whether a block that was proposed after the experiment has become final. */
  get hasResumed(): boolean {
    return this.#blocksAfter > 0
  }

  /** The validator set that the experiment is about. */
  get weights(): Weights {
    return this.partition?.weights ?? this.campaign?.favourite?.weights ?? this.#weights
  }

  /** Accepts the first volunteer to equivocate, or a replacement for one who has left the role. */
  volunteer(publicKey: Hex): void {
    if (this.#room.convicted.includes(publicKey) || this.#convictedCount > 0) return
    if (![...this.affected].every(key => this.attendance.hasOptedOut(key))) return
    this.affected = new Set([publicKey])
    this.#volunteers.add(publicKey)
    this.#lapse = null
  }

  /**
   * Frees the role of a volunteer who is asleep or has lost the seat. If an earlier volunteer is
   * convicted after all, the role returns to that student.
   */
  #reviewVolunteer(): void {
    const convicted = this.#room.convicted.find(key => this.#volunteers.has(key))
    if (convicted !== undefined) {
      if (!this.affected.has(convicted)) this.affected = new Set([convicted])
    } else if (this.#hasLostSeats || [...this.affected].some(key => !this.attendance.isAwake(key)))
      this.affected = new Set()
  }

  recordReport(publicKey: Hex, report: StudentReport): void {
    if (!this.isOver) this.#recordInPartition(partition => partition.recordReport(publicKey, report))
  }

  /** Notices if the record shows that the halves have finalised a block together. */
  #recordInPartition(record: (partition: PartitionLog) => void): void {
    if (this.partition === null) return
    const { bridgedAt } = this.partition
    record(this.partition)
    if (this.partition.bridgedAt === bridgedAt) return
    this.#heldMs = 0
    this.#lapse ??= 'not-applied'
  }

  /** @param finals the blocks that the host's node has finalised since the last update */
  update(room: RoomSnapshot, finals: readonly VerifiedBlock[], now: number): void {
    const newCheckpoint = room.checkpoint?.height === this.#room.checkpoint?.height ? null : room.checkpoint
    this.#room = room
    this.#stretch = Math.max(this.#stretch, stretchOf(room))
    const proofs = finals.flatMap(({ equivocations = [] }) => equivocations)
    this.#equivocation ??= proofs.find(({ signer }) => this.#volunteers.has(signer))
    if (this.#endedAt === null) this.#observe(finals, newCheckpoint, now)
    else {
      if (this.#blocksAfter === 0) this.#recordResumption(finals, newCheckpoint, this.#endedAt)
      for (const block of finals) this.#recordAfterEnd(block, this.#endedAt, now)
    }
    this.#updatedAt = now
    if (this.isOver && this.#verdict.state === 'conclusive') this.#conclusion = this.#verdict
  }

  /** @param members the students and the server, with the names and faces that they have now */
  end(now: number, members: readonly ClassBoard['server'][]): void {
    const named = members.map(({ publicKey, name, place, face = place }) => ({ publicKey, name, face }))
    const isAffected = (key: Hex): boolean => this.affected.has(key) && !this.attendance.hasOptedOut(key)
    this.#cast = {
      affected: named.filter(({ publicKey }) => isAffected(publicKey)).map(({ name, face }) => ({ name, face })),
      others: named
        .filter(({ publicKey }) => !isAffected(publicKey) && this.weights.has(publicKey))
        .map(({ face }) => face)
    }
    this.#endedAt ??= now
    this.#longestMs = Math.max(this.#longestMs, now - this.#lastFinalAt)
  }

  #observe(finals: readonly VerifiedBlock[], newCheckpoint: AcceptedCheckpoint | null, now: number): void {
    // An earlier checkpoint answers a stall that began before the experiment.
    const isRecovered = newCheckpoint !== null && now > this.#settledAt
    if (isRecovered) this.#checkpointDuring ??= newCheckpoint
    const isIntact = this.#checkpointDuring === null
    if (isIntact) this.#followValidatorSet()
    const lapse = this.#currentLapse
    // A split holds back recoveries, but one that had begun still changes the votes of the halves.
    this.#wasRecovered ||= this.partition === null ? isRecovered && lapse === null : newCheckpoint !== null
    if (isIntact && lapse === null) this.#hitVotes = totalWeight(this.weights) - this.#unaffectedWeight(this.weights)
    this.#lapse = lapse ?? this.#lapse
    if (lapse === null) this.#heldMs += Math.max(0, now - Math.max(this.#updatedAt, this.#settledAt))
    const missing = this.#room.missing?.map(({ publicKey }) => publicKey)
    const isOnlyTargets = lapse === null && missing?.length !== 0 && missing?.every(key => this.affected.has(key))
    this.#pausedBy = missing === undefined ? null : isOnlyTargets === true ? 'targets' : 'others'
    const { weights } = this.#room
    this.#canRecover = canRecover(this.#room, this.#unaffectedWeight(weights), totalWeight(weights))
    if (this.#hasLostSeats && isIntact) this.#recordLostSeats(now)
    if (this.name === 'lie') this.#reviewVolunteer()
    if (this.campaign !== null) this.#followCampaign(this.campaign, finals, now)
    // Once the volunteer is caught, there is nothing more to see.
    if (this.#convictedCount > 0) this.#doneAt = Math.min(this.#doneAt, now)
    for (const block of finals) {
      this.#finals++
      this.#longestMs = Math.max(this.#longestMs, now - this.#lastFinalAt)
      this.#lastFinalAt = now
      this.#recordInPartition(partition => partition.recordOwn(block))
      if (block.timestamp <= this.#settledAt) continue
      // A block shows nothing about nodes whose turn on the committee was over.
      if (this.#room.committee !== undefined && ![...this.affected].some(key => block.weights.has(key))) continue
      if (this.name === 'slow') this.#recordSlowBlock(block, lapse === null, now)
      else if (block.voters.some(key => this.affected.has(key))) {
        this.#blocksWithoutTargets = 0
        if (this.name !== 'lie') this.#lapse ??= 'not-applied'
      } else if (!this.#hearsTargets) this.#blocksWithoutTargets++
      else if (this.name === 'out' && this.#hasHadTimeToFallSilent(now)) this.#lapse ??= 'not-applied'
    }
  }

  #followCampaign(campaign: CampaignLog, finals: readonly VerifiedBlock[], now: number): void {
    const { draw } = this.#room
    // The teacher has changed the rules to ones without backing.
    if (draw === undefined) this.#doneAt = Math.min(this.#doneAt, now)
    else campaign.record(finals, draw)
    const { favourite } = campaign
    this.#hitVotes = favourite?.weights.get(favourite.publicKey) ?? 0
  }

  /** Until then, the host may only remember a node that the fault has disconnected. */
  #hasHadTimeToFallSilent(now: number): boolean {
    return now > this.#settledAt + (this.#room.heardForMs ?? Infinity)
  }

  /** A connected node whose votes always come after the quorum is in no certificate either. */
  get #hearsTargets(): boolean {
    return this.#room.heard?.some(key => this.affected.has(key)) === true
  }

  /** Whether the committee has gone on without any of the affected nodes. */
  get #hasLostSeats(): boolean {
    const { committee, weights } = this.#room
    return committee !== undefined && this.affected.size > 0 && totalWeight(weights, this.affected) === 0
  }

  #recordLostSeats(now: number): void {
    this.#lapse ??= 'seat-ended'
    // Without a seat, a slow node has no turn to wait for.
    if (this.name === 'slow' && this.#obstacle === null) this.#doneAt = Math.min(this.#doneAt, now)
  }

  /** Follows validators who join or leave, until the room drops one that the fault affects. */
  #followValidatorSet(): void {
    const { weights } = this.#room
    if ([...this.affected].every(key => weights.has(key) || !this.#weights.has(key))) this.#weights = weights
  }

  /** Records whether votes or a checkpoint made the first blocks final after the experiment. */
  #recordResumption(finals: readonly VerifiedBlock[], newCheckpoint: AcceptedCheckpoint | null, endedAt: number): void {
    if (this.#checkpointDuring === null) this.#checkpointAfter ??= newCheckpoint
    const block = finals.findLast(({ timestamp }) => timestamp > endedAt)
    if (block === undefined || this.#checkpointAfter !== null) return
    const votes = totalWeight(block.weights, block.signers ?? [])
    if (isQuorum(votes, totalWeight(block.weights))) this.#afterVotes = votes
  }

  #recordSlowBlock({ leader, rank, signers }: VerifiedBlock, isSlow: boolean, now: number): void {
    if (!isSlow) return
    if (signers?.some(key => this.affected.has(key)) === false) this.#blocksWithoutTargets++
    if (leader === null || !this.affected.has(leader)) return
    this.#turns.all++
    if (rank === 0) return
    this.#turns.lost++
    this.#doneAt = Math.min(this.#doneAt, now + AFTER_TURN_MS)
  }

  #recordAfterEnd(block: VerifiedBlock, endedAt: number, now: number): void {
    if (block.timestamp > endedAt) {
      this.#blocksAfter++
      this.#afterMs ??= now - endedAt
      return
    }
    // After a checkpoint, one half can be a quorum that it was not during the partition.
    if (block.height <= (this.#checkpointAfter?.height ?? Infinity)) this.partition?.recordHealed(block)
  }

  /** Returns the weight of the validators that the fault spares, including those who opted out. */
  #unaffectedWeight(weights: Weights): number {
    const following = [...this.affected].filter(key => !this.attendance.hasOptedOut(key))
    return totalWeight(weights) - totalWeight(weights, following)
  }

  /** Returns why the fault is not in force at the moment, or null if it is. */
  get #currentLapse(): Evidence['lapse'] {
    const { attendance, partition } = this
    const hasOptOut = (keys: Iterable<Hex>): boolean => [...keys].some(key => attendance.hasOptedOut(key))
    const awake = (keys: Iterable<Hex>): Hex[] =>
      [...keys].filter(key => key === this.#room.self || attendance.isAwake(key))
    if (partition === null) {
      const lacksQuorum = !isQuorum(this.#unaffectedWeight(this.weights), totalWeight(this.weights))
      if (hasOptOut(this.affected) && !(this.name === 'third' && lacksQuorum)) return 'opted-out'
      // A sleeping device is as good as disconnected, but it cannot be slow or equivocate.
      const mustBeAwake = this.name === 'slow' || this.name === 'lie'
      return mustBeAwake && awake(this.affected).length < this.affected.size ? 'asleep' : null
    }
    // The other half still blocks a student who opts out, so it takes one on each side to link them.
    const { left, right } = partition.members
    if (hasOptOut(left) && hasOptOut(right)) return 'opted-out'
    return isQuorum(totalWeight(this.weights, awake([...left, ...right])), totalWeight(this.weights)) ? null : 'asleep'
  }

  get #convictedCount(): number {
    return this.#room.convicted.filter(key => this.#volunteers.has(key)).length
  }

  get #hasQuorumHalf(): boolean {
    const { partition, weights } = this
    return SIDES.some(side => isQuorum(totalWeight(weights, partition?.members[side] ?? []), totalWeight(weights)))
  }

  get #verdict(): Verdict {
    if (this.#conclusion !== null) return this.#conclusion
    if (this.#obstacle !== null) return inconclusive(this.#obstacle)
    const { partition } = this
    const favourite = this.campaign?.favourite ?? undefined
    const { blockIntervalMs } = this.#room
    const blocksToCheck = this.name === 'lie' ? EVIDENCE_BLOCKS : 1
    const isTimedOut = this.#endedAt !== null && this.#updatedAt - this.#endedAt > CHECK_TIMEOUT_MS * this.#stretch
    return verdictOf({
      name: this.name,
      lapse: this.#lapse,
      check: this.#blocksAfter >= blocksToCheck ? 'done' : isTimedOut ? 'timed-out' : 'running',
      blocksWithoutTargets: this.#blocksWithoutTargets,
      wasRecovered: this.#wasRecovered,
      pausedBy: this.#pausedBy,
      canRecover: this.#canRecover,
      turns: this.#turns,
      hasVolunteer: this.#volunteers.size > 0,
      isConvicted: this.#convictedCount > 0,
      favourite: favourite && {
        draws: favourite.draws,
        isQuorum: isQuorum(this.#hitVotes, totalWeight(favourite.weights))
      },
      partition: partition && {
        finalisingHalves: SIDES.filter(side => partition.finalsOf(side).length > 0).length,
        hasConflict: partition.hasConflict,
        hasQuorumHalf: this.#hasQuorumHalf,
        hasHeld: this.#heldMs >= MIN_HELD_INTERVALS * blockIntervalMs
      }
    })
  }

  get #halves(): Experiment['halves'] {
    const { hasResumed, partition } = this
    return partition && [partition.view('left', hasResumed), partition.view('right', hasResumed)]
  }

  /**
   * Whether the teacher can end the experiment and expect a result. The host confirms only after a split that
   * neither half has finalised a block. That is no result if a half has a quorum, so such a split must go on.
   */
  get #hasResult(): boolean {
    const { state } = this.#verdict
    return state === 'conclusive' || (state === 'checking' && this.partition !== null && !this.#hasQuorumHalf)
  }

  /** Returns the running experiment, or null once it has ended. */
  get view(): Experiment | null {
    if (this.isOver) return null
    return {
      name: this.name,
      since: this.since,
      until: this.until,
      halves: this.#halves,
      hadCheckpoint: this.#checkpointDuring !== null,
      validatorsLeft: this.#checkpointDuring?.validatorCount,
      lostTurns: this.#turns.lost,
      convicted: this.#convictedCount,
      hasResult: this.#hasResult,
      ...(this.#obstacle !== null && { obstacle: this.#obstacle })
    }
  }

  /** Returns the experiment's outcome, or null while it is still running. */
  get outcome(): Outcome | null {
    if (this.#endedAt === null) return null
    const voters = totalWeight(this.weights)
    return {
      name: this.name,
      verdict: this.#verdict,
      halves: this.#halves,
      hit: this.affected.size,
      hitVotes: this.name === 'lie' ? totalWeight(this.weights, this.affected) : this.#hitVotes,
      finals: this.#finals,
      lastedMs: this.#endedAt - this.since,
      usualMs: this.#usualMs,
      longestMs: this.#longestMs,
      afterMs: this.#afterMs,
      afterVotes: this.#afterVotes,
      equivocation: this.#equivocation,
      cast: this.#cast,
      convicted: this.#convictedCount,
      hadCheckpoint: this.#checkpointDuring !== null,
      resumedByCheckpoint: this.#checkpointAfter !== null,
      validatorsLeft: (this.#checkpointDuring ?? this.#checkpointAfter)?.validatorCount,
      lostTurns: this.#turns.lost,
      voters,
      needed: quorumWeight(voters)
    }
  }
}

/**
 * Plans a lecture hall: a room with more members than seats (R20). Most members arrive in a
 * burst. They reload, lock their phones and leave, alone and together, with and without a goodbye, and
 * partitions cut some of them off from the server. On most seeds the server is an anchor, which
 * is also stopped, and sometimes restored from a backup.
 */
import { MEMBERSHIP_SPACE } from '#core/consensus/validatorSet'
import { DEFAULT_COMMITTEE_SIZE } from '#core/limits'
import { Random, streams } from '../engine/random.ts'
import type { Run } from '../engine/runFile.ts'
import { STANDARD, createScenario } from '../engine/scenario.ts'
import { isFounder } from '../engine/simGenesis.ts'
import { byzantineCountOf, planCrowd, planServerStops, recoveryOf } from './anchorFaults.ts'
import { planAdversaries, planOperatorRestarts, WRITES } from './faultPlan.ts'
import type { Fault } from './faultPlan.ts'
import { planAnyLock, planGlances } from './phoneLocks.ts'
import { closeLinksDuring, FAULTY_SHARE, GOODBYE_MS, MIN_SETTLE_MS, OPERATOR_MS } from './roomMix.ts'
import type { RoomMixOptions } from './roomMix.ts'

type Range = readonly [number, number]

interface Span {
  at: number
  until: number
}

/** The seats of a small hall, and its members per seat. Small halls are cheap and change most often. */
const SMALL_SEATS: Range = [4, 7]
const MEMBERS_PER_SEAT: Range = [2, 3]
/**
 * From this many seats on, a tenth of all members may be Byzantine, because a third of the seats
 * rarely fall to them. A smaller hall has only as many as one committee tolerates.
 */
const MIN_SEATS_FOR_SAMPLING = 16
/** The burst of arrivals takes this long per member, so that 300 arrive within a minute. */
const ARRIVAL_MS_PER_MEMBER = 200
/** The share of members, in permille, that come at any time after the burst. */
const LATE_PERMILLE = 120
/** The time in which a group locks its phones or closes its tabs. */
const GROUP_SPREAD_MS = 4000
/** The longest that a hall may go without a final block while enough of its committee is reachable (L7). */
export const PAUSE_LIMIT_MS = 60_000
const LIGHT_NODES = 5

export interface HallMixOptions extends RoomMixOptions {
  /** If null, a hall of more than 32 nodes has the default, and the seed picks a number for a smaller one. */
  committeeSize: number | null
  /** Weights the votes by stake or by space. Otherwise the room is open. */
  membership?: number
}

export function hallMixRun(options: HallMixOptions): Run {
  const random = new Random(options.seed, streams.hallMix)
  const drawnSeats = random.between(...SMALL_SEATS)
  const perSeat = random.between(...MEMBERS_PER_SEAT)
  const isLarge = (options.nodes ?? 0) > DEFAULT_COMMITTEE_SIZE
  const committeeSize = options.committeeSize ?? (isLarge ? DEFAULT_COMMITTEE_SIZE : drawnSeats)
  const nodes = options.nodes ?? 2 + perSeat * (committeeSize || drawnSeats)
  const tolerated = Math.floor(
    committeeSize >= MIN_SEATS_FOR_SAMPLING ? nodes / 10 : (Math.min(nodes, committeeSize || nodes) - 1) / 3
  )
  const byzantine = options.byzantine ?? byzantineCountOf(options, nodes, tolerated)
  const healAtMs = Math.floor(options.virtualMs * FAULTY_SHARE)
  const scenario = createScenario('fault-free', {
    ...options,
    nodes,
    byzantine,
    committeeSize,
    // Free keys can take any share of an open room's seats.
    liars: options.liars.length > 1 ? options.liars.filter(kind => kind !== 'sybil') : options.liars,
    lateLiarMilli: 500,
    recovery: recoveryOf(options),
    hall: true,
    visitors: true,
    stopsAtBound: true,
    keepsSeats: true,
    singleProposal: true,
    pauseLimitMs: PAUSE_LIMIT_MS,
    taste: random.chance(300),
    clockOffsetMs: STANDARD.clockOffsetMs,
    transfersPerMinute: 12,
    socialPerMinute: 0,
    lightNodes: LIGHT_NODES,
    plots: options.membership === MEMBERSHIP_SPACE,
    healAtMs,
    virtualMs: healAtMs + Math.max(MIN_SETTLE_MS, options.virtualMs - healAtMs)
  })
  const planner = new HallPlanner(random, nodes, nodes - byzantine, healAtMs, node => isFounder(scenario, node))
  const adversaries = planAdversaries(scenario, random)
  const faultySpan = { at: healAtMs >> 2, until: healAtMs }
  const faults = [
    ...planner.plan(scenario.virtualMs),
    ...planServerStops(scenario, faultySpan),
    ...planCrowd(scenario, faultySpan)
  ]
  const restore = planner.planRestore()
  if (restore.length === 0) return { scenario, plan: [...adversaries, ...faults] }
  // The room waits for its operator after a restore, so the limit on pauses does not apply.
  const times = { healAtMs: healAtMs + OPERATOR_MS, pauseLimitMs: 0 }
  return {
    scenario: { ...scenario, ...times },
    plan: [...adversaries, ...faults, ...restore, ...planOperatorRestarts(restore, healAtMs)]
  }
}

class HallPlanner {
  readonly random: Random
  readonly nodes: number
  readonly honest: number
  readonly endMs: number
  readonly isFounder: (node: number) => boolean
  readonly #faults: Fault[] = []
  /** The times in which each node is not in the hall, or is about to go. They never overlap. */
  readonly #absences: Span[][]
  /** When the burst of arrivals ends. */
  readonly #settledAt: number

  /**
   * @param honest the nodes from this index on are Byzantine. They go away only with a group,
   *   after which they would otherwise be a third of those that remain.
   * @param endMs all faults end by this time
   */
  constructor(random: Random, nodes: number, honest: number, endMs: number, isFounder: (node: number) => boolean) {
    this.random = random
    this.nodes = nodes
    this.honest = honest
    this.endMs = endMs
    this.isFounder = isFounder
    this.#absences = Array.from({ length: nodes }, () => [])
    this.#settledAt = Math.min(endMs >> 1, 5000 + nodes * ARRIVAL_MS_PER_MEMBER)
  }

  plan(virtualMs: number): Fault[] {
    const { random, endMs } = this
    for (let node = 1; node < this.nodes; node++) this.#visit(node, virtualMs)
    const minutes = Math.ceil(endMs / 60_000)
    for (let left = random.between(1, Math.ceil(minutes / 2)); left > 0; left--) this.#groupAbsence()
    for (let left = random.between(1, Math.ceil(minutes / 2)); left > 0; left--) this.#partition()
    for (let node = 1; node < this.honest; node++) {
      if (random.chance(300)) this.#close(node, this.#span([500, 3000]), true)
      if (random.chance(150)) this.#close(node, this.#span([5000, 90_000]), random.chance(500))
      // The longest locks outlast the blocks that a node fetches one by one, so it downloads a snapshot.
      if (random.chance(400)) this.#lock(node, this.#span(random.chance(800) ? [3000, 60_000] : [60_000, 360_000]))
      const glances = { node, ...this.#span([1000, 15_000]) }
      if (random.chance(200) && this.#reserve(node, glances)) this.#faults.push(...planGlances(random, glances))
    }
    if (random.chance(400))
      this.#faults.push({ kind: 'crash', node: 0, writes: random.pick(WRITES), ...this.#span([500, 20_000]) })
    if (random.chance(400))
      this.#faults.push(
        { kind: 'loss', milli: random.between(10, 80), at: 0, until: endMs },
        { kind: 'delay', milli: 50, ms: 2500, at: 0, until: endMs }
      )
    return this.#faults
  }

  /** In one run in five, the server's database is replaced by a backup or an empty one. */
  planRestore(): Fault[] {
    const { random } = this
    return random.chance(200)
      ? [{ kind: 'wipe', node: 0, backup: random.chance(700), ...this.#span([500, 20_000]) }]
      : []
  }

  #span(length: Range): Span {
    const at = this.random.between(this.#settledAt, this.endMs - 1)
    return { at, until: Math.min(this.endMs, at + this.random.between(...length)) }
  }

  /** Plans a member's arrival and, for one honest member in six, its permanent departure. */
  #visit(node: number, virtualMs: number): void {
    const { random, endMs } = this
    const isHonest = node < this.honest
    // The first sets are too small to tolerate more than one Byzantine member.
    const inBurst = random.between(isHonest ? 0 : this.#settledAt >> 2, this.#settledAt)
    const drawn = isHonest && random.chance(LATE_PERMILLE) ? random.below(endMs) : inBurst
    // The first set consists of founders, so the room cannot start without them.
    const at = this.isFounder(node) ? 0 : drawn
    const leaves = isHonest && random.chance(166)
    const until = leaves ? random.between(Math.max(at, this.#settledAt), endMs) : virtualMs + 1
    this.#faults.push({ kind: 'visit', node, writes: 'kept', at, until })
    if (leaves && random.chance(700)) this.#faults.push({ kind: 'goodbye', node, at: until - GOODBYE_MS })
    this.#absences[node]!.push({ at: 0, until: at }, { at: until, until: Infinity })
  }

  /** @returns false if the node is absent for another reason during the span */
  #reserve(node: number, span: Span): boolean {
    const absences = this.#absences[node]!
    if (absences.some(({ at, until }) => at - GOODBYE_MS <= span.until && span.at - GOODBYE_MS <= until)) return false
    absences.push(span)
    return true
  }

  #close(node: number, span: Span, saysGoodbye: boolean): void {
    if (!this.#reserve(node, span)) return
    if (saysGoodbye) this.#faults.push({ kind: 'goodbye', node, at: span.at - GOODBYE_MS })
    this.#faults.push({ kind: 'crash', node, writes: saysGoodbye ? 'kept' : this.random.pick(WRITES), ...span })
  }

  #lock(node: number, span: Span): void {
    if (this.#reserve(node, span)) this.#faults.push(...planAnyLock(this.random, { node, ...span }))
  }

  /** Many members lock their phones or close their tabs together, as when the lecturer moves on. */
  #groupAbsence(): void {
    const { random, endMs } = this
    const { at, until } = this.#span([15_000, 90_000])
    const permille = random.pick([250, 500, 800])
    const locks = random.chance(500)
    const spread = (time: number): number => Math.min(endMs, time + random.below(GROUP_SPREAD_MS))
    for (let node = 1; node < this.nodes; node++) {
      const span = { at: spread(at), until: spread(until) }
      if (!random.chance(permille) || span.until <= span.at) continue
      if (locks) this.#lock(node, span)
      else this.#close(node, span, random.chance(900))
    }
  }

  /** Cuts some of the hall off from the server, as the failure of an access point does. */
  #partition(): void {
    const { random } = this
    const span = this.#span([3000, 45_000])
    const permille = random.pick([200, 500, 800])
    const left = Array.from({ length: this.nodes }, (_, node) => node).filter(
      node => node === 0 || random.chance(permille)
    )
    this.#faults.push(
      { kind: 'partition', left, oneWay: random.chance(150), ...span },
      ...closeLinksDuring(random, left, span)
    )
  }
}

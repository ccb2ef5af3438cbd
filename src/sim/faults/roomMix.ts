/**
 * Plans the simulator's default set of random faults, which stress recovery from a lost quorum. The
 * simulated room has the genesis parameters of `npm start`, and on most seeds an anchor, which must
 * keep it safe against any number of Byzantine nodes. Without an anchor, a room with Byzantine nodes is
 * invitation-only, so that they start below a third.
 */
import { byzantineCountOf, planCrowd, planServerStops, recoveryOf } from './anchorFaults.ts'
import { planOperatorRestarts, planAdversaries, WRITES } from './faultPlan.ts'
import type { Fault } from './faultPlan.ts'
import { planAnyLock, planGlances } from './phoneLocks.ts'
import { Random, streams } from '../engine/random.ts'
import type { Run } from '../engine/runFile.ts'
import { STANDARD, createScenario } from '../engine/scenario.ts'
import type { Scenario } from '../engine/scenario.ts'

type Range = readonly [number, number]

/** Time until a dead link closes. Pings are sent every 5 s and time out after 15 s. */
const LINK_TIMEOUT_MS: Range = [15_000, 20_000]
/** Time from the end of a partition until its closed links are redialled. */
const REDIAL_MS: Range = [0, 5000]
/** Time from a node's announcement that it is leaving until its page closes. */
export const GOODBYE_MS = 300
const FIRST_FAULT_MS = 10_000
/** Time after which a silent validator has left the set: its heartbeat's lifetime and the look-ahead. */
const EVICTION_MS = 50_000
/** The range of message delays on a congested network. */
const CONGESTED_MS: Range = [1500, 5000]
/** The fraction of a run in which faults occur. */
export const FAULTY_SHARE = 0.7
/**
 * Minimum time that a run continues after its faults have ended, so that the room can recover and
 * settle.
 */
export const MIN_SETTLE_MS = 90_000
/**
 * Time allowed for the operator to force a restart after the authority was restored from a backup.
 * Liveness is required only afterwards.
 */
export const OPERATOR_MS = 30_000

export interface RoomMixOptions extends Pick<
  Scenario,
  'seed' | 'family' | 'mode' | 'liars' | 'virtualMs' | 'mutant' | 'blockIntervalMs' | 'rules'
> {
  /** The number of nodes. If null, the seed picks a number from 4 to 7. */
  nodes: number | null
  /** The number of Byzantine nodes. If null, the seed picks a number (`byzantineCountOf`). */
  byzantine: number | null
}

/**
 * Builds the scenario and fault plan for a seed. A long partition extends the run beyond
 * `virtualMs`.
 */
export function roomMixRun(options: RoomMixOptions): Run {
  const random = new Random(options.seed, streams.roomMix)
  const drawnNodes = Math.max(random.between(4, 7), 3 * (options.byzantine ?? 0) + 1)
  const members = options.nodes ?? drawnNodes
  const byzantine = options.byzantine ?? byzantineCountOf(options, members, 1)
  const recovery = recoveryOf(options)
  const isOpen = byzantine === 0 || recovery === 'anchored'
  // A key that runs on both sides of each partition is the likeliest to fork a room.
  const usesClones = options.liars.length > 1 && byzantine > 0 && random.chance(300)
  const room = createScenario('fault-free', {
    ...options,
    nodes: members,
    byzantine,
    recovery,
    ...(usesClones && { liars: ['clone'] }),
    lateLiarMilli: 500,
    heartbeatTtl: 16,
    minCommittee: 4,
    visitors: isOpen,
    servers: random.between(1, 3),
    stopsAtBound: byzantine > 0,
    taste: random.chance(500),
    clockOffsetMs: STANDARD.clockOffsetMs,
    transfersPerMinute: 6,
    socialPerMinute: 0
  })
  const adversaries = planAdversaries(room, random)
  // A cloned adversary runs its key on a second node, whose index follows those of the members. The
  // simulation clones either all Byzantine nodes or none.
  const clones = adversaries.every(fault => fault.kind === 'liar' && fault.lie === 'clone') ? byzantine : 0
  const cloneFaults = range(members, clones).map((node): Fault => ({ kind: 'liar', node, lie: 'clone', at: 0 }))
  const planner = new Planner(random, members, clones, Math.floor(options.virtualMs * FAULTY_SHARE))
  // These faults have a stream of their own, so that a seed's other faults do not depend on them.
  const stressPlanner = new Planner(new Random(options.seed, streams.roomStress), members, clones, planner.endMs)
  const phonePlanner = new Planner(new Random(options.seed, streams.phones), members, clones, planner.endMs)
  const faultySpan = { at: FIRST_FAULT_MS, until: planner.endMs }
  const onAnchor = [...planServerStops(room, faultySpan), ...planCrowd(room, faultySpan)]
  const faults = [...planner.plan(), ...stressPlanner.planStress(), ...phonePlanner.planPhones(), ...onAnchor]
  const lastFaultAt = Math.max(planner.endMs, ...faults.map(fault => ('until' in fault ? fault.until : fault.at)))
  const operator = planOperatorRestarts(faults, lastFaultAt)
  const healAtMs = lastFaultAt + (operator.length > 0 ? OPERATOR_MS : 0)
  const virtualMs = healAtMs + Math.max(MIN_SETTLE_MS, options.virtualMs - planner.endMs)
  const arrival = (): number => random.below(random.chance(700) ? 2 * FIRST_FAULT_MS : planner.endMs >> 1)
  const visits = range(1, isOpen ? members + clones - 1 : 0).map((node): Fault => ({
    kind: 'visit',
    node,
    writes: 'kept',
    at: arrival(),
    until: virtualMs + 1
  }))
  return {
    scenario: { ...room, nodes: members + clones, clones, healAtMs, virtualMs },
    plan: [...adversaries, ...cloneFaults, ...visits, ...faults, ...operator]
  }
}

const range = (first: number, count: number): number[] => Array.from({ length: count }, (_, i) => first + i)

/** Plans the time in which the links across a partition are closed, if it lasts long enough for that. */
export function closeLinksDuring(
  random: Random,
  left: readonly number[],
  span: { at: number; until: number }
): Fault[] {
  const at = span.at + random.between(...LINK_TIMEOUT_MS)
  if (at >= span.until) return []
  const until = span.until + random.between(...REDIAL_MS)
  return [{ kind: 'partition', left, oneWay: false, closesLinks: true, at, until }]
}

class Planner {
  readonly random: Random
  readonly members: number
  readonly clones: number
  readonly endMs: number
  readonly #faults: Fault[] = []

  /** @param endMs faults start before this time */
  constructor(random: Random, members: number, clones: number, endMs: number) {
    this.random = random
    this.members = members
    this.clones = clones
    this.endMs = endMs
  }

  plan(): Fault[] {
    const { random } = this
    const always = { at: 0, until: this.endMs }
    if (random.chance(500)) {
      this.#faults.push(
        { kind: 'loss', milli: random.between(20, 150), ...always },
        { kind: 'duplicate', milli: 100, ...always }
      )
      this.#faults.push({ kind: 'delay', milli: 100, ms: 2500, ...always })
    }
    this.#repeat(1.5, () => this.#partition(this.#span([3000, 45_000])))
    if (random.chance(200))
      this.#partition(this.#longSpan(random.chance(100) ? [300_000, 3_600_000] : [120_000, 300_000]))
    this.#repeat(2, () => this.#reload())
    this.#repeat(0.6, () => this.#crash(random.below(this.members), this.#span([500, 20_000])))
    this.#repeat(0.4, () =>
      this.#faults.push({ kind: 'sleep', node: random.below(this.members), ...this.#span([5000, 60_000]) })
    )
    this.#repeat(0.4, () =>
      this.#faults.push({
        kind: 'break',
        nodes: this.#someVisitors(500),
        writes: random.pick(WRITES),
        ...this.#span([5000, 90_000])
      })
    )
    const restores = random.chance(300)
    if (restores) this.#faults.push({ kind: 'wipe', node: 0, backup: true, ...this.#span([500, 20_000]) })
    this.#repeat(0.8, () => this.#interrupt(restores && random.chance(500)))
    return this.#faults
  }

  /**
   * Plans the faults that test what a node may conclude from its own database and clock: restores
   * around recoveries, sleep, steps of a clock and long delays. Two runs in five have none of them.
   */
  planStress(): Fault[] {
    const { random } = this
    if (!random.chance(600)) return []
    if (random.chance(400)) this.#restoreAfterGoodbye()
    if (random.chance(200)) this.#interrupt(true, random.chance(500))
    if (random.chance(500)) this.#repeat(0.6, () => this.#sleep())
    if (random.chance(500)) this.#stepClock()
    if (random.chance(400)) this.#congest()
    return this.#faults
  }

  /**
   * Partitions the authority with a validator that says goodbye, and restores the authority before,
   * during or after the recovery that follows. A witness, which has been away for long enough to
   * have left the set, sees the recovery and is away again when the validator returns.
   */
  #restoreAfterGoodbye(): void {
    const { random, members, endMs } = this
    if (members < 3) return
    const leaver = random.between(1, members - 1)
    const witness = 1 + ((leaver + random.below(members - 2)) % (members - 1))
    const at = random.between(Math.min(endMs >> 1, 2 * EVICTION_MS), endMs - 1)
    const cut = this.#span([GOODBYE_MS, random.chance(300) ? 3000 : 30_000], at)
    const restore = this.#span([500, 5000], cut.until)
    if (random.chance(800)) this.#faults.push({ kind: 'partition', left: [0, leaver, witness], oneWay: false, ...cut })
    this.#faults.push(
      { kind: 'crash', node: witness, writes: 'kept', at: Math.max(0, at - EVICTION_MS), until: at },
      { kind: 'goodbye', node: leaver, at },
      {
        kind: 'crash',
        node: leaver,
        writes: 'kept',
        at: Math.min(at + GOODBYE_MS, restore.until),
        until: restore.until
      },
      { kind: 'crash', node: witness, writes: 'kept', ...this.#span([20_000, 40_000], cut.until) },
      { kind: 'wipe', node: 0, backup: random.chance(500), ...restore }
    )
  }

  /** Suspends the authority or several visitors, often for about as long as a timeout of R14. */
  #sleep(): void {
    const { random } = this
    const span = this.#span(random.chance(500) ? [2000, 12_000] : [12_000, 180_000])
    for (const node of random.chance(500) ? [0] : this.#someVisitors(500))
      this.#faults.push({ kind: 'sleep', node, ...span })
  }

  /** Sets one clock wrong by between a second and an hour. Half of the time it is the authority's. */
  #stepClock(): void {
    const { random } = this
    const node = random.chance(500) ? 0 : random.below(this.members)
    const ms = random.between(1000, random.pick([10_000, 120_000, 3_600_000])) * random.pick([1, -1])
    this.#faults.push({ kind: 'step', node, ms, ...this.#span([5000, 90_000]) })
  }

  /** Delays every message on every link for about a minute. */
  #congest(): void {
    const span = this.#span([45_000, 75_000])
    const [least, most] = CONGESTED_MS
    for (const node of range(0, this.members + this.clones))
      this.#faults.push({ kind: 'slow', node, ms: least, ...span })
    this.#faults.push({ kind: 'delay', milli: 1000, ms: most - least, ...span })
  }

  /** Calls `add` a random number of times, up to `perMinute` for each minute of the fault phase. */
  #repeat(perMinute: number, add: () => unknown): void {
    for (let left = this.random.between(0, Math.ceil((perMinute * this.endMs) / 60_000)); left > 0; left--) add()
  }

  #longSpan(length: Range, at = this.random.between(FIRST_FAULT_MS, this.endMs - 1)): { at: number; until: number } {
    return { at, until: at + this.random.between(...length) }
  }

  #span(length: Range, start?: number): { at: number; until: number } {
    const { at, until } = this.#longSpan(length, start)
    return { at, until: Math.max(at, Math.min(until, this.endMs)) }
  }

  #someVisitors(permille: number): number[] {
    return range(1, this.members - 1).filter(() => this.random.chance(permille))
  }

  #crash(node: number, span: { at: number; until: number }): void {
    this.#faults.push({ kind: 'crash', node, writes: this.random.pick(WRITES), ...span })
  }

  /**
   * Adds a partition. The authority is usually on the minority side, and often restarts during the
   * partition. If an adversary runs its key on two nodes, one of them is placed on the authority's
   * side.
   */
  #partition({ at, until }: { at: number; until: number }): void {
    const { random } = this
    const left = [...new Set([0, ...this.#someVisitors(300), ...range(this.members - this.clones, this.clones)])]
    this.#faults.push({ kind: 'partition', left, oneWay: random.chance(200), at, until })
    this.#faults.push(...closeLinksDuring(random, left, { at, until }))
    if (random.chance(400)) this.#crash(0, this.#span([300, 3000], at + random.below(5000)))
  }

  /** In half of all runs, visitors lock their phones or switch between apps, alone and together. */
  planPhones(): Fault[] {
    const { random } = this
    const count = random.chance(500) ? random.between(1, Math.ceil(this.endMs / 60_000)) : 0
    return range(0, count).flatMap(() => {
      const plan = random.chance(500) ? planAnyLock : planGlances
      const { at, until } = this.#span([2000, 30_000])
      return this.#someVisitors(500).flatMap(node => plan(random, { node, at: at + random.below(1500), until }))
    })
  }

  #reload(): void {
    const { random } = this
    if (this.members === 1) return
    const node = random.between(1, this.members - 1)
    const span = this.#span([500, random.chance(700) ? 3000 : 60_000])
    this.#faults.push(
      { kind: 'goodbye', node, at: span.at - GOODBYE_MS },
      { kind: 'crash', node, writes: 'kept', ...span }
    )
  }

  #interrupt(restores: boolean, empty = false): void {
    const { random } = this
    const on = random.chance(600) ? 'call' : 'checkpoint'
    const afterMs = random.below(on === 'call' ? 400 : 30)
    const downMs = random.between(300, 5000)
    const { at, until } = this.#span([20_000, 120_000])
    // The authority must be back online by the end of the fault phase.
    const latest = Math.min(until, this.endMs - afterMs - downMs)
    if (at < latest)
      this.#faults.push({
        kind: 'interrupt',
        on,
        afterMs,
        downMs,
        writes: random.pick(WRITES),
        restores,
        ...(empty && { empty }),
        at,
        until: latest
      })
  }
}

/**
 * The default fault mix: a room with the genesis parameters of `npm start` and an authority, under
 * the faults that put recovery at risk. A room without liars is open and recovers crash-safely. A
 * room with liars is invited, because only proven recovery promises to tolerate them.
 */
import { operatorAfterRestore, planLiars, WRITES } from './faultPlan'
import type { Fault } from './faultPlan'
import { Random, streams } from './random'
import type { Run } from './runFile'
import { CALM, STANDARD } from './scenario'
import type { Scenario } from './scenario'

type Range = readonly [number, number]

/** A silent link closes when a ping times out: 15 s after the next of the pings, which are 5 s apart. */
const LINK_TIMEOUT_MS: Range = [15_000, 20_000]
/** From the end of a partition until its closed links are dialled again. */
const REDIAL_MS: Range = [0, 5000]
/** From a goodbye until the page is gone. */
const GOODBYE_MS = 300
const FIRST_FAULT_MS = 10_000
/** The share of a run that has faults. */
const FAULTY_SHARE = 0.7
/** A run has at least this long after its last fault, which an operator and the settling need. */
const MIN_CALM_MS = 90_000
/** How long the operator of a restored authority may take before progress is demanded. */
const OPERATOR_MS = 30_000

export interface RoomMixOptions extends Pick<Scenario, 'seed' | 'family' | 'mode' | 'liars' | 'virtualMs' | 'mutant' | 'blockIntervalMs'> {
  /** Null: 4 to 7, by the seed. */
  nodes: number | null
  /** Null: one for even seeds, none for odd seeds. */
  byzantine: number | null
}

/** A long partition extends the run beyond `virtualMs`. */
export function roomMixRun(options: RoomMixOptions): Run {
  const random = new Random(options.seed, streams.roomMix)
  const byzantine = options.byzantine ?? 1 - (options.seed % 2)
  const drawnNodes = Math.max(random.between(4, 7), 3 * byzantine + 1)
  const members = options.nodes ?? drawnNodes
  const isOpen = byzantine === 0
  const room: Scenario = {
    ...STANDARD,
    ...CALM,
    ...options,
    nodes: members,
    byzantine,
    lateLiarMilli: 500,
    heartbeatTtl: 16,
    minCommittee: 4,
    visitors: isOpen,
    servers: random.between(1, 3),
    stopsAtBound: !isOpen,
    taste: random.chance(500),
    clockOffsetMs: STANDARD.clockOffsetMs,
    transfersPerMinute: 6,
    socialPerMinute: 0
  }
  const liars = planLiars(room, random)
  // A clone's second node comes after the members, and the simulation clones all liars or none.
  const clones = liars.every(fault => fault.kind === 'liar' && fault.lie === 'clone') ? byzantine : 0
  const twins = range(members, clones).map((node): Fault => ({ kind: 'liar', node, lie: 'clone', at: 0 }))
  const planner = new Planner(random, members, clones, Math.floor(options.virtualMs * FAULTY_SHARE))
  const faults = planner.plan()
  const lastFaultAt = Math.max(planner.endMs, ...faults.map(fault => ('until' in fault ? fault.until : fault.at)))
  const operator = operatorAfterRestore(faults, lastFaultAt)
  const healAtMs = lastFaultAt + (operator.length > 0 ? OPERATOR_MS : 0)
  const virtualMs = healAtMs + Math.max(MIN_CALM_MS, options.virtualMs - planner.endMs)
  const arrival = (): number => random.below(random.chance(700) ? 2 * FIRST_FAULT_MS : planner.endMs >> 1)
  const visits = range(1, isOpen ? members - 1 : 0).map((node): Fault => ({ kind: 'visit', node, writes: 'kept', at: arrival(), until: virtualMs + 1 }))
  return { scenario: { ...room, nodes: members + clones, clones, healAtMs, virtualMs }, plan: [...liars, ...twins, ...visits, ...faults, ...operator] }
}

const range = (first: number, count: number): number[] => Array.from({ length: count }, (_, i) => first + i)

class Planner {
  readonly #faults: Fault[] = []

  /** @param endMs faults start before this time */
  constructor(
    readonly random: Random,
    readonly members: number,
    readonly clones: number,
    readonly endMs: number
  ) {}

  plan(): Fault[] {
    const { random } = this
    const always = { at: 0, until: this.endMs }
    if (random.chance(500)) {
      this.#faults.push({ kind: 'loss', milli: random.between(20, 150), ...always }, { kind: 'duplicate', milli: 100, ...always })
      this.#faults.push({ kind: 'delay', milli: 100, ms: 2500, ...always })
    }
    this.#repeat(1.5, () => this.#partition(this.#span([3000, 45_000])))
    if (random.chance(200)) this.#partition(this.#longSpan(random.chance(100) ? [300_000, 3_600_000] : [120_000, 300_000]))
    this.#repeat(2, () => this.#reload())
    this.#repeat(0.6, () => this.#crash(random.below(this.members), this.#span([500, 20_000])))
    this.#repeat(0.4, () => this.#faults.push({ kind: 'sleep', node: random.below(this.members), ...this.#span([5000, 60_000]) }))
    this.#repeat(0.4, () => this.#faults.push({ kind: 'break', nodes: this.#someVisitors(500), writes: random.pick(WRITES), ...this.#span([5000, 90_000]) }))
    const restores = random.chance(300)
    if (restores) this.#faults.push({ kind: 'wipe', node: 0, backup: true, ...this.#span([500, 20_000]) })
    this.#repeat(0.8, () => this.#interrupt(restores && random.chance(500)))
    return this.#faults
  }

  /** Up to so many times for each minute of faults. */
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

  #someVisitors(milli: number): number[] {
    return range(1, this.members - 1).filter(() => this.random.chance(milli))
  }

  #crash(node: number, span: { at: number; until: number }): void {
    this.#faults.push({ kind: 'crash', node, writes: this.random.pick(WRITES), ...span })
  }

  /** The authority is mostly in the minority, with one node of each clone, and often restarts there. */
  #partition({ at, until }: { at: number; until: number }): void {
    const { random } = this
    const left = [...new Set([0, ...this.#someVisitors(300), ...range(this.members - this.clones, this.clones)])]
    this.#faults.push({ kind: 'partition', left, oneWay: random.chance(200), at, until })
    const closesAt = at + random.between(...LINK_TIMEOUT_MS)
    if (closesAt < until)
      this.#faults.push({ kind: 'partition', left, oneWay: false, closesLinks: true, at: closesAt, until: until + random.between(...REDIAL_MS) })
    if (random.chance(400)) this.#crash(0, this.#span([300, 3000], at + random.below(5000)))
  }

  #reload(): void {
    const { random } = this
    if (this.members === 1) return
    const node = random.between(1, this.members - 1)
    const span = this.#span([500, random.chance(700) ? 3000 : 60_000])
    this.#faults.push({ kind: 'goodbye', node, at: span.at - GOODBYE_MS }, { kind: 'crash', node, writes: 'kept', ...span })
  }

  #interrupt(restores: boolean): void {
    const { random } = this
    const on = random.chance(600) ? 'call' : 'checkpoint'
    const afterMs = random.below(on === 'call' ? 400 : 30)
    const downMs = random.between(300, 5000)
    const { at, until } = this.#span([20_000, 120_000])
    // The authority is back by the end of the faults.
    const latest = Math.min(until, this.endMs - afterMs - downMs)
    if (at < latest) this.#faults.push({ kind: 'interrupt', on, afterMs, downMs, writes: random.pick(WRITES), restores, at, until: latest })
  }
}

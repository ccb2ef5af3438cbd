/**
 * Plans all faults of a run from its seed, as a list of events, before the run starts. A failing
 * run can therefore be shrunk by removing events, and the remaining ones can be read, saved to a
 * file and replayed.
 */
import { CROWD_TACTICS } from '../adversaries/crowd.ts'
import type { CrowdTactic } from '../adversaries/crowd.ts'
import { Random, streams } from '../engine/random.ts'
import type { AdversaryKind, Scenario } from '../engine/scenario.ts'
import { ALL_ADVERSARY_KINDS } from '../engine/scenario.ts'

/**
 * Which recent writes survive a crash. `kept` preserves all writes, even those in progress, `torn`
 * preserves completed writes, and `lost` preserves only durable writes. An acknowledged vote always
 * survives.
 */
export const WRITES = ['kept', 'torn', 'lost'] as const
export type Writes = (typeof WRITES)[number]

/** An interval of virtual time, in whole milliseconds since the start of the run. */
interface Span {
  at: number
  until: number
}

/** One event in a fault plan. Nodes are identified by index. */
export type Fault =
  | ({ kind: 'loss' | 'duplicate'; milli: number } & Span)
  | ({ kind: 'delay' | 'reorder'; milli: number; ms: number } & Span)
  /**
   * A network partition. `both` lists any nodes that can reach both sides of it. With
   * `closesLinks`, the nodes are notified that their links across the partition have closed.
   */
  | ({
      kind: 'partition'
      left: readonly number[]
      oneWay: boolean
      both?: readonly number[]
      closesLinks?: boolean
    } & Span)
  /**
   * Holds back messages on a link until the span ends. A null `from` or `to` matches every node.
   */
  | ({ kind: 'clog'; from: number | null; to: number | null } & Span)
  | ({ kind: 'crash'; node: number; writes: Writes } & Span)
  /**
   * The node restarts with an empty disk or, with `backup`, with the contents of its disk at its
   * last start.
   */
  | ({ kind: 'wipe'; node: number; backup: boolean } & Span)
  | ({ kind: 'freeze'; node: number } & Span)
  | ({ kind: 'clock'; node: number; rateMilli: number } & Span)
  /** Sets the node's clock forwards by `ms`, or backwards if it is negative, and later corrects it. */
  | ({ kind: 'step'; node: number; ms: number } & Span)
  /** Adds `ms` of latency to every message to and from the node. */
  | ({ kind: 'slow'; node: number; ms: number } & Span)
  /** The nodes go offline together and return together. */
  | ({ kind: 'break'; nodes: readonly number[]; writes: Writes } & Span)
  /**
   * The operator of node 0 forces a recovery checkpoint if that node reports no quorum. With
   * `ifPaused`, the operator acts only once the node shows the room as paused, which happens after
   * automatic recovery has had time to work.
   */
  | { kind: 'anchor'; at: number; ifPaused?: boolean }
  /**
   * Crashes the authority during a recovery. The trigger is the first time in the span that the
   * authority asks validators to abstain or issues a checkpoint. The crash comes `afterMs` later
   * and lasts `downMs`. With `restores`, the authority restarts from a backup, or with an empty
   * database if `empty` is set too.
   */
  | ({
      kind: 'interrupt'
      on: 'call' | 'checkpoint'
      afterMs: number
      downMs: number
      writes: Writes
      restores: boolean
      empty?: boolean
    } & Span)
  /** In a `visitors` scenario, every node except node 0 is online only during its visits. */
  | ({ kind: 'visit'; node: number; writes: Writes } & Span)
  /** The node announces that it is leaving. It goes offline when its visit ends. */
  | { kind: 'goodbye'; node: number; at: number }
  /**
   * The device is suspended. The node freezes and loses its links, then resumes with its memory
   * intact.
   */
  | ({ kind: 'sleep'; node: number } & Span)
  /** A phone's page is hidden, so its node steps aside. A `sleep` or `crash` may suspend it meanwhile. */
  | ({ kind: 'hide'; node: number } & Span)
  /** The authority holds back its recovery, as it does for a class's split. */
  | ({ kind: 'hold' } & Span)
  /** A client sends the messages of `keys` free keys through a node's links (crowd.ts). */
  | ({ kind: 'crowd'; node: number; keys: number; tactic: CrowdTactic } & Span)
  /** The node is honest until `at`, and Byzantine for the remainder of the run. */
  | { kind: 'liar'; node: number; lie: AdversaryKind; at: number }

export type FaultKind = Fault['kind']
export type FaultPlan = readonly Fault[]
export const FAULT_KINDS = [
  'loss',
  'duplicate',
  'delay',
  'reorder',
  'partition',
  'clog',
  'crash',
  'wipe',
  'freeze',
  'clock',
  'break',
  'anchor',
  'liar'
] as const satisfies readonly FaultKind[]
/**
 * Fault kinds that `planFaults` never produces. They come from visitor workloads, the randomised
 * room faults (roomMix.ts) and the lab.
 */
const OTHER_KINDS = [
  'visit',
  'goodbye',
  'sleep',
  'hide',
  'hold',
  'crowd',
  'slow',
  'step',
  'interrupt'
] as const satisfies readonly FaultKind[]

/** No random fault starts in the first second, so that the nodes can complete their handshakes. */
const FIRST_FAULT_MS = 1000
/**
 * Maximum duration of a partition. It is about thirty slots, so that unfinalised chains grow on
 * both sides.
 */
const MAX_PARTITION_MS = 40_000
/**
 * Maximum time for which a clogged link holds messages back. It is long enough for several retries
 * of a request.
 */
const MAX_CLOG_MS = 20_000
/** Maximum downtime of a node. It is long enough for the node to fall several heights behind. */
const MAX_DOWN_MS = 20_000
/** Maximum time for which a tab is frozen. It outlasts every timer in the node's core. */
const MAX_FREEZE_MS = 15_000
/**
 * The longest period of clock drift. At 10 % the clock ends up six seconds off, which is more than
 * a slot but less than the time allowed for recovery.
 */
const MAX_DRIFT_MS = 60_000
/**
 * Maximum time for which a group of nodes is offline, equal to ninety block intervals. In that time
 * the room needs a recovery checkpoint or an inactivity leak, and the absent nodes fall far enough
 * behind to fetch state on their return.
 */
const MAX_BREAK_MS = 180_000
/**
 * When the simulated operator checks whether the room has stalled, in ms after the last fault.
 * These checks happen only if the authority's database was wiped or restored.
 */
const OPERATOR_CHECK_TIMES_MS = [20_000, 25_000, 30_000, 40_000, 50_000, 60_000]
/** The largest drift of a clock, in parts per thousand. */
const MAX_DRIFT_PERMILLE = 100
/**
 * Byzantine behaviours under which the node stays in the validator set and votes as reliably as an
 * honest node.
 */
const VOTING_BEHAVIOURS: readonly AdversaryKind[] = [
  'forge',
  'height',
  'replay',
  'sybil',
  'foreign',
  'lyingSnapshot',
  'stalledServer'
]

/**
 * Returns f, the largest number of nodes below a third of all nodes. At most f nodes may be
 * Byzantine or lose their vote records.
 */
function faultBudget(nodes: number): number {
  return Math.floor((nodes - 1) / 3)
}

/**
 * Plans the faults of a scenario deterministically from its seed. Every kind of fault that the
 * scenario enables occurs at least once.
 */
export function planFaults(scenario: Scenario): Fault[] {
  const random = new Random(scenario.seed, streams.plan)
  const { nodes } = scenario
  const healAt = Math.floor(Math.min(scenario.healAtMs, scenario.virtualMs))
  const faults: Fault[] = planAdversaries(scenario, random)
  if (healAt < 2 * FIRST_FAULT_MS) return faults

  const always = { at: 0, until: healAt }
  if (scenario.lossMilli > 0) faults.push({ kind: 'loss', milli: scenario.lossMilli, ...always })
  if (scenario.duplicateMilli > 0) faults.push({ kind: 'duplicate', milli: scenario.duplicateMilli, ...always })
  if (scenario.delayMilli > 0 && scenario.extraDelayMs > 0)
    faults.push({ kind: 'delay', milli: scenario.delayMilli, ms: scenario.extraDelayMs, ...always })
  if (scenario.reorderMilli > 0)
    faults.push({ kind: 'reorder', milli: scenario.reorderMilli, ms: 2 * scenario.latencyMs[1], ...always })

  /**
   * Starts a fault with the given probability in each second before the network heals, and at least
   * once overall.
   */
  const schedule = (permille: number, maxMs: number, make: (span: Span) => Fault | null): void => {
    if (permille <= 0) return
    const span = (at: number): Span => ({
      at,
      until: Math.min(healAt, at + random.between(Math.floor(maxMs / 40), maxMs))
    })
    const times: number[] = []
    for (let second = FIRST_FAULT_MS; second + 1000 <= healAt; second += 1000)
      if (random.chance(permille)) times.push(second + random.below(1000))
    if (times.length === 0) times.push(random.between(FIRST_FAULT_MS, healAt - 1))
    for (const at of times) {
      const fault = make(span(at))
      if (fault !== null) faults.push(fault)
    }
  }
  const anyNode = (): number => random.below(nodes)

  if (nodes > 1) {
    schedule(scenario.partitionMilli, MAX_PARTITION_MS, span => {
      const left = Array.from({ length: nodes }, (_, i) => i).filter(() => random.chance(500))
      return { kind: 'partition', left, oneWay: random.chance(250), ...span }
    })
    schedule(scenario.clogMilli, MAX_CLOG_MS, span => {
      const way = random.below(3)
      const from = anyNode()
      const to = (from + random.between(1, nodes - 1)) % nodes
      return { kind: 'clog', from: way === 1 ? null : from, to: way === 2 ? null : to, ...span }
    })
  }
  schedule(scenario.crashMilli, MAX_DOWN_MS, span => ({
    kind: 'crash',
    node: anyNode(),
    writes: random.pick(WRITES),
    ...span
  }))
  const wipeable = chooseWipeableNodes(scenario, faults, random)
  schedule(scenario.wipeMilli, MAX_DOWN_MS, span =>
    wipeable.length === 0 ? null : { kind: 'wipe', node: random.pick(wipeable), backup: random.chance(500), ...span }
  )
  schedule(scenario.freezeMilli, MAX_FREEZE_MS, span => ({ kind: 'freeze', node: anyNode(), ...span }))
  schedule(scenario.clockMilli, MAX_DRIFT_MS, span => ({
    kind: 'clock',
    node: anyNode(),
    rateMilli: random.between(1, MAX_DRIFT_PERMILLE) * (random.chance(500) ? 1 : -1),
    ...span
  }))
  faults.push(...planBreaks(scenario, healAt))
  return [...faults, ...planOperatorRestarts(faults, healAt)]
}

/**
 * Plans the restarts that an operator forces after the authority's database is wiped or restored.
 * Such an authority must not vote at heights where it may already have signed, and it cannot
 * recover by itself. The room can then stall even with every node online. Other runs have no
 * operator, so a stall that outlasts their faults is a liveness failure.
 */
export function planOperatorRestarts(faults: FaultPlan, healAt: number): Fault[] {
  const isRestored = faults.some(
    fault => (fault.kind === 'wipe' && fault.node === 0) || (fault.kind === 'interrupt' && fault.restores)
  )
  return isRestored ? OPERATOR_CHECK_TIMES_MS.map(ms => ({ kind: 'anchor', at: healAt + ms, ifPaused: true })) : []
}

/**
 * Plans periods in which groups of nodes are offline. Node 0 never leaves, because returning nodes
 * need a peer to sync from.
 */
function planBreaks({ seed, nodes, breakMilli, leakAfter }: Scenario, healAt: number): Fault[] {
  const random = new Random(seed, streams.breaks)
  const faults: Fault[] = []
  for (let at = FIRST_FAULT_MS; at < healAt; at += 1000) {
    if (!random.chance(breakMilli)) continue
    const leaving = Array.from({ length: nodes - 1 }, (_, i) => i + 1).filter(() => random.chance(600))
    const until = Math.min(healAt, at + random.between(Math.floor(MAX_BREAK_MS / 40), MAX_BREAK_MS))
    faults.push({ kind: 'break', nodes: leaving, writes: random.pick(WRITES), at, until })
    if (leakAfter === 0 && random.chance(500)) faults.push({ kind: 'anchor', at: random.between(at, until) })
  }
  return faults
}

/** Assigns a behaviour and a start time to each of the last `byzantine` nodes. */
export function planAdversaries(
  { seed, nodes, byzantine, liars: kinds, lateLiarMilli, virtualMs }: Scenario,
  random: Random
): Fault[] {
  const times = new Random(seed, streams.attackTimes)
  return Array.from({ length: byzantine }, (_, i) => {
    const at = times.chance(lateLiarMilli) ? times.below(virtualMs) : 0
    return { kind: 'liar', node: nodes - byzantine + i, lie: random.pick(kinds), at }
  })
}

/**
 * Chooses the nodes whose storage may be wiped. A validator that has lost its vote records abstains
 * up to the height at which it last voted. If f other validators are also unreliable, its missing
 * vote can block that height permanently. The candidates are therefore the unreliable Byzantine
 * nodes, plus as many honest nodes as the fault budget still allows.
 */
function chooseWipeableNodes({ nodes, byzantine }: Scenario, faults: readonly Fault[], random: Random): number[] {
  const wipeable = faults.flatMap(fault =>
    fault.kind === 'liar' && !VOTING_BEHAVIOURS.includes(fault.lie) ? [fault.node] : []
  )
  const honest = Array.from({ length: nodes - byzantine }, (_, i) => i)
  for (let budget = faultBudget(nodes) - wipeable.length; budget > 0; budget--)
    wipeable.push(...honest.splice(random.below(honest.length), 1))
  return wipeable
}

// ----------------------------------------------------------------------- formatting and validation

/** Formats a fault as one human-readable line. */
export function describeFault(fault: Fault): string {
  const seconds = (ms: number): string => (ms / 1000).toFixed(3)
  const span = 'until' in fault ? `${seconds(fault.at)}–${seconds(fault.until)} s` : `from ${seconds(fault.at)} s`
  const details = Object.entries(fault)
    .filter(([key]) => key !== 'kind' && key !== 'at' && key !== 'until')
    .map(([key, value]) => `${key} ${Array.isArray(value) ? `[${value.join(' ')}]` : String(value)}`)
  return `${span} ${fault.kind} ${details.join(', ')}`
}

/**
 * Validates one event for a run with `nodes` nodes.
 * @returns the reason why it is invalid, or null
 */
function validateFault(value: unknown, nodes: number): string | null {
  if (typeof value !== 'object' || value === null) return 'the event must be an object'
  const fault = value as Record<string, unknown>
  const isNode = (node: unknown): boolean => Number.isInteger(node) && (node as number) >= 0 && (node as number) < nodes
  const isNonNegativeInteger = (number: unknown): boolean => Number.isSafeInteger(number) && (number as number) >= 0
  if (![...FAULT_KINDS, ...OTHER_KINDS].some(kind => kind === fault.kind))
    return `unknown fault kind "${String(fault.kind)}"`
  if (fault.kind === 'liar')
    return isNode(fault.node) && ALL_ADVERSARY_KINDS.some(kind => kind === fault.lie) && isNonNegativeInteger(fault.at)
      ? null
      : 'a "liar" event needs a valid "node", a known behaviour in "lie" and a time "at"'
  if (fault.kind === 'anchor')
    return isNonNegativeInteger(fault.at) ? null : 'an "anchor" event needs a time "at" in whole milliseconds'
  if (fault.kind === 'goodbye')
    return isNode(fault.node) && isNonNegativeInteger(fault.at)
      ? null
      : 'a "goodbye" event needs a valid "node" and a time "at"'
  if (
    !isNonNegativeInteger(fault.at) ||
    !isNonNegativeInteger(fault.until) ||
    (fault.until as number) < (fault.at as number)
  )
    return '"at" and "until" must be whole milliseconds, with at ≤ until'
  switch (fault.kind) {
    case 'loss':
    case 'duplicate':
      return isNonNegativeInteger(fault.milli)
        ? null
        : `a "${fault.kind}" event needs "milli", a whole number of parts per thousand`
    case 'delay':
    case 'reorder':
      return isNonNegativeInteger(fault.milli) && isNonNegativeInteger(fault.ms)
        ? null
        : `a "${fault.kind}" event needs whole numbers for "milli" (parts per thousand) and "ms"`
    case 'partition':
      return [fault.left, fault.both ?? []].every(side => Array.isArray(side) && side.every(isNode)) &&
        typeof fault.oneWay === 'boolean'
        ? null
        : 'a "partition" event needs valid nodes in "left" and in the optional "both", and a boolean "oneWay"'
    case 'clog':
      return [fault.from, fault.to].every(node => node === null || isNode(node))
        ? null
        : 'a "clog" event needs "from" and "to", each a valid node or null'
    case 'crash':
    case 'visit':
      return isNode(fault.node) && WRITES.some(writes => writes === fault.writes)
        ? null
        : `a "${fault.kind}" event needs a valid "node" and "writes" (one of ${WRITES.join(', ')})`
    case 'wipe':
      return isNode(fault.node) && typeof fault.backup === 'boolean'
        ? null
        : 'a "wipe" event needs a valid "node" and a boolean "backup"'
    case 'break':
      return Array.isArray(fault.nodes) && fault.nodes.every(isNode) && WRITES.some(writes => writes === fault.writes)
        ? null
        : 'a "break" event needs a list of valid "nodes" and "writes" (kept, torn or lost)'
    case 'interrupt':
      return (fault.on === 'call' || fault.on === 'checkpoint') &&
        isNonNegativeInteger(fault.afterMs) &&
        isNonNegativeInteger(fault.downMs) &&
        WRITES.some(writes => writes === fault.writes)
        ? null
        : 'an "interrupt" event needs "on" (call or checkpoint), "afterMs", "downMs" and "writes"'
    case 'hold':
      return null
    case 'crowd':
      return isNode(fault.node) && isNonNegativeInteger(fault.keys) && CROWD_TACTICS.some(each => each === fault.tactic)
        ? null
        : `a "crowd" event needs a valid "node", a number of "keys" and a "tactic" (one of ${CROWD_TACTICS.join(', ')})`
    case 'slow':
      return isNode(fault.node) && isNonNegativeInteger(fault.ms)
        ? null
        : 'a "slow" event needs a valid "node" and a whole number "ms"'
    case 'step':
      return isNode(fault.node) && Number.isSafeInteger(fault.ms)
        ? null
        : 'a "step" event needs a valid "node" and an integer "ms"'
    case 'freeze':
    case 'sleep':
    case 'hide':
      return isNode(fault.node) ? null : `a "${fault.kind}" event needs a valid "node"`
    default:
      return isNode(fault.node) && Number.isInteger(fault.rateMilli) && Math.abs(fault.rateMilli as number) < 1000
        ? null
        : 'a "clock" event needs a valid "node" and an integer "rateMilli" from -999 to 999'
  }
}

/**
 * Validates a fault plan that was read from a file.
 * @throws Error with a user-facing message if it is not a valid plan for `nodes` nodes
 */
export function checkPlan(value: unknown, nodes: number): FaultPlan {
  if (!Array.isArray(value)) throw new Error('The fault plan must be a list of events.')
  value.forEach((fault, i) => {
    const reason = validateFault(fault, nodes)
    if (reason !== null) throw new Error(`Event ${i + 1} of the fault plan: ${reason}.`)
  })
  return value as FaultPlan
}

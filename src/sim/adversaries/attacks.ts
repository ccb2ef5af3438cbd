/**
 * Builds the scenario for each attack: a realistic room whose only faults are its Byzantine nodes.
 * This file also sets up what an attack depends on, such as extra disk space for the attacker or
 * network partitions.
 */
import { MEMBERSHIP_OPEN, MEMBERSHIP_SPACE, MEMBERSHIP_STAKE } from '#core/consensus/validatorSet'
import { familyModule } from '#core/families/registry'
import type { Fault } from '../faults/faultPlan.ts'
import { Random, streams } from '../engine/random.ts'
import type { Run } from '../engine/runFile.ts'
import { FAULT_FREE, STANDARD, createScenario } from '../engine/scenario.ts'
import type { AdversaryKind, Scenario } from '../engine/scenario.ts'
import { LARGE_PLOT_LEAVES } from './censor.ts'

/** Byzantine nodes behave honestly until this time, so that the room has some blocks first. */
const ATTACK_START_MS = 4000
/**
 * The longest time without a final block that an attack may cause when no node leaves (L7). It is
 * ten times the delay that an offline proposer causes.
 */
const PAUSE_LIMIT_MS = 30_000
/**
 * How many consecutive heights with an honest top-ranked proposer may fail to be finalised in their
 * own round (L5).
 */
const MAX_DELAYED_HEIGHTS = 1
/** The ranges for the duration of each partition and of the connected period between partitions. */
const PARTITIONED_MS = [5000, 60_000] as const
const CONNECTED_MS = [2000, 20_000] as const
/**
 * How much longer each partition lasts than the inactivity leak takes to remove absent validators.
 * It applies only to rooms with such a leak.
 */
const BEYOND_LEAK_MS = 60_000
/**
 * The settings for a room with an inactivity leak, with the same values as `LEAKS` in
 * engine/scenario.ts.
 */
const LEAK = { leakAfter: 40, minCommittee: 1 } as const

const BASE_SCENARIO = {
  ...FAULT_FREE,
  clockOffsetMs: 10,
  latencyMs: [40, 60],
  heartbeatTtl: 16,
  minCommittee: 4,
  transfersPerMinute: 0,
  socialPerMinute: 0,
  handsOn: true,
  rowLimit: MAX_DELAYED_HEIGHTS,
  singleProposal: true,
  keepsSeats: true,
  pauseLimitMs: PAUSE_LIMIT_MS
} as const satisfies Partial<Scenario>

interface AttackSetup {
  /** The consensus family to use unless the caller specifies one. */
  family?: string
  scenario?: Partial<Scenario>
  /** Partitions the network repeatedly, with the Byzantine nodes present on both sides. */
  hasPartitions?: boolean
}

const SPACE: AttackSetup = { family: 'spacetime', scenario: { plots: true } }
const MORE_SPACE: AttackSetup = { family: 'spacetime', scenario: { plots: true, liarLeaves: LARGE_PLOT_LEAVES } }
const SETUPS: Partial<Record<AdversaryKind, AttackSetup>> = {
  lateShow: SPACE,
  heldVote: SPACE,
  censor: MORE_SPACE,
  starve: MORE_SPACE,
  upstart: { family: 'spacetime', scenario: { plots: true, membership: MEMBERSHIP_STAKE } },
  claimant: { family: 'spacetime', scenario: { plots: true, membership: MEMBERSHIP_SPACE } },
  lender: { scenario: { membership: MEMBERSHIP_OPEN } },
  clone: { hasPartitions: true },
  gate: { hasPartitions: true }
}

export type AttackOptions = Pick<Scenario, 'seed' | 'mode' | 'nodes' | 'byzantine' | 'virtualMs' | 'rules'> & {
  behaviour: AdversaryKind
  /** The consensus family. Defaults to the one that the Byzantine behaviour needs. */
  family?: string
  /**
   * Runs the attack in a room that recovers from stalls through an inactivity leak (R12) instead of
   * through an authority's checkpoints.
   */
  leaks: boolean
}

/** Returns the consensus family that an attack runs on by default. */
export const defaultFamilyFor = (behaviour: AdversaryKind): string => SETUPS[behaviour]?.family ?? STANDARD.family

export function attackRun({
  behaviour,
  leaks,
  family = defaultFamilyFor(behaviour),
  nodes,
  ...options
}: AttackOptions): Run {
  const setup = SETUPS[behaviour] ?? {}
  const { byzantine, virtualMs } = options
  const clones = behaviour === 'clone' ? byzantine : 0
  // These attackers join as newcomers, in addition to the `nodes` founding members.
  const newcomers = behaviour === 'upstart' || behaviour === 'claimant' ? byzantine : 0
  const scenario = createScenario('standard', {
    ...BASE_SCENARIO,
    ...setup.scenario,
    ...(leaks ? LEAK : {}),
    // Pauses and membership changes are expected during a partition, so their checks are disabled.
    ...(setup.hasPartitions === true ? { rowLimit: 0, pauseLimitMs: 0, keepsSeats: false } : {}),
    // When validators vote in order of arrival, no proposer ranks first and votes split even without
    // an attack, so L5 does not apply.
    ...(familyModule(family)?.modes[options.mode] === 'firstToQuorum' ? { rowLimit: 0 } : {}),
    ...options,
    family,
    nodes: nodes + clones + newcomers,
    clones,
    newcomers,
    healAtMs: setup.hasPartitions === true ? virtualMs : 0
  })
  const adversaries = Array.from({ length: byzantine + clones }, (_, i): Fault => ({
    kind: 'liar',
    node: nodes + newcomers - byzantine + i,
    lie: behaviour,
    at: ATTACK_START_MS
  }))
  return { scenario, plan: [...adversaries, ...(setup.hasPartitions === true ? planPartitions(scenario) : [])] }
}

/**
 * Plans repeated partitions, each with a new random split of the honest nodes. An adversary that
 * runs its key on two nodes (a clone) has one on each side. Any other adversary can reach both
 * sides.
 */
function planPartitions({ seed, nodes, byzantine, clones, leakAfter, blockIntervalMs, virtualMs }: Scenario): Fault[] {
  const random = new Random(seed, streams.sides)
  const honest = Array.from({ length: nodes - byzantine - clones }, (_, i) => i)
  const adversaries = Array.from({ length: byzantine }, (_, i) => honest.length + i)
  const faults: Fault[] = []
  for (let at = random.between(...CONNECTED_MS); at < virtualMs;) {
    const left = honest.filter(() => random.chance(400))
    const durationMs = leakAfter > 0 ? leakAfter * blockIntervalMs + BEYOND_LEAK_MS : random.between(...PARTITIONED_MS)
    const until = Math.min(virtualMs, at + durationMs)
    faults.push({
      kind: 'partition',
      left: clones > 0 ? [...left, ...adversaries] : left,
      oneWay: false,
      ...(clones > 0 ? {} : { both: adversaries }),
      at,
      until
    })
    at = until + random.between(...CONNECTED_MS)
  }
  return faults
}

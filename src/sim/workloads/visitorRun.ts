/** Builds the scenario and fault plan for a room that visitors join and leave. */
import type { Run } from '../engine/runFile.ts'
import { STANDARD, createScenario } from '../engine/scenario.ts'
import type { Scenario } from '../engine/scenario.ts'
import { planVisits } from './visits.ts'
import type { HabitName } from './visits.ts'

/**
 * The longest that an occupied room may go without a final block when visitors join and leave one
 * at a time (L7).
 */
const PAUSE_LIMIT_MS = 30_000
/**
 * The longest allowed time without a final block (L7) in runs where more than two thirds of the
 * voting weight may be absent. Only a timeout can detect such an absence. The absence arises when
 * whole groups disappear, or when a Sybil attacker registers keys that no node runs. Registration
 * is open, so such an attacker is not limited to a third of the weight.
 */
const CROWD_PAUSE_LIMIT_MS = 150_000
const CROWD_HABITS: readonly HabitName[] = ['groups', 'class', 'tabs']
/**
 * When a Byzantine node joins the room. It behaves honestly until it is a validator, and stays
 * until the end.
 */
const ADVERSARY_JOIN_MS = 10_000
const ATTACK_START_MS = 60_000

export type VisitOptions = Pick<
  Scenario,
  'seed' | 'family' | 'mode' | 'byzantine' | 'liars' | 'virtualMs' | 'rules'
> & { habits: readonly HabitName[] }

export function createVisitorRun({ habits, ...options }: VisitOptions): Run {
  const { seed, byzantine, liars: adversaries, virtualMs } = options
  const { nodes, plan } = planVisits(seed, virtualMs, habits)
  const behaviours = Array.from({ length: byzantine }, (_, i) => adversaries[(seed + nodes + i) % adversaries.length]!)
  behaviours.forEach((behaviour, i) => {
    plan.push({ kind: 'visit', node: nodes + i, writes: 'kept', at: ADVERSARY_JOIN_MS, until: virtualMs })
    plan.push({ kind: 'liar', node: nodes + i, lie: behaviour, at: ATTACK_START_MS })
  })
  const canLoseSupermajority = behaviours.includes('sybil') || habits.some(habit => CROWD_HABITS.includes(habit))
  const scenario = createScenario('fault-free', {
    clockOffsetMs: STANDARD.clockOffsetMs,
    transfersPerMinute: 0,
    socialPerMinute: 0,
    visitors: true,
    singleProposal: true,
    pauseLimitMs: canLoseSupermajority ? CROWD_PAUSE_LIMIT_MS : PAUSE_LIMIT_MS,
    ...options,
    nodes: nodes + byzantine,
    healAtMs: virtualMs
  })
  return { scenario, plan }
}

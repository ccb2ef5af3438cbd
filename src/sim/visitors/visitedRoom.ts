/** One run of a room that people come to and leave: what it is made of. */
import type { Fault } from '../faultPlan'
import type { Run } from '../runFile'
import { CALM, STANDARD } from '../scenario'
import type { Scenario } from '../scenario'
import { planVisits } from './visits'
import type { HabitName } from './visits'

/** L7: the longest time without a final block that a room with people in it may have where they come and go one by one, ms. */
const PAUSE_LIMIT_MS = 30_000
/**
 * The same where more than two thirds of the votes may be nobody's, and only silence tells it: whole groups vanish, or a sybil has registered keys that no node runs. Whoever comes may register,
 * so it has more than f.
 */
const CROWD_PAUSE_LIMIT_MS = 150_000
const CROWDS: readonly HabitName[] = ['groups', 'class', 'tabs']
/** A liar comes at the beginning, is honest until it has a seat, and stays, ms. */
const LIAR_COMES_MS = 10_000
const LIAR_LIES_MS = 60_000
/** Assumed time for an open page to notice that the server has a new room and to join it, ms. */
const REJOIN_MS = 5000
/** Added to the seed for each new room, which so gets its own genesis. */
const SEED_STEP = 1_000_003

export type VisitOptions = Pick<Scenario, 'seed' | 'family' | 'mode' | 'byzantine' | 'liars' | 'virtualMs' | 'rules'> & { habits: readonly HabitName[] }

export function visitedRoom({ habits, ...options }: VisitOptions): Run {
  const { seed, byzantine, liars, virtualMs } = options
  const { nodes, plan } = planVisits(seed, virtualMs, habits)
  const lies = Array.from({ length: byzantine }, (_, i) => liars[(seed + nodes + i) % liars.length]!)
  lies.forEach((lie, i) => {
    plan.push({ kind: 'visit', node: nodes + i, writes: 'kept', at: LIAR_COMES_MS, until: virtualMs })
    plan.push({ kind: 'liar', node: nodes + i, lie, at: LIAR_LIES_MS })
  })
  const isSilencePossible = lies.includes('sybil') || habits.some(habit => CROWDS.includes(habit))
  const scenario: Scenario = {
    ...STANDARD,
    ...CALM,
    clockOffsetMs: STANDARD.clockOffsetMs,
    transfersPerMinute: 0,
    socialPerMinute: 0,
    visitors: true,
    singleProposal: true,
    pauseLimitMs: isSilencePossible ? CROWD_PAUSE_LIMIT_MS : PAUSE_LIMIT_MS,
    ...options,
    nodes: nodes + byzantine,
    healAtMs: virtualMs
  }
  return { scenario, plan }
}

/**
 * The remainder of a run, in a new room with its own genesis. Visitors who are present join it.
 * @param openedAt ms since the start of the run
 * @param count 1 for the first new room
 */
export function nextRoom({ scenario, plan }: Run, openedAt: number, count: number): Run {
  const virtualMs = scenario.virtualMs - openedAt
  const remaining = plan.flatMap((fault): Fault[] => {
    const at = fault.at - openedAt
    if (!('until' in fault)) return at >= 0 || fault.kind === 'liar' ? [{ ...fault, at: Math.max(0, at) }] : []
    const span = { at: at >= 0 ? at : fault.kind === 'visit' ? REJOIN_MS : 0, until: fault.until - openedAt }
    return span.until > span.at ? [{ ...fault, ...span }] : []
  })
  return { scenario: { ...scenario, seed: scenario.seed + count * SEED_STEP, virtualMs, healAtMs: virtualMs }, plan: remaining }
}

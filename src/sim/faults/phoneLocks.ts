/** Plans what happens to a phone's node while the screen is locked or shows another app. */
import type { Random } from '../engine/random.ts'
import type { Fault } from './faultPlan.ts'

export interface Lock {
  node: number
  at: number
  until: number
}

/** How long a browser that is quick to suspend lets a hidden page run. */
export const HIDDEN_RUN_MS = 300
/** The share of suspended pages, in permille, that the browser discards and later loads again. */
const DISCARD_PERMILLE = 150

/**
 * @param runsForMs how long the hidden page runs before it is suspended. If null, it is suspended
 *   without being told, so it says no goodbye.
 */
export function planLock(random: Random, { node, at, until }: Lock, runsForMs: number | null): Fault[] {
  if (at >= until) return []
  const span = { node, at: at + (runsForMs ?? 0), until }
  const suspension: Fault = random.chance(DISCARD_PERMILLE)
    ? { kind: 'crash', writes: 'torn', ...span }
    : { kind: 'sleep', ...span }
  const hiding: Fault[] = runsForMs === null ? [] : [{ kind: 'hide', node, at, until }]
  return span.at < until ? [suspension, ...hiding] : hiding
}

/** Plans a lock of any kind: the page is suspended untold, in the middle of its goodbye, just after it or much later. */
export function planAnyLock(random: Random, lock: Lock): Fault[] {
  const runsForMs = random.pick([null, random.between(1, 40), HIDDEN_RUN_MS, HIDDEN_RUN_MS, random.below(60_000)])
  return planLock(random, lock, runsForMs)
}

/** Plans a user who switches between apps several times, so that goodbyes and releases cross. */
export function planGlances(random: Random, { node, at, until }: Lock): Fault[] {
  const faults: Fault[] = []
  for (let from = at; from < until;) {
    const to = Math.min(until, from + random.between(50, 4000))
    faults.push({ kind: 'hide', node, at: from, until: to })
    from = to + random.between(20, 2500)
  }
  return faults
}

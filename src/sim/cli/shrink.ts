/**
 * Shrinks a failing run while it still violates the same invariant. The shrinker shortens the run,
 * then removes whole kinds of faults, nodes, and finally single faults (delta debugging, Zeller and
 * Hildebrandt 2002).
 */
import { FAULT_KINDS } from '../faults/faultPlan.ts'
import type { Fault, FaultPlan } from '../faults/faultPlan.ts'
import type { Run } from '../engine/runFile.ts'
import { FAULT_FREE } from '../engine/scenario.ts'
import type { Invariant } from '../checkers/violation.ts'

/** Describes how a run failed. `at` is in virtual ms since the start. */
export interface RunFailure {
  invariant: Invariant
  message: string
  at: number
}

export interface ShrunkRun extends Run {
  failed: RunFailure
  /** The number of runs that shrinking took. */
  runs: number
}

/**
 * How long a shortened run continues after its last fault, in virtual time. It is twice the longest
 * stall that the liveness check (L1) allows, so shortening the run cannot itself cause a liveness
 * failure.
 */
const SETTLE_MS = 180_000
/**
 * How long a shortened run continues after its violation, in virtual time. It exceeds any delay
 * between the event that causes a violation and its detection.
 */
const MARGIN_MS = 1000

/**
 * @param run a failing run
 * @param attempt executes a run and returns its failure, or null if it passes
 * @param hasTimeLeft returns false to stop with the smallest run found so far
 * @throws Error if `run` does not fail
 */
export function shrink(run: Run, attempt: (run: Run) => RunFailure | null, hasTimeLeft: () => boolean): ShrunkRun {
  let runs = 1
  const first = attempt(run)
  if (first === null) throw new Error('The run does not fail, so there is nothing to shrink.')
  let best: ShrunkRun = { ...run, failed: first, runs }
  /** Adopts the smaller run if it violates the same invariant. */
  const tryCandidate = (smaller: Run): boolean => {
    if (!hasTimeLeft()) return false
    runs++
    const failed = attempt(smaller)
    if (failed?.invariant !== first.invariant) return false
    best = { ...smaller, failed, runs }
    return true
  }

  // Shorten the run first, which makes every later attempt cheaper.
  while (best.scenario.healAtMs > MARGIN_MS && tryCandidate(halveFaultPhase(best))) continue
  tryCandidate({ ...best, scenario: { ...best.scenario, taste: false } })
  tryCandidate({ ...best, scenario: { ...best.scenario, transfersPerMinute: 0 } })
  tryCandidate({ ...best, scenario: { ...best.scenario, socialPerMinute: 0 } })
  tryCandidate({ ...best, scenario: { ...best.scenario, clockOffsetMs: 0, clockDriftMilli: 0 } })
  for (const kind of FAULT_KINDS)
    if (best.plan.some(fault => fault.kind === kind))
      tryCandidate(
        withPlan(
          best,
          best.plan.filter(fault => fault.kind !== kind)
        )
      )
  tryCandidate(trimToFailure(best, best.failed))
  const dropNodes = (): void => {
    for (let node = best.scenario.nodes - 1; node >= 0; node--) {
      const smaller = withoutNode(best, node)
      if (smaller !== null) tryCandidate(smaller)
    }
  }
  dropNodes()
  for (let size = Math.ceil(best.plan.length / 2); size >= 1; size = size === 1 ? 0 : Math.ceil(size / 2)) {
    for (let from = 0; from < best.plan.length;) {
      const plan = [...best.plan.slice(0, from), ...best.plan.slice(from + size)]
      if (!tryCandidate(withPlan(best, plan))) from += size
    }
  }
  // Try again to remove nodes, now that fewer of them are Byzantine or involved in a fault.
  dropNodes()
  tryCandidate(trimToFailure(best, best.failed))
  return { ...best, runs }
}

function withPlan(run: Run, plan: FaultPlan): Run {
  return { scenario: { ...run.scenario, byzantine: plan.filter(fault => fault.kind === 'liar').length }, plan }
}

/** Keeps only the first half of the fault phase. */
function halveFaultPhase({ scenario, plan }: Run): Run {
  const healAtMs = Math.floor(scenario.healAtMs / 2)
  const remaining = plan.flatMap((fault): Fault[] => {
    if (fault.kind === 'liar') return [{ ...fault, at: Math.min(fault.at, healAtMs) }]
    if (fault.at >= healAtMs) return []
    return ['until' in fault ? { ...fault, until: Math.min(fault.until, healAtMs) } : fault]
  })
  return {
    scenario: { ...scenario, healAtMs, virtualMs: Math.min(scenario.virtualMs, healAtMs + SETTLE_MS) },
    plan: remaining
  }
}

/**
 * Ends the run just after a safety violation. For a liveness violation, leaves a fault-free period
 * after the last fault.
 */
function trimToFailure({ scenario, plan }: Run, failed: RunFailure): Run {
  if (!failed.invariant.startsWith('L')) {
    const virtualMs = Math.min(scenario.virtualMs, Math.ceil(failed.at) + MARGIN_MS)
    return { scenario: { ...scenario, virtualMs }, plan: plan.filter(fault => fault.at <= failed.at) }
  }
  const healAtMs = Math.max(0, ...plan.map(fault => ('until' in fault ? fault.until : 0)))
  return { scenario: { ...scenario, healAtMs, virtualMs: Math.min(scenario.virtualMs, healAtMs + SETTLE_MS) }, plan }
}

/**
 * Removes an honest node from the run. Returns null if the node is needed, for example to keep f <
 * n/3.
 */
function withoutNode({ scenario, plan }: Run, removed: number): Run | null {
  const nodes = scenario.nodes - 1
  const adversaries = plan.filter(fault => fault.kind === 'liar')
  // Keep node 0 if the plan takes groups of nodes offline, because it must stay online meanwhile.
  if (removed === 0 && plan.some(({ kind }) => kind === 'break')) return null
  if (nodes < 1 || adversaries.some(fault => fault.node === removed)) return null
  const wasWithinBound = 3 * adversaries.length < scenario.nodes
  if (wasWithinBound && 3 * adversaries.length >= nodes) return null
  return { scenario: { ...scenario, nodes }, plan: plan.flatMap(fault => renumbered(fault, removed)) }
}

/**
 * Adjusts a fault's node indices after a node is removed. Returns no fault if it targeted that
 * node.
 */
function renumbered(fault: Fault, removed: number): Fault[] {
  const newIndex = (node: number): number => (node > removed ? node - 1 : node)
  if ('node' in fault) return fault.node === removed ? [] : [{ ...fault, node: newIndex(fault.node) }]
  if (fault.kind === 'partition') {
    const renumberSide = (side: readonly number[]): number[] => side.filter(node => node !== removed).map(newIndex)
    return [
      {
        ...fault,
        left: renumberSide(fault.left),
        ...(fault.both === undefined ? {} : { both: renumberSide(fault.both) })
      }
    ]
  }
  if (fault.kind === 'break') return [{ ...fault, nodes: fault.nodes.filter(node => node !== removed).map(newIndex) }]
  if (fault.kind !== 'clog') return [fault]
  if (fault.from === removed || fault.to === removed) return []
  return [
    {
      ...fault,
      from: fault.from === null ? null : newIndex(fault.from),
      to: fault.to === null ? null : newIndex(fault.to)
    }
  ]
}

/**
 * Sets the scenario's fault rates to zero, so that a saved run has no faults other than those in
 * its plan.
 */
export function withoutFaultRates(run: Run): Run {
  const {
    byzantine: _byzantine,
    healAtMs: _healAtMs,
    taste: _taste,
    clockOffsetMs: _offset,
    clockDriftMilli: _drift,
    ...rates
  } = FAULT_FREE
  return { ...run, scenario: { ...run.scenario, ...rates } }
}

/**
 * Runs a room until the scenario ends or the room has stalled permanently, and reports its
 * availability. Violations of the availability limits (L5–L8, see roomWatch.ts) are recorded and
 * the run continues, whereas any other violation ends it.
 */
import type { RoomStats } from '../checkers/roomWatch.ts'
import type { Run } from './runFile.ts'
import type { RunFailure } from '../cli/shrink.ts'
import { SIM_EPOCH_MS, Simulation } from './simulation.ts'
import type { SimObserver, SimPlatform } from './simulation.ts'
import { Violation } from '../checkers/violation.ts'
import type { Invariant } from '../checkers/violation.ts'
import { NewcomerWatch } from '../checkers/newcomerWatch.ts'
import { LightArrivals } from '../workloads/lightArrivals.ts'

/** A room counts as dead after this long without a new final block. */
const DEAD_AFTER_MS = 300_000
/** The room is checked for stalls and newcomers at this interval of virtual time. */
const STEP_MS = 1000
const NON_FATAL_INVARIANTS: readonly Invariant[] = ['L5', 'L6', 'L7', 'L8']

export interface RoomReport extends RoomStats {
  seed: number
  finalHeight: number
  virtualMs: number
  /**
   * The longest time that a visitor waited after arriving. A wait ends when the visitor's
   * registration becomes final or when the visitor leaves.
   */
  longestWaitMs: number
  /**
   * When the room's last, unrecovered stall began, in virtual milliseconds since the start. Null if
   * the room is still live.
   */
  diedAtMs: number | null
  /** The number of recovery checkpoints that the authority issued. */
  recoveryCheckpoints: number
  /** How often a node rejected a recovery checkpoint and warned its user. */
  alarms: number
  /** The first violation of each invariant, in order of occurrence. */
  failures: readonly RunFailure[]
}

export function runRoom(run: Run, platform: SimPlatform): { simulation: Simulation; report: RoomReport } {
  const failures: RunFailure[] = []
  const counts = { recoveryCheckpoints: 0, alarms: 0 }
  const newcomers = new NewcomerWatch()
  const elapsed = (): number => simulation.now - SIM_EPOCH_MS
  const recordFailure = ({ invariant, message }: Violation): void => {
    if (!failures.some(failed => failed.invariant === invariant)) failures.push({ invariant, message, at: elapsed() })
  }
  const observer: SimObserver = {
    violation(violation) {
      if (!NON_FATAL_INVARIANTS.includes(violation.invariant)) throw violation
      recordFailure(violation)
    },
    event(node, { kind }) {
      if (kind === 'anchored' && node === 0) counts.recoveryCheckpoints++
      if (kind === 'anchor-refused') counts.alarms++
    }
  }
  const simulation = new Simulation(run.scenario, platform, observer, run.plan)
  const lightNodes = new LightArrivals(simulation)
  const isDead = (): boolean => simulation.room.pauseMs >= DEAD_AFTER_MS
  try {
    while (elapsed() < run.scenario.virtualMs && !isDead() && !simulation.isOutOfBound) {
      lightNodes.runUntil(simulation.now + Math.min(STEP_MS, run.scenario.virtualMs - elapsed()))
      if (run.scenario.visitors) newcomers.sample(simulation, elapsed())
    }
    if (!isDead() && !simulation.isOutOfBound) simulation.checkEndOfRun()
  } catch (error) {
    if (!(error instanceof Violation)) throw error
    recordFailure(error)
  }
  const diedAtMs = isDead() ? elapsed() - simulation.room.pauseMs : null
  return {
    simulation,
    report: {
      seed: run.scenario.seed,
      virtualMs: elapsed(),
      diedAtMs,
      failures,
      longestWaitMs: newcomers.longestWaitMs,
      finalHeight: simulation.result().finalHeight,
      ...simulation.room.stats,
      ...counts
    }
  }
}

/**
 * Defines flawed rules: rules from the original designs of the families that turn out to be unsafe
 * or to stall. Each can be run on real nodes, either with that single flawed rule or with its sound
 * replacement. Flawed rules exist only in the simulator, and code that runs on a live network must
 * never import them.
 */
import type { Simulation, SimObserver, SimPlatform } from '../simulation'

/**
 * Called for each simulation that a rule is about to start.
 * @returns an observer for that simulation, or null to ignore it
 */
export type Onlooker = (simulation: () => Simulation) => SimObserver | null

/**
 * The environment of a run: the host platform, optionally a shipped family to use instead of the
 * plain one, and optionally an observer.
 */
export type Stage = SimPlatform & { readonly family?: string; readonly onlooker?: Onlooker }

/** The values that a run measured. All are integers, except percentages. */
export type Figures = Readonly<Record<string, number>>

/** Describes how to display one measurement. */
export interface Measure {
  label: string
  unit: '' | '%' | 's'
  /** The value that a formula or a small model predicts for the flawed rule. */
  expected?: string
}

export interface Outcome {
  figures: Figures
  /** Whether the rule's characteristic failure occurred. */
  failed: boolean
  /** The first invariant violation with its details (see checkers.ts), or null. */
  violation: string | null
}

/** The family whose original design had the rule, or `all` for a rule of the core protocol. */
export type Origin = 'chaos' | 'midnight' | 'spacetime' | 'vision' | 'all'

export interface AsWritten {
  id: string
  family: Origin
  /** The flawed rule in one sentence. Shown to students. */
  seedRule: string
  /** The sound replacement in one sentence. Shown to students. */
  soundRule: string
  /** What goes wrong under the flawed rule. Shown to students. */
  seen: string
  /** A simulator seed that reproduces the failure. */
  storedSeed: number
  /**
   * The shipped families in which the failure also occurs when only this rule is replaced, each
   * with a seed that reproduces it. Empty if the rule is specific to one family. Such a rule runs
   * only on a plain family that adds nothing else.
   */
  shipped: Readonly<Record<string, number>>
  /** Keyed by measurement name, in display order. */
  measures: Readonly<Record<string, Measure>>
  run(soundRule: boolean, seed: number, stage: Stage): Outcome
}

/**
 * Defines a flawed rule, and lets the compiler check that `measures` matches the measurements that
 * `run` returns.
 */
export function asWritten<F extends Figures>(
  entry: Omit<AsWritten, 'measures' | 'run' | 'shipped'> & {
    shipped?: AsWritten['shipped']
    measures: Readonly<Record<keyof F & string, Measure>>
    run: (soundRule: boolean, seed: number, stage: Stage) => { figures: F; violation: string | null }
    failed: (figures: F) => boolean
  }
): AsWritten {
  const { run, failed, shipped = {}, ...rest } = entry
  return {
    ...rest,
    shipped,
    run(soundRule, seed, stage) {
      const { figures, violation } = run(soundRule, seed, stage)
      return { figures, failed: failed(figures), violation }
    }
  }
}

/**
 * Defines flawed rules: plausible consensus rules that turn out to
 * be unsafe or to stall. Each can be run on real nodes, either with that single flawed rule or with
 * its sound replacement. Flawed rules exist only in the simulator, and code that runs on a live
 * network must never import them.
 */
import type { Simulation, SimObserver, SimPlatform } from '../engine/simulation.ts'

/**
 * Called whenever the trial of a rule is about to start a simulation.
 * @returns an observer for that simulation, or null to ignore it
 */
export type ObserverFactory = (simulation: () => Simulation) => SimObserver | null

/**
 * The environment of a run. It consists of the host platform, an optional observer, and optionally
 * a real consensus family to use instead of the minimal one (plainFamily.ts).
 */
export type TrialEnvironment = SimPlatform & { readonly family?: string; readonly createObserver?: ObserverFactory }

/** The values that a run measured. All are integers, except percentages. */
export type Measurements = Readonly<Record<string, number>>

/** Describes how to display one measurement. */
export interface Measure {
  label: string
  unit: '' | '%' | 's'
  /** The value that a formula or a small model predicts for the flawed rule. */
  expected?: string
}

/** Random values of a run that no message carries, by name. The lessons draw them. */
export type Samples = Readonly<Record<string, readonly number[]>>

/** Returns where a hash lies among all hashes, from 0 to 1. */
export const positionOf = ([first = 0, second = 0, third = 0]: Uint8Array): number =>
  (first + (second + third / 256) / 256) / 256

export interface Outcome {
  samples?: Samples
  measurements: Measurements
  /** Whether the rule's characteristic failure occurred. */
  failed: boolean
  /** The first invariant violation with its details (see checkers.ts), or null. */
  violation: string | null
}

/**
 * The consensus family whose original design had the rule, or `all` for a rule of the core
 * protocol.
 */
export type Origin = 'chaos' | 'midnight' | 'spacetime' | 'vision' | 'all'

export interface FlawedRule {
  id: string
  family: Origin
  /** The flawed rule in one sentence. Shown to students. */
  flawedRule: string
  /** The sound replacement in one sentence. Shown to students. */
  soundRule: string
  /** What goes wrong under the flawed rule. Shown to students. */
  symptom: string
  /** A simulator seed that reproduces the failure. */
  storedSeed: number
  /**
   * Maps each real consensus family in which this flawed rule also fails to a seed that reproduces
   * the failure. Empty if the rule is specific to one family. Such a rule runs only on a minimal
   * family that contains nothing else.
   */
  shipped: Readonly<Record<string, number>>
  /** How to display each measurement, keyed by measurement name and in display order. */
  measures: Readonly<Record<string, Measure>>
  run(isSound: boolean, seed: number, environment: TrialEnvironment): Outcome
}

/**
 * Defines a flawed rule, and lets the compiler check that `measures` matches the measurements that
 * `run` returns.
 */
export function defineFlawedRule<F extends Measurements>(
  definition: Omit<FlawedRule, 'measures' | 'run' | 'shipped'> & {
    shipped?: FlawedRule['shipped']
    measures: Readonly<Record<keyof F & string, Measure>>
    run: (
      isSound: boolean,
      seed: number,
      environment: TrialEnvironment
    ) => { measurements: F; violation: string | null; samples?: Samples }
    failed: (measurements: F) => boolean
  }
): FlawedRule {
  const { run, failed, shipped = {}, ...description } = definition
  return {
    ...description,
    shipped,
    run(isSound, seed, environment) {
      const result = run(isSound, seed, environment)
      return { ...result, failed: failed(result.measurements) }
    }
  }
}

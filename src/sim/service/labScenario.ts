/**
 * Builds a scenario from a few settings for the lab, benchmarks and engine comparisons. The same
 * settings give the same scenario on every platform.
 */
import type { SimRun } from '#shared/api'
import { familyModule } from '#core/families/registry'
import { fail, ok } from '#core/result'
import type { Result } from '#core/result'
import { FAULT_FREE, createScenario } from '../engine/scenario.ts'
import type { Scenario } from '../engine/scenario.ts'

/**
 * Limit on the nodes of a run in the browser, because the number of gossip messages grows as n².
 */
const MAX_LAB_NODES = 200
/** A run may cover at most one day of virtual time. */
const MAX_LAB_SECONDS = 86_400
/** Faults stop after this fraction of the run, in parts per thousand. */
const FAULT_PHASE_PERMILLE = 700

/** @returns the scenario, or a `bad-run` failure with the reason if the settings are invalid */
export function labScenario(run: SimRun): Result<Scenario> {
  const { family, seed, nodes, virtualSeconds, byzantine = 0, faults = false } = run
  const module = familyModule(family)
  const mode = run.mode === undefined ? 0 : (module?.modes.indexOf(run.mode) ?? -1)
  if (module === null || mode < 0) return fail('bad-run', `there is no family ${[family, run.mode].join(' ').trim()}`)
  const isIntegerInRange = (value: number, min: number, max: number): boolean =>
    Number.isInteger(value) && value >= min && value <= max
  if (!isIntegerInRange(nodes, 1, MAX_LAB_NODES))
    return fail('bad-run', `nodes must be a whole number from 1 to ${MAX_LAB_NODES}`)
  if (!isIntegerInRange(seed, 0, 0xffff_ffff))
    return fail('bad-run', 'the seed must be a whole number from 0 to 4294967295')
  if (!isIntegerInRange(virtualSeconds, 1, MAX_LAB_SECONDS))
    return fail('bad-run', `virtualSeconds must be a whole number from 1 to ${MAX_LAB_SECONDS}`)
  if (!isIntegerInRange(byzantine, 0, nodes - 1)) return fail('bad-run', 'byzantine must be smaller than nodes')
  const { blockIntervalMs, slotMs } = module.defaultConfig(mode)
  const virtualMs = virtualSeconds * 1000
  return ok(
    createScenario('standard', {
      ...(faults ? {} : FAULT_FREE),
      family,
      mode,
      seed,
      nodes,
      byzantine,
      virtualMs,
      healAtMs: faults ? Math.floor((virtualMs * FAULT_PHASE_PERMILLE) / 1000) : 0,
      blockIntervalMs: run.blockIntervalMs ?? blockIntervalMs,
      slotMs,
      plots: family === 'spacetime'
    })
  )
}

/** Validates a user's longest-chain script and runs it with honest miners. */
import type { ApiResult } from '#shared/apiResult'
import { DEFAULT_PACE_MS, MAX_PACE_MS } from '#shared/lab/lab'
import { MAX_CHAIN_INTERVALS, MAX_HASH_POWER, MIN_CHAIN_PACE_MS } from '#shared/lab/longestChain'
import type { ChainScript, ChainTrace } from '#shared/lab/longestChain'
import { isIntegerInRange, validateNetwork } from '../lab/labRun.ts'
import { ChainRun } from './chainRun.ts'

/** @returns the reason why the run is invalid, or null if it is valid */
function validate(script: ChainScript, until: number): string | null {
  const { nodes, pace = DEFAULT_PACE_MS, power } = script
  const reason = validateNetwork(script)
  if (reason !== null) return reason
  if (!isIntegerInRange(pace, MIN_CHAIN_PACE_MS, MAX_PACE_MS))
    return `the block interval must be ${MIN_CHAIN_PACE_MS / 1000} to ${MAX_PACE_MS / 1000} seconds`
  if (power !== undefined) {
    if (power.length !== nodes || !power.every(weight => isIntegerInRange(weight, 0, MAX_HASH_POWER)))
      return `each of the ${nodes} nodes needs a hash power from 0 to ${MAX_HASH_POWER}`
    if (power.every(weight => weight === 0)) return 'at least one node needs some hash power'
  }
  return isIntegerInRange(until, 0, MAX_CHAIN_INTERVALS * pace)
    ? null
    : `a run can last at most ${MAX_CHAIN_INTERVALS} block intervals`
}

export function traceLongestChain(script: ChainScript, until: number): ApiResult<ChainTrace> {
  const reason = validate(script, until)
  if (reason !== null) return { ok: false, code: 'bad-run', message: `The run is invalid: ${reason}.` }
  const run = new ChainRun(script)
  run.runUntil(until)
  return { ok: true, value: run.trace() }
}

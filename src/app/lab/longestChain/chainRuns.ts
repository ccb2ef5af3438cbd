/** Runs longest-chain scripts in the simulator's worker, and builds links to them. */
import type { SimApi } from '#shared/api'
import { chainHorizonMs } from '#shared/lab/longestChain'
import type { ChainScript, ChainTrace } from '#shared/lab/longestChain'
import { formatChainLink, withBftRules } from '#shared/lab/longestChainLink'

/**
 * Simulates a script with honest miners from the start to `until`.
 * @returns the trace, or an error message if the script is invalid
 */
export async function simulateChain(
  api: Pick<SimApi, 'runLongestChain'>,
  script: ChainScript,
  until = chainHorizonMs(script)
): Promise<ChainTrace | string> {
  const result = await api.runLongestChain(script, until)
  return result.ok ? result.value : result.message
}

/**
 * Returns the address that opens a script at time `at`, under longest chain alone or beside BFT.
 * A script that does not fit in a link gives the address of the default run.
 */
export function chainHref(script: ChainScript, at: number, view: 'chain' | 'both' = 'chain'): string {
  const query = formatChainLink({ script: withBftRules(script), at: Math.round(at) })
  return `#/lab/longest-chain${view === 'both' ? '/both' : ''}${query === null ? '' : `?${query}`}`
}

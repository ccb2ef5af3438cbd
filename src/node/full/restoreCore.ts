import type { Result } from '#core/result'
import type { StoredChain } from '../ports.ts'
import { NodeCore } from './nodeCore.ts'
import type { NodeOptions } from './nodeOptions.ts'

/**
 * Opens a full node's core on what its store holds. The runtime, the simulator and the test cluster
 * all start a node here, so that none of them can leave out a part of the stored data.
 */
export function restoreCore(
  options: Omit<NodeOptions, 'stateHeaders'> & { closedUpTo: number },
  { stored, stateHeaders }: StoredChain,
  now: number
): Result<NodeCore> {
  return NodeCore.open({ ...options, stateHeaders }, stored, now)
}

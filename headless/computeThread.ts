/** Creates the worker thread to which the server offloads signature verification. */
import { availableParallelism } from 'node:os'
import { createComputeThread } from '../src/core/crypto/computeThread'
import type { ComputeThread } from '../src/core/crypto/computeThread'
import { nodeThread } from '../src/platform/headless/nodeThread'

/**
 * @returns null on a single-core machine, where a second thread would only compete with the main
 *   one
 */
export function serverComputeThread(): ComputeThread | null {
  return availableParallelism() < 2 ? null : createComputeThread(nodeThread(new URL('./computeEntry.mjs', import.meta.url)), false)
}

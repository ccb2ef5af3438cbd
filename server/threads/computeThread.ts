/** Creates the worker thread to which the server offloads signature verification. */
import { availableParallelism } from 'node:os'
import { createComputeThread } from '#core/crypto/computeThread'
import type { ComputeThread } from '#core/crypto/computeThread'
import { workerThreadStarter } from '#platform/server/workerThread'
import { sharedStarter } from './sharedThread.ts'

/** Each thread has a heap of its own, so all nodes of the process use one. */
const start = sharedStarter(workerThreadStarter(new URL('./computeService.ts', import.meta.url)))

/**
 * @returns null on a single-core machine, where a second thread would only compete with the main
 *   one
 */
export function createServerComputeThread(): ComputeThread | null {
  return availableParallelism() < 2 ? null : createComputeThread(start, false)
}

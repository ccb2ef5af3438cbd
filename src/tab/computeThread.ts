/** Starts the worker that serves as a tab's compute thread. */
import { hasOpaqueOrigin, TrustedWorker as Worker } from '#shared/workers/trustedWorker'
import { NODE_PATIENCE_MS, watchWorker } from '#shared/workers/workerWatch'
import { createComputeThread } from '#core/crypto/computeThread'
import type { ComputeThread } from '#core/crypto/computeThread'

/**
 * @param waitForStart whether requests wait until the thread has started; see `createComputeThread`
 * @returns null if the device has only one core or nested workers are not supported
 */
export function createTabComputeThread(waitForStart: boolean): ComputeThread | null {
  if (typeof globalThis.Worker === 'undefined' || navigator.hardwareConcurrency < 2 || hasOpaqueOrigin()) return null
  return createComputeThread(events => {
    const worker = new Worker(new URL('../../workers/compute.worker.ts', import.meta.url), {
      type: 'module',
      name: 'compute'
    })
    // The node then verifies its signatures itself.
    const giveUp = (): void => events.failed()
    const stopWatching = watchWorker(worker, {
      patienceMs: NODE_PATIENCE_MS,
      usesLock: false,
      onSilence: giveUp,
      onEnded: giveUp
    })
    worker.onmessage = ({ data }: MessageEvent<Uint8Array>) => events.answered(data)
    worker.onerror = giveUp
    worker.onmessageerror = giveUp
    return {
      post: bytes => worker.postMessage(bytes, [bytes.buffer]),
      end() {
        stopWatching()
        worker.terminate()
      }
    }
  }, waitForStart)
}

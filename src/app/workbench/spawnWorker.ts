import { LISTENING, RetryingWorker } from '#shared/workers/retryingWorker'
import { TrustedWorker as Worker } from '#shared/workers/trustedWorker'
import type { WorkbenchClient } from '#shared/workbench/workbenchClient'

/** Starts the worker that runs the user's protocol. */
export const spawnWorker: ConstructorParameters<typeof WorkbenchClient>[0] = () => {
  const worker = new RetryingWorker(
    () =>
      new Worker(new URL('../../../workers/workbench.worker.ts', import.meta.url), {
        type: 'module',
        name: 'quorumble workbench'
      })
  )
  return {
    post: job => worker.postMessage(job),
    onNote: handler =>
      worker.addEventListener('message', event => {
        const { data } = event as MessageEvent<Parameters<typeof handler>[0] | typeof LISTENING>
        if (data !== LISTENING) handler(data)
      }),
    onError: handler => worker.addEventListener('error', event => handler((event as ErrorEvent).message)),
    terminate: () => worker.terminate()
  }
}

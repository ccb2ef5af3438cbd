/** Runs the protocol workbench outside the browser, in a sandbox on a worker thread. */
import { Worker } from 'node:worker_threads'
import { WorkbenchClient } from '#shared/workbench/workbenchClient'
import type { WorkbenchWorker } from '#shared/workbench/workbenchClient'

/** Gives `work` a client with a thread of its own, and ends the thread afterwards. */
export async function withWorkbench<T>(work: (client: WorkbenchClient) => Promise<T>): Promise<T> {
  const spawn = (): WorkbenchWorker => {
    // A thread fails to start with some of the options that it would inherit, such as --input-type.
    const worker = new Worker(new URL('./workbenchService.ts', import.meta.url), { execArgv: [] })
    return {
      post: job => worker.postMessage(job),
      onNote: handler => void worker.on('message', handler),
      onError: handler => void worker.on('error', (error: Error) => handler(error.message)),
      terminate: () => void worker.terminate()
    }
  }
  // A busy machine could set off the client's watchdog, so searchProtocol measures processor time instead.
  const client = new WorkbenchClient(spawn, Infinity)
  try {
    return await work(client)
  } finally {
    client.stop()
  }
}

/** Runs agent scripts outside the browser, in a sandbox on a worker thread. */
import { Worker } from 'node:worker_threads'
import { ScriptHost } from '#platform/sandbox/scriptHost'
import type { SandboxWorker } from '#platform/sandbox/scriptHost'
import type { SandboxMessage } from '#platform/sandbox/serve'
import { systemClock } from '#platform/systemClock'

function spawn(): SandboxWorker {
  const worker = new Worker(new URL('./agentService.ts', import.meta.url), { execArgv: [] })
  worker.unref()
  return {
    post: job => worker.postMessage(job),
    onNote: handler => void worker.on('message', (note: SandboxMessage) => handler(note)),
    onError: handler => void worker.once('error', (error: Error) => handler(error.message)),
    terminate: () => void worker.terminate()
  }
}

export const openScripts = (): ScriptHost => new ScriptHost(spawn, systemClock)

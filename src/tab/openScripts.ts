/**
 * Creates a tab's script sandbox. The node's worker spawns the sandbox worker itself, so neither
 * depends on the page's main thread.
 */
import { TrustedWorker as Worker } from '#shared/workers/trustedWorker'
import { ScriptHost } from '#platform/sandbox/scriptHost'
import type { SandboxWorker } from '#platform/sandbox/scriptHost'
import type { SandboxMessage } from '#platform/sandbox/serve'
import { systemClock } from '#platform/systemClock'

function spawn(): SandboxWorker {
  const worker = new Worker(new URL('../../workers/agent.worker.ts', import.meta.url), {
    type: 'module',
    name: 'quorumble agent'
  })
  return {
    post: job => worker.postMessage(job),
    onNote: handler => worker.addEventListener('message', (event: MessageEvent<SandboxMessage>) => handler(event.data)),
    onError: handler =>
      worker.addEventListener(
        'error',
        event =>
          handler(event.message || 'its code could not be downloaded. Reload the page once the server is reachable'),
        {
          once: true
        }
      ),
    terminate: () => worker.terminate()
  }
}

export const openScripts = (): ScriptHost => new ScriptHost(spawn, systemClock)

/**
 * Starts the worker from code inside this module. A worker in a file of its own would need support from
 * the user's bundler, and could not be loaded from another origin.
 */
import type { ApiFailure } from '#shared/apiResult'
import { WEB_ASSEMBLY_MESSAGES, webAssemblyProblem } from '#shared/workers/webAssembly'
import { NODE_PATIENCE_MS, watchWorker } from '#shared/workers/workerWatch'
import type { WorkerMessage } from './messages.ts'
import type { WorkerHandle, WorkerListener } from './remoteNode.ts'

/** The bundled workers/library.worker.ts, which scripts/build/browserLibrary.ts inserts. */
declare const __LIBRARY_WORKER__: string

const WORKER_BLOCKED: ApiFailure = {
  ok: false,
  code: 'worker-blocked',
  message:
    "This page's content security policy blocks the node's worker. Add blob: to worker-src, and quorumble-library to trusted-types if the policy has that directive."
}

interface TrustedTypes {
  createPolicy(name: string, rules: { createScriptURL(url: string): string }): { createScriptURL(url: string): string }
}

/** Made once, because a policy's name can be used only once. */
let scriptUrl: string | undefined

function createScriptUrl(): string {
  const url = URL.createObjectURL(new Blob([__LIBRARY_WORKER__], { type: 'text/javascript' }))
  const { trustedTypes } = globalThis as { trustedTypes?: TrustedTypes }
  try {
    return trustedTypes?.createPolicy('quorumble-library', { createScriptURL: () => url }).createScriptURL(url) ?? url
  } catch {
    // A page may limit the names of policies without requiring a policy for workers.
    return url
  }
}

/** Returns why no node can run here, or null. */
export function workerObstacle(): ApiFailure | null {
  if (typeof Worker === 'undefined' || typeof document === 'undefined')
    return {
      ok: false,
      code: 'no-browser',
      message:
        "startNode() of 'quorumble/browser' works only in a web page. With server-side rendering, call it after the page has mounted. In Node.js, import it from 'quorumble'."
    }
  const problem = webAssemblyProblem()
  return problem === null ? null : { ok: false, code: `wasm-${problem}`, message: WEB_ASSEMBLY_MESSAGES[problem] }
}

export function startWorker(listener: WorkerListener): WorkerHandle {
  let worker: Worker
  try {
    worker = new Worker((scriptUrl ??= createScriptUrl()), { name: 'quorumble light node' })
  } catch {
    queueMicrotask(() => listener.onFailure(WORKER_BLOCKED))
    return { post: () => undefined, terminate: () => undefined }
  }
  const stopWatching = watchWorker(worker, {
    patienceMs: NODE_PATIENCE_MS,
    usesLock: true,
    onSilence: () => listener.onLost(),
    onEnded: () => listener.onLost()
  })
  worker.addEventListener('message', ({ data }) => listener.onMessage(data as WorkerMessage))
  // Only the error of a worker that has failed to load lacks a message.
  worker.addEventListener('error', ({ message }) =>
    listener.onFailure(
      message
        ? { ok: false, code: 'worker-failed', message: `The node's worker has failed (${message}). Start a new node.` }
        : WORKER_BLOCKED
    )
  )
  return {
    post: call => worker.postMessage(call),
    terminate() {
      stopWatching()
      worker.terminate()
    }
  }
}

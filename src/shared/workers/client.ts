/**
 * The page's connection to its web workers. It creates workers on demand, never before the first
 * paint, and exposes them through Comlink as if they were local objects.
 */
import { proxy, wrap } from 'comlink'
import type { NodeApi, ProofApi, SimApi, SimUpdate } from '../api.ts'
import type { ApiFailure, ApiResult } from '../apiResult.ts'
import { RTC_PORT_MESSAGE } from '../api.ts'
import type { Update } from '../views/update.ts'
import { decodeRowDeltas } from './changedRows.ts'
import { LOST_AGENT_MESSAGE } from './lostAgent.ts'
import { RetryingWorker } from './retryingWorker.ts'
import { TrustedWorker as Worker } from './trustedWorker.ts'
import { WEB_ASSEMBLY_MESSAGES, webAssemblyProblem } from './webAssembly.ts'
import { BUSY_PATIENCE_MS, NODE_PATIENCE_MS, watchWorker } from './workerWatch.ts'

/**
 * The event fired when part of the app fails to load. Vite fires it for dynamic imports, and this
 * module fires it for workers.
 */
export const LOAD_FAILURE_EVENT = 'vite:preloadError'

/** A handle to a worker and its API. */
export interface Connection<Api> {
  api: Api
  /** Calls the handler once if the worker fails to load, throws an uncaught error, ends or stays silent. */
  onFailure(handler: (message: string) => void): void
  /** Reports a long silence, and its end, to this handler instead of as a failure. The worker may only be busy. */
  onSilence?(handler: (isSilent: boolean) => void): void
  /** Terminates the worker immediately. Calls in flight never settle. */
  close(): void
}

/** Creates the page's workers. Tests and the screenshot harness replace it with a fake. */
export interface Backend {
  openSim(): Connection<SimApi>
  /**
   * Starts the node's worker.
   * @param rtcPort the message port through which the worker uses the page's WebRTC, or null if the
   *   page has no RTCPeerConnection
   */
  openNode(rtcPort: MessagePort | null): Connection<NodeApi>
  /** Starts the worker that checks proofs. It is called only when the user opens a proof. */
  openProof(): Connection<ProofApi>
}

const NODE_WATCH = { patienceMs: NODE_PATIENCE_MS, usesLock: true }
const COMPUTATION_WATCH = { patienceMs: BUSY_PATIENCE_MS, usesLock: false }

const workers: Backend = {
  openSim() {
    return connect<SimApi, SimUpdate>(
      new RetryingWorker(
        () =>
          new Worker(new URL('../../../workers/sim.worker.ts', import.meta.url), {
            type: 'module',
            name: 'quorumble simulation'
          })
      )
    )
  },
  openNode(rtcPort) {
    const worker = new RetryingWorker(
      () =>
        new Worker(new URL('../../../workers/node.worker.ts', import.meta.url), {
          type: 'module',
          name: 'quorumble node'
        })
    )
    // This must precede any Comlink message. libp2p reads the global RTCPeerConnection as it loads,
    // so the worker has to install its stand-in for that class first.
    worker.postMessage({ type: RTC_PORT_MESSAGE, port: rtcPort }, rtcPort ? [rtcPort] : [])
    return connect<NodeApi, Update>(worker, NODE_WATCH)
  },
  openProof() {
    return connection<ProofApi>(
      new RetryingWorker(
        () =>
          new Worker(new URL('../../../workers/proof.worker.ts', import.meta.url), {
            type: 'module',
            name: 'quorumble proof'
          })
      )
    )
  }
}

/**
 * Returns a backend for browsers without WebAssembly, where no worker can load. It starts no
 * workers and fails every request with `message`.
 */
function unavailable(message: string): Backend {
  const failed = <Api>(): Connection<Api> => ({
    api: wrap<Api>(new MessageChannel().port1) as unknown as Api,
    onFailure: handler => queueMicrotask(() => handler(message)),
    close: () => undefined
  })
  return {
    openSim: failed,
    openProof: failed,
    openNode() {
      throw new Error(message)
    }
  }
}

const problem = webAssemblyProblem()
export const workerBackend: Backend = problem === null ? workers : unavailable(WEB_ASSEMBLY_MESSAGES[problem])

/** Makes a single call to a dedicated worker and then terminates the worker. */
export async function callOnce<Api, T>(
  connection: Connection<Api>,
  call: (api: Api) => Promise<ApiResult<T>>
): Promise<ApiResult<T>> {
  const failed = new Promise<ApiFailure>(resolve =>
    connection.onFailure(message => resolve({ ok: false, code: 'worker-failed', message }))
  )
  try {
    return await Promise.race([call(connection.api), failed])
  } finally {
    connection.close()
  }
}

/**
 * `subscribe` is the only method of the node and simulator APIs that takes a callback. A function
 * can reach a worker only as a Comlink proxy.
 */
interface Subscribable<TUpdate> {
  subscribe(listener: (update: TUpdate) => void | Promise<void>): Promise<number>
}

function connect<Api extends Subscribable<TUpdate>, TUpdate extends Update>(
  worker: RetryingWorker,
  watch = COMPUTATION_WATCH
): Connection<Api> {
  const base = connection<Api>(worker, watch)
  const subscribe: Subscribable<TUpdate>['subscribe'] = listener => base.api.subscribe(proxy(decodeRowDeltas(listener)))
  return {
    ...base,
    api: new Proxy(base.api, { get: (target, name) => (name === 'subscribe' ? subscribe : Reflect.get(target, name)) })
  }
}

/** Wraps a worker whose calls take no subscription. */
export function connection<Api>(worker: RetryingWorker, watch = COMPUTATION_WATCH): Connection<Api> {
  const failureHandlers: ((message: string) => void)[] = []
  const fail = (message: string): void => failureHandlers.splice(0).forEach(handler => handler(message))
  let onSilence = (isSilent: boolean): void => {
    if (isSilent) fail('it does not respond')
  }
  const stopWatching = watchWorker(worker, {
    ...watch,
    onSilence: isSilent => onSilence(isSilent),
    onEnded: () => fail('the browser has ended it, perhaps for lack of memory')
  })
  worker.addEventListener('error', event => {
    const { message } = event as Partial<ErrorEvent>
    // Every other error is a bug, which the browser should also log as uncaught.
    if (message?.includes(LOST_AGENT_MESSAGE)) event.preventDefault()
    if (failureHandlers.length === 0) return
    // An error event without a message means that the worker failed to load. Errors from a
    // running worker always have a message.
    if (!message) dispatchEvent(new Event(LOAD_FAILURE_EVENT))
    fail(message || 'its code could not be loaded')
  })
  return {
    api: wrap<Api>(worker) as unknown as Api,
    onFailure: handler => void failureHandlers.push(handler),
    onSilence: handler => void (onSilence = handler),
    close() {
      stopWatching()
      worker.terminate()
    }
  }
}

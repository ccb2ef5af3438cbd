/**
 * The page's end of the bridge: makes the two workers when they are asked for (never before the first paint), and speaks to them through
 * Comlink as if they were objects of the page.
 */
import { proxy, wrap } from 'comlink'
import type { Failure, NodeApi, ProofApi, Result, SimApi, SimUpdate } from './api'
import { RTC_PORT_MESSAGE } from './api'
import type { Update } from './views'
import { hearingAll } from './changedBlocks'
import { SurelyWorker } from './surelyWorker'
import { TrustedWorker as Worker } from './trustedWorker'
import { WEB_ASSEMBLY_MESSAGES, webAssemblyProblem } from './webAssembly'

/** The page hears this event when a part of it could not be loaded. Vite says so for what is imported, this file for workers. */
export const PART_MISSING = 'vite:preloadError'

/** A worker and the way to talk to it. */
export interface Connection<Api> {
  api: Api
  /** Calls back once when the worker cannot be loaded or dies of an uncaught error. */
  onFailure(handler: (message: string) => void): void
  /** Ends the worker at once; calls in flight never settle. */
  close(): void
}

/** Where the page gets its workers from. Tests and the screenshot harness put a fake in its place. */
export interface Backend {
  openSim(): Connection<SimApi>
  /** @param rtcPort the worker's end of the WebRTC broker, or null where the page has no RTCPeerConnection */
  openNode(rtcPort: MessagePort | null): Connection<NodeApi>
  /** Only for whoever opens a proof. */
  openProof(): Connection<ProofApi>
}

const workers: Backend = {
  openSim() {
    return connect<SimApi, SimUpdate>(
      new SurelyWorker(() => new Worker(new URL('../../workers/sim.worker.ts', import.meta.url), { type: 'module', name: 'quorumble simulation' }))
    )
  },
  openNode(rtcPort) {
    const worker = new SurelyWorker(() => new Worker(new URL('../../workers/node.worker.ts', import.meta.url), { type: 'module', name: 'quorumble node' }))
    // Before any Comlink message: libp2p reads the global RTCPeerConnection while it loads, so the facade must be there first.
    worker.postMessage({ type: RTC_PORT_MESSAGE, port: rtcPort }, rtcPort ? [rtcPort] : [])
    return connect<NodeApi, Update>(worker)
  },
  openProof() {
    return connection<ProofApi>(
      new SurelyWorker(() => new Worker(new URL('../../workers/proof.worker.ts', import.meta.url), { type: 'module', name: 'quorumble proof' }))
    )
  }
}

/** Without WebAssembly no worker can load, so none is started and every request fails with the reason. */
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

/** Puts one question to a worker of its own, which ends with the answer. */
export async function askOnce<Api, T>(connection: Connection<Api>, question: (api: Api) => Promise<Result<T>>): Promise<Result<T>> {
  const failed = new Promise<Failure>(resolve => connection.onFailure(message => resolve({ ok: false, code: 'worker-failed', message })))
  try {
    return await Promise.race([question(connection.api), failed])
  } finally {
    connection.close()
  }
}

/** Both APIs take one callback, in `subscribe`; functions cross only as Comlink proxies. */
interface Subscribable<Heard> {
  subscribe(listener: (update: Heard) => void | Promise<void>): Promise<number>
}

function connect<Api extends Subscribable<Heard>, Heard extends Update>(worker: SurelyWorker): Connection<Api> {
  const plain = connection<Api>(worker)
  const subscribe: Subscribable<Heard>['subscribe'] = listener => plain.api.subscribe(proxy(hearingAll(listener)))
  return { ...plain, api: new Proxy(plain.api, { get: (target, name) => (name === 'subscribe' ? subscribe : Reflect.get(target, name)) }) }
}

function connection<Api>(worker: SurelyWorker): Connection<Api> {
  return {
    api: wrap<Api>(worker) as unknown as Api,
    onFailure(handler) {
      const fail = (event: Event): void => {
        const { message } = event as ErrorEvent
        // What a running worker throws has a message.
        if (!message) dispatchEvent(new Event(PART_MISSING))
        handler(message || 'its code could not be loaded')
      }
      worker.addEventListener('error', fail, { once: true })
    },
    close: () => worker.terminate()
  }
}

import { serveRtc } from '../../browser/rtcBroker.ts'
import type { Command, HarnessOptions, Reply } from './harness.worker.ts'

/**
 * A minimal page that runs a network in a worker, for e2e/connection/network.spec.ts. The URL hash holds the
 * options. `window.harness` forwards commands to the worker.
 */
const worker = new Worker(new URL('./harness.worker.ts', import.meta.url), { type: 'module' })
const options = JSON.parse(decodeURIComponent(location.hash.slice(1))) as HarnessOptions
const { port1, port2 } = new MessageChannel()
serveRtc(port1)

const pendingCalls = new Map<number, (value: unknown) => void>()
let lastCallId = 0

worker.onmessage = ({ data }: MessageEvent<Reply>) => {
  pendingCalls.get(data.call)?.(data.value)
  pendingCalls.delete(data.call)
}
worker.onerror = event => document.body.append(`worker failed: ${event.message}`)

const call = (command: Command): Promise<unknown> =>
  new Promise(resolve => {
    pendingCalls.set(++lastCallId, resolve)
    worker.postMessage({ call: lastCallId, command })
  })

const started = new Promise(resolve => {
  pendingCalls.set(0, resolve)
  worker.postMessage({ call: 0, command: { op: 'start', options, port: port2 } }, [port2])
})

Object.assign(globalThis, { harness: { started, call } })

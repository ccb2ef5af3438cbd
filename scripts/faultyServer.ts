/**
 * Runs the production server with faulty replies to state chunk requests, for state sync tests. It
 * takes the same options as `npm start`, and `QUORUMBLE_FAULT` selects the fault:
 * - `lies` corrupts one byte of each chunk.
 * - `stalls` never replies.
 * - `holds` replies to the first request and delays the others until it receives SIGUSR2.
 */
import '../src/platform/headless/polyfills'
import { openNode } from '../headless/openNode'
import { run } from '../headless/run'
import { decodeMessage, encodeMessage } from '../src/core/wire'
import type { Network } from '../src/node/ports'

const FAULTS = ['lies', 'stalls', 'holds'] as const

type Responder = (request: Uint8Array, honest: () => Promise<Uint8Array>) => Promise<Uint8Array>

const isChunksRequest = (request: Uint8Array): boolean => decodeMessage(request, ['chunksRequest']).ok

/**
 * The number of chunk requests so far. `holds` delays all but the first until `released` resolves.
 */
let chunkRequests = 0
const released = new Promise<void>(resolve => process.once('SIGUSR2', () => resolve()))

const RESPONDERS: Record<(typeof FAULTS)[number], Responder> = {
  lies: async (_request, honest) => {
    const bytes = await honest()
    const reply = decodeMessage(bytes, ['chunksReply'])
    if (!reply.ok) return bytes
    return encodeMessage('chunksReply', { chunks: reply.value.value.chunks.map(chunk => chunk.map((byte, i) => (i === chunk.length - 1 ? byte ^ 1 : byte))) })
  },
  stalls: (request, honest) => (isChunksRequest(request) ? new Promise(() => undefined) : honest()),
  holds: async (request, honest) => {
    if (isChunksRequest(request) && ++chunkRequests > 1) await released
    return honest()
  }
}

/** Wraps the network so that `respond` produces the reply to every request. */
function withFaultyReplies(network: Network, respond: Responder): Network {
  return new Proxy(network, {
    get(target, name) {
      if (name === 'start') {
        const start: Network['start'] = handlers =>
          target.start({ ...handlers, onRequest: (from, request) => respond(request, () => handlers.onRequest(from, request)) })
        return start
      }
      const value: unknown = Reflect.get(target, name, target)
      return typeof value === 'function' ? (value as () => unknown).bind(target) : value
    }
  })
}

const fault = FAULTS.find(name => name === process.env.QUORUMBLE_FAULT)
if (fault === undefined) {
  console.error(`QUORUMBLE_FAULT must be one of: ${FAULTS.join(', ')}.`)
  process.exit(2)
}
await run((store, options) => openNode(store, options, network => withFaultyReplies(network, RESPONDERS[fault])))

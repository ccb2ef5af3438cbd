import { randomBytes } from 'node:crypto'
import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { BatchEncoder, MIN_BATCHES_PER_RESTART, MIN_SHARING_STREAMS } from './batchEncoder.ts'
import { GossipDecompressor } from './gossipCodec.ts'

const PEERS = 2 * MIN_SHARING_STREAMS
const REPEATED = randomBytes(100)
const message = (): Uint8Array => Buffer.concat([REPEATED, randomBytes(30)])

function openRoom(peers = PEERS) {
  const encoder = new BatchEncoder()
  const streams = Array.from({ length: peers }, () => ({
    chunks: [] as Uint8Array[],
    reader: new GossipDecompressor()
  }))
  /** Sends each peer its messages, checks what it reads, and returns the distinct encodings. */
  const send = (messagesOf: (peer: number) => Uint8Array[]): Uint8Array[] => {
    streams.forEach((stream, peer) => (stream.chunks = messagesOf(peer)))
    const pending = streams.filter(({ chunks }) => chunks.length > 0)
    const batches = encoder.encode(pending)
    const misread = pending.filter(({ chunks, reader }, index) => {
      const read = reader.decompress(batches[index]!)
      return !Buffer.concat(read).equals(Buffer.concat(chunks))
    })
    expect(misread).toEqual([])
    return [...new Set(batches)]
  }
  const broadcast = (bytes = message()): Uint8Array[] => send(() => [bytes])
  return { send, broadcast }
}

it('compresses a batch for the whole room once, against the earlier batches', () => {
  const { broadcast } = openRoom()
  expect(broadcast()).toHaveLength(1)
  expect(broadcast().map(({ length }) => length < REPEATED.length / 2)).toEqual([true])
})

it('compresses separately for the few links of a tab', () => {
  expect(openRoom(MIN_SHARING_STREAMS - 1).broadcast()).toHaveLength(MIN_SHARING_STREAMS - 1)
})

it('lets a peer that got other bytes share again only after many batches', () => {
  const { send, broadcast } = openRoom()
  broadcast()
  send(peer => (peer === 0 ? [message()] : []))
  const encodings = Array.from({ length: MIN_BATCHES_PER_RESTART + 1 }, () => broadcast().length)
  expect(encodings).toEqual([...Array<number>(MIN_BATCHES_PER_RESTART - 1).fill(2), 1, 1])
})

it('gives every peer its own bytes, whichever peers miss a batch or get more', async () => {
  const peers = fc.uniqueArray(fc.nat(PEERS - 1), { maxLength: PEERS, size: 'small' })
  const batch = fc.record({ missing: peers, extra: peers, isBroadcast: fc.boolean() })
  await fc.assert(
    fc.property(fc.array(batch, { minLength: 10 }), batches => {
      const { send, broadcast } = openRoom()
      for (const { missing, extra, isBroadcast } of batches) {
        const common = isBroadcast ? [message()] : []
        send(peer => [...(missing.includes(peer) ? [] : common), ...(extra.includes(peer) ? [message()] : [])])
        broadcast()
      }
    }),
    { numRuns: 10 }
  )
})

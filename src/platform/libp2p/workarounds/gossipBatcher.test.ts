import type { Stream } from '@libp2p/interface'
import { beforeEach, describe, expect, it, vi } from 'vitest'
import { GossipBatcher } from './gossipBatcher.ts'
import { GossipDecompressor } from '../gossipCodec.ts'
import { GOSSIP_BATCH_MS, MAX_GOSSIP_BATCH_MS } from '../limits.ts'

describe('GossipBatcher', () => {
  let sent: number[][]
  let batcher: GossipBatcher
  let stream: Stream

  const open = (): Stream => {
    const reader = new GossipDecompressor()
    const fake = {
      writeStatus: 'writable',
      send(data: Uint8Array) {
        if (fake.writeStatus !== 'writable') throw new Error('too late')
        sent.push([...Buffer.concat(reader.decompress(data))])
        return true
      },
      close: async () => void (fake.writeStatus = 'closed')
    }
    return batcher.wrap(fake as unknown as Stream)
  }

  beforeEach(() => {
    vi.useFakeTimers()
    sent = []
    batcher = new GossipBatcher()
    stream = open()
    return () => void vi.useRealTimers()
  })

  const sendBytes = (...values: number[]) => values.forEach(value => stream.send(Uint8Array.of(value)))

  it('delays writes and sends them in order as one batch', async () => {
    sendBytes(1, 2)
    await vi.advanceTimersByTimeAsync(GOSSIP_BATCH_MS - 1)
    sendBytes(3)
    expect(sent).toEqual([])
    await vi.advanceTimersByTimeAsync(1)
    expect(sent).toEqual([[1, 2, 3]])
    await vi.advanceTimersByTimeAsync(GOSSIP_BATCH_MS)
    expect(sent).toHaveLength(1)
    sendBytes(4)
    await vi.advanceTimersByTimeAsync(GOSSIP_BATCH_MS)
    expect(sent).toEqual([[1, 2, 3], [4]])
  })

  it('waits longer after a batch that went to a whole class', async () => {
    for (let peer = 0; peer < 30; peer++) open().send(Uint8Array.of(0))
    await vi.advanceTimersByTimeAsync(GOSSIP_BATCH_MS)
    sendBytes(1)
    await vi.advanceTimersByTimeAsync(MAX_GOSSIP_BATCH_MS - 1)
    expect(sent).toHaveLength(30)
    await vi.advanceTimersByTimeAsync(1)
    expect(sent).toHaveLength(31)
  })

  it('sends the buffered writes of all streams without the batching delay when flushSoon is called', async () => {
    const other = open()
    sendBytes(1)
    other.send(Uint8Array.of(7))
    await vi.advanceTimersByTimeAsync(1)
    sendBytes(2)
    batcher.flushSoon()
    sendBytes(3)
    await vi.advanceTimersByTimeAsync(0)
    expect(sent).toEqual([[1, 2, 3], [7]])
    batcher.flushSoon()
    await vi.advanceTimersByTimeAsync(GOSSIP_BATCH_MS)
    expect(sent).toHaveLength(2)
  })

  it('flushes before a stream closes and rejects later writes', async () => {
    sendBytes(1, 2)
    await stream.close()
    expect(sent).toEqual([[1, 2]])
    expect(() => sendBytes(3)).toThrow('too late')
    await vi.advanceTimersByTimeAsync(GOSSIP_BATCH_MS)
    expect(sent).toEqual([[1, 2]])
  })
})

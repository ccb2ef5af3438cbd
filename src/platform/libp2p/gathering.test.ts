import type { Connection, Stream } from '@libp2p/interface'
import { beforeEach, describe, expect, it, vi } from 'vitest'
import { Gathering } from './gathering'
import { GATHER_MS } from './limits'

describe('GossipBatcher', () => {
  let sent: number[][]
  let gathering: Gathering
  let stream: Stream

  const open = async (): Promise<Stream> => {
    const fake = {
      writeStatus: 'writable',
      send(data: Uint8Array) {
        if (fake.writeStatus !== 'writable') throw new Error('too late')
        sent.push([...data])
        return true
      },
      close: async () => void (fake.writeStatus = 'closed')
    }
    return gathering.over({ newStream: async () => fake } as unknown as Connection).newStream('/meshsub/1.2.0')
  }

  beforeEach(async () => {
    vi.useFakeTimers()
    sent = []
    gathering = new Gathering()
    stream = await open()
    return () => void vi.useRealTimers()
  })

  const say = (...values: number[]) => values.forEach(value => stream.send(Uint8Array.of(value)))

  it('delays writes and sends them in order as one batch', async () => {
    say(1, 2)
    await vi.advanceTimersByTimeAsync(GATHER_MS - 1)
    say(3)
    expect(sent).toEqual([])
    await vi.advanceTimersByTimeAsync(1)
    expect(sent).toEqual([[1, 2, 3]])
    await vi.advanceTimersByTimeAsync(GATHER_MS)
    expect(sent).toHaveLength(1)
    say(4)
    await vi.advanceTimersByTimeAsync(GATHER_MS)
    expect(sent).toEqual([[1, 2, 3], [4]])
  })

  it('flushes the buffered writes of all streams on flushSoon', async () => {
    const other = await open()
    say(1)
    other.send(Uint8Array.of(7))
    await vi.advanceTimersByTimeAsync(1)
    say(2)
    gathering.hurry()
    say(3)
    await vi.advanceTimersByTimeAsync(0)
    expect(sent).toEqual([[1, 2, 3], [7]])
    gathering.hurry()
    await vi.advanceTimersByTimeAsync(GATHER_MS)
    expect(sent).toHaveLength(2)
  })

  it('flushes before a stream closes and rejects later writes', async () => {
    say(1, 2)
    await stream.close()
    expect(sent).toEqual([[1, 2]])
    expect(() => say(3)).toThrow('too late')
    await vi.advanceTimersByTimeAsync(GATHER_MS)
    expect(sent).toEqual([[1, 2]])
  })
})

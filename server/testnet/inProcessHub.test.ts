/** @module-tag slow */
import { describe, expect, it, vi } from 'vitest'
import type { NetworkHandlers } from '#node/ports'
import { networkContract } from '#platform/contract/networkContract'
import { MAX_REQUEST_BYTES } from '#platform/libp2p/limits'
import { InProcessHub } from './inProcessHub.ts'
import { bridge } from './networkWrappers.ts'

networkContract('in-process hub', {
  create: async count => {
    const hub = new InProcessHub()
    return Array.from({ length: count }, (_, index) => hub.createNetwork(`peer ${index}`))
  },
  createLine: async () => {
    const [left, right] = [new InProcessHub(), new InProcessHub()]
    const middle = bridge(left.createNetwork('middle'), right.createNetwork('middle'), () => undefined)
    return [left.createNetwork('first'), middle, right.createNetwork('last')]
  },
  dispose: async () => undefined,
  maxRequestBytes: MAX_REQUEST_BYTES
})

describe('InProcessHub', () => {
  it('delays messages, and loses those that a partition overtakes', async ({ onTestFinished }) => {
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'Date'] })
    onTestFinished(() => void vi.useRealTimers())
    const hub = new InProcessHub()
    const advance = (ms: number) => {
      vi.advanceTimersByTime(ms)
      return new Promise<void>(resolve => hub.tasks.after(0, resolve))
    }
    const received: number[] = []
    const handlers: NetworkHandlers = {
      onGossip: async (_from, _topic, bytes) => (received.push(bytes[0]!), 'accept'),
      onRequest: async (_from, bytes) => bytes,
      onLinks: () => undefined
    }
    const [a, b] = [hub.createNetwork('a'), hub.createNetwork('b')]
    await Promise.all([a.start(handlers), b.start(handlers)])
    hub.setLatency('b', 100)
    await a.publish('vote', Uint8Array.of(1))
    await advance(99)
    expect(received).toEqual([])
    await a.publish('vote', Uint8Array.of(2))
    await advance(1)
    hub.partition(new Map(Object.entries({ a: 0, b: 1 })))
    await advance(1000)
    expect([received, a.links()]).toEqual([[1], []])

    hub.partition(new Map())
    await a.publish('vote', Uint8Array.of(3))
    await Promise.all([a.stop(), b.stop()])
    expect(vi.getTimerCount()).toBe(0)
  })
})

import { getEventListeners } from 'node:events'
import { afterEach, expect, it, vi } from 'vitest'
import { startNode } from './library'

const peer = vi.hoisted(() => ({ height: 0, listeners: new Set<() => void>() }))

vi.mock('../node/peer', () => ({
  openPeer: async () => ({
    node: {
      status: () => ({ finalHeight: peer.height }),
      subscribe(listener) {
        peer.listeners.add(listener)
        listener()
        return listener
      },
      unsubscribe: listener => peer.listeners.delete(listener)
    },
    stop: async () => peer.listeners.clear()
  })
}))

afterEach(() => {
  peer.height = 0
  vi.restoreAllMocks()
})

it('until() rejects if the node has already stopped, or stops before the awaited condition holds', async () => {
  const node = await startNode({ join: 'unused' })
  await Promise.all([expect(node.until(() => false)).rejects.toThrow('The node has stopped.'), node.stop()])
  await expect(node.until(() => false)).rejects.toThrow('The node has stopped.')
  expect(peer.listeners.size).toBe(0)
})

it('until() leaves no listener behind, whether it resolves at once or later', async () => {
  const node = await startNode({ join: 'unused' })
  const listen = vi.spyOn(AbortSignal.prototype, 'addEventListener')
  expect(await node.until(() => true)).toEqual({ finalHeight: 0 })
  const later = node.until(({ finalHeight }) => finalHeight === 1)
  const signal = listen.mock.contexts[0]
  expect(getEventListeners(signal, 'abort')).toHaveLength(1)
  peer.height = 1
  for (const listener of peer.listeners) listener()
  expect(await later).toEqual({ finalHeight: 1 })
  expect(getEventListeners(signal, 'abort')).toEqual([])
  expect(peer.listeners.size).toBe(0)
})

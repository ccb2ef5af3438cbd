import { expect, it, vi } from 'vitest'
import type { Feed, Network, NetworkHandlers } from '#node/ports'
import { DeferredNetwork } from './deferredNetwork.ts'

function setUp() {
  const inner = { feeds: [] as (Feed | null)[], handlers: null as NetworkHandlers | null }
  const adapter: Partial<Network> = {
    start: async handlers => void (inner.handlers = handlers),
    follow: feed => void inner.feeds.push(feed),
    links: () => []
  }
  const onFeed = vi.fn(async () => 'accept' as const)
  const handlers: NetworkHandlers = {
    onGossip: async () => 'accept',
    onRequest: async (_from, bytes) => bytes,
    onLinks: () => undefined,
    onFeed
  }
  return { inner, network: new DeferredNetwork(adapter as Network), handlers }
}

it('stays out of gossip until a node starts that has chosen no feed', async () => {
  const { inner, network, handlers } = setUp()
  await network.open()
  expect(inner.feeds).toEqual(['headers'])
  await network.start(handlers)
  expect(inner.feeds).toEqual(['headers', null])
})

it('passes on the feed that the node has chosen, but only from an allowed peer', async () => {
  const { inner, network, handlers } = setUp()
  await network.open()
  const deliver = (from: string) => inner.handlers!.onFeed!(from, Uint8Array.of(1))
  expect(await deliver('authority')).toBe('ignore')
  network.follow('blocks')
  await network.start(handlers)
  network.restrictTo('authority')
  expect([inner.feeds, await deliver('authority'), await deliver('other')]).toEqual([
    ['headers', 'blocks'],
    'accept',
    'ignore'
  ])
})

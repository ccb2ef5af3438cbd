import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { NO_SERVER, type Bootstrap } from '../../bootstrap'
import { ServerWatch } from './serverWatch.svelte'

const RELAY = '/ip4/127.0.0.1/tcp/8080/ws/p2p/old'
const SERVER: Bootstrap = { ...NO_SERVER, networkId: 'aa', relays: [RELAY], rules: 4 }
const RENEWED: Bootstrap = { ...SERVER, networkId: 'bb', relays: ['/ip4/127.0.0.1/tcp/8080/ws/p2p/new'] }
const NODE = { networkId: 'aa', linkedAt: null, knownRules: 4, room: null }

beforeEach(() => vi.useFakeTimers())
afterEach(() => vi.useRealTimers())

/** @returns the change that the watch reports after 20 seconds */
async function told(server: Bootstrap, node = {}): Promise<ServerWatch['news']> {
  const watch = new ServerWatch(async () => server)
  watch.begin(() => ({ ...NODE, ...node }))
  await vi.advanceTimersByTimeAsync(20_000)
  const { news } = watch
  watch.end()
  return news
}

describe('ServerWatch without a connection to the server', () => {
  it.each([
    ['reports nothing while the server is down', NO_SERVER, {}, null],
    ['reports nothing if the server is unchanged', SERVER, {}, null],
    ['detects a new room on the server', RENEWED, {}, 'room'],
    ['detects a new room when the tab joined through a link to that server', RENEWED, { room: { networkId: 'aa', relays: [RELAY] } }, 'room'],
    ['ignores a server that the tab’s room link does not name', RENEWED, { room: { networkId: 'aa', relays: ['/dns4/elsewhere/tcp/80/ws/p2p/x'] } }, null],
    ['detects rules that are newer than the page knows', { ...SERVER, rules: 5 }, {}, 'rules'],
    ['reports nothing if the server sends no rules version', { ...SERVER, rules: null }, {}, null]
  ])('%s', async (_what, server, node, news) => expect(await told(server, node)).toBe(news))
})

it.each([
  ['drops for a while', [null]],
  ['is replaced between two polls', []]
])('does not poll while connected, and polls once after the connection %s', async (_what, between) => {
  const ask = vi.fn(async () => ({ ...SERVER, rules: 5 }))
  const watch = new ServerWatch(ask)
  let linkedAt: number | null = 1000
  watch.begin(() => ({ ...NODE, linkedAt }))
  await vi.advanceTimersByTimeAsync(60_000)
  expect(ask).not.toHaveBeenCalled()
  for (linkedAt of between) await vi.advanceTimersByTimeAsync(5000)
  linkedAt = 61_000
  ask.mockClear()
  await vi.advanceTimersByTimeAsync(60_000)
  expect(ask).toHaveBeenCalledOnce()
  expect(watch.news).toBe('rules')
  watch.end()
})

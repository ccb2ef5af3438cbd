import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { NO_SERVER, type Bootstrap } from '../bootstrap.ts'
import { ServerWatch } from './serverWatch.svelte.ts'

const RELAY = '/ip4/127.0.0.1/tcp/8080/ws/p2p/old'
const SERVER: Bootstrap = { ...NO_SERVER, networkId: 'aa', relays: [RELAY], rules: 4 }
const SERVER_WITH_NEW_ROOM: Bootstrap = { ...SERVER, networkId: 'bb', relays: ['/ip4/127.0.0.1/tcp/8080/ws/p2p/new'] }
const NODE = { networkId: 'aa', linkedAt: null, knownRules: 4, room: null }

beforeEach(() => vi.useFakeTimers())
afterEach(() => vi.useRealTimers())

/** @returns the change that the watch reports after 20 seconds */
async function detectedChange(server: Bootstrap, node = {}): Promise<ServerWatch['change']> {
  const watch = new ServerWatch(async () => server)
  watch.start(() => ({ ...NODE, ...node }))
  await vi.advanceTimersByTimeAsync(20_000)
  const { change } = watch
  watch.stop()
  return change
}

describe('ServerWatch without a connection to the server', () => {
  it.each([
    ['reports nothing while the server is down', NO_SERVER, {}, null],
    ['reports nothing if the server is unchanged', SERVER, {}, null],
    ['detects a new room on the server', SERVER_WITH_NEW_ROOM, {}, 'room'],
    [
      'detects a new room when the tab joined through a link to that server',
      SERVER_WITH_NEW_ROOM,
      { room: { networkId: 'aa', relays: [RELAY] } },
      'room'
    ],
    [
      'ignores a server that the tab’s room link does not name',
      SERVER_WITH_NEW_ROOM,
      { room: { networkId: 'aa', relays: ['/dns4/elsewhere/tcp/80/ws/p2p/x'] } },
      null
    ],
    ['detects rules that are newer than the page knows', { ...SERVER, rules: 5 }, {}, 'rules'],
    ['reports nothing if the server sends no rules version', { ...SERVER, rules: null }, {}, null]
  ])('%s', async (_what, server, node, change) => expect(await detectedChange(server, node)).toBe(change))
})

it.each([
  ['drops for a while', [null]],
  ['is replaced between two polls', []]
])(
  'polls the server once after the connection to it %s, but not while the connection is stable',
  async (_what, between) => {
    const fetchBootstrap = vi.fn(async () => ({ ...SERVER, rules: 5 }))
    const watch = new ServerWatch(fetchBootstrap)
    let linkedAt: number | null = 1000
    watch.start(() => ({ ...NODE, linkedAt }))
    await vi.advanceTimersByTimeAsync(60_000)
    expect(fetchBootstrap).not.toHaveBeenCalled()
    for (linkedAt of between) await vi.advanceTimersByTimeAsync(5000)
    linkedAt = 61_000
    fetchBootstrap.mockClear()
    await vi.advanceTimersByTimeAsync(60_000)
    expect(fetchBootstrap).toHaveBeenCalledOnce()
    expect(watch.change).toBe('rules')
    watch.stop()
  }
)

import { expect, it } from 'vitest'
import type { NetworkInfo, ServerAnswer } from '../../ports.ts'
import { ConnectionMonitor } from './connectionMonitor.ts'

function watched() {
  const world = {
    now: 0,
    height: 1,
    peers: [] as { publicKey: string | null; light: boolean; failures: number }[],
    relay: { address: '', state: 'failed', error: null } as NetworkInfo['relays'][number],
    answer: 'same-room' as ServerAnswer,
    /** How long the server takes to answer. */
    answerMs: 0,
    news: [] as string[]
  }
  const monitor = new ConnectionMonitor(
    {
      now: () => world.now,
      peers: () => world.peers,
      finalHeight: () => world.height,
      relays: () => [world.relay],
      onChange: ({ state }, isNews) => {
        if (isNews) world.news.push(state)
      }
    },
    {
      ask: async () => {
        world.now += world.answerMs
        return world.answer
      },
      stop: () => undefined
    }
  )
  const stateAfter = async (seconds: number) => {
    for (let i = 0; i < seconds; i++) {
      world.now += 1000
      monitor.observe()
      await Promise.resolve()
    }
    return monitor.view()!.state
  }
  return { world, monitor, stateAfter }
}

const server = () => ({ publicKey: 'aa', light: false, failures: 0 })

it.each([
  ['same-room', 'websocket-blocked'],
  ['full', 'server-full'],
  ['other-room', 'room-replaced'],
  ['silent', 'server-silent'],
  ['unreachable', 'server-unreachable']
] as const)('reports the answer %s once as %s, and then the recovery', async (answer, state) => {
  const { world, stateAfter } = watched()
  world.answer = answer
  expect(await stateAfter(60)).toBe(state)
  world.peers = [server()]
  await stateAfter(1)
  expect(world.news).toEqual([state, 'connected'])
})

it('says nothing about a dial that takes a few seconds', async () => {
  const { world, stateAfter } = watched()
  expect(await stateAfter(10)).toBe('connecting')
  world.peers = [server()]
  expect(await stateAfter(1)).toBe('connected')
  expect(world.news).toEqual([])
})

it('gives a slow link the time to connect, and still reports one that blocks WebSockets', async () => {
  const { world, stateAfter } = watched()
  world.answerMs = 3000
  while (world.now < 45_000) expect(await stateAfter(1)).toBe('connecting')
  expect(await stateAfter(30)).toBe('websocket-blocked')
  expect(world.news).toEqual(['websocket-blocked'])
})

it('does not count light nodes, or peers that have not identified themselves', async () => {
  const { world, stateAfter } = watched()
  world.peers = [
    { ...server(), light: true },
    { ...server(), publicKey: null }
  ]
  expect(await stateAfter(1)).toBe('connecting')
})

it('calls a linked server silent while it answers no request and sends no block', async () => {
  const { world, stateAfter } = watched()
  world.relay.state = 'connected'
  world.peers = [server()]
  await stateAfter(1)
  world.peers[0]!.failures = 3
  expect(await stateAfter(20)).toBe('server-silent')
  world.height++
  expect(await stateAfter(20)).toBe('connected')
})

it('does not blame the network for a full server', async () => {
  const { world, stateAfter } = watched()
  world.relay.error = 'the server is full, so this node will join when another leaves'
  expect(await stateAfter(20)).toBe('server-full')
})

it('discards an answer that arrives after the node has connected', async () => {
  const { world, monitor, stateAfter } = watched()
  world.answer = 'unreachable'
  monitor.observe()
  world.now += 2000
  monitor.observe()
  world.peers = [server()]
  await stateAfter(2)
  expect(world.news).toEqual([])
})

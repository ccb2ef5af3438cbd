/** @module-tag slow */
import { afterEach, expect, it, onTestFinished, vi } from 'vitest'
import { scaledTimeout } from '#scripts/test/timeouts'
import type { NetworkHandlers } from '#node/ports'
import { createRelayNetwork } from '../server/relayNode.ts'
import { ICE_SERVERS_MAX_AGE_MS } from './iceServerExchange.ts'
import type { IceServer } from './iceServerExchange.ts'
import { createTabNetwork } from './tabNode.ts'

const networkId = 'ice'
const slow = { timeout: scaledTimeout(60_000) }
const eventually = { timeout: scaledTimeout(30_000), interval: 100 }
const randomSecretKey = () => crypto.getRandomValues(new Uint8Array(32))
const handlers: NetworkHandlers = {
  onGossip: async () => 'accept',
  onRequest: async (_, bytes) => bytes,
  onLinks: () => undefined
}

afterEach(() => vi.useRealTimers())

async function startRelay(iceServers: () => IceServer[], relays: string[] = []) {
  const secretKey = randomSecretKey()
  const relay = await createRelayNetwork({ secretKey, networkId, listenPort: 0, announce: [], relays, iceServers })
  await relay.network.start(handlers)
  onTestFinished(() => relay.network.stop())
  return relay
}

async function startTab(relay: string, connectedRelays = 1) {
  const tab = await createTabNetwork({
    secretKey: randomSecretKey(),
    networkId,
    relays: [relay],
    webrtc: null,
    rtc: () => ({ dataPath: 'none', peerConnectionsMade: 0 })
  })
  await tab.start(handlers)
  onTestFinished(() => tab.stop())
  await vi.waitFor(
    () => expect(tab.info().relays.filter(({ state }) => state === 'connected')).toHaveLength(connectedRelays),
    eventually
  )
  return tab
}

/** Moves the date forward without stopping it or the timers. */
const letAnswerAge = () =>
  vi.useFakeTimers({ toFake: ['Date'], now: Date.now() + ICE_SERVERS_MAX_AGE_MS, shouldAdvanceTime: true })

it('a tab gets new credentials when its list is old, and keeps the list if the answer is invalid', slow, async () => {
  const turn = (credential: string) => [{ urls: ['turn:turn.example'], username: 'class', credential }]
  let list: unknown = turn('first')
  const tab = await startTab((await startRelay(() => list as IceServer[])).localAddress)
  expect(await Promise.all([tab.iceServers(), tab.iceServers()])).toEqual([turn('first'), turn('first')])

  list = [null, { urls: [7] }, ...turn('second')]
  expect(await tab.iceServers()).toEqual(turn('first'))
  letAnswerAge()
  expect(await tab.iceServers()).toEqual(turn('second'))

  list = 'not a list'
  letAnswerAge()
  expect(await tab.iceServers()).toEqual(turn('second'))
})

it('a tab ignores the servers of a relay that it has only discovered', slow, async () => {
  const configured = await startRelay(() => [{ urls: ['stun:operator.example'] }])
  await startRelay(() => [{ urls: ['stun:stranger.example'] }], [configured.localAddress])
  const tab = await startTab(configured.localAddress, 2)
  expect(await tab.iceServers()).toEqual([{ urls: ['stun:operator.example'] }])
})

import { expect, it, onTestFinished, vi } from 'vitest'
import { scaledTimeout } from '#scripts/test/timeouts'
import type { NetworkHandlers } from '#node/ports'
import { createRelayNetwork } from '../server/relayNode.ts'
import { createTabNetwork } from './tabNode.ts'

const networkId = 'relays'
const newKey = (): Uint8Array => crypto.getRandomValues(new Uint8Array(32))
const handlers: NetworkHandlers = {
  onGossip: async () => 'accept',
  onRequest: async (_from, bytes) => bytes,
  onLinks: () => undefined
}

async function startRelay(): Promise<string> {
  const relay = await createRelayNetwork({ secretKey: newKey(), networkId, listenPort: 0, announce: [] })
  onTestFinished(() => relay.network.stop())
  await relay.network.start(handlers)
  return relay.localAddress
}

it('connects to all of its relays when they answer at the same time', async () => {
  const tab = await createTabNetwork({
    secretKey: newKey(),
    networkId,
    relays: [await startRelay(), await startRelay(), await startRelay()],
    webrtc: null,
    rtc: () => ({ dataPath: 'none', peerConnectionsMade: 0 })
  })
  onTestFinished(() => tab.stop())
  await tab.start(handlers)
  await vi.waitFor(
    () => expect(tab.info().relays.map(({ state }) => state)).toEqual(['connected', 'connected', 'connected']),
    scaledTimeout(4000)
  )
})

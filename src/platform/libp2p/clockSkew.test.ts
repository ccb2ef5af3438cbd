/**
 * Runs a real relay in another process, so that its clock can differ from the clock of the tabs.
 * @module-tag slow
 */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { expect, it, onTestFinished, vi } from 'vitest'
import { scaledTimeout } from '#scripts/test/timeouts'
import type { Network } from '#node/ports'
import { createTabNetwork } from './tabNode.ts'

const HOUR_MS = 3_600_000
const eventually = { timeout: scaledTimeout(20_000), interval: 50 }

/** @returns the relay's address */
async function startRelay(behindMs: number): Promise<string> {
  const source = `
    const { now } = Date
    Date.now = () => now() - ${behindMs}
    const { createRelayNetwork } = await import('${new URL('../server/relayNode.ts', import.meta.url).href}')
    const relay = await createRelayNetwork({ secretKey: new Uint8Array(32), networkId: 'skew', listenPort: 0, announce: [] })
    await relay.network.start({ onGossip: async () => 'accept', onRequest: async (_, bytes) => bytes, onLinks() {} })
    console.log(relay.localAddress)`
  const child = spawn(process.execPath, ['--input-type=module', '--eval', source], {
    stdio: ['ignore', 'pipe', 'inherit']
  })
  onTestFinished(() => void child.kill())
  return String(await once(child.stdout, 'data')).trim()
}

async function startTab(relay: string): Promise<Network> {
  const tab = await createTabNetwork({
    secretKey: crypto.getRandomValues(new Uint8Array(32)),
    networkId: 'skew',
    relays: [relay],
    webrtc: null,
    rtc: () => ({ dataPath: 'none', peerConnectionsMade: 0 })
  })
  onTestFinished(() => tab.stop())
  await tab.start({
    onGossip: async () => 'accept',
    onRequest: async (_from, bytes) => bytes,
    onLinks: () => undefined
  })
  return tab
}

it.each([
  ['three hours ahead of', 3 * HOUR_MS],
  ['three hours behind', -3 * HOUR_MS],
  ['a year ahead of', 365 * 24 * HOUR_MS]
])(
  'links two tabs whose clocks are %s the relay’s',
  async (_name, aheadMs) => {
    const relay = await startRelay(aheadMs)
    const [a, b] = [await startTab(relay), await startTab(relay)]
    await vi.waitFor(
      async () => expect(await a.request(b.peerId, Uint8Array.of(5), 5_000)).toEqual(Uint8Array.of(5)),
      eventually
    )
    expect([a, b].map(tab => tab.info().relays[0]!.state)).toEqual(['connected', 'connected'])
  },
  scaledTimeout(60_000)
)

/**
 * Joins a real room through a proxy that delays everything, from the first request on, and loses nothing.
 * @module-tag slow
 */
import { expect, it, onTestFinished } from 'vitest'
import { slowProxy } from '#scripts/test/slowProxy'
import { scaledTimeout } from '#scripts/test/timeouts'
import { testnet } from '../testing/testnet.ts'
import { startNode } from './library.ts'
import type { NodeOptions, RunningNode } from './library.ts'

const SLOW_TEST = { timeout: scaledTimeout(240_000) }
/** The average delay of the Wi-Fi that the manual calls slow, and its longest. */
const DELAYS_MS = [850, 1500]

async function joinThrough(port: number, role: 'full' | 'light', delayMs: number) {
  const proxy = await slowProxy(port, delayMs)
  const node: RunningNode = await startNode({ join: proxy.url, role } as NodeOptions)
  onTestFinished(() => node.stop())
  return { proxy, node }
}

/** Waits until the node is current, and fails if it blames the server or a firewall meanwhile. */
async function expectToConnect(node: RunningNode): Promise<void> {
  const { connection } = await node.until(status => status.connection?.state !== 'connecting')
  expect(connection).toMatchObject({ state: 'connected' })
  await node.until(({ isCurrent }) => isCurrent)
}

it('lets full nodes vote and light nodes read, and brings them back after a cut', SLOW_TEST, async () => {
  const net = await testnet({ nodes: 3, blockIntervalMs: 2000, recovery: true })
  const visit = async (role: 'full' | 'light', delayMs: number): Promise<void> => {
    const { proxy, node } = await joinThrough(net.port, role, delayMs)
    await expectToConnect(node)
    expect(await node.account(net.accounts[0].publicKey)).toMatchObject({ ok: true })
    if (role === 'full') {
      await node.until(({ validator }) => validator)
      return
    }

    proxy.dropConnections()
    await node.until(({ connection }) => connection?.state !== 'connected')
    await expectToConnect(node)
  }
  await Promise.all(DELAYS_MS.flatMap(delayMs => [visit('full', delayMs), visit('light', delayMs)]))
})

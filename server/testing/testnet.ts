/** Helpers for the tests of the testnet. */
import { join } from 'node:path'
import { onTestFinished } from 'vitest'
import { machineSlowdown, scaledTimeout } from '#scripts/test/timeouts'
import { startTestnet } from '../library/library.ts'
import type { Testnet, TestnetAccount, TestnetOptions } from '../library/library.ts'
import { RELEASE_DE6050D3 } from './released.ts'

export const TESTNET_TEST = { timeout: scaledTimeout(120_000) }

/** A slow machine gets a longer block interval, so that it does not waste time on retries. */
const INTERVAL_MS = Math.min(1000, Math.round(200 * machineSlowdown()))

type Started = Testnet & { accounts: [TestnetAccount, TestnetAccount, TestnetAccount] }

/** Starts a testnet with three accounts of 1000 each, and stops it when the test ends. */
export async function testnet(options: TestnetOptions = {}): Promise<Started> {
  const net = await startTestnet({
    blockIntervalMs: INTERVAL_MS,
    accounts: 3,
    balance: 1000,
    timeoutMs: scaledTimeout(60_000),
    ...options
  })
  onTestFinished(() => net.stop())
  return net as Started
}

/** Resumes a stored testnet of rules 8, which have no channels. */
export async function testnetWithoutChannels(): Promise<Testnet> {
  const data = join(RELEASE_DE6050D3.unpack('testnet/midnight.tar.gz'), 'data')
  const net = await startTestnet({ data, timeoutMs: scaledTimeout(60_000) })
  onTestFinished(() => net.stop())
  return net
}

export const finalHeights = (net: Testnet): number[] =>
  net.nodes.filter(({ running }) => running).map(node => node.status().finalHeight)

/** Waits until this many further blocks are final. */
export const advance = (net: Testnet, blocks: number) => net.waitForHeight(Math.max(...finalHeights(net)) + blocks)

export const balances = (net: Testnet): Promise<string[]> => Promise.all(net.accounts.map(each => net.balance(each)))

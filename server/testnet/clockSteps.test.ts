/** @module-tag slow */
import { expect, it, onTestFinished, vi } from 'vitest'
import { TESTNET_TEST, advance, testnet } from '../testing/testnet.ts'

const HOUR_MS = 3_600_000

it('a testnet keeps finalising transfers when the system clock is set back or forward', TESTNET_TEST, async () => {
  const realNow = Date.now
  let shiftMs = 0
  const now = vi.spyOn(Date, 'now').mockImplementation(() => realNow() + shiftMs)
  onTestFinished(() => now.mockRestore())
  const net = await testnet()
  const [from, to] = net.accounts
  for (shiftMs of [-HOUR_MS, 24 * HOUR_MS, 0]) {
    await net.transfer({ from, to, amount: 1 })
    await advance(net, 2)
  }
  expect(await net.balance(to)).toBe('1003')
  expect(net.nodes.map(node => node.status().paused)).toEqual(net.nodes.map(() => null))
})

import assert from 'node:assert/strict'
import { test } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import { startTestnet } from 'quorumble'

await test('a transfer becomes final only after the partition heals', async t => {
  const net = await startTestnet({ nodes: 4, balance: '10000' })
  t.after(() => net.stop())
  const [alice, bob] = net.accounts

  await net.transfer({ from: alice, to: bob, amount: '1000' }) // Resolves when it is final.
  assert.equal(await net.balance(bob), '11000')

  // A quorum is three of the four validators, so neither side can finalise a block.
  await net.partition([0, 1], [2, 3])
  const transfer = net.transfer({ from: alice, to: bob, amount: '500' })
  assert.equal(await Promise.race([transfer, sleep(2000, 'still pending')]), 'still pending')
  assert.equal(await net.balance(bob), '11000')

  await net.heal()
  await transfer
  assert.equal(await net.balance(bob), '11500')
  await net.checkAgreement() // Rejects if two nodes have finalised different blocks.
})

/** @module-tag slow */
/** Checks that the testnets of release de6050d3 resume from their data folders. */
import { join } from 'node:path'
import { beforeAll, expect, it, onTestFinished } from 'vitest'
import { scaledTimeout } from '../../scripts/test/timeouts.mjs'
import { startTestnet } from '../library/library'
import { fieldsOf, RELEASE_DE6050D3 as samples } from '../testing/released'
import { advance, balances, TESTNET_TEST } from '../testing/testnet'
import { summarise } from './commandOutput'

beforeAll(() => samples.setClock())

async function resume(name, final) {
  const data = join(samples.unpack(`testnet/${name}.tar.gz`), 'data')
  const net = await startTestnet({ data, timeoutMs: scaledTimeout(60_000) })
  onTestFinished(() => net.stop())
  expect(net.resumed).toBe(true)
  expect(await net.waitForHeight(final.height)).toMatchObject(final)
  return net
}

it('resumes a stopped testnet with its keys, balances and receipts', TESTNET_TEST, async () => {
  const net = await resume('midnight', {
    height: 12,
    hash: '0d0272edc608791e521c7496f90ddd4ca79af1220a45804c5b17d9b4a20955c1'
  })
  const [alice, bob] = net.accounts
  expect(alice.secretKey).toBe(JSON.parse(samples.text('keys/testnet-alice.key')).secretKey)
  expect(await balances(net)).toEqual(['999998750', '1000001240', '1000000000'])
  const receipts = JSON.parse(samples.text('testnet/midnight-receipts.json'))
  for (const { id, height, blockHash, index } of receipts)
    expect(await net.nodes[1].transaction(id)).toMatchObject({ value: { status: 'final', height, blockHash, index } })

  const receipt = await net.transfer({ from: alice, to: bob, amount: 750 })
  expect(fieldsOf(receipt)).toEqual(expect.arrayContaining(fieldsOf(receipts[0])))
  expect(await balances(net)).toEqual(['999998000', '1000001990', '1000000000'])
})

it('resumes a killed testnet with recovery, and prints the same keys and fields', TESTNET_TEST, async () => {
  const net = await resume('chaos-recovery-killed', {
    height: 10,
    hash: '00b4e0ba88c35401c790f30e4a9731887cf6fc78c869a56edce7d2a8cb53eabb'
  })
  await advance(net, 3)
  await net.checkAgreement()

  const released = JSON.parse(samples.text('testnet/json-line.json'))
  const summary = await summarise(net, '127.0.0.1')
  expect(fieldsOf(summary)).toEqual(expect.arrayContaining(fieldsOf(released)))
  expect(summary).toMatchObject({
    networkId: released.networkId,
    validators: released.validators,
    accounts: released.accounts.map(({ name, publicKey, secretKey, balance }) => ({
      name,
      publicKey,
      secretKey,
      balance
    }))
  })
})

/** @module-tag slow */
/** Checks that the testnets of earlier releases resume from their data folders. */
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { scaledTimeout } from '#scripts/test/timeouts'
import { startTestnet } from '../library/library.ts'
import {
  fieldsOf,
  RELEASE_6670D1E3,
  RELEASE_83BDF80B,
  RELEASE_A177DE3B,
  RELEASE_B312A0F4,
  RELEASE_DE6050D3
} from '../testing/released.ts'
import { advance, balances, TESTNET_TEST } from '../testing/testnet.ts'
import { summarise } from '../cli/testnet/testnetOutput.ts'

async function resume(samples, name, final, folder = 'data') {
  onTestFinished(samples.setClock())
  const data = join(samples.unpack(`testnet/${name}.tar.gz`), folder)
  const net = await startTestnet({ data, timeoutMs: scaledTimeout(60_000) })
  onTestFinished(() => net.stop())
  expect(net.resumed).toBe(true)
  expect(await net.waitForHeight(final.height)).toMatchObject(final)
  return net
}

it.each([
  ['de6050d3', RELEASE_DE6050D3, 12, '0d0272edc608791e521c7496f90ddd4ca79af1220a45804c5b17d9b4a20955c1'],
  ['83bdf80b', RELEASE_83BDF80B, 6, '0af8a0794a87454269ed4e566cd668ca28679b4c6fd6c3553a3c4c460b89e46e']
])(
  'resumes a stopped testnet of %s with its keys, balances and receipts',
  TESTNET_TEST,
  async (_, samples, height, hash) => {
    const net = await resume(samples, 'midnight', { height, hash })
    const [alice, bob] = net.accounts
    // Both testnets have the same seed.
    expect(alice.secretKey).toBe(JSON.parse(RELEASE_DE6050D3.text('keys/testnet-alice.key')).secretKey)
    expect(await balances(net)).toEqual(['999998750', '1000001240', '1000000000'])
    const receipts = JSON.parse(samples.text('testnet/midnight-receipts.json'))
    for (const { id, blockHash, index, ...rest } of receipts)
      expect(await net.nodes[1].transaction(id)).toMatchObject({
        value: { status: 'final', height: rest.height, blockHash, index, transaction: { fields: rest.fields ?? {} } }
      })

    const receipt = await net.transfer({ from: alice, to: bob, amount: 750 })
    expect(fieldsOf(receipt)).toEqual(expect.arrayContaining(fieldsOf(receipts[0])))
    expect(await balances(net)).toEqual(['999998000', '1000001990', '1000000000'])
  }
)

it('resumes a killed testnet with recovery, and prints the same keys and fields', TESTNET_TEST, async () => {
  const net = await resume(RELEASE_DE6050D3, 'chaos-recovery-killed', {
    height: 10,
    hash: '00b4e0ba88c35401c790f30e4a9731887cf6fc78c869a56edce7d2a8cb53eabb'
  })
  await advance(net, 3)
  await net.checkAgreement()

  const released = JSON.parse(RELEASE_DE6050D3.text('testnet/json-line.json'))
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

it(
  'resumes a partitioned testnet of a177de3b with its lease, and completes its pending transfer',
  TESTNET_TEST,
  async () => {
    const net = await resume(RELEASE_A177DE3B, 'chaos', {
      height: 10,
      hash: '2e5bde40d404cdd94267b538039b7152278589ec5f74971a948cd25ff7096b1c'
    })
    const [node] = net.nodes
    expect(node.status().room).toMatchObject({ rules: 8, terms: { conflicts: 'personality' } })
    expect((await balances(net)).slice(0, 2)).toEqual(['999998750', '1000001250'])
    for (const { id, height, blockHash, fields } of JSON.parse(RELEASE_A177DE3B.text('testnet/chaos-receipts.json')))
      expect(await node.transaction(id)).toMatchObject({
        value: { status: 'final', height, blockHash, transaction: { fields } }
      })
    expect(await node.custom('lease')).toMatchObject({ value: { memory: { leases: [{ name: 'chair' }] } } })

    const finalIds = () => node.transactions().flatMap(({ id, status }) => (status === 'final' ? id : []))
    await expect
      .poll(finalIds, { timeout: scaledTimeout(30_000) })
      .toEqual(
        expect.arrayContaining([
          '183a4bd13bce028b56a946fa4c8a0b8d34588b88f4dc3b81d920a104d2c45fef',
          '63acb8733374ab45f6496db7f2894c0785617ce89968261200f6b8a70a33eeef'
        ])
      )
    await net.checkAgreement()
  }
)

it('resumes a testnet of b312a0f4 with its receipt and its application', TESTNET_TEST, async () => {
  const { id, height, blockHash, fields } = JSON.parse(RELEASE_B312A0F4.text('testnet/midnight-app-receipt.json'))
  const net = await resume(RELEASE_B312A0F4, 'midnight-app', { height, hash: blockHash })
  const [node] = net.nodes
  expect(await node.transaction(id)).toMatchObject({
    value: { status: 'final', height, blockHash, transaction: { fields } }
  })
  const counter = await node.app({ channel: 'counter-1', initial: 0, apply: (sum, { add }) => sum + add })
  expect(counter).toMatchObject({ state: 7, length: 2 })
  await net.checkAgreement()
})

it(
  'resumes a testnet of 6670d1e3 with backing and its balances, and finalises further blocks',
  TESTNET_TEST,
  async () => {
    const final = { height: 7, hash: '0f33ffdc9508d5b12050edbb921a3ae769705c3d6e42cd2c724ca1b4c3fbd080' }
    const net = await resume(RELEASE_6670D1E3, 'backed', final, 'testnet')
    expect(net.nodes[0].status()).toMatchObject({ mode: 'backed', room: { rules: 10, blockIntervalMs: 500 } })
    expect((await balances(net))[1]).toBe('1000005000')
    await advance(net, 3)
    await net.checkAgreement()
  }
)

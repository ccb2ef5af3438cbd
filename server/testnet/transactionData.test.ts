/** @module-tag slow */
import { expect, it } from 'vitest'
import { testnet, TESTNET_TEST } from '../testing/testnet.ts'

it('shows the fields of a transfer in its receipt, its look-up and its block', TESTNET_TEST, async () => {
  const net = await testnet({ nodes: 1 })
  const [from, to] = net.accounts
  const receipt = await net.transfer({ from, to, amount: 123 })
  const { id, height, index } = receipt
  const get = async (path: string) => (await fetch(`${net.url}/api/${path}`)).json()
  const shown = [receipt, (await get(`transactions/${id}`)).transaction]
  shown.push((await get(`blocks/${height}`)).transactionList[index])
  for await (const { transactionList } of net.nodes[0]!.finalBlocks(height)) {
    shown.push(transactionList[index])
    break
  }
  const expected = { id, sender: from.publicKey, kind: 'transfer', fields: { to: to.publicKey, amount: '123' } }
  expect(shown).toMatchObject([expected, expected, expected, expected])
})

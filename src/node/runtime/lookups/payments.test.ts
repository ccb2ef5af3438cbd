/**
 * Checks that a peer can neither hide nor repeat a payment to a node that fetches old blocks.
 * @module-tag slow
 */
import { describe, expect, it } from 'vitest'
import { VerificationCache } from '#core/crypto/verificationCache'
import { createSyncVerifier } from '#core/crypto/verifier'
import { toHex } from '#core/encoding/bytes'
import { decodeMessage, encodeMessage } from '#core/encoding/wire'
import type { MessageOf } from '#core/encoding/wire'
import type { Block } from '#core/schema'
import { payloadOf } from '#core/transactions/dispatcher'
import { createNodeFastVerifier } from '#platform/crypto/nodeFast'
import { parseIntent, requesterOf } from '../../intents/intents.ts'
import { TestCluster } from '../../testing/testCluster.ts'
import { TestLightNode } from '../../testing/testLightNode.ts'
import { fetchOldRun } from '../blocks/fetchOldBlock.ts'
import { PaymentFinder } from './payments.ts'

type Range = MessageOf<'rangeReply'>
type Change = (blocks: readonly Block[]) => readonly Block[]

const verifier = createSyncVerifier({ cache: new VerificationCache(), fast: createNodeFastVerifier() })

function roomWithPayment() {
  const cluster = new TestCluster({ verify: check => verifier.verify(check), founders: 4 })
  cluster.run(4000)
  const to = toHex(cluster.cores[2]!.publicKey)
  const intent = parseIntent({ kind: 'transfer', to, amount: '9' }, requesterOf(cluster.cores[1]!))
  if (!intent.ok) throw new Error(intent.message)
  cluster.give(1, { type: 'submit', id: 1, intent: intent.value })
  cluster.run(12_000)
  return { cluster, to }
}

function changed(bytes: Uint8Array, change: Change): Range {
  const { value } = (decodeMessage(bytes, ['rangeReply']) as { value: Range }).value
  return { kind: 'rangeReply', value: { ...value, blocks: [...change(value.blocks)] } }
}

const FETCHERS = {
  light: async (cluster: TestCluster, change: Change): Promise<readonly Block[]> => {
    const light = new TestLightNode(cluster, 50, [0], {}, (_peer, name, bytes) =>
      name === 'rangeRequest' ? encodeMessage('rangeReply', changed(bytes, change).value) : bytes
    )
    light.run(4000)
    light.give({ type: 'readBlocks', id: 1, from: 1 })
    light.run(2000)
    const read = light.done.find(effect => effect.type === 'blocksRead')
    if (read?.result.ok !== true) throw new Error('The light node has not answered.')
    return read.result.value
  },
  full: (cluster: TestCluster, change: Change) =>
    fetchOldRun(cluster.cores[3]!, 1, async question => question.use(changed(cluster.range(0, 1, 64), change) as never))
}

describe.each(Object.entries(FETCHERS))('a %s node', (_role, fetchBlocks) => {
  async function pageFrom(change: Change) {
    const { cluster, to } = roomWithPayment()
    return new PaymentFinder(cluster.cores[0]!.networkId).page(to, 1, await fetchBlocks(cluster, change))
  }

  it('lists the payment in an honest peer’s blocks', async () => {
    expect(await pageFrom(blocks => blocks)).toMatchObject({ value: { payments: [{ amount: '9' }] } })
  })

  it.each<[string, Change]>([
    ['has pruned the blocks', () => []],
    ['removes the transactions', blocks => blocks.map(block => ({ ...block, transactions: [] }))],
    [
      'skips the blocks with transactions',
      blocks => blocks.filter((block, i) => i === 0 || block.transactions.length === 0)
    ]
  ])('fails if the peer %s', async (_what, change) => {
    expect(await pageFrom(change)).toMatchObject({ code: 'history-unavailable' })
  })
})

it('lists a payment that the validators repeat only in its first place, however often that is read', async () => {
  const { cluster, to } = roomWithPayment()
  const blocks = await FETCHERS.full(cluster, honest => honest)
  const { header, signature, transactions } = blocks.find(block =>
    block.transactions.some(each => payloadOf(each, 'transfer'))
  )!
  const original = { header, signature, transactions: [...transactions, ...transactions] }
  const repeat = { header: { ...header, height: header.height + 1 }, signature, transactions }
  const finder = new PaymentFinder(cluster.cores[0]!.networkId)
  const counts = [original, repeat, original].map(
    block => finder.page(to, block.header.height, [block]).value.payments.length
  )
  expect(counts).toEqual([1, 0, 1])
})

it('gives a light node the blocks of an honest peer after another has spoilt their signatures', () => {
  const { cluster } = roomWithPayment()
  const spoil: Change = blocks =>
    blocks.map(block => ({
      ...block,
      transactions: block.transactions.map(transaction => ({ ...transaction, signature: new Uint8Array(64) }))
    }))
  const readAmong = (liars: number[]) => {
    const light = new TestLightNode(cluster, 50, [0, 1], { name: null }, (peer, name, bytes) =>
      name === 'rangeRequest' && liars.includes(peer) ? encodeMessage('rangeReply', changed(bytes, spoil).value) : bytes
    )
    light.run(4000)
    light.give({ type: 'readBlocks', id: 1, from: 1 })
    light.run(2000)
    const { result } = light.done.find(effect => effect.type === 'blocksRead')!
    return result.ok ? result.value.length > 0 : result.code
  }
  expect([[0], [1], [0, 1]].map(readAmong)).toEqual([true, true, 'bad-signature'])
})

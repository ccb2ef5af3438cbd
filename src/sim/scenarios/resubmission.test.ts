/** @module-tag slow */
import { expect, it } from 'vitest'
import { decodeTrusted } from '#core/encoding/codec'
import { Block } from '#core/schema'
import { TX_TRANSFER } from '#core/transactions/dispatcher'
import { transferOf } from '#node/transactions/payloads'
import { MAX_RESUBMITTED, readOwnHistory, resubmit } from '#node/runtime/resubmission'
import { defaultRoom } from '../testing/defaultRoom.ts'

it('after a fork, a node resubmits only the transfers that the surviving chain lacks, and only once their original nonces can no longer be used', async () => {
  const { sim, observer, core, pass, join } = defaultRoom(5, { recovery: 'proven' })
  // The fork is intentional, so ignore the violation that the simulator reports.
  observer.violation = () => undefined
  const blocks = new Map()
  const sent = []
  const node = {
    get core() {
      return core(1)
    },
    block: async hash => blocks.get(hash) ?? null,
    async submit(intent) {
      if (intent.kind !== 'transfer') sim.submit(1, intent)
      else {
        sent.push({ amount: intent.amount, finalNonce: core(1).tree.final.state.agent(core(1).publicKey).nonce })
        pay(BigInt(intent.amount))
      }
      return { ok: true, value: null }
    },
    now: () => sim.now,
    sleep: async ms => run(ms / 1000)
  }
  function run(seconds) {
    pass(seconds)
    for (const { hash, bytes } of sim.nodes[0].store.range(1, 1000))
      if (!blocks.has(hash)) blocks.set(hash, decodeTrusted(Block, bytes))
  }
  const pay = amount => sim.submit(1, transferOf(core(2).publicKey, amount))
  const transfers = async () => (await readOwnHistory(node)).transactions.filter(({ kind }) => kind === TX_TRANSFER)

  join([1, 2, 3, 4])
  run(60)
  pay(1n)
  run(10)
  const partition = sim.partition([0])
  for (const amount of [2n, 2n, ...Array(MAX_RESUBMITTED).fill(3n)]) pay(amount)
  run(30)
  sim.submit(0, { kind: 'reanchor' })
  run(20)
  const stored = new Map(
    sim.nodes[1].store.range(1, 1000).map(({ hash, bytes }) => [hash, decodeTrusted(Block, bytes)])
  )
  const discarded = await readOwnHistory({ core: core(1), block: async hash => stored.get(hash) ?? null })
  expect(discarded.transactions).toHaveLength(MAX_RESUBMITTED + 3)

  for (const each of [1, 2, 3, 4]) sim.crash(each, null, 'kept')
  for (const each of [1, 2, 3, 4]) sim.nodes[each].store.wipe(false)
  sim.heal(partition)
  join([1, 2, 3, 4])
  run(30)
  // The discarded chain has two transfers of this amount. The user resends one by hand, so
  // resubmission must repeat only the other.
  pay(2n)
  run(10)
  const result = await resubmit(node, discarded)
  expect(result).toEqual({
    ok: true,
    value: {
      resubmitted: MAX_RESUBMITTED,
      alreadyIncluded: 1,
      failed: [{ reason: expect.stringContaining('At most'), count: 1 }]
    }
  })
  expect(sent.map(({ amount }) => amount)).toEqual(['2', ...Array(MAX_RESUBMITTED - 1).fill('3')])
  expect(sent[0].finalNonce).toBeGreaterThan(discarded.transactions.at(-1).nonce)
  run(20)
  expect(await transfers()).toHaveLength(MAX_RESUBMITTED + 2)
})

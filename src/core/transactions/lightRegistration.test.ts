/** Tests that under rules 7 a light node's registration and its leave reach a block together or not at all. */
import { describe, expect, it } from 'vitest'
import { prioritiseDuties } from '../chain/dutyPriority.ts'
import { bodyBytesOf, buildBlock, CHAIN_LIMITS, executeBlock } from '../chain/execute.ts'
import type { BodyLimits } from '../chain/execute.ts'
import { Mempool } from '../chain/mempool.ts'
import { nameToBytes } from '../names.ts'
import type { Transaction } from '../schema.ts'
import { HIGHEST_UPGRADE } from '../state/version.ts'
import { compose, createNetwork, makeBlock, signerAt } from '../testing/network.ts'
import { isLightRegistration, signLightRegistration } from './lightRegistration.ts'

const network = createNetwork(1, { schemaVersion: HIGHEST_UPGRADE })
const { networkId, rules, genesis } = network
const parent = network.tree.final
const founder = signerAt(0)

const marked = (number: number) => signLightRegistration(networkId, nameToBytes('Phone'), signerAt(number))
/** The two transactions of a full node that leaves at once. */
const unmarked = (number: number): [Transaction, Transaction] => [
  compose.register(networkId, signerAt(number), 'Phone'),
  compose.leave(networkId, signerAt(number), 1)
]

/** Builds a block, checks that it is valid and returns its transactions. */
function included(candidates: Transaction[], limits: Partial<BodyLimits> = {}): Transaction[] {
  const { header } = makeBlock(network, parent)
  const { state, hashBytes } = parent
  const built = buildBlock(rules, state!, hashBytes, founder, header, header.timestamp, candidates, {
    ...CHAIN_LIMITS,
    ...limits
  })
  expect(executeBlock(rules, state!, hashBytes, built.header, built.transactions).ok).toBe(true)
  return built.transactions
}

describe.each([
  ['a light node', marked],
  ['a full node', unmarked]
])('the registration and the leave of %s', (_node, sign) => {
  const [registration, leave] = sign(10)

  it('go into one block in either order', () => {
    expect(included([registration, leave])).toEqual([registration, leave])
    expect(included([leave, registration])).toEqual([registration, leave])
  })

  it('both wait if only one fits', () => {
    expect(included([registration, leave, ...sign(11)], { maxTransactions: 3 })).toEqual([registration, leave])
    expect(included([registration, leave], { maxBytes: bodyBytesOf(registration) })).toEqual([])
  })

  it('are evicted from a full mempool together', () => {
    const mempool = new Mempool({ transactions: 2, perSender: 2 })
    const payment = compose.transfer(networkId, founder, 0, registration.sender, 1n, 100n)
    for (const transaction of [registration, leave, payment]) expect(mempool.add(transaction)).toBeNull()
    expect(mempool.ordered()).toEqual([payment])
  })
})

describe('a registration without a leave', () => {
  const [light] = marked(10)
  const [full] = unmarked(11)

  it('goes into a block only if it has no mark', () => {
    expect([light, full].map(isLightRegistration)).toEqual([true, false])
    expect(included([light, full])).toEqual([full])
  })

  it('stays in the mempool only if it has no mark', () => {
    const mempool = new Mempool()
    const pair = marked(12)
    for (const transaction of [light, full, ...pair]) mempool.add(transaction)
    mempool.prune(() => false)
    expect(mempool.inArrivalOrder()).toEqual([full, ...pair])
  })

  it('stays in the mempool from rules 8, where it needs none', () => {
    const mempool = new Mempool(undefined, undefined, { markedRegistration: true })
    mempool.add(light)
    mempool.prune(() => false)
    expect(mempool.inArrivalOrder()).toEqual([light])
  })
})

it('a leave that missed its registration’s block goes before paid transactions in a full block', () => {
  const [registration, leave] = unmarked(10)
  const { state } = makeBlock(network, parent, { transactions: [registration] })
  const paid = [0, 1, 2].map(nonce => compose.transfer(networkId, founder, nonce, leave.sender, 1n, 100n))
  const limits = { ...CHAIN_LIMITS, maxTransactions: 2 }
  expect(prioritiseDuties([...paid, leave], state!, genesis, limits)[0]).toBe(leave)
})

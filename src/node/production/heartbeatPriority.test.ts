/**
 * Tests R9: staying in the validator set must not depend on outbidding other senders.
 * @module-tag slow
 */
import { describe, expect, it } from 'vitest'
import { DEFAULT_CONFIG } from '#agent/config/config'
import { bodyBytesOf, CHAIN_LIMITS } from '#core/chain/execute'
import { prioritySenders, prioritiseDuties } from '#core/chain/dutyPriority'
import { VerificationCache } from '#core/crypto/verificationCache'
import { createSyncVerifier } from '#core/crypto/verifier'
import { toHex } from '#core/encoding/bytes'
import { MAX_BLOCK_BYTES } from '#core/limits'
import { TransactionList } from '#core/schema'
import type { Transaction } from '#core/schema'
import { transactionId } from '#core/crypto/signing'
import { TX_HEARTBEAT } from '#core/transactions/dispatcher'
import { addBlock, compose, createNetwork, makeBlock, signerAt } from '#core/testing/network'
import { createNodeFastVerifier } from '#platform/crypto/nodeFast'
import type { MessageOf } from '#core/encoding/wire'
import type { GossipName, Verified } from '../base/messages.ts'
import { TestCluster } from '../testing/testCluster.ts'

const verifier = createSyncVerifier({ cache: new VerificationCache(), fast: createNodeFastVerifier() })
/** Transactions per block, few enough for a test to fill a block. */
const BLOCK_CAPACITY = 4

describe('a member who pays to fill every block', () => {
  it('R9: cannot push the other members out of the validator set', () => {
    const cluster = new TestCluster({
      founders: 4,
      parameters: { heartbeatTtl: 8, epochLength: 4 },
      verify: check => verifier.verify(check)
    })
    for (const node of [0, 1, 2]) {
      // A node that has a name sends heartbeats automatically.
      cluster.open(node, null, `Member ${node}`)
      cluster.give(node, { type: 'links', peers: cluster.others(node).map(String) })
      cluster.give(node, { type: 'configure', config: { ...DEFAULT_CONFIG, maxTransactions: BLOCK_CAPACITY } })
    }
    const [core] = cluster.cores
    const { networkId, tree } = core!
    const adversary = signerAt(3)
    cluster.kill(3)
    let nonce = 0
    // Fees decrease with each transaction, so that fee order matches nonce order.
    let fee = 900n
    for (let turn = 0; tree.final.height < 32; turn++) {
      expect(turn, 'the chain makes progress').toBeLessThan(200)
      for (; core!.mempool.of(adversary.publicKey).length < 3 * BLOCK_CAPACITY; nonce++) {
        const { height, hashBytes } = tree.final
        const heartbeat = compose.heartbeat(networkId, adversary, nonce, height, hashBytes, fee--)
        const transaction =
          nonce % BLOCK_CAPACITY === 0
            ? heartbeat
            : compose.transfer(networkId, adversary, nonce, signerAt(0).publicKey, 1n, fee--)
        for (const node of [0, 1, 2])
          cluster.give(node, {
            type: 'gossip',
            from: '3',
            message: { kind: 'transaction', value: transaction } as unknown as Verified<MessageOf<GossipName>>
          })
        if (!core!.mempool.has(toHex(transactionId(transaction)))) break
      }
      cluster.run(1000)
    }
    const { currentSet } = tree.final.state!
    for (const node of [0, 1, 2])
      expect(currentSet.weights.has(toHex(signerAt(node).publicKey)), `node ${node}`).toBe(true)
    expect(
      tree.final.state!.agent(adversary.publicKey)!.nonce,
      'the paying transactions are included too'
    ).toBeGreaterThan(32)
  })
})

describe('a member who has dropped out of every validator set', () => {
  it("R9: still gets its heartbeat transaction into a block, however high the other senders' fees are", () => {
    const network = createNetwork(4, { heartbeatTtl: 4, epochLength: 4, minCommittee: 1 })
    const { genesis, networkId, signers, tree } = network
    let head = tree.final
    for (let nonce = 0; nonce < 24; nonce++) {
      const heartbeats = signers
        .slice(0, 3)
        .map(signer => compose.heartbeat(networkId, signer, nonce, head.height, head.hashBytes))
      head = addBlock(tree, makeBlock(network, head, { transactions: heartbeats }))
      expect(tree.stateOf(head)).not.toBeNull()
    }
    const absent = signers[3]!
    expect(head.state!.sets.some(({ weights }) => weights.has(toHex(absent.publicKey)))).toBe(false)
    expect(prioritySenders(head.state!, genesis).has(toHex(absent.publicKey))).toBe(true)
    // Heartbeats that are already in unfinalised blocks stay in the mempool. They must not use up
    // the space that the next block reserves for their sender.
    const payer = signers[0]!
    const used = Array.from({ length: 24 }, (_, nonce) =>
      compose.heartbeat(networkId, signers[1]!, nonce, 0, networkId)
    )
    const next = compose.heartbeat(networkId, signers[1]!, 24, head.height, head.hashBytes)
    const returning = compose.heartbeat(networkId, absent, 0, head.height, head.hashBytes)
    const paid = Array.from({ length: 12 }, (_, i) =>
      compose.transfer(networkId, payer, 24 + i, absent.publicKey, 1n, 900n)
    )
    const first = prioritiseDuties([...paid, ...used, next, returning], head.state!, genesis, {
      maxBytes: 100_000,
      maxTransactions: 12
    })
    expect(first.slice(0, 2)).toEqual([returning, next])
  })
})

describe('heartbeat priority', () => {
  const network = createNetwork(4)
  const { state } = network.tree.final
  const transactionFrom = (node: number, nonce: number, kind?: number): Transaction => {
    const transfer = compose.transfer(
      network.networkId,
      network.signers[node]!,
      nonce,
      network.signers[0]!.publicKey,
      1n
    )
    return kind === undefined ? transfer : { ...transfer, kind }
  }
  const limits = { maxBytes: 100_000, maxTransactions: 12 }
  const names = (transactions: readonly Transaction[]) =>
    transactions.map(
      ({ sender, nonce }) =>
        `${network.signers.findIndex(signer => toHex(signer.publicKey) === toHex(sender))}/${nonce}`
    )
  const transfersFrom = (node: number, from: number, count: number) =>
    Array.from({ length: count }, (_, i) => transactionFrom(node, from + i))

  it('does not reorder the transactions when all of them fit into the block', () => {
    const all = [transactionFrom(1, 0), transactionFrom(2, 0), transactionFrom(0, 0, TX_HEARTBEAT)]
    expect(prioritiseDuties(all, state!, network.genesis, limits)).toBe(all)
  })

  it("prioritises a heartbeat transaction and its sender's earlier transactions, but not the sender's later ones", () => {
    const all = [
      ...transfersFrom(1, 0, 9),
      transactionFrom(2, 1),
      transactionFrom(2, 2, TX_HEARTBEAT),
      transactionFrom(2, 3),
      transactionFrom(2, 0),
      transactionFrom(0, 0, TX_HEARTBEAT)
    ]
    expect(names(prioritiseDuties(all, state!, network.genesis, limits)).slice(0, 5)).toEqual([
      '2/0',
      '2/1',
      '2/2',
      '0/0',
      '1/0'
    ])
  })

  it("limits each member's prioritised transactions to an equal part of the block, so that one member cannot fill it", () => {
    const all = [...transfersFrom(1, 0, 20), transactionFrom(1, 20, TX_HEARTBEAT), transactionFrom(0, 0, TX_HEARTBEAT)]
    const placeOfHeartbeat = (within: typeof limits) =>
      names(prioritiseDuties(all, state!, network.genesis, within)).indexOf('0/0')
    expect(placeOfHeartbeat({ maxBytes: 12 * bodyBytesOf(all[0]!), maxTransactions: 512 })).toBe(6)
    expect(placeOfHeartbeat(limits)).toBe(6)
  })

  it('shortens a queue that is longer than its part of the block, so that a later block reaches the heartbeat', () => {
    const all = [...transfersFrom(1, 0, 12), ...transfersFrom(2, 0, 20), transactionFrom(2, 20, TX_HEARTBEAT)]
    expect(names(prioritiseDuties(all, state!, network.genesis, limits)).slice(0, 12)).toEqual(
      names(transfersFrom(2, 0, 12))
    )
  })

  it("uses the chain's byte limit when the producer has configured a higher one", () => {
    const large = transfersFrom(1, 0, 17).map(transaction => ({ ...transaction, payload: new Uint8Array(15_100) }))
    const bytes = TransactionList.value_serializedSize(large)
    expect([bytes > CHAIN_LIMITS.maxBytes, bytes < MAX_BLOCK_BYTES]).toEqual([true, true])
    expect(
      names(
        prioritiseDuties([...large, transactionFrom(0, 0, TX_HEARTBEAT)], state!, network.genesis, {
          maxBytes: MAX_BLOCK_BYTES,
          maxTransactions: 512
        })
      )[0]
    ).toBe('0/0')
  })
})

/** Tests how a node copes with floods and repeats of transactions, by counting its signature checks. */
import { describe, expect, it } from 'vitest'
import { Mempool } from '#core/chain/mempool'
import type { SignatureCheck } from '#core/crypto/ed25519'
import { equalBytes } from '#core/encoding/bytes'
import { encodeMessage } from '#core/encoding/wire'
import { VOTE_FINALISE } from '#core/schema'
import type { Transaction } from '#core/schema'
import { certificateFor, compose, createNetwork, makeBlock, voteFor } from '#core/testing/network'
import { ANY_MEMBER, isRejection } from '../../network/ingress.ts'
import { KnownTransactions } from '../../network/knownTransactions.ts'
import { wholeBlock } from '../../storage/storedBlock.ts'
import { TestClock } from '../../testing/inMemoryPorts.ts'
import { InboundVerifier } from './inboundVerifier.ts'
import {
  MAX_QUEUED_TRANSACTIONS,
  TRANSACTION_BATCH_SIZE,
  UNQUEUED_TRANSACTIONS_PER_SECOND
} from './transactionQueue.ts'

const network = createNetwork(4)
const { networkId } = network
const [alice, bob] = [network.signers[0]!, network.signers[1]!]
const first = compose.transfer(networkId, alice, 0, bob.publicKey, 1n)
const block = makeBlock(network, network.tree.final, { transactions: [first] })
const vote = voteFor(network, bob, block)
const FORGED = new Uint8Array(64)
const transfer = (nonce: number): Transaction => ({ ...first, nonce })

/** Opens an ingress whose verifier records its batches, and accepts every signature except `FORGED`. */
function open(final = network.tree.final) {
  const clock = new TestClock(() => new Promise(resolve => setImmediate(resolve)))
  const mempool = new Mempool({ transactions: 2, perSender: 64 })
  const batches: (readonly SignatureCheck[])[] = []
  const verifyAll = async (checks: readonly SignatureCheck[]) => {
    batches.push(checks)
    return checks.map(({ signature }) => !equalBytes(signature, FORGED))
  }
  const transactions = new KnownTransactions({ mempool, tree: { final } })
  const context = {
    networkId,
    finalHeight: () => final.height,
    setAt: () => ANY_MEMBER,
    isAgent: () => true,
    transactions
  }
  const inbound = new InboundVerifier(context, { verifyAll }, clock)
  const codeOf = (outcome: object) => (isRejection(outcome) ? outcome.code : 'ok')
  return {
    clock,
    mempool,
    batches,
    inbound,
    send: (value: Transaction) => inbound.gossip('peer', 'tx', encodeMessage('transaction', value)).then(codeOf),
    sendVote: () => inbound.gossip('peer', 'vote', encodeMessage('vote', vote)).then(codeOf)
  }
}

describe('a flood of transactions', () => {
  it('lets a vote overtake it, and is then admitted in order and in batches', async () => {
    const { clock, batches, send, sendVote } = open()
    const admitted: number[] = []
    const flood = Array.from({ length: 500 }, async (_, nonce) => {
      const code = await send(nonce === 300 ? { ...transfer(nonce), signature: FORGED } : transfer(nonce))
      if (code === 'ok') admitted.push(nonce)
    })
    expect(await sendVote()).toBe('ok')
    expect(batches.flat()).toHaveLength(UNQUEUED_TRANSACTIONS_PER_SECOND + 1)
    await clock.runFor(0)
    await Promise.all(flood)
    expect(admitted).toEqual([...flood.keys()].filter(nonce => nonce !== 300))
    expect(Math.max(...batches.map(({ length }) => length))).toBe(TRANSACTION_BATCH_SIZE)
  })

  it('is refused once the queue is full, and the rest when the node stops', async () => {
    const { inbound, send } = open()
    const taken = UNQUEUED_TRANSACTIONS_PER_SECOND + MAX_QUEUED_TRANSACTIONS
    const flood = Array.from({ length: taken + 1 }, (_, nonce) => send(transfer(nonce)))
    inbound.end()
    expect((await Promise.all(flood)).slice(-2)).toEqual(['stopped', 'rate-limited'])
  })

  it('cannot use up the part of a peer’s rate limit that its votes need', async () => {
    const { mempool, send, sendVote } = open()
    // Large messages drain most of the bucket, and the smallest ones the rest.
    for (const [nonce, length] of [16_000, 0].entries()) {
      const pending = { ...transfer(nonce), payload: new Uint8Array(length) }
      mempool.add(pending)
      let code = 'duplicate'
      while (code === 'duplicate') code = await send(pending)
      expect(code).toBe('rate-limited')
    }
    expect(await sendVote()).toBe('ok')
  })
})

describe('a message from a feed', () => {
  const certificate = certificateFor(network, network.signers, block, VOTE_FINALISE)
  const range = (signatures = certificate.signatures): Uint8Array =>
    encodeMessage('rangeReply', { blocks: [wholeBlock(block)], certificate: [{ ...certificate, signatures }] })

  it('is admitted only with valid signatures and on its own feed', async () => {
    const { inbound } = open()
    const forged = certificate.signatures.map(vote => ({ ...vote, signature: FORGED }))
    expect(await inbound.feed('server', 'blocks', range())).toMatchObject({ kind: 'rangeReply' })
    expect(await inbound.feed('server', 'blocks', range(forged))).toMatchObject({ code: 'bad-signature' })
    expect(await inbound.feed('server', 'headers', range())).toMatchObject({ code: 'unexpected-kind' })
  })

  it('costs no signature check if its block is final already', async () => {
    const { inbound, batches } = open(block)
    expect(await inbound.feed('server', 'blocks', range())).toMatchObject({ verdict: 'ignore' })
    expect(batches).toEqual([])
  })
})

describe('a transaction that the node knows', () => {
  it('is refused without a signature check if it is pending or final, or cannot fit', async () => {
    const { mempool, batches, send } = open(block)
    for (const nonce of [1, 2]) mempool.add(transfer(nonce))
    const codes = await Promise.all([0, 1, 3].map(nonce => send(transfer(nonce))))
    expect([codes, batches]).toEqual([['nonce-used', 'duplicate', 'mempool-full'], []])
    expect(await send({ ...transfer(3), fee: 5n })).toBe('ok')
  })

  it('is not verified again in a block, unlike a copy with another signature', async () => {
    const { inbound, mempool, batches } = open()
    mempool.add(first)
    const { header, signature } = block
    const fetchBody = (transactions: Transaction[]) =>
      inbound.reply(
        'peer',
        'bodiesRequest',
        encodeMessage('bodiesReply', { blocks: [{ header, signature, transactions }] })
      )
    const reply = await fetchBody([first, transfer(1)])
    if (!reply.ok || reply.value.kind !== 'bodiesReply') throw new Error('The reply was not admitted.')
    expect(reply.value.value.blocks[0]!.transactions[0]).toBe(first)
    expect(batches.flat(), 'the proposal and the unknown transaction').toHaveLength(2)
    expect(await fetchBody([{ ...first, signature: FORGED }])).toMatchObject({ ok: false, detail: 'bad-signature' })
  })
})

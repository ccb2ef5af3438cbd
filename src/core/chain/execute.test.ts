import * as fc from 'fast-check'
import { describe, expect, it, vi } from 'vitest'
import { encode } from '../encoding/codec.ts'
import { BLOCK_HEADROOM_BYTES, MAX_BLOCK_BYTES } from '../limits.ts'
import { Transaction, TransactionList } from '../schema.ts'
import { compose, createNetwork } from '../testing/network.ts'
import { applyTransaction, checkTransaction } from '../transactions/dispatcher.ts'
import { buildBlock, CHAIN_LIMITS } from './execute.ts'
import type { BodyLimits } from './execute.ts'

const network = createNetwork(5, { membership: 0 })
const { tree, rules, networkId, signers } = network
const parent = tree.final
const build = (candidates: Transaction[], limits?: Partial<BodyLimits>, check = checkTransaction) => {
  const turns = signers.map(signer => ({
    signer,
    turn: rules.familyOf(parent.state!).turnOf(parent.state!, signer.publicKey, { start: 0, dueAt: 0, slotMs: 1 })
  }))
  const { signer, turn } = turns.find(each => each.turn?.rank === 0)!
  const counted = { ...rules, transactions: { check, apply: applyTransaction } }
  return buildBlock(
    counted,
    parent.state!,
    parent.hashBytes,
    signer,
    turn!,
    parent.state!.timestamp + 2000,
    candidates,
    {
      ...CHAIN_LIMITS,
      ...limits
    }
  )
}
/** Four transfers of equal size, each from a different genesis member. */
const small = signers
  .slice(0, 4)
  .map((signer, i) => compose.transfer(networkId, signer, 0, signers[(i + 1) % 4]!.publicKey, 1n))
/** A leave transaction has no payload, so it is shorter than a transfer. */
const shorter = compose.leave(networkId, signers[4]!, 0)
const sizeOf = (transaction: Transaction) => Transaction.value_serializedSize(transaction) + 4
const bodyOf = (transactions: Transaction[]) => encode(TransactionList, transactions).length

describe('buildBlock transaction selection', () => {
  it('includes a transaction only if the encoded list stays within the byte limit', () => {
    const two = sizeOf(small[0]!) + sizeOf(small[1]!)
    expect(build(small, { maxBytes: two }).transactions).toEqual(small.slice(0, 2))
    expect(build(small, { maxBytes: two - 1 }).transactions).toEqual(small.slice(0, 1))
    expect(build(small, { maxBytes: two }).skipped).toEqual({ full: 2, rejected: 0 })
  })

  /** A transfer without a valid signature, which building does not check. */
  const unsigned = (from: number, nonce: number): Transaction => ({ ...small[from]!, nonce })

  it('selects what repeated passes over the candidates would select', async () => {
    const candidate = fc.tuple(fc.nat(3), fc.nat(5)).map(([from, nonce]) => unsigned(from, nonce))
    await fc.assert(
      fc.property(fc.array(candidate, { maxLength: 40, size: 'max' }), fc.nat(20), (candidates, maxTransactions) => {
        const chosen: Transaction[] = []
        const nextNonce = ({ sender }: Transaction) => chosen.filter(other => other.sender === sender).length
        for (let pass = 0; pass < candidates.length; pass++)
          for (const each of candidates)
            if (chosen.length < maxTransactions && each.nonce === nextNonce(each)) chosen.push(each)
        const { transactions, skipped } = build(candidates, { maxTransactions })
        expect(transactions).toEqual(chosen)
        expect(skipped.full + skipped.rejected).toBe(candidates.length - chosen.length)
      }),
      { numRuns: 40 }
    )
  })

  it('checks a candidate at most twice, even if the nonces come in reverse', () => {
    const candidates = Array.from({ length: 64 }, (_, i) => unsigned(0, 63 - i))
    const check = vi.fn(checkTransaction)
    expect(build(candidates, {}, check).transactions).toEqual(candidates.toReversed())
    expect(check.mock.calls.length).toBeLessThan(2 * candidates.length)
  })

  it('includes no more transactions than the count limit', () => {
    for (const maxTransactions of [0, 1, 3, 4, 5])
      expect(build(small, { maxTransactions }).transactions).toHaveLength(Math.min(maxTransactions, 4))
  })

  it('skips a transaction that does not fit and includes a later, smaller one', () => {
    expect(sizeOf(shorter)).toBeLessThan(sizeOf(small[0]!))
    const built = build([small[0]!, small[1]!, shorter, small[2]!], { maxBytes: sizeOf(small[0]!) + sizeOf(shorter) })
    expect(built.transactions).toEqual([small[0], shorter])
  })

  it('reports the block body’s encoded size and respects the byte and count limits, whichever transactions are pending', async () => {
    const pool = [...small, shorter, compose.transfer(networkId, signers[0]!, 1, signers[1]!.publicKey, 1n)]
    await fc.assert(
      fc.property(fc.shuffledSubarray(pool), fc.nat(1000), fc.nat(7), (candidates, maxBytes, maxTransactions) => {
        const { transactions, bytes, skipped } = build(candidates, { maxBytes, maxTransactions })
        expect(bytes).toBe(bodyOf(transactions))
        expect(bytes).toBeLessThanOrEqual(maxBytes)
        expect(transactions.length).toBeLessThanOrEqual(maxTransactions)
        expect(transactions.length + skipped.full + skipped.rejected).toBe(candidates.length)
      })
    )
  })

  it('builds a block when the proposer’s own size limits exceed those of the chain', () => {
    expect(CHAIN_LIMITS.maxBytes).toBe(MAX_BLOCK_BYTES - BLOCK_HEADROOM_BYTES)
    const built = build(small, { maxBytes: Infinity, maxTransactions: Infinity })
    expect(built.transactions).toEqual(small)
  })

  it('changes the state root when the transactions differ, and changes the transaction root when only their order differs', () => {
    expect(build(small).header.stateRoot).not.toEqual(build([...small.slice(0, 2)]).header.stateRoot)
    expect(build(small).header.txRoot).not.toEqual(build([...small].reverse()).header.txRoot)
  })

  it('leaves out an invalid transaction and includes the others', () => {
    const overdraft = compose.transfer(networkId, signers[0]!, 0, signers[1]!.publicKey, 10n ** 15n)
    const built = build([overdraft, ...small.slice(1)])
    expect(built.transactions).toEqual(small.slice(1))
    expect(built.skipped).toEqual({ full: 0, rejected: 1 })
  })
})

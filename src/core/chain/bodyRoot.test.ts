/** @module-tag slow */
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { bodyRoot } from './bodyRoot.ts'
import { MAX_BLOCK_TRANSACTIONS } from '../limits.ts'
import { TransactionList } from '../schema.ts'

const bytes = (length: number) => fc.uint8Array({ minLength: length, maxLength: length })
const transaction = fc.record({
  kind: fc.nat(255),
  sender: bytes(32),
  nonce: fc.nat(0xffff_ffff),
  fee: fc.bigInt({ min: 0n, max: 2n ** 64n - 1n }),
  // Payload lengths around the 32-byte and 64-byte boundaries of SSZ hashing, and one much longer
  // payload.
  payload: fc.oneof(
    fc.uint8Array({ maxLength: 70 }),
    fc.constantFrom(0, 31, 32, 33, 63, 64, 65, 96, 97).chain(bytes),
    bytes(3000)
  ),
  signature: bytes(64)
})

describe('bodyRoot', () => {
  it('computes the same body root as the SSZ library for arbitrary transactions and payloads', async () => {
    await fc.assert(
      fc.property(fc.array(transaction, { maxLength: 40 }), transactions => {
        expect(bodyRoot(transactions)).toEqual(TransactionList.hashTreeRoot(transactions))
      }),
      { numRuns: 150 }
    )
  })

  it('computes the right root for a body that shares transactions with an earlier one', async () => {
    const all = await fc.sample(transaction, { numRuns: 21, seed: 1 })
    for (const body of [all.slice(0, 12), all.slice(6, 20).reverse(), all, all.toReversed()])
      expect(bodyRoot(body)).toEqual(TransactionList.hashTreeRoot(body))
  })

  it.each([0, 1, 7, 8, 9, 63, 64, 65, MAX_BLOCK_TRANSACTIONS - 1, MAX_BLOCK_TRANSACTIONS])(
    'computes the same body root as the SSZ library for %i transactions',
    async count => {
      const transactions = (await fc.sample(transaction, { numRuns: Math.max(1, count), seed: count })).slice(0, count)
      expect(bodyRoot(transactions)).toEqual(TransactionList.hashTreeRoot(transactions))
    }
  )
})

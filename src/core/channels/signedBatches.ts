/**
 * Puts the senders' signatures beside a batch, and turns the two back into transactions. The digest
 * does not cover the signatures, so they can be added without changing the rules.
 */
import { decodeTrusted, encode } from '../encoding/codec.ts'
import { fail, ok } from '../result.ts'
import type { Result } from '../result.ts'
import type { Transaction } from '../schema.ts'
import { TX_POST } from '../transactions/dispatcher.ts'
import { PostPayload } from './schema.ts'
import type { Batch, SignedBatch } from './schema.ts'

/** @param transactions those of the block from which the batch was collected */
export function withSignatures(batch: Batch, transactions: readonly Transaction[]): SignedBatch {
  const posts = batch.posts.map(({ position }) => transactions[position]!)
  const { channel } = decodeTrusted(PostPayload, posts[0]!.payload)
  return { batch, channel, signatures: posts.map(({ fee, signature }) => ({ fee, signature })) }
}

/** Returns the transactions that a batch claims to hold. Their signatures are not verified yet. */
export function transactionsOf({ batch, channel, signatures }: SignedBatch): Result<Transaction[]> {
  if (signatures.length !== batch.posts.length) return fail('bad-signature', 'each message must have one signature')
  return ok(
    batch.posts.map(({ sender, nonce, text }, i) => {
      const { fee, signature } = signatures[i]!
      return { kind: TX_POST, sender, nonce, fee, payload: encode(PostPayload, { channel, text }), signature }
    })
  )
}

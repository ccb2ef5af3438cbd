/**
 * Finds out before a light node signs a transaction that the chain would reject it. A signed one would hold up the
 * node's later transactions for several blocks, until a filler has taken its nonce.
 */
import { toHex } from '#core/encoding/bytes'
import { fail } from '#core/result'
import type { Failure } from '#core/result'
import type { Transaction } from '#core/schema'
import { memeId } from '#core/state/memes'
import { payloadOf } from '#core/transactions/dispatcher'
import type { Intent } from '../../base/messages.ts'
import type { ProvedSource } from './provedSource.ts'

function memeIdIn(transaction: Transaction): string | null {
  const meme = payloadOf(transaction, 'meme')
  return meme && toHex(memeId(meme.format, meme.recipe))
}

/** @returns null if the transaction looks valid, or if no peer can tell */
export async function foreseeRejection(intent: Intent, source: ProvedSource): Promise<Failure | null> {
  if (intent.kind !== 'compose') return null
  const { account, agents, publicKey: sender } = source.core
  const { transaction: kind, payload } = intent
  const transaction = { kind, payload, sender, nonce: 0, fee: 0n, signature: new Uint8Array(0) }

  const recipient = (payloadOf(transaction, 'transfer') ?? payloadOf(transaction, 'social'))?.to
  if (recipient !== undefined && agents.get(toHex(recipient)) === null) {
    const found = await source.values([`agent/${toHex(recipient)}`])
    return !found.ok && found.code === 'unknown-agent' ? fail('bad-recipient') : null
  }

  const meme = memeIdIn(transaction)
  if (meme === null) return null
  const isPending = (): boolean => account.waiting.some(each => memeIdIn(each) === meme)
  // The same meme may become final, or be sent again, during the lookup.
  const isPublished = isPending() || (await source.values([`meme/${meme}`])).ok || isPending()
  return isPublished ? fail('already-published') : null
}

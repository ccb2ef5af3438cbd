/** Describes what became of a transaction. */
import { transactionId } from '#core/crypto/signing'
import { fromHex, toHex } from '#core/encoding/bytes'
import type { Transaction } from '#core/schema'
import { transactionContent } from '#node/views/transactionContent'
import { TestnetError } from './testnetError.ts'
import type { FullReceipt } from './types.ts'

/** Why the chain or a node refuses a transaction. */
export interface Reason {
  code: string
  detail?: string
  message?: string
}

/** The node's own messages for these codes address the user of a tab. */
const EXPLANATIONS: Record<string, string> = {
  'insufficient-balance': "The sender's balance is less than the amount plus the fee.",
  'bad-recipient': 'The recipient must be a registered agent other than the sender.',
  'nonce-used': 'Another transaction of the sender has used its nonce.'
}

function explain({ code, detail, message }: Reason): string {
  const text = EXPLANATIONS[code] ?? message
  return text === undefined ? `(${code}${detail ? `: ${detail}` : ''}).` : `(${code}). ${text}`
}

export function refusedError(kind: string, reason: Reason): TestnetError {
  return new TestnetError(reason.code, `The ${kind} transaction was refused ${explain(reason)}`)
}

export function droppedError(kind: string, reason: Reason): TestnetError {
  return new TestnetError(reason.code, `The ${kind} transaction was dropped ${explain(reason)}`)
}

export function receiptOf(
  transaction: Transaction,
  { height, blockHash, index }: Pick<FullReceipt, 'height' | 'blockHash' | 'index'>,
  networkId: string
): FullReceipt {
  const { sender, nonce, fee } = transaction
  return {
    id: toHex(transactionId(transaction)),
    height,
    blockHash,
    index,
    sender: toHex(sender),
    nonce,
    fee: String(fee),
    ...transactionContent(transaction, fromHex(networkId)!)
  }
}

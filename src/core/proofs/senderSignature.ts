/**
 * Checks the signature of a proved transaction's sender. Honest validators have checked it too, but
 * repeating the check means that even all of them together cannot act in someone else's name.
 */
import type { SignatureCheck } from '../crypto/ed25519.ts'
import { transactionBytes } from '../crypto/signing.ts'
import type { SyncVerifier } from '../crypto/verifier.ts'
import { fail } from '../result.ts'
import type { Failure } from '../result.ts'
import { Transaction } from '../schema.ts'
import { bytesOf, valueOr } from './fileHeaders.ts'
import { decodeHex } from './proofFile.ts'
import type { ProofFile } from './proofFile.ts'

export const BAD_SENDER_SIGNATURE = fail(
  'bad-sender-signature',
  'the sender did not sign this transaction for this network'
)

export function senderCheck(networkId: Uint8Array, transaction: Transaction): SignatureCheck {
  const { sender, signature } = transaction
  return { publicKey: sender, message: transactionBytes(networkId, transaction), signature }
}

/** @returns null if the file holds no transaction that can be decoded */
export function senderCheckIn({ block, network }: ProofFile): SignatureCheck | null {
  const transaction = block === null ? null : valueOr(decodeHex(Transaction, block.claim.value))
  return transaction === null ? null : senderCheck(bytesOf(network), transaction)
}

/** @param file the proof of a transaction */
export function senderFailure(file: ProofFile, verifier: SyncVerifier): Failure | null {
  const check = senderCheckIn(file)
  if (check === null) return fail('unreadable', 'the transaction cannot be decoded')
  return verifier.verify(check) ? null : BAD_SENDER_SIGNATURE
}

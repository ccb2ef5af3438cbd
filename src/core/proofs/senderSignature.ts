/**
 * Checks the signature of a proved transaction's sender. Honest validators have checked it too, but
 * repeating the check means that even all of them together cannot act in someone else's name.
 */
import type { SignatureCheck } from '../crypto/ed25519'
import { transactionBytes } from '../crypto/signing'
import type { SyncVerifier } from '../crypto/verifier'
import { fail } from '../result'
import type { Failure } from '../result'
import { Transaction } from '../schema'
import { bytesOf, valueOr } from './fileHeaders'
import { decodeHex } from './proofFile'
import type { ProofFile } from './proofFile'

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

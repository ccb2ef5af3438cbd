/**
 * Signs transactions for the library's outbox without sending them. The outbox stores each one first and
 * then has the node adopt it, so that a request can never get two nonces.
 */
import type { TransactionIntent } from '#shared/api'
import type { ApiResult } from '#shared/apiResult'
import type { SignedTransaction, SigningRequest } from '#shared/apps/outbox'
import { MAX_MEMPOOL_PER_SENDER } from '#core/limits'
import type { Result } from '#core/result'
import type { Transaction } from '#core/schema'
import type { Intent } from '../../base/messages.ts'
import { apiFailure } from '../../intents/rejectionMessages.ts'
import type { TransactionJournal } from '../../transactions/journal.ts'
import type { AccountView } from '../../transactions/pendingTransactions.ts'
import { toSigned } from './signedTransactions.ts'

/** The part of a core that signs its agent's transactions. */
export interface OwnSigner extends Pick<AccountView, 'known'> {
  readonly journal: Pick<TransactionJournal, 'find' | 'inFlight' | 'nextNonce'>
  /**
   * Checks and signs a transaction, and changes nothing.
   * @param unsent the transactions that were signed before it in this way
   */
  presign(intent: Intent, unsent: readonly Transaction[], lowestNonce: number): Result<Transaction>
}

/** @returns for each request its transaction or its refusal, or null if it must wait. The nonces ascend. */
export function signRequests(
  signer: OwnSigner,
  requests: readonly SigningRequest[],
  lowestNonce: number,
  parse: (intent: TransactionIntent) => ApiResult<Intent>
): (ApiResult<SignedTransaction> | null)[] {
  const sentCount = signer.journal.inFlight.length
  const unsent: Transaction[] = []
  return requests.map(({ intent, window }) => {
    const parsed = parse(intent)
    if (!parsed.ok) return parsed
    const mustWait =
      window !== undefined &&
      (sentCount + unsent.length >= Math.min(window, MAX_MEMPOOL_PER_SENDER) || signer.known === null)
    if (mustWait) return null
    const signed = signer.presign(parsed.value, unsent, (unsent.at(-1)?.nonce ?? lowestNonce - 1) + 1)
    if (!signed.ok) return apiFailure(signed)
    unsent.push(signed.value)
    return { ok: true, value: toSigned(signed.value) }
  })
}

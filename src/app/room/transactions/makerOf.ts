import type { Hex } from '#shared/hex'
import type { OwnTransaction } from '#shared/chain/lookups'

/**
 * Returns whether the user or their agent published a meme or offered an alliance.
 * @param subject the id of the meme or the alliance
 * @returns null if the node does not list the transaction, because it lists only the recent ones
 */
export function makerOf(
  transactions: readonly OwnTransaction[],
  kind: 'meme' | 'propose-alliance',
  subject: Hex
): 'user' | 'agent' | null {
  const made = transactions.find(
    ({ status, transaction }) =>
      status !== 'dropped' &&
      transaction.kind === kind &&
      (transaction.kind === 'propose-alliance' ? transaction.fields.alliance : transaction.fields.meme) === subject
  )
  return made === undefined ? null : made.byAgent ? 'agent' : 'user'
}

/** Selects the meme and alliance transactions of a block for which a node emits events. */
import type { Transaction } from '#core/schema'
import {
  TX_ALLIANCE,
  TX_ALLIANCE_BREAK,
  TX_ALLIANCE_SIGN,
  TX_CUSTOM,
  TX_MEME,
  TX_REACT
} from '#core/transactions/dispatcher'

/**
 * Limits the feed entries per block, so that a block full of memes does not crowd out other events.
 */
const MAX_SOCIAL_EVENTS_PER_BLOCK = 4
const SOCIAL_TX_KINDS: ReadonlySet<number> = new Set([
  TX_MEME,
  TX_REACT,
  TX_ALLIANCE,
  TX_ALLIANCE_SIGN,
  TX_ALLIANCE_BREAK
])

export const isSocial = ({ kind }: Transaction): boolean => SOCIAL_TX_KINDS.has(kind)

/** Light nodes also show polls. */
export const isShownByLightNodes = (transaction: Transaction): boolean =>
  isSocial(transaction) || transaction.kind === TX_CUSTOM

/**
 * Selects the social transactions of a block to show in the feed. Reactions have the lowest
 * priority.
 */
export function socialTransactionsForFeed(transactions: readonly Transaction[]): Transaction[] {
  const social = transactions.filter(isSocial)
  return [...social.filter(({ kind }) => kind !== TX_REACT), ...social.filter(({ kind }) => kind === TX_REACT)].slice(
    0,
    MAX_SOCIAL_EVENTS_PER_BLOCK
  )
}

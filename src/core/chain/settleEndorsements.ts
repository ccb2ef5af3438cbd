/** Enters a block's reactions in the table of endorsements (R22). */
import type { Transaction } from '../schema.ts'
import { writeEndorsements } from '../state/endorsements.ts'
import type { Verdict } from '../state/endorsements.ts'
import { memeAt, memePosition, REACTION_DISLIKE, REACTION_LIKE, REACTION_LOVE, reactionsAt } from '../state/memes.ts'
import type { StateEdit } from '../state/worldState.ts'
import { payloadOf, TX_REACT } from '../transactions/dispatcher.ts'

function verdictOf(edit: StateEdit, transaction: Transaction, height: number): Verdict[] {
  const { meme, reaction } = payloadOf(transaction, 'react')!
  const endorses = reaction === REACTION_LOVE || reaction === REACTION_LIKE
  if (!endorses && reaction !== REACTION_DISLIKE) return []
  const lender = edit.positionOf(transaction.sender)!
  // Later in the block, a very old meme may have been evicted, and published again by another author.
  const position = memePosition(edit, meme)
  if (position === null || !reactionsAt(edit, position).some(({ agent }) => agent === lender)) return []
  const author = edit.positionOf(memeAt(edit, position).creator)!
  return [{ lender, author, height, reaction, endorses }]
}

export function settleEndorsements(edit: StateEdit, height: number, transactions: readonly Transaction[]): void {
  if (!edit.features.backing) return
  const reactions = transactions.filter(({ kind }) => kind === TX_REACT)
  writeEndorsements(
    edit,
    height,
    reactions.flatMap(each => verdictOf(edit, each, height))
  )
}

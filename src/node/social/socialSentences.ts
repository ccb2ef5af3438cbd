/** Describes meme and alliance transactions in sentences for the user. */
import { fromUtf8, toHex } from '#core/encoding/bytes'
import type { Transaction } from '#core/schema'
import { memeId, MEME_FORMATS, REACTIONS } from '#core/state/memes'
import { payloadOf, TX_ALLIANCE, TX_ALLIANCE_SIGN, TX_MEME, TX_REACT } from '#core/transactions/dispatcher'
import { isolate } from '#core/text/direction'

/** Returns the hex id of the meme that a transaction publishes or reacts to, or null. */
export function memeIdOf(transaction: Transaction): string | null {
  const meme = payloadOf(transaction, 'meme')
  if (meme !== null) return toHex(memeId(meme.format, meme.recipe))
  const reaction = payloadOf(transaction, 'react')
  return reaction && toHex(reaction.meme)
}

function reactionNameIn(transaction: Transaction): string | undefined {
  const payload = payloadOf(transaction, 'react')
  return REACTIONS.find(({ number }) => number === payload?.reaction)?.name
}

const REMARKS: Record<string, string> = {
  love: 'Love it!',
  like: 'Nice one!',
  neutral: 'Hm.',
  dislike: 'Not for me.'
}

/** Returns the short remark shown in the sender's speech bubble. */
export function speechBubbleText(transaction: Transaction): string {
  const { kind } = transaction
  if (kind === TX_MEME) return 'Look at this!'
  if (kind === TX_ALLIANCE) return 'Allies?'
  if (kind === TX_ALLIANCE_SIGN) return 'Allies!'
  const name = reactionNameIn(transaction)
  return name === undefined ? 'Count me out.' : (REMARKS[name] ?? name)
}

export function socialSentence(
  transaction: Transaction,
  sender: string,
  nameOf: (publicKey: Uint8Array) => string
): string {
  switch (transaction.kind) {
    case TX_MEME: {
      const meme = payloadOf(transaction, 'meme')
      if (meme === null) return `${sender} publishes a meme`
      const format = MEME_FORMATS.find(({ number }) => number === meme.format)?.name ?? 'meme'
      const caption = fromUtf8(meme.caption) ?? ''
      return `${sender} publishes a meme (${format})${caption === '' ? '' : `: “${isolate(caption)}”`}`
    }
    case TX_REACT: {
      const name = reactionNameIn(transaction)
      return `${sender} reacts to a meme${name === undefined ? '' : `: ${name}`}`
    }
    case TX_ALLIANCE: {
      const offer = payloadOf(transaction, 'alliance')
      if (offer === null) return `${sender} proposes an alliance`
      const others = offer.members.map(nameOf).filter(name => name !== sender)
      return `${sender} proposes an alliance to ${others.join(', ')}`
    }
    case TX_ALLIANCE_SIGN:
      return `${sender} accepts an alliance`
    default:
      return `${sender} ends an alliance or an offer`
  }
}

/** Describes meme and alliance transactions in sentences for the user. */
import { fromUtf8, toHex } from '#core/encoding/bytes'
import { decode } from '#core/encoding/codec'
import { AlliancePayload, MemePayload, ReactPayload } from '#core/schema'
import type { Transaction } from '#core/schema'
import { memeId, MEME_FORMATS, REACTIONS } from '#core/state/memes'
import { TX_ALLIANCE, TX_ALLIANCE_SIGN, TX_MEME, TX_REACT } from '#core/transactions/dispatcher'
import { isolate } from '#core/text/direction'

/** Returns the hex id of the meme that a transaction publishes or reacts to, or null. */
export function memeIdOf({ kind, payload }: Transaction): string | null {
  if (kind === TX_MEME) {
    const meme = decode(MemePayload, payload)
    return meme.ok ? toHex(memeId(meme.value.format, meme.value.recipe)) : null
  }
  const reaction = kind === TX_REACT ? decode(ReactPayload, payload) : null
  return reaction?.ok ? toHex(reaction.value.meme) : null
}

const REMARKS: Record<string, string> = {
  love: 'Love it!',
  like: 'Nice one!',
  neutral: 'Hm.',
  dislike: 'Not for me.',
  reference: 'Look what I made of it!'
}

/** Returns the short remark shown in the sender's speech bubble. */
export function speechBubbleText({ kind, payload }: Transaction): string {
  if (kind === TX_MEME) return 'Look at this!'
  if (kind === TX_ALLIANCE) return 'Allies?'
  if (kind === TX_ALLIANCE_SIGN) return 'Allies!'
  const reaction = kind === TX_REACT ? decode(ReactPayload, payload) : null
  const name = reaction?.ok ? REACTIONS.find(({ number }) => number === reaction.value.reaction)?.name : undefined
  return name === undefined ? 'Count me out.' : (REMARKS[name] ?? name)
}

export function socialSentence(
  { kind, payload }: Transaction,
  sender: string,
  nameOf: (publicKey: Uint8Array) => string
): string {
  switch (kind) {
    case TX_MEME: {
      const meme = decode(MemePayload, payload)
      if (!meme.ok) return `${sender} publishes a meme`
      const format = MEME_FORMATS.find(({ number }) => number === meme.value.format)?.name ?? 'meme'
      const caption = fromUtf8(meme.value.caption) ?? ''
      return `${sender} publishes a meme (${format})${caption === '' ? '' : `: “${isolate(caption)}”`}`
    }
    case TX_REACT: {
      const reaction = decode(ReactPayload, payload)
      const name = reaction.ok ? REACTIONS.find(({ number }) => number === reaction.value.reaction)?.name : undefined
      return `${sender} reacts to a meme${name === undefined ? '' : `: ${name}`}`
    }
    case TX_ALLIANCE: {
      const offer = decode(AlliancePayload, payload)
      if (!offer.ok) return `${sender} proposes an alliance`
      const others = offer.value.members.map(nameOf).filter(name => name !== sender)
      return `${sender} proposes an alliance to ${others.join(', ')}`
    }
    case TX_ALLIANCE_SIGN:
      return `${sender} accepts an alliance`
    default:
      return `${sender} ends an alliance or an offer`
  }
}

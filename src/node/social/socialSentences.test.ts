import { describe, expect, it } from 'vitest'
import { encode } from '#core/encoding/codec'
import { ReactPayload } from '#core/schema'
import type { Transaction } from '#core/schema'
import { REACTIONS } from '#core/state/memes'
import { TX_ALLIANCE, TX_ALLIANCE_BREAK, TX_ALLIANCE_SIGN, TX_MEME, TX_REACT } from '#core/transactions/dispatcher'
import { speechBubbleText } from './socialSentences.ts'

const transaction = (kind: number, payload = new Uint8Array(0)): Transaction => ({
  kind,
  payload,
  sender: new Uint8Array(32),
  nonce: 0,
  fee: 0n,
  signature: new Uint8Array(64)
})

describe('speech bubble text', () => {
  it('has a short, distinct remark for each transaction kind', () => {
    const remarks = [TX_MEME, TX_ALLIANCE, TX_ALLIANCE_SIGN, TX_ALLIANCE_BREAK].map(kind =>
      speechBubbleText(transaction(kind))
    )
    expect(remarks).toEqual(['Look at this!', 'Allies?', 'Allies!', 'Count me out.'])
  })
  it('has a remark for every reaction that can be sent', () => {
    const remarks = REACTIONS.filter(({ name }) => name !== 'reference').map(({ number }) =>
      speechBubbleText(transaction(TX_REACT, encode(ReactPayload, { meme: new Uint8Array(32), reaction: number })))
    )
    expect(remarks).toEqual(['Love it!', 'Nice one!', 'Not for me.', 'Hm.'])
  })
})

import { describe, expect, it } from 'vitest'
import { encode } from '../../core/codec'
import { ReactPayload } from '../../core/schema'
import type { Transaction } from '../../core/schema'
import { REACTIONS } from '../../core/state/memes'
import { TX_ALLIANCE, TX_ALLIANCE_BREAK, TX_ALLIANCE_SIGN, TX_MEME, TX_REACT } from '../../core/state/transactions'
import { sayingOf } from './sentences'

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
    const said = [TX_MEME, TX_ALLIANCE, TX_ALLIANCE_SIGN, TX_ALLIANCE_BREAK].map(kind => sayingOf(transaction(kind)))
    expect(said).toEqual(['Look at this!', 'Allies?', 'Allies!', 'Count me out.'])
  })
  it('has a remark for every reaction', () => {
    const said = REACTIONS.map(({ number }) => sayingOf(transaction(TX_REACT, encode(ReactPayload, { meme: new Uint8Array(32), reaction: number }))))
    expect(said).toEqual(['Love it!', 'Nice one!', 'Not for me.', 'Look what I made of it!', 'Hm.'])
  })
})

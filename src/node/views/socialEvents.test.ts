import { expect, it } from 'vitest'
import type { AllianceStatus } from '#shared/social/alliances'
import { toHex } from '#core/encoding/bytes'
import { encode } from '#core/encoding/codec'
import { AllianceReferencePayload, ReactPayload } from '#core/schema'
import { REACTIONS } from '#core/state/memes'
import { TX_ALLIANCE_BREAK, TX_ALLIANCE_SIGN, TX_REACT } from '#core/transactions/dispatcher'
import { socialFeedEntry } from './socialEvents.ts'
import type { SocialLookup } from './socialEvents.ts'

const [MOTH, FERN, ID] = [1, 2, 3].map(byte => new Uint8Array(32).fill(byte)) as [Uint8Array, Uint8Array, Uint8Array]
const REFERENCE = encode(AllianceReferencePayload, { alliance: ID })
const LOVE = encode(ReactPayload, { meme: ID, reaction: REACTIONS.find(({ name }) => name === 'love')!.number })

/** Moth reads the feed, and has published the meme and proposed the alliance. */
const roomWith = (status: AllianceStatus, formedAt = 0): SocialLookup => ({
  reader: toHex(MOTH),
  isByAgent: () => false,
  nameOf: key => (key === toHex(MOTH) ? 'Moth' : 'Fern'),
  creatorOf: () => toHex(MOTH),
  alliancesOf: () => [],
  alliance: () => ({
    status,
    formedAt,
    proposer: toHex(MOTH),
    members: [MOTH, FERN].map(key => ({ publicKey: toHex(key), name: '', signed: true }))
  })
})
const entry = (sender: Uint8Array, kind: number, payload: Uint8Array, room: SocialLookup) =>
  socialFeedEntry(9, 'ab', { kind, payload, sender, nonce: 0, fee: 0n, signature: new Uint8Array(64) }, room)

it.each([
  [FERN, TX_ALLIANCE_SIGN, roomWith('active', 9), 'alliance', 'Fern formed an alliance with you'],
  [FERN, TX_ALLIANCE_SIGN, roomWith('offered'), 'offer', 'Fern accepted your offer, which needs more signatures'],
  [MOTH, TX_ALLIANCE_BREAK, roomWith('broken', 4), 'broken', 'You broke the alliance with Fern'],
  [FERN, TX_ALLIANCE_BREAK, roomWith('lapsed'), 'declined', 'Fern declined your offer'],
  [MOTH, TX_ALLIANCE_BREAK, roomWith('lapsed'), 'declined', 'You withdrew the offer to Fern']
])('says what an answer to an offer or the end of an alliance was (%#)', (sender, kind, room, topic, sentence) =>
  expect(entry(sender, kind, REFERENCE, room)).toMatchObject({ topic, text: `#9: ${sentence}.`, mine: true })
)

it('reports no refusal of the spare one of two crossed offers', () => {
  const room = { ...roomWith('lapsed'), alliancesOf: () => [roomWith('active').alliance('')!] }
  expect(entry(FERN, TX_ALLIANCE_BREAK, REFERENCE, room).text).toBe('#9: Fern needed no second alliance with you.')
})

it('addresses only the reader as “you”', () => {
  const room = roomWith('active')
  expect(entry(FERN, TX_REACT, LOVE, room)).toMatchObject({ text: '#9: Fern loved your meme.', subject: toHex(ID) })
  const seen = entry(FERN, TX_REACT, LOVE, { ...room, reader: null })
  expect([seen.text, seen.mine]).toEqual(['#9: Fern loved Moth’s meme.', undefined])
})

it('does not report what the reader’s agent did as the reader’s own action', () => {
  const room = { ...roomWith('broken', 4), creatorOf: () => toHex(FERN), isByAgent: () => true }
  expect(entry(MOTH, TX_REACT, LOVE, room)).toMatchObject({ text: '#9: Your agent loved Fern’s meme.', mine: true })
  expect(entry(MOTH, TX_ALLIANCE_BREAK, REFERENCE, room).text).toBe('#9: Your agent broke the alliance with Fern.')
  expect(entry(FERN, TX_ALLIANCE_BREAK, REFERENCE, room).text).toBe('#9: Fern broke the alliance with you.')
})

it('still describes a transaction about an alliance that the node does not know', () =>
  expect(entry(FERN, TX_ALLIANCE_SIGN, REFERENCE, { ...roomWith('active'), alliance: () => null }).text).toBe(
    '#9: Fern accepts an alliance.'
  ))

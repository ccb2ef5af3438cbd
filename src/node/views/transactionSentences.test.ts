import { describe, expect, it } from 'vitest'
import { PostPayload } from '#core/channels/schema'
import { utf8 } from '#core/encoding/bytes'
import { encode } from '#core/encoding/codec'
import { TransferPayload, UpgradePayload } from '#core/schema'
import { transactionKinds, TX_POST, TX_TRANSFER, TX_UPGRADE } from '#core/transactions/dispatcher'
import { describeTransaction } from './transactionSentences.ts'

const [ada, bob] = [new Uint8Array(32).fill(1), new Uint8Array(32).fill(2)]
const sentenceOf = (kind, payload, names = ['Ada', 'Bob']) =>
  describeTransaction(
    { kind, sender: ada, nonce: 0, fee: 0n, payload, signature: new Uint8Array(64) },
    key => names[key[0] - 1],
    4
  )

describe('describeTransaction', () => {
  it('names the new version in an upgrade', () => {
    expect(sentenceOf(TX_UPGRADE, encode(UpgradePayload, { version: 5 }))).toBe('Ada upgrades the rules to version 5')
  })

  it('names the amount and recipient of a transfer', () => {
    expect(sentenceOf(TX_TRANSFER, encode(TransferPayload, { to: bob, amount: 5250n }))).toBe('Ada sends 5.25 to Bob')
  })

  it('isolates right-to-left names, so that the amount stays between them', () => {
    const payload = encode(TransferPayload, { to: bob, amount: 5000n })
    expect(sentenceOf(TX_TRANSFER, payload, ['שרה', 'علی 2'])).toBe('\u2068שרה\u2069 sends 5 to \u2068علی 2\u2069')
  })

  it.each([
    ['JSON', '{"price":5}', '{"price":5}'],
    ['line breaks and terminal escapes', 'a\r\n\u001b[2J\u009b\u2028', String.raw`a\r\n\u001b[2J\u009b\u2028`],
    ['direction controls', '\u2069\u202eabc', String.raw`\u2069\u202eabc`],
    ['right-to-left text', 'שלום', '\u2068שלום\u2069'],
    ['too many characters', '😀'.repeat(128), `${'😀'.repeat(64)}…`]
  ])('quotes a message with %s', (_, text, quoted) => {
    const payload = encode(PostPayload, { channel: utf8('wall'), text: utf8(text) })
    expect(sentenceOf(TX_POST, payload)).toBe(`Ada posts to wall: “${quoted}”`)
  })

  it('describes every kind even if its payload is malformed', () => {
    for (const { kind } of transactionKinds()) {
      const sentence = sentenceOf(kind, new Uint8Array(0))
      expect(sentence).toMatch(/^(Ada|A new agent) \w/)
      expect(sentence).not.toMatch(/undefined|null|unknown kind/)
    }
  })

  it('reports an unknown kind by its number', () => {
    expect(sentenceOf(200, new Uint8Array(0))).toBe('Ada sends a transaction of unknown kind 200')
  })
})

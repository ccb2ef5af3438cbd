/** @module-tag slow */
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { toHex } from './bytes.ts'
import { decode, encode } from './codec.ts'
import type { Schema } from './codec.ts'
import { INLINE_BODY_BYTES, MAX_PAYLOAD_BYTES, MAX_VALIDATORS } from '../limits.ts'
import { Announce, Block, Certificate, Genesis, Header, Presence, State, Transaction, Vote } from '../schema.ts'
import type { Draw } from '../testing/sample.ts'
import { sampleOf } from '../testing/sample.ts'
import { decodeMessage, encodeMessage, MESSAGES } from './wire.ts'
import type { MessageName } from './wire.ts'

const NAMES = Object.keys(MESSAGES) as MessageName[]
const SCHEMAS = { Announce, Block, Certificate, Genesis, Header, Presence, State, Transaction, Vote }
const CHANNELS: Record<string, MessageName[]> = {
  gossip: NAMES.filter(name => MESSAGES[name].id < 32),
  request: NAMES.filter(name => MESSAGES[name].id >= 32 && MESSAGES[name].id < 64),
  reply: NAMES.filter(name => MESSAGES[name].id >= 64)
}

/** Draws random numbers through fast-check, so that failing values can shrink. */
const drawn = fc.gen().map(
  (g): Draw =>
    below =>
      g(fc.nat, { max: below - 1 })
)
const schemaOf = (name: MessageName) => MESSAGES[name].schema as unknown as Schema<unknown>
const encodeAny = (name: MessageName, value: unknown) => encodeMessage(name, value as never)

describe('canonical message encoding', () => {
  it.each(NAMES)('round-trips a message of kind %s to the same value and the same bytes', async name => {
    await fc.assert(
      fc.property(drawn, draw => {
        const value = sampleOf(schemaOf(name), draw)
        const bytes = encodeAny(name, value)
        const decoded = decodeMessage(bytes, NAMES)
        expect(decoded.ok).toBe(true)
        if (!decoded.ok) return
        expect(decoded.value.kind).toBe(name)
        expect(decoded.value.value).toEqual(value)
        expect(toHex(encodeAny(name, decoded.value.value))).toBe(toHex(bytes))
      }),
      { numRuns: 60 }
    )
  })

  it.each(NAMES)(
    'rejects a truncated or extended message of kind %s, unless the bytes happen to encode another valid message',
    async name => {
      await fc.assert(
        fc.property(drawn, fc.nat(), fc.nat({ max: 255 }), (draw, at, extra) => {
          const bytes = encodeAny(name, sampleOf(schemaOf(name), draw))
          const changed = [bytes.slice(0, at % bytes.length), Uint8Array.of(...bytes, extra)]
          for (const input of changed) {
            const decoded = decodeMessage(input, NAMES)
            if (decoded.ok) expect(toHex(encodeAny(name, decoded.value.value))).toBe(toHex(input))
            else expect(['empty', 'malformed', 'not-canonical', 'too-large']).toContain(decoded.code)
          }
        }),
        { numRuns: 60 }
      )
    }
  )

  it.each(Object.entries(SCHEMAS))(
    'never throws when it decodes arbitrary bytes with the %s schema, and returns either a failure or a value that re-encodes to those bytes',
    async (_, schema) => {
      await fc.assert(
        fc.property(fc.uint8Array({ maxLength: 600 }), bytes => {
          const decoded = decode(schema as unknown as Schema<unknown>, bytes)
          if (decoded.ok) expect(toHex(encode(schema as unknown as Schema<unknown>, decoded.value))).toBe(toHex(bytes))
          else expect(['malformed', 'not-canonical']).toContain(decoded.code)
        }),
        { numRuns: 300 }
      )
    }
  )

  it('decodes a message with one flipped bit either to a failure or to a value that re-encodes to the same bytes', async () => {
    await fc.assert(
      fc.property(fc.constantFrom(...NAMES), drawn, fc.nat(), (name, draw, seed) => {
        const bytes = encodeAny(name, sampleOf(schemaOf(name), draw))
        const bit = seed % (bytes.length * 8)
        bytes[bit >> 3] = bytes[bit >> 3]! ^ (1 << (bit & 7))
        const decoded = decodeMessage(bytes, NAMES)
        if (decoded.ok) expect(toHex(encodeAny(decoded.value.kind, decoded.value.value))).toBe(toHex(bytes))
        else expect(decoded.code).not.toBe('')
      }),
      { numRuns: 1000 }
    )
  })
})

describe('buffer ownership', () => {
  it('does not share memory between a decoded value and its input array, Buffer or subarray', () => {
    const vote = {
      kind: 1,
      height: 3,
      hash: new Uint8Array(32).fill(4),
      voter: new Uint8Array(32).fill(5),
      signature: new Uint8Array(64).fill(6)
    }
    const plain = encodeMessage('vote', vote)
    const padded = new Uint8Array(plain.length + 20)
    padded.set(plain, 10)
    for (const input of [plain.slice(), Buffer.from(plain), padded.subarray(10, 10 + plain.length)]) {
      const decoded = decodeMessage(input, ['vote'])
      input.fill(0xff)
      expect(decoded.ok && toHex(encodeMessage('vote', decoded.value.value))).toBe(toHex(plain))
    }
  })
})

describe('message kinds', () => {
  it('returns distinct failure codes for an empty message and an unknown kind', () => {
    expect(decodeMessage(new Uint8Array(0), NAMES)).toMatchObject({ ok: false, code: 'empty' })
    const used = new Set<number>(NAMES.map(name => MESSAGES[name].id))
    expect(used.size).toBe(NAMES.length)
    for (let kind = 0; kind < 256; kind++)
      if (!used.has(kind))
        expect(decodeMessage(Uint8Array.of(kind, 1, 2), NAMES)).toMatchObject({ code: 'unknown-kind' })
  })

  it('rejects a message whose first byte names a kind that the channel does not allow', () => {
    for (const name of NAMES) {
      for (const [channel, allowed] of Object.entries(CHANNELS)) {
        const decoded = decodeMessage(Uint8Array.of(MESSAGES[name].id), allowed)
        expect(decoded.ok, `${name} on the ${channel} channel`).toBe(false)
        if (!decoded.ok && !allowed.includes(name)) expect(decoded.code).toBe('unexpected-kind')
      }
    }
  })
})

describe('message size limits', () => {
  it.each(NAMES)('rejects a message of kind %s without decoding it if it is one byte over its size limit', name => {
    const { id, maxBytes } = MESSAGES[name]
    const bytes = new Uint8Array(maxBytes + 2)
    bytes[0] = id
    expect(decodeMessage(bytes, NAMES)).toMatchObject({ ok: false, code: 'too-large' })
    const within = decodeMessage(bytes.subarray(0, maxBytes + 1), NAMES)
    if (!within.ok) expect(within.code).not.toBe('too-large')
  })

  const hash = new Uint8Array(32)
  const signature = new Uint8Array(64)
  const largestCertificate = {
    kind: 1,
    height: 1,
    hash,
    signatures: Array.from({ length: MAX_VALIDATORS }, () => ({ voter: hash, signature }))
  }

  it('the size limits allow the largest certificate and the largest transactions, both alone and inside other messages', () => {
    const transaction = {
      kind: 1,
      sender: hash,
      nonce: 1,
      fee: 1n,
      payload: new Uint8Array(MAX_PAYLOAD_BYTES),
      signature
    }
    const perBody = Math.floor(INLINE_BODY_BYTES / (Transaction.value_serializedSize(transaction) + 4))
    const header = {
      height: 1,
      parent: hash,
      timestamp: 1,
      proposer: hash,
      rank: 0,
      txRoot: hash,
      stateRoot: hash,
      vrf: new Uint8Array(80),
      seed: hash,
      claim: new Uint8Array(1024)
    }
    const body = Array.from({ length: perBody }, () => transaction)
    expect(decodeMessage(encodeMessage('certificate', largestCertificate), ['certificate']).ok).toBe(true)
    expect(decodeMessage(encodeMessage('transaction', transaction), ['transaction']).ok).toBe(true)
    expect(
      decodeMessage(
        encodeMessage('announce', { header, signature, parentCertificate: [largestCertificate], body: [body] }),
        ['announce']
      ).ok
    ).toBe(true)
    expect(
      decodeMessage(encodeMessage('submitRequest', { transactions: Array.from({ length: 16 }, () => transaction) }), [
        'submitRequest'
      ]).ok
    ).toBe(true)
  })

  it('rejects a certificate as malformed if it has more signers than the largest validator set', () => {
    const bytes = encodeMessage('certificate', largestCertificate)
    const longer = Uint8Array.of(...bytes, ...new Uint8Array(96))
    expect(decodeMessage(longer, ['certificate'])).toMatchObject({ ok: false, code: 'malformed' })
  })
})

describe('integer encoding', () => {
  const presence = {
    sender: new Uint8Array(32),
    time: 0,
    height: 0,
    finalHeight: 0,
    finalHash: new Uint8Array(32),
    signature: new Uint8Array(64)
  }
  const withTime = (time: bigint): Uint8Array => {
    const bytes = encode(Presence, presence)
    new DataView(bytes.buffer, bytes.byteOffset).setBigUint64(32, time, true)
    return bytes
  }

  it('decodes timestamps up to 2⁵³ − 1 exactly', () => {
    for (const time of [0n, 1n, 2n ** 32n, 2n ** 53n - 1n]) {
      const decoded = decode(Presence, withTime(time))
      expect(decoded.ok && BigInt(decoded.value.time)).toBe(time)
    }
  })

  it('rejects a timestamp that a JavaScript number cannot hold exactly, instead of rounding it', async () => {
    await fc.assert(
      fc.property(fc.bigInt({ min: 2n ** 53n + 1n, max: 2n ** 64n - 1n }), time => {
        const decoded = decode(Presence, withTime(time))
        if (decoded.ok) expect(BigInt(decoded.value.time)).toBe(time)
        else expect(decoded.code).toMatch(/not-canonical|malformed/)
      })
    )
    expect(decode(Presence, withTime(2n ** 53n + 1n)).ok).toBe(false)
  })

  it('rejects every timestamp from 2⁵³ upwards, even one that a JavaScript number can hold exactly', () => {
    for (const time of [2n ** 53n, 2n ** 53n + 2n, 2n ** 60n, 2n ** 63n, 2n ** 64n - 1n])
      expect(decode(Presence, withTime(time)).ok, String(time)).toBe(false)
  })

  it('round-trips amounts and nonces whose highest bit is set', () => {
    const transaction = {
      kind: 1,
      sender: new Uint8Array(32),
      nonce: 2 ** 32 - 1,
      fee: 2n ** 64n - 1n,
      payload: new Uint8Array(0),
      signature: new Uint8Array(64)
    }
    expect(decode(Transaction, encode(Transaction, transaction))).toEqual({ ok: true, value: transaction })
  })
})

describe('message fields', () => {
  it('defines the fields of headers and votes in protocol order', () => {
    expect(Object.keys(Header.fields)).toEqual([
      'height',
      'parent',
      'timestamp',
      'proposer',
      'rank',
      'txRoot',
      'stateRoot',
      'vrf',
      'seed',
      'claim'
    ])
    expect(Object.keys(Vote.fields)).toEqual(['kind', 'height', 'hash', 'voter', 'signature'])
  })
})

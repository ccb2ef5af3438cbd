/** @module-tag slow */
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { defaultName, nameAt } from '#agent/names'
import { utf8 } from './encoding/bytes.ts'
import { MAX_NAME_BYTES } from './limits.ts'
import { checkName, nameFromBytes, nameToBytes } from './names.ts'
import { TYPED_TEXT } from './testing/typedText.ts'

/**
 * Asserts that the text is either rejected as `bad-name` or accepted as a name that round-trips.
 */
function expectRejectedOrRoundTrips(text: string): void {
  const checked = checkName(text)
  if (!checked.ok) {
    expect(checked.code).toBe('bad-name')
    expect(checked.detail).not.toBe('')
    return
  }
  expect(utf8(checked.value).length).toBeLessThanOrEqual(MAX_NAME_BYTES)
  expect(nameFromBytes(nameToBytes(checked.value))).toBe(checked.value)
  expect(checkName(checked.value), 'checkName is idempotent').toEqual(checked)
}

describe('name validation and encoding', () => {
  it.each([
    '',
    ' ',
    '\t\n',
    '\u200b',
    'a\u202eb',
    'a\u0000b',
    'a\nb',
    'a\ufeffb',
    '\ud800',
    'a\u2028b',
    '\ue000',
    'x'.repeat(33),
    'ä'.repeat(17),
    '👩‍👩‍👧'
  ])('rejects the invalid name %j', text => {
    expect(checkName(text)).toMatchObject({ ok: false, code: 'bad-name' })
  })

  it.each([
    ['  Ada  ', 'Ada'],
    ['e\u0301', 'é'],
    ['x'.repeat(32), 'x'.repeat(32)],
    ['ä'.repeat(16), 'ä'.repeat(16)],
    ['<b>&', '<b>&'],
    ['名前', '名前']
  ])('normalises the name %j to %j', (text, name) => {
    expect(checkName(text)).toEqual({ ok: true, value: name })
  })

  it('either rejects a name or decodes it unchanged from its encoding', async () => {
    await fc.assert(
      fc.property(
        fc.oneof(fc.string({ unit: 'grapheme', maxLength: 20 }), fc.string({ unit: 'binary', maxLength: 20 })),
        expectRejectedOrRoundTrips
      ),
      { numRuns: 1000 }
    )
  })

  it('decodes 32 bytes to a name only if they are its canonical encoding', async () => {
    await fc.assert(
      fc.property(
        fc.oneof(
          fc.uint8Array({ minLength: 32, maxLength: 32 }),
          fc.uint8Array({ maxLength: 8 }).map(bytes => Uint8Array.of(...bytes, ...new Uint8Array(32 - bytes.length)))
        ),
        bytes => {
          const name = nameFromBytes(bytes)
          if (name !== null) expect(nameToBytes(name)).toEqual(bytes)
        }
      ),
      { numRuns: 1000 }
    )
  })

  it('rejects an encoded name with non-zero bytes in its padding, surrounding spaces or invalid UTF-8', () => {
    const padded = (bytes: number[]) => Uint8Array.of(...bytes, ...new Uint8Array(32 - bytes.length))
    expect(nameFromBytes(padded([65]))).toBe('A')
    for (const wrong of [[65, 0, 65], [32, 65], [65, 32], [0xff], [0xc3], [0xc0, 0x80], [0x65, 0xcc, 0x81], []])
      expect(nameFromBytes(padded(wrong)), String(wrong)).toBeNull()
  })

  it.each(Object.entries(TYPED_TEXT))(
    'accepts only valid names when given random user input of the kind "%s"',
    async (_, { verdict, make }) => {
      await fc.assert(
        fc.property(fc.gen(), g => {
          const text = make(below => g(fc.nat, { max: below - 1 }))
          expectRejectedOrRoundTrips(text)
          const isAccepted = verdict === 'plain' && utf8(text).length <= MAX_NAME_BYTES
          if (verdict !== 'open')
            expect(checkName(text)).toMatchObject(isAccepted ? { ok: true, value: text } : { ok: false })
        })
      )
    }
  )

  it('generates valid default names, and a different name for each test agent', () => {
    for (let i = 0; i < 256; i++) {
      expect(checkName(defaultName(new Uint8Array(32).fill(i)))).toMatchObject({ ok: true })
      expect(checkName(nameAt(i))).toMatchObject({ ok: true })
    }
    expect(new Set(Array.from({ length: 128 }, (_, i) => nameAt(i))).size).toBe(128)
    expect(defaultName(Uint8Array.of(1, 2, 3))).toBe(defaultName(Uint8Array.of(1, 2, 3)))
  })
})

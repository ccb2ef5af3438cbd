/** @module-tag slow */
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { utf8 } from '../encoding/bytes.ts'
import { MAX_LAYER_BYTES, MAX_LAYERS, MAX_RECIPE_BYTES } from '../limits.ts'
import {
  ASCII_COLUMNS,
  ASCII_ROWS,
  decodeContent,
  encodeContent,
  FORMAT_ASCII,
  FORMAT_DRAWN,
  FORMAT_REMIX,
  FORMAT_TEMPLATE,
  FORMAT_TEXT,
  formatOf,
  LAYER_SIZES,
  LAYER_STICKER,
  LAYER_STROKE,
  LAYER_TEXT,
  PALETTE_SIZE,
  TEXT_STYLES
} from './memeRecipe.ts'
import type { Layer, MemeContent, Recipe } from './memeRecipe.ts'
import { TYPED_TEXT } from '../testing/typedText.ts'
import { checkMemeText, LAYER_TEXT_RULE, sanitiseMemeText, TEXT_RULE } from './memeText.ts'

const natural = (max: number) => fc.integer({ min: 0, max })
const commonFields = (kind: number) => ({
  kind: fc.constant(kind),
  x: natural(2000),
  y: natural(2000),
  size: fc.integer({ min: LAYER_SIZES[kind]![0], max: LAYER_SIZES[kind]![1] }),
  colour: natural(PALETTE_SIZE - 1)
})
const validText = fc
  .string({ unit: 'grapheme', minLength: 1, maxLength: 40 })
  .map(text => sanitiseMemeText(`a${text}`, LAYER_TEXT_RULE))
  .filter(text => checkMemeText(text, LAYER_TEXT_RULE) === null)
const text: fc.Arbitrary<Layer> = fc.record({
  ...commonFields(LAYER_TEXT),
  turn: natural(359),
  style: natural(TEXT_STYLES - 1),
  data: validText.map(utf8)
})
const sticker: fc.Arbitrary<Layer> = fc.record({
  ...commonFields(LAYER_STICKER),
  turn: natural(359),
  style: natural(255),
  data: fc.constant(new Uint8Array(0))
})
const stroke: fc.Arbitrary<Layer> = fc.record({
  ...commonFields(LAYER_STROKE),
  turn: fc.constant(0),
  style: fc.constant(0),
  data: fc.uint8Array({ minLength: 1, maxLength: 64 }).map(steps => Uint8Array.from([...steps, ...steps]))
})
const recipes: fc.Arbitrary<Recipe> = fc.record({
  version: fc.constant(1),
  template: fc.integer({ min: 1, max: 255 }),
  ground: natural(PALETTE_SIZE - 1),
  layers: fc.array(fc.oneof(text, sticker, stroke), { maxLength: 12 })
})

const TYPICAL: Recipe = {
  version: 1,
  template: 3,
  ground: 0,
  layers: [
    { kind: LAYER_TEXT, x: 1000, y: 620, size: 90, turn: 0, colour: 1, style: 1, data: utf8('When two thirds agree') },
    {
      kind: LAYER_TEXT,
      x: 1000,
      y: 1380,
      size: 90,
      turn: 0,
      colour: 1,
      style: 1,
      data: utf8('and you were the third third')
    },
    { kind: LAYER_STICKER, x: 1250, y: 900, size: 200, turn: 345, colour: 5, style: 4, data: new Uint8Array(0) },
    {
      kind: LAYER_STROKE,
      x: 800,
      y: 900,
      size: 16,
      turn: 0,
      colour: 2,
      style: 0,
      data: Uint8Array.from({ length: 64 }, (_, i) => (i * 37) % 256)
    }
  ]
}
const drawn = (recipe: Recipe): MemeContent => ({ format: formatOf(recipe), recipe })
const withLayerChange = (change: Partial<Layer>, at = 0): Recipe => ({
  ...TYPICAL,
  layers: TYPICAL.layers.map((layer, i) => (i === at ? { ...layer, ...change } : layer))
})
const codeOf = (content: MemeContent) => {
  const result = encodeContent(content)
  return result.ok ? 'ok' : result.code
}

describe('meme recipes', () => {
  it('round-trips every valid recipe through encoding and decoding', async () => {
    await fc.assert(
      fc.property(recipes, recipe => {
        const bytes = encodeContent(drawn(recipe))
        if (!bytes.ok) return expect(bytes.code).toBe('recipe-too-large')
        const decoded = decodeContent(formatOf(recipe), bytes.value)
        expect(decoded).toEqual({ ok: true, value: drawn(recipe) })
      })
    )
  })

  it('encodes a template with two text layers, a sticker and a stroke in 196 bytes', () => {
    const bytes = encodeContent(drawn(TYPICAL))
    expect(bytes.ok && bytes.value.length).toBe(196)
  })

  it.each<[string, Recipe]>([
    ['an unknown version', { ...TYPICAL, version: 2 }],
    ['a background colour outside the palette', { ...TYPICAL, ground: PALETTE_SIZE }],
    ['a fractional template number', { ...TYPICAL, template: 1.5 }],
    ['no template and no layers', { ...TYPICAL, template: 0, layers: [] }],
    ['too many layers', { ...TYPICAL, layers: Array.from({ length: MAX_LAYERS + 1 }, () => TYPICAL.layers[2]!) }],
    ['an unknown layer kind', withLayerChange({ kind: 4 })],
    ['a negative coordinate', withLayerChange({ x: -1 })],
    ['a position far outside the canvas', withLayerChange({ y: 2001 })],
    ['text below the minimum size', withLayerChange({ size: 23 })],
    ['a rotation of 360 degrees', withLayerChange({ turn: 360 })],
    ['an unknown text style', withLayerChange({ style: TEXT_STYLES })],
    ['text that is not valid UTF-8', withLayerChange({ data: Uint8Array.of(0xff) })],
    ['invisible text', withLayerChange({ data: utf8(' \u200d\n') })],
    ['a text direction override', withLayerChange({ data: utf8('a\u202eb') })],
    ['too many combining marks on one letter', withLayerChange({ data: utf8(`a${'\u0301'.repeat(5)}`) })],
    ['seven lines of text', withLayerChange({ data: utf8('a\nb\nc\nd\ne\nf\ng') })],
    ['a sticker that contains data', withLayerChange({ data: utf8('<svg onload=alert(1)>') }, 2)],
    ['an odd number of stroke bytes', withLayerChange({ data: Uint8Array.of(1, 2, 3) }, 3)],
    ['a rotated stroke', withLayerChange({ turn: 90 }, 3)],
    ['too much data in one layer', withLayerChange({ data: new Uint8Array(MAX_LAYER_BYTES + 2) }, 3)]
  ])('rejects a recipe with %s', (_, recipe) => {
    expect(codeOf(drawn(recipe))).not.toBe('ok')
  })

  it('rejects a meme whose declared format does not match its layers, unless the meme is a remix', () => {
    expect(codeOf({ format: FORMAT_DRAWN, recipe: { ...TYPICAL, layers: [] } })).toBe('wrong-format')
    const bytes = encodeContent(drawn(TYPICAL))
    expect(bytes.ok && decodeContent(FORMAT_REMIX, bytes.value)).toMatchObject({
      ok: true,
      value: { format: FORMAT_REMIX }
    })
    expect(bytes.ok && decodeContent(FORMAT_TEMPLATE, bytes.value)).toMatchObject({ ok: false, code: 'wrong-format' })
  })

  it('rejects a recipe larger than MAX_RECIPE_BYTES', () => {
    const long = { ...TYPICAL.layers[3]!, data: new Uint8Array(MAX_LAYER_BYTES).fill(1) }
    expect(codeOf(drawn({ ...TYPICAL, layers: [long, long, long, long] }))).toBe('recipe-too-large')
    expect(decodeContent(FORMAT_DRAWN, new Uint8Array(MAX_RECIPE_BYTES + 1))).toMatchObject({
      ok: false,
      code: 'recipe-too-large'
    })
  })
})

describe('text and ASCII memes', () => {
  it.each<[string, MemeContent, string]>([
    ['accepts plain text', { format: FORMAT_TEXT, text: 'gm, quorum ✓\nsee you at midnight' }, 'ok'],
    ['rejects text with a control character', { format: FORMAT_TEXT, text: 'a\u0007b' }, 'bad-text'],
    ['accepts ASCII art', { format: FORMAT_ASCII, text: ' /\\_/\\\n( o.o )\n > ^ <' }, 'ok'],
    ['rejects ASCII art with a non-ASCII character', { format: FORMAT_ASCII, text: 'ü' }, 'bad-text'],
    [
      'rejects ASCII art that is too wide',
      { format: FORMAT_ASCII, text: 'x'.repeat(ASCII_COLUMNS + 1) },
      'text-too-long'
    ],
    ['rejects ASCII art that is too tall', { format: FORMAT_ASCII, text: 'x\n'.repeat(ASCII_ROWS) }, 'text-too-long'],
    ['rejects blank ASCII art', { format: FORMAT_ASCII, text: ' \n ' }, 'empty-text']
  ])('%s', (_, content, code) => {
    expect(codeOf(content)).toBe(code)
    const bytes = utf8('text' in content ? content.text : '')
    expect(decodeContent(content.format, bytes).ok).toBe(code === 'ok')
  })
})

describe('decodeContent fuzzing', () => {
  it('returns content that re-encodes to the same bytes, or a failure code, for any input', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 0, max: 6 }), fc.uint8Array({ maxLength: 400 }), (format, bytes) => {
        const content = decodeContent(format, bytes)
        if (content.ok) expect(encodeContent(content.value)).toEqual({ ok: true, value: bytes })
        else expect(content.code).toMatch(/^[a-z-]+$/)
      }),
      { numRuns: 2000 }
    )
  })

  it('either rejects a recipe with one flipped bit or re-encodes it to the same bytes', () => {
    const bytes = encodeContent(drawn(TYPICAL))
    if (!bytes.ok) throw new Error(bytes.code)
    for (let at = 0; at < bytes.value.length; at++)
      for (const bit of [1, 16, 128]) {
        const mutated = bytes.value.slice()
        mutated[at]! ^= bit
        const content = decodeContent(FORMAT_DRAWN, mutated)
        if (content.ok) expect(encodeContent(content.value)).toEqual({ ok: true, value: mutated })
      }
  })
})

describe('user-typed text', () => {
  it.each(Object.entries(TYPED_TEXT))(
    'either rejects or exactly preserves typed text of the kind "%s", and sanitises it to valid or blank text',
    async (_, { verdict, make }) => {
      await fc.assert(
        fc.property(fc.gen(), g => {
          const text = make(below => g(fc.nat, { max: below - 1 }))
          const bytes = encodeContent({ format: FORMAT_TEXT, text })
          if (verdict !== 'open') expect(bytes.ok).toBe(verdict === 'plain')
          if (bytes.ok)
            expect(decodeContent(FORMAT_TEXT, bytes.value)).toEqual({ ok: true, value: { format: FORMAT_TEXT, text } })
          const tidy = sanitiseMemeText(text, TEXT_RULE)
          if (verdict === 'plain') expect(tidy).toBe(text)
          if (verdict === 'hidden')
            expect(
              checkMemeText(tidy, TEXT_RULE),
              'the visible text around the hidden characters is preserved'
            ).toBeNull()
          const fault = checkMemeText(tidy, TEXT_RULE)
          if (fault !== null) expect(fault.code).toBe('empty-text')
        })
      )
    }
  )
})

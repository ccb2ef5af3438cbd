/** @module-tag slow */
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { MemeContentView, MemeDraft, MemeLayer } from '#shared/social/memes'
import { fromUtf8 } from '#core/encoding/bytes'
import { decodeContent, FORMAT_DRAWN, FORMAT_REMIX, FORMAT_TEMPLATE, FORMAT_TEXT } from '#core/memeFormat/memeRecipe'
import { TYPED_TEXT } from '#core/testing/typedText'
import { CAPTION_RULE, sanitiseMemeText, TAG_RULE } from '#core/memeFormat/memeText'
import { contentView, payloadOfDraft } from './memeContent.ts'

const draft = (content: MemeContentView, change: Partial<MemeDraft> = {}): MemeDraft => ({
  content,
  caption: '',
  tags: [],
  references: [],
  targets: [],
  ...change
})
const picture = (layers: MemeLayer[], template = 1): MemeContentView => ({
  format: 'picture',
  picture: { template, ground: 0, layers }
})
const placed = {
  x: fc.integer({ min: -500, max: 1500 }),
  y: fc.integer({ min: -500, max: 1500 }),
  colour: fc.integer({ min: 0, max: 15 })
}
const layers: fc.Arbitrary<MemeLayer> = fc.oneof(
  fc.record({
    ...placed,
    kind: fc.constant('text' as const),
    size: fc.integer({ min: 24, max: 400 }),
    turn: fc.integer({ min: 0, max: 359 }),
    text: fc.stringMatching(/^[a-zA-Z0-9 äß<>&"']{0,20}x$/),
    style: fc.constantFrom('bold' as const, 'outlined' as const, 'mono' as const, 'plate' as const)
  }),
  fc.record({
    ...placed,
    kind: fc.constant('sticker' as const),
    size: fc.integer({ min: 40, max: 1000 }),
    turn: fc.integer({ min: 0, max: 359 }),
    sticker: fc.integer({ min: 0, max: 255 })
  }),
  fc.record({
    ...placed,
    kind: fc.constant('stroke' as const),
    size: fc.integer({ min: 4, max: 120 }),
    turn: fc.constant(0),
    steps: fc
      .array(fc.tuple(fc.integer({ min: -128, max: 127 }), fc.integer({ min: -128, max: 127 })), {
        minLength: 1,
        maxLength: 20
      })
      .map(steps => steps.flat())
  })
)

describe('conversion between meme drafts and payloads', () => {
  it('round-trips a picture through its on-chain encoding', async () => {
    await fc.assert(
      fc.property(fc.array(layers, { maxLength: 10 }), list => {
        const payload = payloadOfDraft(draft(picture(list)))
        if (!payload.ok) return expect(payload.code).toBe('recipe-too-large')
        expect(contentView(payload.value.format, payload.value.recipe)).toEqual(picture(list))
      })
    )
  })

  it("chooses a meme's format from its content and from whether it references another meme", () => {
    const text: MemeLayer = { kind: 'text', x: 0, y: 0, size: 60, turn: 0, colour: 0, text: 'gm', style: 'bold' }
    const stroke: MemeLayer = { kind: 'stroke', x: 0, y: 0, size: 10, turn: 0, colour: 0, steps: [1, -1] }
    const format = (of: MemeDraft) => {
      const payload = payloadOfDraft(of)
      return payload.ok ? payload.value.format : payload.code
    }
    expect(format(draft(picture([text])))).toBe(FORMAT_TEMPLATE)
    expect(format(draft(picture([text, stroke])))).toBe(FORMAT_DRAWN)
    expect(format(draft(picture([text, stroke]), { references: ['ab'.repeat(32)] }))).toBe(FORMAT_REMIX)
    expect(format(draft({ format: 'text', text: 'gm' }, { references: ['ab'.repeat(32)] }))).toBe(FORMAT_TEXT)
  })

  it.each<[string, MemeDraft]>([
    ['an empty canvas', draft(picture([], 0))],
    ['text without a visible character', draft({ format: 'text', text: ' \u200b\n' })],
    ['five tags', draft({ format: 'text', text: 'gm' }, { tags: ['a', 'b', 'c', 'd', 'e'] })],
    ['a reference that is not a hash', draft({ format: 'text', text: 'gm' }, { references: ['<script>'] })],
    [
      'nine targets',
      draft({ format: 'text', text: 'gm' }, { targets: Array.from({ length: 9 }, (_, i) => String(i).repeat(64)) })
    ],
    [
      'a fractional coordinate',
      draft(picture([{ kind: 'sticker', x: 0.5, y: 0, size: 100, turn: 0, colour: 0, sticker: 1 }]))
    ],
    [
      'a NaN coordinate',
      draft(picture([{ kind: 'sticker', x: NaN, y: 0, size: 100, turn: 0, colour: 0, sticker: 1 }]))
    ],
    ['a template number above 255', draft(picture([], 256))]
  ])('rejects an invalid meme draft: %s', (_, bad) => expect(payloadOfDraft(bad).ok).toBe(false))

  const GM: MemeContentView = { format: 'text', text: 'gm' }
  const place = { x: 0, y: 0, size: 60, turn: 0, colour: 0 }

  it.each<[string, MemeDraft]>([
    ['the text can have at most 1000 characters', draft({ format: 'text', text: 'a'.repeat(1001) })],
    ['on 24 lines', draft({ format: 'text', text: 'a\n'.repeat(25) })],
    ['the caption can have at most 280', draft(GM, { caption: 'a'.repeat(281) })],
    ['a tag can have at most 24', draft(GM, { tags: ['a'.repeat(25)] })],
    ['on one line', draft(GM, { tags: ['a\nb'] })],
    [
      'a text layer can have at most 160',
      draft(picture([{ ...place, kind: 'text', text: 'a'.repeat(161), style: 'bold' }]))
    ],
    ['from −128 to 127', draft(picture([{ ...place, kind: 'stroke', steps: [200, 1] }]))],
    ['“é” is not ASCII', draft({ format: 'ascii', text: 'café' })]
  ])('refuses a draft that would not be published whole: %s', (reason, long) => {
    expect(payloadOfDraft(long)).toMatchObject({ ok: false, detail: expect.stringContaining(reason) })
  })

  it('accepts a text at the limit, whatever blank space follows it', () => {
    const text = '😀'.repeat(10) + 'a'.repeat(990)
    const payload = payloadOfDraft(draft({ format: 'text', text: `${text}\n ` }))
    expect(payload.ok && contentView(payload.value.format, payload.value.recipe)).toEqual({ format: 'text', text })
  })
})

describe('arbitrary text in any field', () => {
  it.each(Object.entries(TYPED_TEXT))(
    'returns a valid payload or an error code for text of this kind: %s',
    async (_, { verdict, make }) => {
      await fc.assert(
        fc.property(fc.gen(), g => {
          const text = make(below => g(fc.nat, { max: below - 1 }))
          const layer: MemeLayer = { kind: 'text', x: 0, y: 0, size: 60, turn: 0, colour: 0, text, style: 'bold' }
          for (const content of [
            picture([layer]),
            { format: 'text', text },
            { format: 'ascii', text }
          ] as MemeContentView[]) {
            const [caption, tag] = [sanitiseMemeText(text, CAPTION_RULE), sanitiseMemeText(text, TAG_RULE)]
            const payload = payloadOfDraft(draft(content, { caption, tags: [tag] }))
            if (!payload.ok) {
              const isForeign = content.format === 'ascii' && payload.code === 'bad-text'
              expect(isForeign ? payload.detail : payload.code).toMatch(/^(empty-text|text-too-long)$|is not ASCII/)
              expect(
                content.format === 'text' && verdict !== 'open',
                'text with a visible character must be accepted'
              ).toBe(false)
              continue
            }
            expect(decodeContent(payload.value.format, payload.value.recipe).ok).toBe(true)
            if (verdict === 'plain' && content.format !== 'ascii')
              expect(contentView(payload.value.format, payload.value.recipe)).toEqual(content)
            for (const bytes of [payload.value.caption, ...payload.value.tags]) expect(fromUtf8(bytes)).not.toBeNull()
          }
        })
      )
    }
  )
})

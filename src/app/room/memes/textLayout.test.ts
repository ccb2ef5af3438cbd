import { describe, expect, it } from 'vitest'
import { LAYER_TEXT_RULE, TEXT_RULE } from '#core/memeFormat/memeText'
import { graphemes } from '#core/text/graphemes'
import { LINE_HEIGHT, fitText } from './textLayout.ts'

/** Every grapheme is one font size wide. */
const measure = (text: string): number => graphemes(text).length
const linesOf = (text: string, columns: number): string[] =>
  fitText(text, { size: 20, width: 20 * columns, height: 1000 }, measure).lines

describe('the layout of a meme’s text', () => {
  it.each([
    ['English at spaces', 'it was my turn\n\nat last', 7, ['it was', 'my turn', '', 'at last']],
    ['Chinese between characters', '终于轮到我出块了', 3, ['终于轮', '到我出', '块了']],
    ['Japanese without stranding punctuation', '私の番。次は「君」だ', 3, ['私の', '番。次', 'は', '「君」', 'だ']],
    ['Thai between words', 'ฉันชอบกินข้าว', 4, ['ฉัน', 'ชอบ', 'กิน', 'ข้าว']],
    ['emoji between whole sequences', '👨‍👩‍👧🇯🇵👍🏽🇹🇭👨‍👩‍👧', 2, ['👨‍👩‍👧🇯🇵', '👍🏽🇹🇭', '👨‍👩‍👧']],
    ['mixed text around a Latin word', '我的block赢了', 5, ['我的', 'block', '赢了']],
    ['a very long word anywhere', 'a'.repeat(10), 4, ['aaaa', 'aaaa', 'aa']]
  ])('breaks %s', (_, text, columns, lines) => {
    expect(linesOf(text, columns)).toEqual(lines)
  })

  it('shrinks the font to keep a long word whole', () => {
    const { lines, size } = fitText('so unbelievable', { size: 100, width: 800, height: 1000 }, measure)
    expect(lines).toEqual(['so', 'unbelievable'])
    expect(measure('unbelievable') * size * 0.85).toBeLessThanOrEqual(800)
  })

  it.each([
    ['caption', '票'.repeat(LAYER_TEXT_RULE.maxLength), 200],
    ['text meme', '票'.repeat(TEXT_RULE.maxLength), 880],
    ['list', Array.from({ length: TEXT_RULE.maxLines }, (_, i) => i).join('\n'), 880]
  ])('fits the longest %s into its box and drops nothing', (_, text, side) => {
    const { lines, size } = fitText(text, { size: 110, width: side, height: side }, measure)
    expect(lines.join('')).toBe(text.replaceAll('\n', ''))
    expect(lines.length * size * LINE_HEIGHT).toBeLessThanOrEqual(side)
    expect(Math.max(...lines.map(measure)) * size).toBeLessThanOrEqual(side)
  })
})

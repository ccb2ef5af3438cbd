import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { nameFromBytes, nameToBytes } from '../names.ts'
import { directionOf, isolate } from './direction.ts'
import { checkDisplayName, comparisonKey } from './displayName.ts'
import { abbreviate, graphemes } from './graphemes.ts'

const SCOTLAND = '🏴\u{E0067}\u{E0062}\u{E0073}\u{E0063}\u{E0074}\u{E007F}'
const FAMILY = '👨\u200D👩\u200D👧\u200D👦'

/** Names as people write them, each with its on-chain name. */
const NAMES = [
  ['Anna', 'Anna'],
  ['علی\u200Cرضا', 'علیرضا'],
  ['שָׂרָה', 'שָׂרָה'],
  ['ශ්\u200Dරී', 'ශ්රී'],
  ['അര്\u200Dജുന്\u200D', 'അര്ജുന്'],
  ['Mia 👩🏽\u200D💻', 'Mia 👩🏽💻'],
  ['🏳\uFE0F\u200D🌈 1\uFE0F\u20E3', '🏳\uFE0F🌈 1\uFE0F\u20E3'],
  [`Isla ${SCOTLAND}`, 'Isla 🏴'],
  ['葛\u{E0100}城', '葛\u{E0100}城'],
  [`The Papadopouloses ${FAMILY}`, 'The Papadopouloses'],
  ['Ana Beatriz do Nascimento 🇧🇷', 'Ana Beatriz do Nascimento'],
  ['María del Carmen Fernández de la Torre', 'María del Carmen Fernández de'],
  ['ประภัสสร ศรีสุวรรณเจริญ', 'ประภัสสร ศ'],
  ['வெங்கடசுப்பிரமணியன்', 'வெங்கடசுப்'],
  ['ကျော်လျှော့်ဝင်း', 'ကျော်'],
  ['लक्ष्मीनारायण', 'लक्ष्मीना']
] as const

const PIECES = [
  ...NAMES.flatMap(([name]) => Array.from(name)),
  ...Array.from('\u200B\u200E\u2066\u00AD\u00A0\u3164\u2800\u0301\u0323\u1100\u1161\u11A8한 \n'),
  SCOTLAND,
  FAMILY
]
const mixedText = fc.oneof(
  fc.string({ unit: fc.constantFrom(...PIECES), maxLength: 40 }),
  fc.string({ unit: 'binary' })
)

describe('a display name', () => {
  it.each(NAMES)('keeps %s as it is, and puts %s on the chain', (name, onChain) => {
    expect(checkDisplayName(name)).toMatchObject({
      ok: true,
      value: name.normalize('NFC'),
      onChain: onChain.normalize('NFC')
    })
  })

  it.each([
    ['Nguye\u0302\u0303n', 'Nguyễn'],
    ['\u200F\u202Bשרה\u202C', 'שרה'],
    ['\uFEFF An\u200Bna\u00A0 Lee\u3164\n', 'Anna Lee'],
    ['\u200DAn\u200D\u200D\u200Dna \uFE0F', 'An\u200Dna'],
    ['Anna\u{E0067}\u{E007F}', 'Anna']
  ])('normalises %j', (typed, value) => expect(checkDisplayName(typed)).toMatchObject({ ok: true, value }))

  it.each([
    ['', 'empty'],
    ['\u3164\u2800\u200D\uFE0F', 'empty'],
    ['\u0301', 'empty'],
    ['a\u202Eb', 'control'],
    ['a\nb', 'control'],
    ['a\u001B[2J', 'control'],
    ['a\uF8FF', 'private-use'],
    ['a\uD83D', 'private-use'],
    ['x\u0300\u0301\u0302\u0303\u0304', 'stacked-marks'],
    [`ก${'\u0E49\u200D'.repeat(3)}`, 'stacked-marks'],
    ['é'.repeat(65), 'too-long'],
    [FAMILY.repeat(30), 'too-long']
  ])('rejects %j as %s', (typed, problem) => expect(checkDisplayName(typed)).toMatchObject({ ok: false, problem }))

  it('counts graphemes, not bytes or code points', () => expect(checkDisplayName('สุ'.repeat(64)).ok).toBe(true))

  it('is stable, and yields a start of itself that the chain accepts', async () => {
    await fc.assert(
      fc.property(mixedText, text => {
        const checked = checkDisplayName(text)
        fc.pre(checked.ok)
        expect(checkDisplayName(checked.value)).toEqual(checked)
        expect(nameFromBytes(nameToBytes(checked.onChain))).toBe(checked.onChain)
        const starts = graphemes(checked.value).map((_, i, parts) => comparisonKey(parts.slice(0, i + 1).join('')))
        expect(starts).toContain(comparisonKey(checked.onChain))
      }),
      { numRuns: 500 }
    )
  })
})

describe('graphemes', () => {
  it('never splits what Intl.Segmenter keeps together, and loses nothing', async () => {
    const segmenter = new Intl.Segmenter()
    await fc.assert(
      fc.property(fc.string({ unit: fc.constantFrom(...PIECES), maxLength: 40 }), text => {
        const boundaries = [...segmenter.segment(text)].map(({ index }) => index)
        let at = 0
        for (const grapheme of graphemes(text)) {
          expect(boundaries).toContain(at)
          at += grapheme.length
        }
        expect(graphemes(text).join('')).toBe(text)
      }),
      { numRuns: 500 }
    )
  })

  it('abbreviates between graphemes', () => {
    expect(abbreviate(`ab${FAMILY}`, 8)).toBe('ab…')
    expect(abbreviate('abc', 3)).toBe('abc')
  })
})

describe('text direction', () => {
  it('isolates only text with right-to-left characters', () => {
    expect(['Anna', '李 👩\u200D💻', 'שרה 2'].map(name => isolate(name))).toEqual([
      'Anna',
      '李 👩\u200D💻',
      '\u2068שרה 2\u2069'
    ])
  })

  it('follows the first letter', () => {
    expect(['2 שרה!', 'Sara שרה', '42'].map(text => directionOf(text))).toEqual(['rtl', 'ltr', 'ltr'])
  })
})

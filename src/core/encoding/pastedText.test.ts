import { describe, expect, it } from 'vitest'
import { parsePastedBlock, cleanPastedHex, extractPastedJson } from './pastedText.ts'

const HASH = '574236e6'.repeat(8)

describe('cleanPastedHex', () => {
  it.each([
    ` ${HASH}\n`,
    `0x${HASH}`,
    HASH.toUpperCase(),
    `"${HASH}"`,
    `\`${HASH}\``,
    `${HASH}.`,
    `<${HASH}>,`,
    `> ${HASH.slice(0, 40)}\n> ${HASH.slice(40)}`,
    `${HASH.slice(0, 32)} ${HASH.slice(32)}`,
    `\u200b${HASH}\ufeff`
  ])('extracts the hash from the pasted text %j', text => expect(cleanPastedHex(text)).toBe(HASH))
  it('leaves letters that are not hex digits in the cleaned text', () =>
    expect(cleanPastedHex('5742 zz')).toBe('5742zz'))
})

describe('extractPastedJson', () => {
  const OBJECT = { name: 'Zoë “Z” Müller', secretKey: HASH, promised: { height: 3 } }
  const TEXT = JSON.stringify(OBJECT, null, 2)
  it.each([
    ['without decoration', TEXT],
    ['in a code fence', `\`\`\`json\n${TEXT}\n\`\`\``],
    ['quoted in an email', TEXT.replace(/^/gm, '> ')],
    ['quoted twice, after a greeting', `Hi,\n\n${TEXT.replace(/^/gm, '> > ')}\n\nBye.`],
    ['with curly quotes from a word processor', TEXT.replaceAll('“Z”', 'Z').replaceAll('"', '”')],
    ['with a line break inside the secret key', TEXT.replace(HASH, `${HASH.slice(0, 20)}\r\n${HASH.slice(20)}`)],
    ['followed by a full stop', `${TEXT}.`]
  ])('extracts a JSON object that was pasted %s', (_, text) =>
    expect(JSON.parse(extractPastedJson(text))).toEqual(
      text.includes('“Z”') ? OBJECT : { ...OBJECT, name: 'Zoë Z Müller' }
    )
  )
  it('returns the pasted text unchanged if it contains no JSON object', () =>
    expect(extractPastedJson('> hello {')).toBe('> hello {'))
})

describe('parsePastedBlock', () => {
  it.each([
    '#1,234',
    '1.234',
    '1 234',
    'block 1,234.',
    'Block no. 1234',
    'height: 1234',
    '＃１２３４',
    '١٬٢٣٤',
    '۱۲۳۴',
    '१२३४',
    '𝟙𝟚𝟛𝟜'
  ])('reads %s as a height', text => expect(parsePastedBlock(text)).toBe(1234))

  it.each(['1.5', '12,34', '0.123', '1,234.567', 'Nora'])('does not take %s for a height', text =>
    expect(parsePastedBlock(text)).toBeNull()
  )

  it.each([
    ['12', 12],
    ['#12', 12],
    ['# 12', 12],
    ['Block 12', 12],
    ['block #12.', 12],
    ['http://127.0.0.1:8080/#/chain/block/12', 12],
    ['574236e6…', '574236e6'],
    ['57423611…', '57423611'],
    ['57423611...', '57423611'],
    [`0x${HASH}`, HASH],
    [`Block ${HASH}`, HASH],
    ['Moth', null],
    ['', null],
    ['abc', null]
  ])('parses the pasted text %j as a block height or hash, or returns null if it is neither', (text, name) =>
    expect(parsePastedBlock(text)).toBe(name)
  )
})

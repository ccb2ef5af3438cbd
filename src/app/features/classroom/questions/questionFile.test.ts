import { expect, it } from 'vitest'
import { MAX_QUESTIONS_FILE_BYTES, readQuestionFile } from './questionFile'

const read = (text: string, encoding: 'utf8' | 'utf16le' | 'latin1') =>
  readQuestionFile(new Blob([Buffer.from(text, encoding)]))

it.each(['utf8', 'utf16le'] as const)('reads %s with a byte order mark', async encoding => {
  expect(await read('\ufeffCafé?\r\n✓ Oui', encoding)).toEqual({ text: 'Café?\n✓ Oui', isLegacy: false })
})

it('reads other text as Windows-1252, and says so', async () => {
  expect(await read('Café?\r\nOui', 'latin1')).toEqual({ text: 'Café?\nOui', isLegacy: true })
})

it.each([
  ['document', `PK\x03\x04${'x'.repeat(MAX_QUESTIONS_FILE_BYTES)}`],
  ['document', '\xd0\xcf\x11\xe0\xa1\xb1'],
  ['pdf', '%PDF-1.7'],
  ['rich-text', '{\\rtf1\\ansi Why?}'],
  ['not-text', '\x89PNG\r\n\x1a\n\0\0\0\r'],
  ['too-large', 'x'.repeat(MAX_QUESTIONS_FILE_BYTES + 1)],
  ['empty', ' \r\n']
])('refuses a file as %s', async (problem, bytes) => {
  expect(await read(bytes, 'latin1')).toEqual({ problem })
})

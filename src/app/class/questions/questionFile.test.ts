/** @module-tag slow */
import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate'
import { expect, it } from 'vitest'
import { workbookOf } from '#scripts/test/workbook'
import { readQuestionFile } from './questionFile.ts'
import { MAX_QUESTIONS_FILE_BYTES, MAX_QUESTIONS_TEXT_LENGTH } from '#shared/classroom/questionLimits'

const read = (text: string, encoding: 'utf8' | 'utf16le' | 'latin1') =>
  readQuestionFile(new Blob([Buffer.from(text, encoding)]))

it.each(['utf8', 'utf16le'] as const)('reads %s with a byte order mark', async encoding => {
  expect(await read('\ufeffCafé?\r\n✓ Oui', encoding)).toEqual({ text: 'Café?\n✓ Oui' })
})

it.each([
  ['document', `PK\x03\x04${'x'.repeat(MAX_QUESTIONS_FILE_BYTES)}`],
  ['document', '\xd0\xcf\x11\xe0\xa1\xb1'],
  ['pdf', '%PDF-1.7'],
  ['rich-text', '{\\rtf1\\ansi Why?}'],
  ['not-text', '\x89PNG\r\n\x1a\n\0\0\0\r'],
  ['not-unicode', 'Café?\r\nOui'],
  ['too-large', 'x'.repeat(MAX_QUESTIONS_FILE_BYTES + 1)],
  ['empty', ' \r\n']
])('refuses a file as %s', async (problem, bytes) => {
  expect(await read(bytes, 'latin1')).toEqual({ problem })
})

it('reads the sheet that has questions, with every cell as text', async () => {
  const rows = [
    ['Question', 'A', 'B', 'C'],
    ['"Why"\n<b>?', '=1+1', 0.1 + 0.2, '007']
  ]
  const text = 'Question\tA\tB\tC\n"""Why""\n<b>?"\t=1+1\t0.3\t007'
  const file = new Blob([workbookOf({ Notes: [['Read me']], Quiz: rows })])
  expect(await readQuestionFile(file)).toEqual({ text, sheet: 'Quiz' })
})

it('skips a hidden sheet, and keeps a superscript', async () => {
  const raised = '<r><t>2</t></r><r><rPr><vertAlign val="superscript"/><sz val="11"/></rPr><t>8</t></r>'
  const edited = Object.entries(unzipSync(workbookOf({ Old: [['Old']], New: [['28']] }))).map(([name, part]) => [
    name,
    strToU8(strFromU8(part).replace('state="visible"', 'state="hidden"').replace('<t>28</t>', raised))
  ])
  expect(await readQuestionFile(new Blob([zipSync(Object.fromEntries(edited))]))).toEqual({
    text: '2^8'
  })
})

function withFalseSizes(archive: Uint8Array): Buffer {
  const bytes = Buffer.from(archive)
  for (const [signature, offset] of [
    ['PK\x03\x04', 22],
    ['PK\x01\x02', 24]
  ] as const)
    for (let at = bytes.indexOf(signature); at >= 0; at = bytes.indexOf(signature, at + 1))
      bytes.writeUInt32LE(9, at + offset)
  return bytes
}

it.each([
  ['workbook-too-large', () => workbookOf({ Quiz: [['x'.repeat(MAX_QUESTIONS_TEXT_LENGTH)]] })],
  ['bad-workbook', () => withFalseSizes(workbookOf({ Quiz: [['x'.repeat(MAX_QUESTIONS_TEXT_LENGTH)]] }))],
  ['bad-workbook', () => zipSync({ 'xl/workbook.xml': strToU8('<') })],
  ['document', () => zipSync({ 'word/document.xml': strToU8('<a/>') })]
])('refuses an archive as %s', async (problem, bytes) => {
  expect(await readQuestionFile(new Blob([bytes()]))).toEqual({ problem })
})

/** Checks that a damaged workbook is refused, and never gives other questions than the whole one. */
import { unzipSync, zipSync } from 'fflate'
import { expect, it } from 'vitest'
import { workbookOf } from '#scripts/test/workbook'
import { readWorkbook } from './workbook.ts'

const HEADINGS = ['Question', 'A', 'B', 'Correct']
const HALF = { attributes: 's="1"', xml: '<v>0.5</v>' }
const SPARE = [HEADINGS, ['Last year?', 'No', 'Yes', 'A']]
const PARTS = unzipSync(
  workbookOf(
    { Quiz: [HEADINGS, ['Too few?', HALF, 'All', 'A']], Spare: SPARE },
    { styles: '<cellXfs><xf/><xf numFmtId="9"/></cellXfs>' }
  )
)
const WHOLE = { sheet: 'Quiz', text: 'Question\tA\tB\tCorrect\nToo few?\t50%\tAll\tA' }
const packed = (level: 0 | 6) => Buffer.from(zipSync(PARTS, { level, mtime: '2026-03-02' }))

it.each([0, 6] as const)('reads the whole workbook at level %i, also with a line break after it', async level => {
  expect(await readWorkbook(packed(level))).toEqual(WHOLE)
  expect(await readWorkbook(Buffer.concat([packed(level), Buffer.from('\r\n')]))).toEqual(WHOLE)
})

it.each([
  ['a key', (bytes: Buffer) => bytes.indexOf('<t>All') + '<t>All</t></is></c><c r="D2" t="inlineStr"><is><t>'.length],
  ['a number format', (bytes: Buffer) => bytes.indexOf('"9"') + 1],
  ['the name of the styles in the directory', (bytes: Buffer) => bytes.lastIndexOf('styles.xml')],
  ['the number of parts', (bytes: Buffer) => bytes.length - 12]
])('refuses a change to %s', async (_, positionIn) => {
  const bytes = packed(0)
  bytes[positionIn(bytes)] ^= 2
  expect(await readWorkbook(bytes)).toBe('bad-workbook')
})

it('refuses a file that is cut short anywhere', async () => {
  const bytes = packed(6)
  for (let length = bytes.length - 1; length > 0; length -= 13)
    expect(await readWorkbook(bytes.subarray(0, length))).toBe('bad-workbook')
})

it.each([
  ['is not well formed', { moreRows: '<row>' }],
  ['refers to a missing text', [[{ attributes: 't="s"', xml: '<v>7</v>' }]]]
])('does not take another sheet in place of one that %s', async (_, Quiz) => {
  expect(await readWorkbook(workbookOf({ Quiz, Spare: SPARE }))).toBe('bad-workbook')
})

it('gives no other text after a flipped bit in any byte', { tags: 'slow' }, async () => {
  const whole = packed(6)
  for (let at = 0; at < whole.length; at++) {
    const bytes = Buffer.from(whole)
    bytes[at] ^= 1 << (at % 8)
    expect([WHOLE, 'bad-workbook'], `byte ${at}`).toContainEqual(await readWorkbook(bytes))
  }
})

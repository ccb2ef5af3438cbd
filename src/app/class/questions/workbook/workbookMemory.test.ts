/**
 * Reads small files that expand as far as they can, each in a process with a heap of 256 MB.
 * @module-tag slow
 */
import { spawnSync } from 'node:child_process'
import { expect, it } from 'vitest'
import { workbookOf } from '#scripts/test/workbook'
import { MAX_QUESTIONS_FILE_BYTES, MAX_WORKBOOK_XML_BYTES } from '#shared/classroom/questionLimits'

const READER = `
  import { readFileSync } from 'node:fs'
  import { readWorkbook } from '${new URL('workbook.ts', import.meta.url).href}'
  const read = await readWorkbook(readFileSync(0))
  process.stdout.write(typeof read === 'string' ? read : 'read')`

const filling = (xml: string, share = 0.9) => xml.repeat((share * MAX_WORKBOOK_XML_BYTES) / xml.length)
const DISTANT = { rows: [['x']], moreRows: '<row r="5000"><c r="ZZ5000"><v>1</v></c></row>' }
const TOO_LARGE = 'workbook-too-large'

it.each([
  ['distant cells', 'read', () => workbookOf(Object.fromEntries(Array.from({ length: 10 }, (_, i) => [i, DISTANT])))],
  [
    'empty formatting',
    'read',
    () => workbookOf({ A: { rows: [['x']], moreRows: filling('<row ht="12.8" customHeight="1"/>', 0.3) } })
  ],
  [
    'shared texts',
    'read',
    () => workbookOf({ A: [['x']] }, { sharedStrings: filling(`<si><t>法${'x'.repeat(30)}</t></si>`) })
  ],
  [
    'formatted texts',
    TOO_LARGE,
    () => workbookOf({ A: [['x']] }, { sharedStrings: filling('<si><r><t>x</t></r><r><rPr/><t>y</t></r></si>') })
  ],
  ['too much XML', TOO_LARGE, () => workbookOf({ A: { after: filling(`<a>${'x'.repeat(999)}</a>`, 1.1) } })],
  ['filled rows', TOO_LARGE, () => workbookOf({ A: { moreRows: filling('<row><c><v>1</v></c></row>', 0.2) } })],
  ['nested elements', TOO_LARGE, () => workbookOf({ A: { after: filling('<a>', 0.2) } })],
  ['one endless text', TOO_LARGE, () => workbookOf({ A: { after: filling('x', 0.2) } })]
])('survives %s', (_, outcome, write) => {
  const input = write()
  expect(input.length).toBeLessThan(MAX_QUESTIONS_FILE_BYTES)
  const flags = ['--max-old-space-size=256', '--input-type=module', '--eval', READER]
  const { stdout, status } = spawnSync(process.execPath, flags, { input, encoding: 'utf8' })
  expect([stdout, status]).toEqual([outcome, 0])
})

import { describe, expect, it } from 'vitest'
import { workbookOf } from '#scripts/test/workbook'
import { checkQuestions } from '../parseQuestions.ts'
import { MAX_QUESTIONS_TEXT_LENGTH } from '#shared/classroom/questionLimits'
import { readWorkbook } from './workbook.ts'

const QUIZ = [
  ['Question', 'A', 'B', 'Correct'],
  ['Why?', 'No', 'Yes', 'B']
]
const QUIZ_TEXT = 'Question\tA\tB\tCorrect\nWhy?\tNo\tYes\tB'
const textOf = async (sheets, shared = {}) => (await readWorkbook(workbookOf(sheets, shared))).text
const shown = (cell, shared = {}) => textOf({ Quiz: [[cell]] }, shared)

describe('a cell', () => {
  const styles = format =>
    typeof format === 'number'
      ? `<cellStyleXfs><xf numFmtId="2"/></cellStyleXfs><cellXfs><xf/><xf numFmtId="${format}"/></cellXfs>`
      : `<numFmts><numFmt numFmtId="164" formatCode="${format}"/></numFmts><cellXfs><xf/><xf numFmtId="164"/></cellXfs>`
  const styled = value => ({ attributes: 's="1"', xml: `<v>${value}</v>` })

  it.each([
    [0.51, 9, '51%'],
    [2 / 3, 12, '2/3'],
    [10 / 1440, 20, '0:10'],
    [1.5, 46, '36:00:00'],
    [46083, 14, '2026-03-02'],
    [1234567, 3, '1,234,567'],
    [1234567, 11, '1.23E+06'],
    [4294967296, 0, '4294967296'],
    [0.5, 67, '50%'],
    [46083, 31, '2026-03-02'],
    [12, 49, '12'],
    [7, '000', '007'],
    [2.5, '0.00&quot; ms&quot;', '2.50 ms'],
    [9.5, '[$€-407]#,##0.00', '€9,50'],
    [46083, 'd mmmm yyyy', '2 March 2026'],
    [2, ';;;', '2']
  ])('shows %d in the format %j as %s', async (value, format, text) => {
    expect(await shown(styled(value), { styles: styles(format) })).toBe(text)
  })

  it('counts dates from 1904 if the workbook does, but not durations', async () => {
    const properties = '<workbookPr date1904="1"/>'
    expect(await shown(styled(1), { styles: styles(14), properties })).toBe('1904-01-02')
    expect(await shown(styled(1), { styles: styles(46), properties })).toBe('24:00:00')
  })

  it.each([
    ['t="b"', '<v>1</v>', 'TRUE'],
    ['t="e"', '<f>1/0</f><v>#DIV/0!</v>', '[[error]] #DIV/0!'],
    ['t="str"', '<f>A2</f><v>a &lt; b &#x1F642;</v>', 'a < b 🙂'],
    ['t="d"', '<v>2026-03-02T00:00:00</v>', '2026-03-02'],
    ['', '<f>1+1</f><v>2</v>', '2'],
    ['', '<f>1+1</f><v/>', '[[formula]] =1+1']
  ])('with %j and %s shows %s', async (attributes, xml, text) => {
    expect(await shown({ attributes, xml })).toBe(text)
  })

  const run = (text, position = 'baseline') => `<r><rPr><vertAlign val="${position}" /></rPr><t>${text}</t></r>`
  it.each([
    [`<r><t>2</t></r>${run('1', 'superscript')}${run('0 ', 'superscript')}<r><t>bytes</t></r>`, '2^10 bytes'],
    [run('log') + run('2', 'subscript') + run(' ') + run('2') + run('n+1', 'superscript'), 'log_2 2^(n+1)'],
    ['<r><t>n </t></r><r><rPr><rFont val="Symbol"/></rPr><t>³ D\uf0b4å</t></r>', 'n ≥ Δ×∑'],
    ['<r><rPr><strike val="0"/></rPr><t>Four</t></r>', 'Four'],
    ['<t>定足数</t><rPh><t>テイソクスウ</t></rPh>', '定足数'],
    ['<x:t>a_x000D_\nb</x:t>', '"a\nb"']
  ])('shows the text %s as %j', async (xml, text) => {
    expect(await shown({ attributes: 't="inlineStr"', xml: `<is>${xml}</is>` })).toBe(text)
    expect(await shown({ attributes: 't="s"', xml: '<v>1</v>' }, { sharedStrings: `<si/><si>${xml}</si>` })).toBe(text)
  })

  it('that is merged counts once in each filled row', async () => {
    const rows = [['Week 4'], ...QUIZ, ['How?', 'No', 'Yes']]
    const after = '<mergeCells><mergeCell ref="A1:D1"/><mergeCell ref="D3:D1048576"/></mergeCells>'
    expect(await textOf({ Quiz: { rows, after } })).toBe(`Week 4\t\t\t\n${QUIZ_TEXT}\nHow?\tNo\tYes\tB`)
  })
})

it.each([
  ['an empty last row', { Quiz: { rows: QUIZ, moreRows: '<row r="1048576" ht="12"><c r="XFD1048576" s="1"/></row>' } }],
  ['a wide declared range', { Quiz: { rows: QUIZ, before: '<dimension ref="A1:AMJ2"/>' } }],
  ['a hidden sheet of other questions', { Old: { rows: [QUIZ[0], ['Old?', 'a', 'b']], state: 'hidden' }, Quiz: QUIZ }],
  ['a chart', { Chart: { kind: 'chartsheet' }, Quiz: QUIZ }],
  ['a sheet that is too large', { Data: [['x'.repeat(MAX_QUESTIONS_TEXT_LENGTH)]], Quiz: QUIZ }]
])('finds the questions in spite of %s', async (_, sheets) => {
  expect(await textOf(sheets)).toBe(QUIZ_TEXT)
})

it('prefers a table with unknown headings to notes, although its last cell is empty', async () => {
  const rows = [
    ['Aufgabe', 'Wahl A', 'Wahl B', 'Bild'],
    ['Zwei?', 'Vier', 'Fünf', 'a.png'],
    ['Drei?', 'Vier', 'Fünf', '']
  ]
  const { sheet, text } = await readWorkbook(workbookOf({ Notes: [['Read me']], Quiz: rows }))
  expect([sheet, checkQuestions(text).table.rows]).toEqual(['Quiz', rows])
})

it('closes up the space before a distant cell', async () => {
  const Quiz = { rows: [['near']], moreRows: '<row r="1048576"><c r="XFD1048576"><v>1</v></c></row>' }
  const rows = (await textOf({ Quiz })).split('\n')
  expect(rows.map(row => row.replaceAll('\t', '.'))).toEqual(['near.......', '.......', '.......1'])
})

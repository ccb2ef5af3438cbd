/** Checks that a cell which may not say what the teacher means keeps its question, and only that one, out of the list. */
import { describe, expect, it } from 'vitest'
import { workbookOf } from '#scripts/test/workbook'
import { checkQuestions } from '../parseQuestions.ts'
import { isProblem } from '../reading.ts'
import { withHeadings } from '../tableColumns.ts'
import { readWorkbook } from './workbook.ts'

const HEADINGS = ['Question', 'A', 'B', 'Correct']
const SOUND = ['Who proposes?', 'A watcher', 'A validator', 'B']
const FONTS = ['', '<strike/>', '<name val="Wingdings"/>', '<name val="Symbol"/>']
const FORMATS = [5, 44, 34, 56, 71, 164, 200, 14]
const STYLES = `<numFmts><numFmt numFmtId="164" formatCode="0;0;0;0;0"/></numFmts>
  <fonts>${FONTS.map(font => `<font>${font}</font>`).join('')}</fonts>
  <cellXfs>${FONTS.map((_, i) => `<xf fontId="${i}"/>`).join('')}${FORMATS.map(id => `<xf numFmtId="${id}"/>`).join('')}</cellXfs>
  <dxfs><dxf><font><strike/></font></dxf></dxfs>`
const UNCALCULATED = { properties: '<calcPr fullCalcOnLoad="1"/>' }

const inFont = (font: number, text: string) => ({
  attributes: `s="${font}" t="inlineStr"`,
  xml: `<is><t>${text}</t></is>`
})
const inFormat = (id: number, value: number) => ({
  attributes: `s="${FONTS.length + FORMATS.indexOf(id)}"`,
  xml: `<v>${value}</v>`
})
const textOf = async (Quiz, shared = {}) =>
  (await readWorkbook(workbookOf({ Quiz }, { styles: STYLES, ...shared }))).text
/** Returns each question's correct answer, or its problem. */
const answersIn = (text: string) =>
  checkQuestions(text).entries.map(entry =>
    isProblem(entry) ? `${entry.code}: ${entry.text}` : (entry.options[entry.correct] ?? null)
  )
const answersOf = async (Quiz, shared = {}) => answersIn(await textOf(Quiz, shared))

describe.each([0, 1, 3])('in column %i', column => {
  const struckRun = '<is><r><t>Of </t></r><r><rPr><strike/></rPr><t>4</t></r><r><t>7</t></r></is>'
  it.each([
    ['cell-formula: =2*2', { xml: '<f>2*2</f><v>0</v>' }, UNCALCULATED],
    ['cell-formula: =2*3', { xml: '<f>2*3</f><v></v>' }],
    ['cell-formula: =A1', { attributes: 't="str"', xml: '<f>A1</f>' }],
    ['cell-formula: =…', { xml: '<f t="shared" si="0"/>' }],
    ['cell-error: #REF!', { attributes: 't="e"', xml: '<v>#REF!</v>' }],
    ['cell-struck: Of 7', { attributes: 't="inlineStr"', xml: struckRun }],
    ['cell-struck: Four', inFont(1, 'Four')],
    ['cell-struck: Five', { attributes: 's="1" t="s"', xml: '<v>0</v>' }, { sharedStrings: '<si><t>Five</t></si>' }],
    ['cell-font: ü', inFont(2, 'ü')],
    ['cell-font: æ', inFont(3, 'æ')],
    ['cell-format: 1000000000', inFormat(14, 1e9)],
    ...[5, 44, 34, 56, 71, 164, 200].map(id => [`cell-format: ${id}`, inFormat(id, id)])
  ])('a question is held back by %s', async (reason, cell, shared = {}) => {
    const row = ['How many?', 'Four', 'Five', 'B'].with(column, cell)
    expect(await answersOf([HEADINGS, row, SOUND], shared)).toEqual([reason, 'A validator'])
    expect(await answersOf([SOUND, row], shared)).toEqual(['A validator', reason])
  })
})

it('reads a cell in the Symbol font, and an empty result', async () => {
  const empty = { attributes: 't="str"', xml: '<f>""</f><v></v>' }
  const rows = [HEADINGS, ['Which bound?', inFont(3, 'D'), 'None', 'A'], ['Tea?', 'Yes', 'No', empty]]
  expect(await answersOf(rows)).toEqual(['Δ', null])
})

it('doubts every row that an uncalculated array formula fills', async () => {
  const [first, next] = [{ xml: '<f t="array" ref="B2:B3">F1:F2</f><v>0</v>' }, { xml: '<v>0</v>' }]
  const rows = [HEADINGS, ['Of 4?', first, 'All', 'A'], ['Of 7?', next, 'All', 'A'], SOUND]
  expect(await answersOf(rows, UNCALCULATED)).toEqual(['cell-formula: =F1:F2', 'cell-formula: =…', 'A validator'])
})

it('holds back a hidden row', async () => {
  const cells = ['Exam?', 'Yes', 'No', 'A'].map(text => `<c t="inlineStr"><is><t>${text}</t></is></c>`)
  const Quiz = { rows: [HEADINGS, SOUND], moreRows: `<row hidden="true">${cells.join('')}</row>` }
  expect(await answersOf(Quiz)).toEqual(['A validator', 'cell-hidden: Exam?'])
})

it.each([
  ['answers', 2, 'cell-hidden: A watcher'],
  ['keys', 4, 'A validator'],
  ['notes', 5, 'A validator']
])('with a hidden column of %s', async (_, column, answer) => {
  const rows = [
    [...HEADINGS, 'Notes'],
    [...SOUND, 'Easy']
  ]
  const before = `<cols><col min="${column}" max="${column}" hidden="1"/></cols>`
  expect(await answersOf({ rows, before })).toEqual([answer])
})

it('keeps the doubt through the choice of columns, until the teacher removes the mark', async () => {
  const rows = [['Frage', 'Wahl 1', 'Wahl 2', 'Richtig'], ['Wie viele?', 'Vier', inFont(1, 'Fünf'), 'B'], SOUND]
  const { table } = checkQuestions(await textOf(rows))
  const picked = withHeadings(table.rows.slice(1), ['question', 'answer', 'answer', 'key'])
  expect(answersIn(picked)).toEqual(['cell-struck: Fünf', 'A validator'])
  expect(answersIn(picked.replace('[[struck]]', ''))).toEqual(['Fünf', 'A validator'])
})

it('holds back a question that is typed down one column', async () => {
  expect(await answersOf([['How many?'], [inFont(1, 'Four')], ['* Five'], ['Six']])).toEqual(['cell-struck: Four'])
})

it('does not let a doubtful row decide what the other keys mean', async () => {
  const rows = [HEADINGS, ['Which fee?', inFormat(5, 2), 3, 2], ['How many?', 2, 1, 1]]
  expect(await answersOf(rows)).toEqual(['cell-format: 2', 'unknown-key: 1'])
})

it.each(['#NAME?', '#DIV/0!', '#N/A', '#WERT!', 'Err:509'])('takes %s in CSV for text only in quotes', value => {
  const table = (cell: string) => `Question,A,B,Correct\nWhich?,${cell},Nothing,A`
  expect([table(value), table(`"${value}"`)].flatMap(answersIn)).toEqual([`cell-error: ${value}`, value])
})

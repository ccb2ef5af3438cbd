/**
 * Writes random questions in each accepted format, and reads them back.
 * @module-tag slow
 */
import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { withCode } from '#shared/classroom/questionParts'
import { letterOf } from './letterOf.ts'
import { formatQuestions, parseQuestions } from './parseQuestions.ts'

const WORDS = ['quorum', 'Raft', '3f', 'Zoë', '法定', 'نعم', 'n/2', '🙂']
/** Each of these is a mark, a label or a separator in one of the formats. */
const SIGNS =
  String.raw`* ** - + [x] ✓ (correct) a) b) B. 1. 2 A " "" , ; # = ~ { } {= :: \ \n // %50% <b> &amp; Answer: Note: --- ?`.split(
    ' '
  )
const phrase = (pieces: string[]) =>
  fc
    .tuple(fc.array(fc.constantFrom(...pieces), { minLength: 1, maxLength: 5 }), fc.constantFrom(' ', ''))
    .map(([parts, gap]) => parts.join(gap))
const [plain, awkward] = [phrase(WORDS), phrase([...WORDS, ...SIGNS])]
const asking = plain.map(text => `${text}?`)

const codeLine = fc.tuple(fc.constantFrom('', '  ', '    '), awkward).map(parts => parts.join(''))
const coded = fc
  .tuple(asking, awkward, fc.array(codeLine, { maxLength: 5 }))
  .map(([text, ...lines]) => withCode(text, lines.flat().join('\n')))

function quiz(text, option, { isScored = false } = {}) {
  const options = fc.uniqueArray(option, { minLength: 2, maxLength: 6 })
  const question = fc
    .record({ text, options, correct: isScored ? fc.nat() : fc.option(fc.nat()) })
    .map(each => ({ ...each, correct: each.correct === null ? null : each.correct % each.options.length }))
  return fc.array(question, { minLength: 1, maxLength: 5 })
}

const blocks = linesOf => questions => questions.map((question, i) => linesOf(question, i).join('\n')).join('\n\n')
const typed = answer =>
  blocks(({ text, options, correct }) => [text, ...options.map((option, i) => answer(option, i === correct, i))])
const aiken = blocks(({ text, options, correct }) => [
  text,
  ...options.map((option, i) => `${letterOf(i)}. ${option}`),
  `ANSWER: ${letterOf(correct)}`
])
const escaped = text => `[plain]${text.replace(/[~=#{}:\\]/g, '\\$&')}`
const gift = gap =>
  blocks(({ text, options, correct }, n) => [
    `::Q${n}::${escaped(text)} {${options.map((option, i) => gap + (i === correct ? '=' : '~') + escaped(option)).join('')}}`
  ])
const HEADER = [['Question', ...'A B C D E F'.split(' '), 'Correct']]
/** A quiz platform's template, with a title, a numbered column, spare rows, and the columns in reverse order. */
const template = rows => [
  ['', 'Week 4', '', ''],
  ['', 'Fill in', 'one row', 'for each question.'],
  ...rows.map((row, i) => [i === 0 ? '' : String(i), ...row.toReversed()]),
  ['99', '', '']
]
const table =
  (separator, header, arrange = rows => rows) =>
  questions => {
    const cell = (text = '') =>
      text.includes(separator) || /["\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text
    const rows = questions.map(({ text, options, correct }) => [
      text,
      ...Array.from({ length: 6 }, (_, i) => options[i]),
      correct === null ? '' : letterOf(correct)
    ])
    return arrange([...header, ...rows])
      .map(row => row.map(cell).join(separator))
      .join('\r\n')
  }

it.each([
  ['plain lines', typed((option, isRight) => (isRight ? `* ${option}` : option)), quiz(asking, plain)],
  ['letters', typed((option, isRight, i) => `${letterOf(i)}) ${option}${isRight ? ' ✓' : ''}`), quiz(asking, plain)],
  ['check boxes', typed((option, isRight) => `- [${isRight ? 'x' : ' '}] ${option}`), quiz(asking, plain)],
  ['Aiken', aiken, quiz(plain, awkward, { isScored: true })],
  ['GIFT', gift('\n\t'), quiz(awkward, awkward)],
  ['GIFT on one line', gift(' '), quiz(awkward, awkward)],
  ['pasted rows', table('\t', HEADER), quiz(awkward, awkward)],
  ['pasted rows without a header', table('\t', []), quiz(plain, plain)],
  ['CSV', table(',', HEADER), quiz(awkward, awkward)],
  ['CSV with semicolons', table(';', HEADER), quiz(awkward, awkward)],
  ['a pasted template', table('\t', HEADER, template), quiz(awkward, awkward)],
  ['a template as CSV', table(',', HEADER, template), quiz(awkward, awkward)],
  ['code among plain lines', typed((option, isRight) => (isRight ? `* ${option}` : option)), quiz(coded, plain)],
  ['code in Aiken', aiken, quiz(coded, plain, { isScored: true })],
  ['code in cells', table(',', HEADER), quiz(coded, awkward)],
  ['the editor’s own text', formatQuestions, quiz(fc.oneof(awkward, coded), awkward)]
])('reads back %s', async (name, write, quizzes) => {
  const skipped = name.includes('template') ? [1, 2] : []
  const property = fc.property(quizzes, questions => {
    expect(parseQuestions(write(questions))).toEqual({ questions, problems: [], skipped })
  })
  await fc.assert(property, { numRuns: 200 })
})

/** Writes random questions in each accepted format, and reads them back. */
import fc from 'fast-check'
import { expect, it } from 'vitest'
import { letterOf } from './letterOf'
import { formatQuestions, parseQuestions } from './parseQuestions'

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
const table = (separator, header) => questions => {
  const cell = (text = '') =>
    text.includes(separator) || text.includes('"') ? `"${text.replaceAll('"', '""')}"` : text
  const rows = questions.map(({ text, options, correct }) => [
    text,
    ...Array.from({ length: 6 }, (_, i) => options[i]),
    correct === null ? '' : letterOf(correct)
  ])
  return [...header, ...rows].map(row => row.map(cell).join(separator)).join('\r\n')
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
  ['the editor’s own text', formatQuestions, quiz(awkward, awkward)]
])('reads back %s', (_, write, quizzes) => {
  const property = fc.property(quizzes, questions => {
    expect(parseQuestions(write(questions))).toEqual({ questions, problems: [], skipped: [] })
  })
  fc.assert(property, { numRuns: 200 })
})

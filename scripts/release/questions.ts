/** Files of questions: typed text, tables, GIFT and workbooks. */
import fc from 'fast-check'
import { workbookOf } from '../test/workbook'
import { forBoth, load } from './checkouts'
import type { Kind } from './driver'
import { saved, savings, tableText } from './saving'

const FOLDER = 'src/app/class/questions'

interface Question {
  text: string
  options: string[]
  correct: number | null
}
type ReadFile = (file: Blob) => Promise<{ text: string } | { problem: string }>
type Check = (text: string) => {
  entries: (Question | { code: string })[]
  /** Release 0.9.0 calls the text `table`. */
  keyChoices?: { meaning: string; text?: string; table?: string }[]
}

const TEXTS = [
  'Which block is final?',
  'How many votes, at least, make a quorum?',
  'A node that signs twice is:',
  'What does "Byzantine" mean?',
  'Wofür steht BFT?',
  'Pick the right one',
  'What is 2 * 3?'
]
const ANSWERS = [
  ['The first', 'The longest', 'None of these', 'Both, in turn'],
  ['True', 'False'],
  ['2', '3', '4', '5'],
  ['0', '1', '2'],
  ['0.5', '-1', '67%', '1,000'],
  ['Zoë', 'Ada', 'José'],
  ['C', 'Go', 'A'],
  ['f + 1', '2f + 1', 'n = 3f', 'a[x]'],
  ['p', '&p', '*p'],
  ['int', 'char *', 'ls *', 'A*']
]
const letter = (i: number): string => 'ABCD'.charAt(i)

const oneQuestion = fc
  .tuple(
    fc.constantFrom(...TEXTS),
    fc.constantFrom(...ANSWERS).chain(answers => fc.shuffledSubarray(answers, { minLength: 2 })),
    fc.option(fc.nat(3), { freq: 10 })
  )
  .map(([text, options, at]): Question => ({ text, options, correct: at === null ? null : at % options.length }))

const keys = fc.constantFrom('letter', 'small letter', 'from 1', 'from 0', 'text')
const tableFields = {
  key: keys,
  keyHeading: fc.constantFrom('Correct', 'Answer', 'Correct answer', 'correct_answer', 'CorrectAnswer', 'Key', null),
  answerHeading: fc.constantFrom('A', 'Option A', 'Answer 1', 'choice_1'),
  title: fc.boolean(),
  hasPoints: fc.boolean()
}
const inputs = fc.record({
  questions: fc.array(oneQuestion, { minLength: 1, maxLength: 4 }),
  saving: savings,
  format: fc.oneof(
    fc.record({
      type: fc.constant('typed' as const),
      number: fc.constantFrom('1. ', '1) ', 'Q1: ', 'Question 1. ', ''),
      label: fc.constantFrom('a) ', 'A. ', '(a) ', '- ', '• ', ''),
      indent: fc.constantFrom('', '  ', '    ', '\t'),
      mark: fc.constantFrom('Answer: ', 'ANSWER: ', '*before', 'after*', ' *', ' (correct)', ' ✓', ' [x]'),
      key: keys,
      gap: fc.constantFrom('\n\n', '\n', '\n\n\n'),
      title: fc.boolean()
    }),
    fc.record({
      type: fc.constant('table' as const),
      separator: fc.constantFrom(',', ';', '\t', ', '),
      quotesAll: fc.boolean(),
      trimsRows: fc.boolean(),
      ...tableFields
    }),
    fc.record({ type: fc.constant('workbook' as const), hasCover: fc.boolean(), ...tableFields }),
    fc.record({ type: fc.constant('gift' as const), gap: fc.constantFrom('\n', ' '), title: fc.boolean() })
  )
})
export type QuestionsInput = typeof inputs extends fc.Arbitrary<infer T> ? T : never
type Format<Type> = Extract<QuestionsInput['format'], { type: Type }>

function keyOf({ options, correct }: Question, key: Format<'typed'>['key']): string {
  if (correct === null) return ''
  return {
    letter: letter(correct),
    'small letter': letter(correct).toLowerCase(),
    'from 1': String(correct + 1),
    'from 0': String(correct),
    text: options[correct] ?? ''
  }[key]
}

function typed(all: Question[], { number, label, indent, mark, key, gap, title }: Format<'typed'>): string {
  const hasKey = mark.endsWith(': ')
  const blocks = all.map((question, at) => {
    const answers = question.options.map((option, i) => {
      const line = label.replace('A', letter(i)).replace('a', letter(i).toLowerCase()) + option
      if (hasKey || i !== question.correct) return indent + line
      return indent + (mark === '*before' ? `*${line}` : line + mark.replace('after', ''))
    })
    const keyLines = hasKey && question.correct !== null ? [mark + keyOf(question, key)] : []
    return [number.replace('1', String(at + 1)) + question.text, ...answers, ...keyLines].join('\n')
  })
  return (title ? 'Week 3 quiz\n\n' : '') + blocks.join(gap)
}

function rowsOf(all: Question[], format: Format<'table' | 'workbook'>): string[][] {
  const { key, keyHeading, answerHeading, title, hasPoints } = format
  const columns = [...Array(Math.max(...all.map(({ options }) => options.length))).keys()]
  const row = (text: string, answers: string[], keyCell: string, points: string): string[] => [
    text,
    ...answers,
    ...(keyHeading === null ? [] : [keyCell]),
    ...(hasPoints ? [points] : [])
  ]
  const headings = columns.map(i => answerHeading.replace(/A$/, letter(i)).replace('1', String(i + 1)))
  const rows = all.map(question => {
    const cell = (i: number): string =>
      (keyHeading === null && i === question.correct ? '*' : '') + (question.options[i] ?? '')
    return row(question.text, columns.map(cell), keyOf(question, key), '1')
  })
  return [...(title ? [['Week 3 quiz'], []] : []), row('Question', headings, keyHeading ?? '', 'Points'), ...rows]
}

function gift(all: Question[], { gap, title }: Format<'gift'>): string {
  const escaped = (text: string): string => text.replaceAll(/[~=#{}:]/g, '\\$&')
  const blocks = all.map(({ text, options, correct }, at) => {
    const answers = options.map((option, i) => (i === correct ? '=' : '~') + escaped(option))
    return [`${title ? `// Week 3\n::Q${at + 1}::` : ''}${escaped(text)} {`, ...answers, '}'].join(gap)
  })
  return blocks.join('\n\n')
}

function textOf({ questions: all, format }: QuestionsInput): string {
  if (format.type === 'typed') return typed(all, format)
  if (format.type === 'gift') return gift(all, format)
  if (format.type === 'workbook') return tableText(rowsOf(all, format), '\t', false)
  const text = tableText(rowsOf(all, format), format.separator, format.quotesAll)
  return format.trimsRows ? text.replaceAll(/[,;\t ]+$/gm, '') : text
}

function bytesOf(input: QuestionsInput): Uint8Array {
  if (input.format.type !== 'workbook') return saved(textOf(input), input.saving)
  const rows = rowsOf(input.questions, input.format).map(row =>
    row.map(cell => (String(Number(cell)) === cell ? Number(cell) : cell))
  )
  return workbookOf({ ...(input.format.hasCover && { Cover: [['Distributed systems']] }), Quiz: rows })
}

/** The driver shows an example for each style that differs. */
function styleOf({ format }: QuestionsInput): string {
  if (format.type === 'gift') return 'gift'
  if (format.type === 'typed') return `typed (${format.mark.endsWith(': ') ? format.key : format.mark.trim()})`
  return `${format.type} (${format.keyHeading === null ? '*' : format.key})`
}

/** One text for each question, so that it is right or wrong as a whole. */
const summary = (entry: Question | { code: string }): string =>
  'code' in entry ? `problem: ${entry.code}` : JSON.stringify([entry.text, entry.options, entry.correct])

export const questions: Kind<QuestionsInput> = {
  name: 'questions',
  runs: 10_000,
  async open(checkouts) {
    const readers = await forBoth(checkouts, async checkout => {
      const readFile = await load<ReadFile>(checkout, `${FOLDER}/questionFile.ts`, 'readQuestionFile')
      const check = await load<Check>(checkout, `${FOLDER}/parseQuestions.ts`, 'checkQuestions')
      return async (file: Blob, meaning: string): Promise<string[]> => {
        const read = await readFile(file)
        if ('problem' in read) return [summary({ code: read.problem })]
        // The teacher answers rightly when the preview asks what the keys mean.
        const choice = check(read.text).keyChoices?.find(each => each.meaning === meaning)
        return check(choice?.text ?? choice?.table ?? read.text).entries.map(summary)
      }
    })
    return {
      inputs,
      show: input => `${textOf(input)}\n  (${input.format.type}, ${JSON.stringify(input.saving)})`,
      async observe(input) {
        const file = new Blob([new Uint8Array(bytesOf(input))])
        const style = styleOf(input)
        const meaning = 'key' in input.format ? input.format.key.replace(' ', '-') : ''
        const results = await forBoth(readers, async read => ({ [style]: await read(file, meaning) }))
        return { results, meant: { [style]: input.questions.map(summary) } }
      }
    }
  }
}

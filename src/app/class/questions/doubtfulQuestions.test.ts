/** Checks that a question which can be read in two ways is either read rightly or shown to be in doubt. */
import { describe, expect, it } from 'vitest'
import { withExamples } from './keyExamples.ts'
import { checkQuestions } from './parseQuestions.ts'
import { isProblem } from './reading.ts'
import { suggestedRoles } from './tableColumns.ts'

/** A bar stands for a line break. */
const check = (text: string) => checkQuestions(text.replaceAll('|', '\n'))
/** Returns each question's correct answer, or its problem in brackets. */
const answersOf = (text: string) =>
  check(text).entries.map(entry => (isProblem(entry) ? `[${entry.code}]` : (entry.options[entry.correct] ?? null)))
const choicesOf = (text: string) =>
  Object.fromEntries((check(text).keyChoices ?? []).map(choice => [choice.meaning, answersOf(choice.text)]))
const examplesOf = (text: string) =>
  withExamples(check(text).keyChoices, check(text).entries).map(
    ({ example }) => `${example.text} ${example.options[example.correct]}`
  )
const UNCLEAR = '[unknown-key]'

describe('a column of keys', () => {
  const table = (header: string, answers: string, keys: readonly (string | number)[]) =>
    [header, ...keys.map((key, i) => `Question ${i}?,${answers},${key}`)].join('|')
  const HEADERS = ['question,option_1,option_2,option_3,answer', 'Question,A,B,C,CorrectAnswer']

  it.each(HEADERS)('with a 0 makes the teacher choose, below %s', header => {
    const text = table(header, 'Four,Five,Six', [0, 1, 2, 'C', ''])
    expect(answersOf(text)).toEqual([UNCLEAR, UNCLEAR, UNCLEAR, 'Six', null])
    expect(choicesOf(text)).toEqual({
      'from-0': ['Four', 'Five', 'Six', 'Six', null],
      'from-1': [UNCLEAR, 'Four', 'Five', 'Six', null]
    })
    expect(examplesOf(text)).toEqual(['Question 1? Five', 'Question 1? Four'])
  })

  it.each([...HEADERS, 'Question,A,B,C,Correct (0-based)'])(
    'that may count from 0 without a 0 does too, below %s',
    header => {
      const text = table(header, 'Four,Five,Six', ['C', 1, 2, 9])
      expect(answersOf(text)).toEqual(['Six', UNCLEAR, UNCLEAR, UNCLEAR])
      expect(choicesOf(text)).toEqual({
        'from-0': ['Six', 'Five', 'Six', UNCLEAR],
        'from-1': ['Six', 'Four', 'Five', UNCLEAR]
      })
      expect(examplesOf(text)).toEqual(['Question 1? Five', 'Question 1? Four'])
    }
  )

  it('is shown once for two meanings that agree', () => {
    expect(examplesOf(table(HEADERS[1], '1,2,3', [1, 2]))).toEqual(['Question 0? 2', 'Question 0? 1'])
  })

  it.each(HEADERS)('that fits both the positions and the answers makes the teacher choose, below %s', header => {
    const text = table(header, '3,1,2', [1, 2])
    expect(answersOf(text)).toEqual([UNCLEAR, UNCLEAR])
    expect(choicesOf(text)).toEqual({ 'from-0': ['1', '2'], 'from-1': ['3', '1'], text: ['1', '2'] })
  })

  it.each([
    ['positions', HEADERS[0], 'Four,Five,Six', [1, '2.0', 3], ['Four', 'Five', 'Six']],
    ['positions, one of which is also an answer', HEADERS[1], '2,5,7', [2, 3], ['5', '7']],
    ['answers, one of which is 0', HEADERS[0], '7,0,1', [7, 0, 1], ['7', '0', '1']],
    ['answers, one of which is a letter', HEADERS[1], 'C,Go,Java', ['Go', 'C'], ['Go', 'C']],
    ['answers that differ in case', HEADERS[1], 'true,True,TRUE', ['True'], ['True']],
    [
      'the numbers in the headings',
      'Question,Option 0,Option 1,Option 2,Answer',
      'x,y,z',
      [0, 2, 3],
      ['x', 'z', UNCLEAR]
    ],
    ['positions beside a letter', HEADERS[1], 'x,y,z', ['A', 1, 3], ['x', 'x', 'z']],
    ['letters and a mistake', HEADERS[1], 'B,A,x', ['A', 'Q'], ['B', UNCLEAR]]
  ])('is read as %s', (_, header, answers, keys, expected) => {
    const text = table(header, answers, keys)
    expect([answersOf(text), choicesOf(text)]).toEqual([expected, {}])
  })

  it('of zeros does not become a further answer in a table without headings', () => {
    expect(answersOf('Why?\tSo\tNo\t0|How?\tSo\tNo\t0')).toEqual(['[needs-header]'])
  })

  it('leaves typed numbers in doubt too, once one of them is 0', () => {
    const text = 'Why?|So|No|Answer: 0|How?|So|No|Answer: 1|Who?|Me|You|Answer: B'
    expect(answersOf(text)).toEqual([UNCLEAR, UNCLEAR, 'You'])
    expect(choicesOf(text)).toEqual({ 'from-0': ['So', 'No', 'You'], 'from-1': [UNCLEAR, 'So', 'You'] })
  })

  it.each([
    ['Why?|So|No|Answer: 1', ['No'], ['So']],
    ['Why?|a) So|b) No|**Answer:** 1.', ['No'], ['So']],
    ['Which?|C|Go|A|Answer: 1', ['Go'], ['C']],
    ['Who?|Me|You|Answer: B||What is n?|```|n = 1|```|One|Two|Answer: 1', ['You', 'Two'], ['You', 'One']]
  ])('asks about the typed number in %j', (text, fromZero, fromOne) => {
    expect(answersOf(text).at(-1)).toBe(UNCLEAR)
    expect(choicesOf(text)).toEqual({ 'from-0': fromZero, 'from-1': fromOne })
  })

  it('keeps the code of a question whose typed number it replaces', () => {
    const text = 'What is n?\n```\nn = 1\n```\n\nOne\nTwo\nAnswer: '
    expect(checkQuestions(`${text}1`).keyChoices.map(choice => choice.text)).toEqual([`${text}B`, `${text}A`])
  })

  it.each([
    ['Why?|1) So|2) No|Answer: 1', ['So']],
    ['Why?|So|No|Answer: 1|How?|So|No|Answer: 2', ['So', 'No']],
    ['How many?|3|1|Answer: 1', ['1']]
  ])('needs no choice for %j', (text, answers) => {
    expect([answersOf(text), choicesOf(text)]).toEqual([answers, {}])
  })

  it.each(['CorrectAnswer', 'correctAnswer', 'CORRECTANSWER', 'AnswerKey', 'answer_index'])(
    'may be called %s',
    heading => {
      expect(suggestedRoles(['QuestionText', 'OptionA', 'OptionB', heading], 4)).toEqual([
        'question',
        'answer',
        'answer',
        'key'
      ])
    }
  )
})

describe('an asterisk', () => {
  it.each(['from maths import *', 'SELECT *', 'char*', 'rm -rf *', 'java.util.*', '[a-z]*', '(ab)*', 'src/*'])(
    'in %s is in doubt until a key keeps it',
    code => {
      const text = `Which?|a) import maths|b) ${code}`
      expect([answersOf(text), answersOf(`${text}|Answer: B`)]).toEqual([['[unclear-star]'], [code]])
    }
  )

  it('before a name is in doubt beside its address, until a space follows it', () => {
    expect(answersOf('Which?|*p|&p||Which?|* p|&p')).toEqual(['[unclear-star]', 'p'])
    expect(answersOf('Question,A,B|Which?,*p,&p')).toEqual(['[unclear-star]'])
  })

  it('before a name is not dropped because a key names that answer', () => {
    expect(answersOf('Which?|- *p|- &p|Answer: A||Which?|a) *p|b) &p|Answer: A')).toEqual(['[unclear-star]', '*p'])
  })

  it('at the end is in doubt among questions that are marked otherwise', () => {
    expect(answersOf('Why?|* So|No||How?|So|* No||Which?|Node*|Node')).toEqual(['So', 'No', '[unclear-star]'])
  })

  it('at the end of a word is a mark, which the preview points out', () => {
    const text = 'Which?|Cat*|Dog||Why?|So|It is safe. *'
    expect([answersOf(text), check(text).hasFinalStars]).toEqual([['Cat', 'It is safe.'], true])
    expect(check('Which?|* Cat|Dog').hasFinalStars).toBe(false)
  })
})

describe.each(['\t', '    '])('lines that are indented by %j below a colon', indent => {
  const indented = (text: string) => text.replaceAll('>', indent)

  it.each([
    ['A quorum of seven is:|>Four|>* Five|>Six||Who proposes?|>* A validator|>A watcher', ['Five', 'A validator']],
    ['Your favourite is:|>Raft|>Paxos||Who proposes?|>* A validator|>A watcher', [null, 'A validator']],
    ['A quorum is:|>n = f + 1|>* n = 2f + 1||Who proposes?|>* A validator|>A watcher', ['n = 2f + 1', 'A validator']],
    ['1. You prefer:|>f(x)|>g(x)|2. Who proposes?|>* A validator|>A watcher', [null, 'A validator']]
  ])('are the answers in %j', (text, answers) => {
    expect(answersOf(indented(text))).toEqual(answers)
  })

  it.each(['A node runs:|>n = a[x]|>*p = n', 'Consider this algorithm:|>send a vote|>wait'])(
    'are code in %j',
    start => {
      const { entries } = check(indented(`${start}||What happens?|* Nothing|A fork`))
      expect(entries).toMatchObject([{ text: expect.stringContaining('```'), options: ['Nothing', 'A fork'] }])
    }
  )
})

it('does not take an index for a tick', () => {
  expect(answersOf('Which?|a[x]|a(y) [x]')).toEqual(['a(y)'])
})

it('offers the columns of a table whose last row has lost its empty cell', () => {
  const text =
    'Nr\tAufgabe\tWahl A\tWahl B\tBild|1\tZwei?\tVier\tFünf\ta.png|2\tDrei?\tVier\tFünf\t|3\tVier?\tSechs\tFünf'
  expect(check(text).table.rows).toHaveLength(4)
})

it.each([
  ['What does malloc return?|* void *|int|char', 'void *'],
  ['Which glob matches every log?|log*|* *.log|log?', '*.log'],
  ['How many?|Four|*Five*|Six', 'Five'],
  ['How many?|* Four|* *Five|* Six', 'Five']
])('keeps the asterisks of code in an answer that is marked with one: %s', (text, answer) =>
  expect(answersOf(text)).toEqual([answer])
)

it.each(['1,000', '1.000'])('takes the key %s for an answer’s text, and not for the first position', key => {
  const { entries } = checkQuestions(`Question;A;B;Correct\nHow many nodes?;10;${key};${key}`)
  expect(entries).toEqual([{ text: 'How many nodes?', options: ['10', key], correct: 1 }])
})

it('does not doubt a final asterisk because of other questions’ pointers', () => {
  const pointers = 'Which is the address?\nA. &p*\nB. *p\n\n'.repeat(2)
  const { entries } = checkQuestions(`${pointers}Which is final?\nA. The first*\nB. Both`)
  expect(entries.at(-1)).toEqual({ text: 'Which is final?', options: ['The first', 'Both'], correct: 0 })
})

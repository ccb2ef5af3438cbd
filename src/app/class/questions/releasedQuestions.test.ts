/** Checks that the files of questions that releases read still give the same questions. */
import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { checkQuestions, parseQuestions } from './parseQuestions.ts'
import { readQuestionFile } from './questionFile.ts'

const textOf = name => readFileSync(`vectors/released/7d81f30b/class/${name}`, 'utf8')
const questionsOf = name => parseQuestions(textOf(name)).questions
const rightAnswerOf = ({ options, correct }) => options[correct]

it('reads the rows of a spreadsheet, once the teacher says that its number counts from 1', () => {
  const { keyChoices } = checkQuestions(textOf('questions.csv'))
  const { questions } = parseQuestions(keyChoices.find(({ meaning }) => meaning === 'from-1').text)
  expect(questions.map(rightAnswerOf).filter(Boolean)).toHaveLength(2)
  expect([questions.length, questions[1].options, rightAnswerOf(questions[1])]).toEqual([
    3,
    ['*ptr', '&ptr', '- 1'],
    '*ptr'
  ])
})

it('reads GIFT', () => {
  expect(questionsOf('questions.gift.txt').map(rightAnswerOf)).toEqual(['Four', 'False', 'Lamport'])
})

it.each([
  ['questions-code.txt', 0, ['<i>2</i>', 'Only i']],
  ['questions.xlsx', 2, ['=1+1', 'Three']],
  ['questions-code.gift.txt', 4, ['Three times, once for each vote']]
])('reads %s as release 3deaa5f0 did', async (name, first, rightAnswers) => {
  const sample = path => readFileSync(`vectors/released/3deaa5f0/${path}`)
  const { text } = await readQuestionFile(new Blob([sample(`class/${name}`)]))
  const { questions } = parseQuestions(text)
  expect(questions.map(rightAnswerOf)).toEqual(rightAnswers)
  const saved = JSON.parse(sample('http/api-class-teacher.json')).prepared.questions
  expect(questions).toMatchObject(
    saved.slice(first, first + rightAnswers.length).map(({ isAsked: _isAsked, ...question }) => question)
  )
})

it.each([
  ['questions.txt', ['int* p', '3', undefined]],
  ['questions.csv', ['Three', 'No']]
])('reads %s as release 6670d1e3 did', async (name, rightAnswers) => {
  const { text } = await readQuestionFile(new Blob([readFileSync(`vectors/released/6670d1e3/class/${name}`)]))
  expect(parseQuestions(text).questions.map(rightAnswerOf)).toEqual(rightAnswers)
})

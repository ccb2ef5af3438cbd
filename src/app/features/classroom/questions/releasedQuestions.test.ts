/** Checks that the files of questions that release 7d81f30b read still give the same questions. */
import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { parseQuestions } from './parseQuestions'

const questionsOf = name => parseQuestions(readFileSync(`vectors/released/7d81f30b/class/${name}`, 'utf8')).questions
const rightAnswerOf = ({ options, correct }) => options[correct]

it('reads the rows of a spreadsheet', () => {
  const questions = questionsOf('questions.csv')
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

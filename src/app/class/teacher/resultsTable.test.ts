import { expect, it } from 'vitest'
import { toCsv } from '#shared/text/csv'
import { resultsTable } from './resultsTable.ts'

it('writes one row per student, scores only questions with a correct answer, and keeps text as text', () => {
  const students = ['=1+1', '007', 'Zoë'].map((name, i) => ({ name, publicKey: `key${i}` }))
  const questions = [
    {
      id: 1,
      number: 1,
      text: 'Which half?',
      options: ['Both', 'Neither'],
      correct: 1,
      answers: [
        ['key0', 1],
        ['key1', 0]
      ]
    },
    { id: 2, number: 2, text: '-x', options: ['1/2', '1e5'], correct: null, answers: [['key1', 0]] }
  ]
  expect(toCsv(resultsTable({ students, questions })).split('\r\n')).toEqual([
    '\ufeff"Student","Questions answered","Correct answers","Questions with a correct answer","Q1: Which half?","Q1 correct answer","Q1 result","Q2: -x","Q2 correct answer","Q2 result"',
    `"'=1+1",1,1,1,"Neither","Neither","correct",,,"no answer"`,
    `"'007",2,0,1,"Both","Neither","incorrect","'1/2",,"not scored"`,
    `"Zoë",0,0,1,,"Neither","no answer",,,"no answer"`,
    ''
  ])
})

it('heads a column with a question’s code, but not with its fences', () => {
  const question = {
    id: 1,
    number: 1,
    text: 'What is it?\n```\n1 + 1\n```',
    options: ['2', '11'],
    correct: 0,
    answers: []
  }
  const [header] = resultsTable({ students: [], questions: [question] })
  expect(header[4]).toMatch(/^Q1: What is it\?\s+1 \+ 1\s*$/)
})

it('numbers a prepared question as the screen does, and counts the other kinds apart', () => {
  const kinds = [{ isPrediction: true }, { number: 3 }, {}, { number: 1 }, { isPrediction: true }, { number: 3 }]
  const questions = kinds.map((kind, id) => ({ id, text: '?', options: ['a', 'b'], correct: 0, answers: [], ...kind }))
  const [header] = resultsTable({ students: [], questions })
  expect(header.filter(cell => cell.endsWith(': ?'))).toEqual(
    ['Prediction 1', 'Q3', 'Extra 1', 'Q1', 'Prediction 2', 'Q3 (round 2)'].map(label => `${label}: ?`)
  )
})

it('recognises a prediction that release 0.9.0 stored without a mark', () => {
  const texts = ['One voting node is disconnected. Do blocks still become final?', 'Tea?']
  const questions = texts.map((text, id) => ({ id, text, options: ['Yes', 'No'], correct: 0, answers: [] }))
  const [header] = resultsTable({ students: [], questions })
  expect(header.filter(cell => cell.endsWith('?'))).toEqual([`Prediction 1: ${texts[0]}`, 'Extra 1: Tea?'])
})

it('leaves out a removed student', () => {
  const students = [
    { name: 'Ada', publicKey: 'a', isRemoved: true },
    { name: 'Ben', publicKey: 'b' }
  ]
  expect(resultsTable({ students, questions: [] }).map(([name]) => name)).toEqual(['Student', 'Ben'])
})

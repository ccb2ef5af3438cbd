/** Checks that a table which was typed with spaces around its commas is read like one without them. */
import { describe, expect, it } from 'vitest'
import { checkQuestions, parseQuestions } from './parseQuestions.ts'

describe.each([', ', ' , ', '; ', ',  '])('with %j between the cells', gap => {
  /** A bar stands for a line break, and a slash for the gap. */
  const spaced = (text: string) => text.replaceAll('|', '\n').replaceAll('/', gap)

  it.each([
    'Question/A/B/Correct|Is it safe?/"Yes, always; really"/"Say ""no"""/B',
    'Question/Correct/A/B|"Is it safe?"/B/"Yes, always; really"/"Say ""no""" '
  ])('quotes enclose a cell in %s', text => {
    expect(checkQuestions(spaced(text)).entries).toEqual([
      { text: 'Is it safe?', options: ['Yes, always; really', 'Say "no"'], correct: 1 }
    ])
  })

  it.each([
    ['Frage/Antwort 1/Antwort 2/Richtig|Wie viele?/Vier/Fünf/2|Und von 4?/Drei/Zwei/1', 3],
    ['Woche 4:|Frage/Erste/Zweite/Richtig|Wie viele?/Vier/Fünf/2|Und von 4?/Drei/"Zwei, drei"/1', 3],
    ['Woche 4|Frage/Erste/Zweite/Richtig|Das älteste/Raft/Paxos/B|Das jüngste/Raft/Paxos/A', 3],
    ['Frage/Erste/Zweite/Richtig|Das älteste/Raft/Paxos/Paxos', 2]
  ])('the teacher is asked for the columns of %s', (text, rowCount) => {
    const { table } = checkQuestions(spaced(text))
    expect(parseQuestions(spaced(text)).questions).toEqual([])
    expect(table.rows.map(row => row.length)).toEqual(Array(rowCount).fill(4))
  })
})

it.each([
  'Which order?|propose, vote, commit|vote, commit, propose',
  'Which order, if any?|Node A, Node B, Node C|Node B, Node A, Node C',
  'In Raft, with five nodes, which order?|propose, vote, commit|vote, commit, propose',
  'Pick the order:|Step 1, Step 2, Step 3|Step 2, Step 1, Step 3',
  'Pick the order|Step 1, Step 2, Step 3|* Step 2, Step 1, Step 3',
  'Pick the order|Step 1, Step 2, Step 3|Step 2, Step 1, Step 3|Answer: B',
  'Pick the order|propose, vote, commit|vote, commit, propose'
])('still reads %j as a typed question', text => {
  const { questions } = parseQuestions(text.replaceAll('|', '\n'))
  expect(questions.map(({ options }) => options.length)).toEqual([2])
})

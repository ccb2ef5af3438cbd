import { expect, it } from 'vitest'
import { toCsv } from '#shared/text/csv'
import { termTable } from './termTable.ts'

const [ada, ben, cy] = ['Ada', 'Ben', 'Cy'].map(name => ({ name, publicKey: name.toLowerCase() }))
const at = (day, hour) => new Date(2026, 8, day, hour).getTime()
const question = (choices, correct = 1) => ({
  id: 1,
  number: 1,
  text: 'Tea?',
  options: ['No', 'Yes'],
  correct,
  choices
})
const lesson = (startedAt, students, questions) => ({ id: `room-${startedAt}`, startedAt, students, questions })
const recordsOf = ([header, ...rows]) => rows.map(row => Object.fromEntries(header.map((name, i) => [name, row[i]])))

it('gives each student one row, with totals, attendance and every answer', () => {
  const lessons = [
    lesson(at(7, 9), [ada, ben], [question([1, 0])]),
    lesson(at(14, 9), [cy, ada], [question([null, 1])])
  ]
  const lessonHeader = day =>
    [
      'Attendance',
      'Questions answered',
      'Correct answers',
      'Questions with a correct answer',
      'Q1: Tea?',
      'Q1 correct answer',
      'Q1 result'
    ].map(heading => `${day} ${heading}`)
  const absent = ['absent', null, null, null, null, null, null]
  const right = ['present', 1, 1, 1, 'Yes', 'Yes', 'correct']
  expect(termTable({ students: [ada, ben, cy], lessons })).toEqual([
    [
      'Student',
      'Lessons attended',
      'Questions answered',
      'Correct answers',
      'Questions with a correct answer',
      ...lessonHeader('2026-09-07'),
      ...lessonHeader('2026-09-14')
    ],
    ['Ada', 2, 2, 2, 2, ...right, ...right],
    ['Ben', 1, 1, 0, 2, 'present', 1, 0, 1, 'No', 'Yes', 'incorrect', ...absent],
    ['Cy', 1, 0, 0, 2, ...absent, 'present', 0, 0, 1, null, 'Yes', 'no answer']
  ])
})

it('has distinct columns for lessons on one day, which a spreadsheet keeps as text', () => {
  const lessons = [at(7, 0), at(7, 0) + 1, at(7, 23)].map(startedAt => lesson(startedAt, [ada], [question([0], null)]))
  const [header] = termTable({ students: [ada], lessons })
  expect(new Set(header).size).toBe(header.length)
  expect(header.filter(heading => heading.endsWith('Attendance'))).toEqual(
    ['2026-09-07', '2026-09-07 (2)', '2026-09-07 (3)'].map(label => `${label} Attendance`)
  )
  expect(toCsv([header])).not.toContain("'")
})

it('has a lesson’s match, and a row for a student who attended nothing', () => {
  const rounds = [[{ ...ada, name: 'Fox', rank: 1, score: 2 / 3 }]]
  const table = termTable({ students: [ada, ben], lessons: [{ ...lesson(at(7, 9), [ada], []), rounds }] })
  expect(recordsOf(table)).toMatchObject([
    { Student: 'Ada', '2026-09-07 Match 1 name': 'Fox', '2026-09-07 Match 1 score': 0.667 },
    { Student: 'Ben', 'Lessons attended': 0, '2026-09-07 Match 1 rank': null }
  ])
})

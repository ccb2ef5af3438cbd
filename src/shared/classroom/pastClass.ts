/** The results of a lesson that is over. They are kept until the teacher deletes them. */
import * as v from 'valibot'
import { RESULT_QUESTION_FIELDS } from './classQuestions.ts'
import type { ClassResults, PastClassSummary } from './classroom.ts'
import type { LessonResults } from './group.ts'
import { Finite, Integer } from '../parse.ts'

const PastQuestion = v.pipe(
  v.object({
    ...RESULT_QUESTION_FIELDS,
    choices: v.array(v.nullable(Integer))
  }),
  v.check(
    ({ choices, correct, options }) => [correct, ...choices].every(option => option === null || option in options),
    'refers to an option that the question does not have'
  )
)

export const PastClass = v.pipe(
  v.object({
    id: v.string(),
    startedAt: Finite,
    students: v.array(v.object({ publicKey: v.string(), name: v.string(), isRemoved: v.optional(v.boolean()) })),
    questions: v.array(PastQuestion),
    rounds: v.optional(
      v.array(v.array(v.object({ publicKey: v.string(), name: v.string(), rank: Integer, score: Finite })))
    )
  }),
  v.check(
    ({ questions, students }) => questions.every(({ choices }) => choices.length === students.length),
    'must have one choice for each student in every question'
  )
)
export type PastClass = LessonResults

/** The hex digits of a room's network id with which the ids of its lessons begin. */
const ROOM_DIGITS = 8

/** @param id a room's network id, or the id of one of its lessons */
export const roomOf = (id: string): string => id.slice(0, ROOM_DIGITS)

/** @returns null if no student has answered anything or played in a match, so that no name is kept without need */
export function pastClassOf(networkId: string, startedAt: number, results: ClassResults): PastClass | null {
  const { students, rounds } = results
  const questions = results.questions.map(({ answers, ...question }) => {
    const byStudent = new Map(answers)
    return { ...question, choices: students.map(({ publicKey }) => byStudent.get(publicKey) ?? null) }
  })
  const hasAnswers = questions.some(({ choices }) => choices.some(option => option !== null))
  const hasPlaces = rounds?.some(places => places.length > 0) === true
  if (!hasAnswers && !hasPlaces) return null
  return { id: `${roomOf(networkId)}-${startedAt}`, startedAt, students, questions, ...(rounds && { rounds }) }
}

export const resultsOfPast = ({ questions, rounds, students }: PastClass): ClassResults => ({
  students,
  ...(rounds && { rounds }),
  questions: questions.map(({ choices, ...question }) => ({
    ...question,
    answers: choices.flatMap((option, i) => (option === null ? [] : [[students[i]!.publicKey, option]]))
  }))
})

export const summaryOfPast = ({ id, questions, rounds, startedAt, students }: PastClass): PastClassSummary => ({
  id,
  startedAt,
  students: students.filter(({ isRemoved }) => isRemoved !== true).length,
  questions: questions.length,
  ...(rounds && { rounds: rounds.length })
})

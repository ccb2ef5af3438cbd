/** The schemas of a class's questions, which appear both in the host's replies and in its saved file. */
import * as v from 'valibot'
import { ExperimentNameSchema } from './classRequests'
import type { AnsweredQuestion } from './classroom'
import { Finite, Integer, objectOf } from './parse'

const QUESTION_FIELDS = { id: Finite, text: v.string(), options: v.array(v.string()) }

/** Earlier hosts stored any value as `about`, so an unknown one counts as the teacher's own question. */
export const AskedQuestion = v.object({
  ...QUESTION_FIELDS,
  about: v.fallback(v.nullable(ExperimentNameSchema), null)
})

export const AnsweredQuestionSchema = v.pipe(
  objectOf<AnsweredQuestion>({
    ...QUESTION_FIELDS,
    correct: v.nullable(Integer),
    answers: v.array(v.tuple([v.string(), Integer]))
  }),
  v.check(
    ({ answers, correct, options }) =>
      (correct === null || correct in options) && answers.every(([, option]) => option in options),
    'refers to an option that the question does not have'
  )
)

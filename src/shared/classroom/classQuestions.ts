/** The schemas of a class's questions, which appear both in the host's replies and in its saved file. */
import * as v from 'valibot'
import { ExperimentNameSchema } from './classRequests.ts'
import type { AnsweredQuestion, OwnQuestion } from './classroom.ts'
import { Finite, Integer, objectOf } from '../parse.ts'
import { partsOf } from './questionParts.ts'

/** The most characters in a question to a class, apart from its code. The projector shows it as its heading. */
export const MAX_QUESTION_LENGTH = 300
/** The most characters of code in a question. */
export const MAX_CODE_LENGTH = 800
/** The most lines of code in a question, which must fit on the projector beside the answers. */
export const MAX_CODE_LINES = 16
/** The most characters in one answer to a question, so that all answers fit on the projector. */
export const MAX_OPTION_LENGTH = 240
/** The most answers that a question can offer. */
export const MAX_OPTIONS = 6
/** The most questions that a teacher can prepare. */
export const MAX_PREPARED_QUESTIONS = 50

export function hasTooMuchCode(text: string): boolean {
  const code = partsOf(text).code ?? ''
  return code.length > MAX_CODE_LENGTH || code.split('\n').length > MAX_CODE_LINES
}

/** Returns a text that two questions share only if they are the same, including their correct answer. */
export const fingerprintOf = ({ text, options, correct }: OwnQuestion): string =>
  JSON.stringify([text, options, correct])

/** Returns the questions that `known` lacks. */
export function questionsBeyond(known: readonly OwnQuestion[], questions: readonly OwnQuestion[]): OwnQuestion[] {
  const fingerprints = new Set(known.map(fingerprintOf))
  return questions.filter(question => !fingerprints.has(fingerprintOf(question)))
}

const QUESTION_FIELDS = { id: Finite, text: v.string(), options: v.array(v.string()) }

/** A stored `class.json` can have any value as `about`, so an unknown one counts as the teacher's own question. */
export const AskedQuestion = v.object({
  ...QUESTION_FIELDS,
  about: v.fallback(v.nullable(ExperimentNameSchema), null)
})

/** What the results say of a question, apart from its answers. */
export const RESULT_QUESTION_FIELDS = {
  ...QUESTION_FIELDS,
  correct: v.nullable(Integer),
  isPrediction: v.optional(v.boolean()),
  number: v.optional(Integer)
}

export const AnsweredQuestionSchema = v.pipe(
  objectOf<AnsweredQuestion>({
    ...RESULT_QUESTION_FIELDS,
    answers: v.array(v.tuple([v.string(), Integer]))
  }),
  v.check(
    ({ answers, correct, options }) =>
      (correct === null || correct in options) && answers.every(([, option]) => option in options),
    'refers to an option that the question does not have'
  )
)

/** Tells a student how their prediction compares with an experiment's verified result. */
import type { ClassQuestion, Finding, Outcome } from '#shared/classroom/classroom'
import type { TermId } from '#app/i18n/learn/glossary'
import { answerText } from '#app/i18n/class/answers'
import { correctAnswer } from '../boardText.ts'

/** The glossary's terms that each finding's explanation uses. */
export const FINDING_TERMS: Readonly<Record<Finding, readonly TermId[]>> = {
  'bigger-half': ['partition', 'quorum', 'safety'],
  'both-halves': ['safety'],
  'neither-half': ['partition', 'quorum', 'liveness', 'safety'],
  continued: ['quorum', 'crash-fault'],
  recovered: ['quorum', 'checkpoint', 'reconfiguration'],
  halted: ['quorum', 'liveness', 'safety'],
  'waited-on-turn': ['proposer', 'timeout'],
  caught: ['equivocation', 'slashing'],
  resumed: [],
  'needed-quorum': ['proposer', 'quorum']
}

/**
 * @param chosen the student's option, or null if this page does not know of one
 * @returns null if the class made no prediction about this experiment, or no answer is correct
 */
export function predictionFeedback(
  outcome: Outcome,
  question: ClassQuestion | null,
  chosen: number | null
): { isRight: boolean; text: string } | null {
  const correct = correctAnswer(outcome)
  const answer = correct !== null && question?.about === outcome.name ? question.options[correct] : undefined
  if (answer === undefined) return null
  const { none, right, wrong } = answerText.prediction
  if (chosen === correct) return { isRight: true, text: right(answer) }
  return { isRight: false, text: chosen === null ? none(answer) : wrong(question!.options[chosen]!, answer) }
}

/** Returns the same for the teacher's own question once its results are shown, or null if there is nothing to say. */
export function answerFeedback(
  { correct, options }: ClassQuestion,
  chosen: number | null
): { isRight: boolean; text: string } | null {
  const { none, right, unscored, wrong } = answerText.feedback
  const answer = options[correct ?? -1]
  const own = options[chosen ?? -1]
  if (answer === undefined) return own === undefined ? null : { isRight: false, text: unscored(own) }
  if (chosen === correct) return { isRight: true, text: right(answer) }
  return { isRight: false, text: own === undefined ? none(answer) : wrong(own, answer) }
}

/** Finds the question that best shows how the readings of numbered keys differ. */
import type { OwnQuestion } from '#shared/classroom/classroom'
import { checkQuestions } from './parseQuestions.ts'
import { isProblem } from './reading.ts'
import type { QuestionProblem } from '#shared/classroom/questionProblems'
import type { KeyChoice } from './reading.ts'

type Entry = OwnQuestion | QuestionProblem

/**
 * Returns each different choice with the same question, as that choice would read it.
 * @param entries the questions as they are read now
 */
export function withExamples(
  choices: readonly KeyChoice[],
  entries: readonly Entry[]
): (KeyChoice & { example: Entry | undefined })[] {
  const different = choices.filter(({ text }, i) => choices.findIndex(other => other.text === text) === i)
  const readings = different.map(({ text }) => checkQuestions(text).entries)
  const answerCounts = entries.map((entry, at) => {
    const usable = readings
      .flatMap(reading => reading[at] ?? [])
      .filter((each): each is OwnQuestion => !isProblem(each))
    return isProblem(entry) ? new Set(usable.map(({ correct }) => correct)).size : 0
  })
  const best = answerCounts.indexOf(Math.max(...answerCounts))
  return different.map((choice, i) => ({ ...choice, example: readings[i]?.[best] }))
}

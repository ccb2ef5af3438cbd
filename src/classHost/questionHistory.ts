/** Keeps the questions of a class with each student's answer, for the teacher's results. */
import { memo } from '#core/memo'
import type { AnsweredQuestion, ClassScore } from '#shared/classroom/classroom'
import type { Hex } from '#shared/hex'

/** Returns the position of each key's answer. Every student's page asks for its score with each report. */
const positionsOf = memo(({ answers }: AnsweredQuestion) => new Map(answers.map(([key], i) => [key, i])))

export class QuestionHistory {
  readonly #byId: Map<number, AnsweredQuestion>

  constructor(saved: readonly AnsweredQuestion[] = []) {
    this.#byId = new Map(saved.map(question => [question.id, question]))
  }

  /** Oldest first. */
  get all(): AnsweredQuestion[] {
    return [...this.#byId.values()]
  }

  /**
   * Returns the questions with one answer per student. Answers are stored under the key that gave
   * them, so that the teacher can separate two keys again.
   * @param studentOf returns the current key of the student who used this key
   */
  byStudent(studentOf: (key: Hex) => Hex): AnsweredQuestion[] {
    return this.all.map(question => ({
      ...question,
      answers: [...new Map(question.answers.map(([key, option]) => [studentOf(key), option]))]
    }))
  }

  /** Returns the score of the student who has used these keys. */
  scoreOf(keys: readonly Hex[]): ClassScore {
    const marks = this.all.flatMap(question => {
      const { answers, correct } = question
      const option = answers[Math.max(...keys.map(key => positionsOf(question).get(key) ?? -1))]?.[1]
      return correct === null || option === undefined ? [] : [option === correct]
    })
    const missed = this.all.filter(({ correct }) => correct !== null).length - marks.length
    return { right: marks.filter(Boolean).length, all: marks.length, ...(missed > 0 && { missed }) }
  }

  /** Whether the correct answer to this question is known. */
  isDecided(id: number): boolean {
    return this.#byId.get(id)?.correct != null
  }

  /** Adds or updates a question. A correct answer stays until another one replaces it. */
  record(question: AnsweredQuestion): void {
    const correct = question.correct ?? this.#byId.get(question.id)?.correct ?? null
    this.#byId.set(question.id, { ...question, correct })
  }
}

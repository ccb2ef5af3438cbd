/** Keeps the questions of a class with each student's answer, for the teacher's results. */
import type { AnsweredQuestion } from '../../bridge/classroom'

/** The number of questions that a class remembers for its results. Older ones are dropped. */
export const MAX_QUESTIONS = 50

export class QuestionHistory {
  readonly #byId: Map<number, AnsweredQuestion>

  constructor(saved: readonly AnsweredQuestion[] = []) {
    this.#byId = new Map(saved.slice(-MAX_QUESTIONS).map(question => [question.id, question]))
  }

  /** Oldest first. */
  get all(): AnsweredQuestion[] {
    return [...this.#byId.values()]
  }

  /** Whether an experiment has shown the correct answer to this question. */
  isDecided(id: number): boolean {
    return this.#byId.get(id)?.correct != null
  }

  /** Adds or updates a question. A correct answer stays until another one replaces it. */
  record(question: AnsweredQuestion): void {
    const correct = question.correct ?? this.#byId.get(question.id)?.correct ?? null
    this.#byId.set(question.id, { ...question, correct })
    if (this.#byId.size > MAX_QUESTIONS) this.#byId.delete(this.#byId.keys().next().value!)
  }
}

/** Checks a question that was read from storage. */
export function isAnsweredQuestion(value: unknown): boolean {
  const { id, text, options, correct, answers } = (value ?? {}) as Record<string, unknown>
  if (!Array.isArray(options) || !Array.isArray(answers)) return false
  const isOption = (index: unknown): boolean => Number.isInteger(index) && options[index as number] !== undefined
  return (
    Number.isFinite(id) &&
    [text, ...(options as unknown[])].every(each => typeof each === 'string') &&
    (correct === null || isOption(correct)) &&
    answers.every(answer => Array.isArray(answer) && typeof answer[0] === 'string' && isOption(answer[1]))
  )
}

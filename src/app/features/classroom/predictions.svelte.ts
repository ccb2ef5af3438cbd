/**
 * Tracks a student's predictions during one class and how many were correct. Held only in this tab.
 */
import type { ClassBoard } from '../../../bridge/classroom'
import { correctAnswer } from './boardText'

class Predictions {
  /** The chosen option for each question id. `right` is null until the outcome is known. */
  readonly #predictions = new Map<number, { option: number; right: boolean | null }>()
  score = $state({ right: 0, all: 0 })

  record(question: number, option: number): void {
    this.#predictions.set(question, { option, right: null })
  }

  optionOf(question: number): number | null {
    return this.#predictions.get(question)?.option ?? null
  }

  update({ outcome, question }: ClassBoard): void {
    const prediction = question === null ? undefined : this.#predictions.get(question.id)
    const right = outcome === null || question?.about !== outcome.name ? null : correctAnswer(outcome)
    if (prediction === undefined || right === null) return
    prediction.right = prediction.option === right
    const scored = [...this.#predictions.values()].filter(({ right }) => right !== null)
    this.score = { right: scored.filter(({ right }) => right === true).length, all: scored.length }
  }
}

let latest: { networkId: string; predictions: Predictions } | null = null

/**
 * Returns the student's predictions in this room. They outlive the class panel, which is created
 * again when the student switches between voting and watching.
 */
export function predictionsIn(networkId: string): Predictions {
  if (latest?.networkId !== networkId) latest = { networkId, predictions: new Predictions() }
  return latest.predictions
}

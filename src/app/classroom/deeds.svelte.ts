/**
 * Tracks a student's predictions during one class and how many were correct. Held only in this tab.
 */
import type { ClassBoard } from '../../bridge/classroom'
import { rightAnswer } from './reading'

export class Deeds {
  /** The chosen option for each question id. `right` is null until the outcome is known. */
  readonly #guesses = new Map<number, { option: number; right: boolean | null }>()
  guessed = $state({ right: 0, all: 0 })

  answer(question: number, option: number): void {
    this.#guesses.set(question, { option, right: null })
  }

  optionOf(question: number): number | null {
    return this.#guesses.get(question)?.option ?? null
  }

  see({ outcome, question }: ClassBoard): void {
    const guess = question === null ? undefined : this.#guesses.get(question.id)
    const right = outcome === null || question?.about !== outcome.name ? null : rightAnswer(outcome)
    if (guess === undefined || right === null) return
    guess.right = guess.option === right
    const judged = [...this.#guesses.values()].filter(({ right }) => right !== null)
    this.guessed = { right: judged.filter(({ right }) => right === true).length, all: judged.length }
  }
}

/** Lets callers share a lookup that is in flight, and keeps its answer if it succeeds. */
import { GenerationMap } from '#core/generationMap'
import type { Result } from '#core/result'

export class SharedAnswers<T> {
  readonly #answers: GenerationMap<string, { answer: Promise<Result<T>>; hasFailed: boolean }>

  constructor(limit: number) {
    this.#answers = new GenerationMap(limit)
  }

  async get(key: string, lookUp: () => Promise<Result<T>>): Promise<Result<T>> {
    const known = this.#answers.get(key)
    if (known?.hasFailed === false) return known.answer
    const entry = { answer: lookUp(), hasFailed: false }
    this.#answers.set(key, entry)
    const answer = await entry.answer
    entry.hasFailed = !answer.ok
    return answer
  }
}

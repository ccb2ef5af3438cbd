import { comparisonKey } from '../text/displayName'

/** Hands out names that look different from each other, so two Annas become "Anna" and "Anna 2". */
export class UniqueNames {
  readonly #taken: Set<string>

  constructor(taken: readonly string[] = []) {
    this.#taken = new Set(taken.map(name => comparisonKey(name)))
  }

  /** Returns the name, with a number appended if it is taken, and marks the result as taken. */
  claim(name: string): string {
    const key = comparisonKey(name)
    let suffix = ''
    for (let number = 2; this.#taken.has(key + suffix); number++) suffix = ` ${number}`
    this.#taken.add(key + suffix)
    return name + suffix
  }
}

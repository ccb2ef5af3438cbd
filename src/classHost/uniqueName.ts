import { comparisonKey } from '#core/text/displayName'

/** Hands out names that look different from each other, so two Annas become "Anna" and "Anna 2". */
export class UniqueNames {
  readonly #taken = new Set<string>()
  /** The first number that may be free for each name, so that many equal names need no long search. */
  readonly #nextNumber = new Map<string, number>()

  /** Returns the name, with a number appended if it is taken, and marks the result as taken. */
  claim(name: string): string {
    const key = comparisonKey(name)
    let suffix = ''
    let number = this.#nextNumber.get(key) ?? 2
    while (this.#taken.has(key + suffix)) suffix = ` ${number++}`
    this.#nextNumber.set(key, number)
    this.#taken.add(key + suffix)
    return name + suffix
  }
}

/** A typed name finds the listed names that have its key. Case does not matter, nor which apostrophe or hyphen a keyboard writes. */
export const namesakeKey = (name: string): string =>
  comparisonKey(name.replaceAll(/[‘’‛ʼʻ`´′]/g, "'").replaceAll(/\p{Pd}/gu, '-')).toLowerCase()

/** Returns the key of a listed name, followed by its key without the number if it has one. */
export function namesakeKeysOf(listed: string): string[] {
  const key = namesakeKey(listed)
  return [key, ...(/^(.+) \d+$/.exec(key)?.slice(1) ?? [])]
}

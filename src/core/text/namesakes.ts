/** Tells apart the agents that share a name, by the start of their public keys. */
import { comparisonKey } from './displayName.ts'

/** The fewest digits of a key that follow a name. Keys that start alike get more. */
const MIN_KEY_DIGITS = 4

function commonDigits(key: string, other: string): number {
  let count = 0
  while (count < key.length && key[count] === other[count]) count++
  return count
}

const groupOf = (name: string): string => comparisonKey(name).toLowerCase()

/** Groups agents by name. Adding one does not depend on how many there are. */
export class Namesakes {
  /** The public keys in hex of the agents whose names look alike. */
  readonly #groups = new Map<string, string[]>()

  add(publicKey: string, name: string): void {
    const common = groupOf(name)
    const group = this.#groups.get(common)
    if (group === undefined) this.#groups.set(common, [publicKey])
    else group.push(publicKey)
  }

  remove(publicKey: string, name: string): void {
    const common = groupOf(name)
    const rest = this.#groups.get(common)?.filter(key => key !== publicKey) ?? []
    if (rest.length === 0) this.#groups.delete(common)
    else this.#groups.set(common, rest)
  }

  /** Returns the start of the key that no namesake shares, or undefined if the agent has no namesake or was not added. */
  tagOf(publicKey: string, name: string): string | undefined {
    const group = this.#groups.get(groupOf(name)) ?? []
    if (group.length < 2 || !group.includes(publicKey)) return undefined
    const shared = group.reduce(
      (most, key) => (key === publicKey ? most : Math.max(most, commonDigits(publicKey, key))),
      0
    )
    return publicKey.slice(0, Math.max(MIN_KEY_DIGITS, shared + 1))
  }
}

export const taggedName = (name: string, tag: string | undefined): string =>
  tag === undefined ? name : `${name} (${tag})`

/** Tells apart the agents that share a name, by the start of their public keys. */
import { memo } from '../memo'
import { comparisonKey } from './displayName'

/** The fewest digits of a key that follow a name. Keys that start alike get more. */
const MIN_KEY_DIGITS = 4

function commonDigits(key: string, other = ''): number {
  let count = 0
  while (count < key.length && key[count] === other[count]) count++
  return count
}

/**
 * @param names each agent's name by its public key in hex
 * @returns for each agent that has a namesake, the start of its key, which no namesake shares
 */
export const namesakeTags = memo((names: ReadonlyMap<string, string>): ReadonlyMap<string, string> => {
  const groups = new Map<string, string[]>()
  for (const [key, name] of names) {
    const common = comparisonKey(name).toLowerCase()
    const group = groups.get(common)
    if (group === undefined) groups.set(common, [key])
    else group.push(key)
  }
  const tags = new Map<string, string>()
  for (const keys of groups.values()) {
    if (keys.length === 1) continue
    for (const [i, key] of keys.sort().entries()) {
      const shared = Math.max(commonDigits(key, keys[i - 1]), commonDigits(key, keys[i + 1]))
      tags.set(key, key.slice(0, Math.max(MIN_KEY_DIGITS, shared + 1)))
    }
  }
  return tags
})

export const taggedName = (name: string, tag: string | undefined): string =>
  tag === undefined ? name : `${name} (${tag})`

/** The name that a student has typed, as the class lists it. It never reaches the chain or an outsider. */
import { namesakeKey, namesakeKeysOf } from './uniqueName.ts'

export interface TypedName {
  /** Unique within the class, whatever its case, so a second Anna has "Anna 2". */
  text: string
  /** The results of `namesakeKey` that find it. They are too slow to derive for every search. */
  searchKeys: readonly string[]
}

/** @param namesakes the names that a search for `wanted` finds */
export function uniqueTypedName(wanted: string, namesakes: readonly TypedName[]): TypedName {
  const key = namesakeKey(wanted)
  const taken = new Set(namesakes.map(({ searchKeys }) => searchKeys[0]))
  let suffix = ''
  for (let number = 2; taken.has(key + suffix); number++) suffix = ` ${number}`
  const text = wanted + suffix
  return { text, searchKeys: namesakeKeysOf(text) }
}

/** Returns a test for the names that someone who types this may mean, in any case and with any number. */
export function isNamesakeOf(typed: string): (name: TypedName | null) => boolean {
  const key = namesakeKey(typed)
  return name => name?.searchKeys.includes(key) === true
}

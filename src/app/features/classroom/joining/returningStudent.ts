/** Finds a returning student on the class list by the name that they type. */
import type { ClassStudent } from '#bridge/classroom/classroom'
import type { Hex } from '#bridge/hex'
import { namesakeKey, namesakeKeysOf } from '#core/classroom/uniqueName'

/** The entry that the student says is theirs, `new` for none, or null if they have not chosen. */
export type PlaceChoice = Hex | 'new' | null

/**
 * Returns the students with this name, in any case. A second Anna may not know that she is listed as
 * "Anna 2", so numbered names follow the exact ones.
 */
export function namesakes(typed: string, students: readonly ClassStudent[]): ClassStudent[] {
  const wanted = namesakeKey(typed)
  const people = students.filter(({ isSimulated }) => !isSimulated)
  const exact = people.filter(({ name }) => namesakeKey(name) === wanted)
  const numbered = people.filter(({ name }) => namesakeKeysOf(name)[1] === wanted)
  return [...exact, ...numbered]
}

/** Returns the absent student whose place to ask for. Without a choice, it is the best match. */
export function claimedPlace(
  typed: string,
  students: readonly ClassStudent[],
  choice: PlaceChoice
): ClassStudent | null {
  if (choice === 'new') return null
  const absent = namesakes(typed, students).filter(({ canReturn }) => canReturn)
  return absent.find(({ publicKey }) => publicKey === choice) ?? absent[0] ?? null
}

/**
 * Whether an absent student has this name, and the student has not said who they are. A large class
 * must ask, because many share a first name there, and the best match would often be someone else.
 */
export function isUndecided(typed: string, students: readonly ClassStudent[], choice: PlaceChoice): boolean {
  const place = claimedPlace(typed, students, choice)
  return place !== null && place.publicKey !== choice
}

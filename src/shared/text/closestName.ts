/** Finds the name behind a typing mistake. */
import editDistance from 'leven'

/** A name that needs more edits than this is no longer a likely typing mistake. */
const MAX_EDITS = 2

const sortedLetters = (name: string): string => name.split('').toSorted().join('')

/** @returns the name that was probably meant, if any is close */
export function closestName(given: string, names: readonly string[]): string | undefined {
  const letters = given.replace(/^-+/, '').length
  // Swapped letters are the likeliest mistake: --prot means --port, although --plot is one edit away.
  const distance = (name: string): number =>
    sortedLetters(name) === sortedLetters(given) ? 0 : editDistance(name, given)
  const closest = names.toSorted((a, b) => distance(a) - distance(b))[0]
  const isClose = closest !== undefined && distance(closest) <= Math.min(MAX_EDITS, letters / 2)
  return isClose ? closest : names.find(each => letters > MAX_EDITS && each.startsWith(given))
}

import { UniqueNames } from '#core/classroom/uniqueName'
import { checkDisplayName } from '#core/text/displayName'

/**
 * Appends a number if the name is taken, so that a second Anna becomes "Anna 2". A name that has no
 * room for the number is returned as it is, and only the class views number it.
 */
export function nameToRegister(wanted: string, taken: readonly string[]): string {
  const candidate = new UniqueNames(taken).claim(wanted)
  return checkDisplayName(candidate).ok ? candidate : wanted
}

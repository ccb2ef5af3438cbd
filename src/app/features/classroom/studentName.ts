/** Checks the name that a student types, by the same rules as the chain. */
import { uniqueName } from '../../../core/classroom/uniqueName'
import { MAX_NAME_BYTES } from '../../../core/limits'
import { checkName } from '../../../core/names'
import { studentText } from '../../i18n/student'

/** @returns what is wrong with the name and how to correct it, or '' if it is valid */
export function nameProblem(name: string): string {
  if (checkName(name).ok) return ''
  const trimmed = name.normalize('NFC').trim()
  if (trimmed === '') return studentText.noName
  return new TextEncoder().encode(trimmed).length > MAX_NAME_BYTES
    ? studentText.tooLong(MAX_NAME_BYTES)
    : studentText.invisible
}

/**
 * Appends a number if the name is taken, so that a second Anna becomes "Anna 2". A name that has no
 * room for the number is returned as it is, and only the class views number it.
 */
export function nameToRegister(wanted: string, taken: readonly string[]): string {
  const candidate = uniqueName(wanted, new Set(taken))
  return checkName(candidate).ok ? candidate : wanted
}

/** Words the mistakes on a command line, for the simulator and for the server's commands. */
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

/** @returns " Did you mean …?" with the closest name, or an empty string if none is close */
export function suggestion(given: string, names: readonly string[]): string {
  const name = closestName(given, names)
  return name === undefined ? '' : ` Did you mean ${name}?`
}

/** Hides what follows the scheme of a TURN URL, or precedes an "@", since it may be a password. */
export const withoutPassword = (argument: string): string =>
  argument.replace(/(turns?:).*/is, '$1…').replace(/\S+@/g, '…@')

/**
 * Turns an error of `parseArgs` into one line.
 * @param flags the valid flags, without their dashes
 */
export function argumentErrorMessage({ message }: Error, flags: readonly string[], helpCommand: string): string {
  const [, kind, argument = ''] = /^(Unknown option|Unexpected argument) '(.*?)'(?:\. |$)/s.exec(message) ?? []
  const help = `Run "${helpCommand}" for the options.`
  if (kind === undefined) return `${message.split(/\.\s/)[0]}. ${help}`
  const names = flags.map(flag => `--${flag}`)
  return `${kind} '${withoutPassword(argument)}'.${suggestion(argument, names)} ${help}`
}

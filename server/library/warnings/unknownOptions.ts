/**
 * Warns about the options and transaction fields that a call ignores. They are not errors, because
 * programs pass rows of test tables, spread receipts and share one options object between calls.
 */
import { asOneLine } from '#platform/server/output'
import { suggestion } from '#platform/server/argumentErrors'

/** The most names that a process warns about. It bounds the output for objects with generated keys. */
const MAX_WARNED_NAMES = 200

const warned = new Set<string>()

/** Returns the keys that are not in the list. A key whose value is undefined counts as omitted. */
export function unknownOptions(options: unknown, known: readonly string[]): string[] {
  if (typeof options !== 'object' || options === null) return []
  return Object.entries(options).flatMap(([name, value]) => (value === undefined || known.includes(name) ? [] : name))
}

/**
 * Emits a process warning for the unknown options that this call has not had before.
 * @param call how the message names the call, such as `transfer()`
 */
export function warnOfUnknownOptions(call: string, options: unknown, known: readonly string[], noun = 'option'): void {
  const names = unknownOptions(options, known)
    .filter(name => !warned.has(`${call} ${name}`))
    .slice(0, MAX_WARNED_NAMES - warned.size)
  if (names.length === 0) return
  for (const name of names) warned.add(`${call} ${name}`)
  const list = names.map(name => `'${name}'`).join(', ')
  const suggestions = new Set(names.map(name => suggestion(name, known)))
  const message = `${call} ignores the unknown ${noun}${names.length > 1 ? 's' : ''} ${list}.${[...suggestions].join('')} It takes ${known.join(', ')}.`
  process.emitWarning(asOneLine(message), { code: 'QUORUMBLE_UNKNOWN_OPTION' })
}

/**
 * Returns the message that refuses the first option that is not in the list, or null. An option
 * whose value is undefined counts as omitted.
 */
export function unknownOption(options: object, known: readonly string[]): string | null {
  const [name] = Object.entries(options).find(([key, value]) => value !== undefined && !known.includes(key)) ?? []
  return name === undefined ? null : `Unknown option '${name}'. The options are ${known.join(', ')}.`
}

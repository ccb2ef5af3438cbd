/**
 * Guesses which number in a protocol's messages is its round, term or view: the one whose key most
 * types of message share. A *phase* is the messages that have one type and one round.
 */
import type { TracedMessage } from '#shared/workbench/workbench'

/** A number in JSON, with its key. The signer of signed data is not a round. */
const NUMBER = /"(?!signer")(\w+)":(-?\d+)/
/** More types than this would mean that the protocol puts data into them. */
export const MAX_TYPES = 30

export function roundKeyOf(messages: readonly TracedMessage[]): string {
  const samples = new Map<string, string>()
  for (const { type, text } of messages) if (samples.size < MAX_TYPES && !samples.has(type)) samples.set(type, text)
  const counts = new Map<string, number>()
  for (const text of samples.values())
    for (const key of new Set(Array.from(text.matchAll(new RegExp(NUMBER, 'g')), found => found[1]!)))
      counts.set(key, (counts.get(key) ?? 0) + 1)
  return [...counts].reduce((best, each) => (each[1] > best[1] ? each : best), ['', 0])[0]
}

/** In a message without the key, the first number stands in for the round. */
export function roundIn(text: string, key: string): { key: string | undefined; round: number } {
  const found = NUMBER.exec(text.slice(Math.max(0, text.indexOf(`"${key}":`))))
  return { key: found?.[1], round: Number(found?.[2] ?? 0) }
}

/** The same for a message that has not been sent yet. It prefers a number near the top. */
export function phaseOf(message: { type: string }, key: string): string {
  const holders: object[] = [message]
  let first: number | undefined
  for (const holder of holders)
    for (const [name, value] of Object.entries(holder) as [string, unknown][]) {
      if (typeof value === 'number' && name === key) return `${message.type} ${value}`
      if (typeof value === 'number' && name !== 'signer') first ??= value
      if (typeof value === 'object' && value !== null) holders.push(value)
    }
  return `${message.type} ${first}`
}

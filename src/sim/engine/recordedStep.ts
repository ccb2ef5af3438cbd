/** One step of a recording, and the form that its values have in the file. */
import { fromHex, toHex, utf8 } from '#core/encoding/bytes'
import { sha256 } from '#core/crypto/hash'
import type { Effect, Input } from '#node/base/messages'
import { isTransactionSubject } from '#node/storage/blockSubjects'

/**
 * Effect hashes (SHA-256) are truncated to this length. They only have to reveal differences, not
 * resist forgery.
 */
const EFFECT_HASH_BYTES = 8

export interface RecordedStep {
  /** The node's clock, in ms since 1970. */
  now: number
  /** Its messages are still encoded. */
  input: Input
  /** The hash of each effect. */
  effects: readonly string[]
}

/** The effects of one step, or of several. */
export type RecordedEffects = Pick<RecordedStep, 'effects'>

export const hasEffect = ({ effects }: RecordedEffects, effect: Effect): boolean => effects.includes(hashOf(effect))

export function hashOf(effect: Effect): string {
  const text = JSON.stringify(toPlain(effect), withoutTransactionSubjects)
  return toHex(sha256(utf8(text)).subarray(0, EFFECT_HASH_BYTES))
}

/** These subjects follow from a stored block's bytes, and the hashes in the recordings up to 0.10.0 lack them. */
function withoutTransactionSubjects(key: string, value: unknown): unknown {
  if (key !== 'subjects' || !Array.isArray(value)) return value
  return value.filter(subject => typeof subject !== 'string' || !isTransactionSubject(subject))
}

/**
 * Converts a value for JSON. A type that JSON cannot represent becomes an object with a single `$`
 * key, which no message uses.
 */
export function toPlain(value: unknown): unknown {
  if (value instanceof Uint8Array) return { $bytes: toHex(value) }
  if (typeof value === 'bigint') return { $integer: value.toString() }
  if (value === Infinity) return { $infinity: 1 }
  if (value instanceof Map) return { $map: toPlain([...value]) }
  if (Array.isArray(value)) return value.map(toPlain)
  if (typeof value !== 'object' || value === null) return value
  return Object.fromEntries(Object.entries(value).map(([key, field]) => [key, toPlain(field)]))
}

export function fromPlain(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(fromPlain)
  if (typeof value !== 'object' || value === null) return value
  const fields = value as Record<string, unknown>
  if (typeof fields.$bytes === 'string') return fromHex(fields.$bytes)
  if (typeof fields.$integer === 'string') return BigInt(fields.$integer)
  if (fields.$infinity === 1) return Infinity
  if (Array.isArray(fields.$map)) return new Map(fromPlain(fields.$map) as [unknown, unknown][])
  return Object.fromEntries(Object.entries(fields).map(([key, field]) => [key, fromPlain(field)]))
}

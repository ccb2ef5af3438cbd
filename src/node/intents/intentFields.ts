/**
 * Readers for the fields of an intent, which is an unsigned request for a transaction. Intents come
 * from the console, pages and scripts, so a field can hold any value, and numbers may arrive as
 * strings. An invalid field is rejected with a message that describes the expected value.
 */
import type { ApiFailure } from '#shared/apiResult'
import { fromHex, utf8 } from '#core/encoding/bytes'
import { cleanPastedHex } from '#core/encoding/pastedText'

export interface Field<T> {
  /** @returns undefined if the value is invalid */
  read(raw: unknown): T | undefined
  readonly rejection: ApiFailure
}

/** Maps a set of fields to the types of their values. */
export type ValuesOf<F> = { [N in keyof F]: F[N] extends Field<infer T> ? T : never }

export const reject = (code: string, message: string): ApiFailure => ({ ok: false, code, message })

/**
 * Parses a value, but has no rejection message of its own. Readers are also used for list items and
 * object properties.
 */
export type Reader<T> = Field<T>['read']

export const text: Reader<string> = raw => (typeof raw === 'string' ? raw : undefined)
/** Reads a string as the UTF-8 bytes stored on the chain, up to `max` bytes. */
export const utf8Text =
  (max: number): Reader<Uint8Array> =>
  raw => {
    const encoded = typeof raw === 'string' ? utf8(raw) : null
    return encoded !== null && encoded.length <= max ? encoded : undefined
  }
export const flag: Reader<boolean> = raw => (typeof raw === 'boolean' ? raw : undefined)
/** Reads a non-negative integer of at most 18 digits, given as a number, bigint or string. */
const digits: Reader<string> = raw =>
  ['string', 'number', 'bigint'].includes(typeof raw) && /^\d{1,18}$/.test(String(raw)) ? String(raw) : undefined

/** Reads a currency amount that is given as a whole number of thousandths. */
export const thousandths: Reader<bigint> = raw => {
  const found = digits(raw)
  return found === undefined ? undefined : BigInt(found)
}

/** Reads an unsigned integer that fits into the given number of bytes. */
export const unsignedInteger =
  (bytes: 1 | 2 | 4): Reader<number> =>
  raw => {
    const number = Number(digits(raw))
    return number < 2 ** (8 * bytes) ? number : undefined
  }

/** Reads 32 bytes in hex: a public key, or the id of a meme, alliance or dispute. */
export const id: Reader<Uint8Array> = raw => {
  const bytes = typeof raw === 'string' ? fromHex(cleanPastedHex(raw)) : null
  return bytes?.length === 32 ? bytes : undefined
}

/** Reads hex of any length, tolerating the stray characters that come with pasted text. */
export const bytes: Reader<Uint8Array> = raw =>
  typeof raw === 'string' ? (fromHex(cleanPastedHex(raw)) ?? undefined) : undefined

/**
 * Reads one of the given names and returns its numeric value on the chain.
 * @param first the value of the first name
 */
export const enumValue =
  (names: readonly string[], first: number): Reader<number> =>
  raw => {
    const index = names.indexOf(raw as string)
    return index < 0 ? undefined : first + index
  }

/** Reads an object of named numbers. The caller validates its keys and values. */
export const dictionary: Reader<Readonly<Record<string, number>>> = raw =>
  typeof raw === 'object' && raw !== null && !Array.isArray(raw) ? (raw as Record<string, number>) : undefined

export const listOf =
  <T>(item: Reader<T>, max = Infinity): Reader<T[]> =>
  raw => {
    const items = Array.isArray(raw) && raw.length <= max ? raw.map(each => item(each)) : [undefined]
    return items.includes(undefined) ? undefined : (items as T[])
  }

/** Reads an object, which is invalid as a whole if any of its properties is invalid. */
export const objectOf =
  <P extends Record<string, Reader<unknown>>>(
    parts: P
  ): Reader<{ [N in keyof P]: P[N] extends Reader<infer T> ? T : never }> =>
  raw => {
    if (typeof raw !== 'object' || raw === null) return undefined
    const found = Object.entries(parts).map(
      ([name, read]) => [name, read((raw as Record<string, unknown>)[name])] as const
    )
    return found.some(([, value]) => value === undefined) ? undefined : (Object.fromEntries(found) as never)
  }

/** Returns `fallback` if the value is omitted. */
export const optional =
  <T, U>(read: Reader<T>, fallback: U): Reader<T | U> =>
  raw =>
    raw === undefined ? fallback : read(raw)

export const field = <T>(read: Reader<T>, code: string, message: string): Field<T> => ({
  read,
  rejection: reject(code, message)
})

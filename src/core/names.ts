/**
 * Validates and encodes the names of agents and networks. A name is 1 to 32 bytes of UTF-8, padded
 * with zeros to fill one SSZ leaf. Control characters, direction overrides and invisible characters
 * are rejected, because names are displayed next to those of other users.
 */
import { fromUtf8, utf8 } from './encoding/bytes.ts'
import { MAX_NAME_BYTES } from './limits.ts'
import { fail, ok } from './result.ts'
import type { Result } from './result.ts'

const FORBIDDEN = /[\p{Cc}\p{Cf}\p{Co}\p{Cs}\p{Zl}\p{Zp}]/u

/** @returns the normalised and trimmed name, or the failure `bad-name` with the reason */
export function checkName(name: string): Result<string> {
  const trimmed = name.normalize('NFC').trim()
  if (trimmed.length === 0) return fail('bad-name', 'a name needs at least one visible character')
  if (FORBIDDEN.test(trimmed)) return fail('bad-name', 'a name must not contain control or invisible characters')
  if (utf8(trimmed).length > MAX_NAME_BYTES)
    return fail(
      'bad-name',
      `a name can have at most ${MAX_NAME_BYTES} English letters, and fewer in most other scripts`
    )
  return ok(trimmed)
}

/** Encodes and pads a name, which must have passed `checkName`. */
export function nameToBytes(name: string): Uint8Array {
  const bytes = new Uint8Array(MAX_NAME_BYTES)
  bytes.set(utf8(name))
  return bytes
}

/** @returns the name encoded in these 32 bytes, or null if they are not a valid padded name */
export function nameFromBytes(bytes: Uint8Array): string | null {
  const end = bytes.indexOf(0)
  const text = fromUtf8(end === -1 ? bytes : bytes.subarray(0, end))
  if (text === null || (end !== -1 && bytes.subarray(end).some(byte => byte !== 0))) return null
  const checked = checkName(text)
  return checked.ok && checked.value === text ? text : null
}

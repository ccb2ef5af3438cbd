import { sha256 as digest } from '@noble/hashes/sha2.js'
import { bytesToHex } from '@noble/hashes/utils.js'
import { badOption, errorOf } from './failures.ts'

/**
 * Returns the SHA-256 of bytes, or of a text in UTF-8, as 64 hex digits. Unlike `crypto.subtle`, it is
 * synchronous and works on plain `http`, so an application's `apply` can call it.
 * @example
 * const commitment = sha256(`${node.status().publicKey} ${secret}`)
 */
export function sha256(data: string | Uint8Array): string {
  if (typeof data === 'string') return sha256(new TextEncoder().encode(data))
  if (!ArrayBuffer.isView(data)) throw errorOf(badOption('data', 'a string or a Uint8Array', data))
  return bytesToHex(digest(new Uint8Array(data.buffer, data.byteOffset, data.byteLength)))
}

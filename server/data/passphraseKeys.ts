/**
 * Derives keys from passphrases off the main thread, where scrypt would stall every room. A process encrypts everything
 * under one salt, each time with a new nonce, so a server with a thousand rooms derives one key and not a thousand.
 */
import { getRandomValues, scrypt } from 'node:crypto'
import { promisify } from 'node:util'
import { passphraseBytes, SCRYPT, SEAL_RANDOM_BYTES, SEAL_SALT_BYTES } from '#core/crypto/seal'
import type { PassphraseKey } from '#core/crypto/seal'
import { toHex } from '#core/encoding/bytes'

/** What scrypt may allocate. Node's default is just below what these costs need. */
const MAX_SCRYPT_BYTES = 64 * 1024 * 1024
/** The most keys that are kept for one passphrase. Only a room that has come from elsewhere has a salt of its own. */
const MAX_KEPT_KEYS = 5000

/** By passphrase, and then by salt. */
const kept = new Map<string, Map<string, Promise<PassphraseKey>>>()
let lastDerivation: Promise<unknown> = Promise.resolve()

export const sealRandom = (): Uint8Array => getRandomValues(new Uint8Array(SEAL_RANDOM_BYTES))

/**
 * Derives a key and keeps nothing, which suits a passphrase that a user has sent. Derivations take turns, because
 * they share Node's few threads with the rooms' databases.
 * @param start fresh random bytes, or what the key has encrypted. Its first bytes are the salt.
 */
export function deriveKey(passphrase: string, start = sealRandom()): Promise<PassphraseKey> {
  const salt = start.slice(0, SEAL_SALT_BYTES)
  const { dkLen, ...costs } = SCRYPT
  const derive = promisify<Buffer>(callback =>
    scrypt(passphraseBytes(passphrase), salt, dkLen, { ...costs, maxmem: MAX_SCRYPT_BYTES }, callback)
  )
  const derivation = lastDerivation.then(async () => ({ salt, secret: new Uint8Array(await derive()) }))
  lastDerivation = derivation.catch(() => undefined)
  return derivation
}

/** Returns the key that opens `sealed`, if the operator's passphrase is right. */
export function openingKey(passphrase: string, sealed: Uint8Array): Promise<PassphraseKey> {
  const keys = kept.getOrInsertComputed(passphrase, () => new Map())
  const salt = toHex(sealed.subarray(0, SEAL_SALT_BYTES))
  const key = keys.get(salt) ?? deriveKey(passphrase, sealed)
  if (keys.size < MAX_KEPT_KEYS) keys.set(salt, key)
  return key
}

/** Returns the first key that this process has derived from the operator's passphrase, which is usually the main room's. */
export const sealingKey = (passphrase: string): Promise<PassphraseKey> =>
  kept.get(passphrase)?.values().next().value ?? openingKey(passphrase, sealRandom())

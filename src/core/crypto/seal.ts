/**
 * Encrypts bytes with a passphrase. It derives the key with scrypt (RFC 7914) and encrypts with
 * AES-256-GCM (NIST SP 800-38D). Both run in JavaScript, because insecure origins have no
 * WebCrypto. JavaScript is fast enough, because the work is rare: once per file, and once at
 * start-up if the node's key has a passphrase.
 */
import { gcm } from '@noble/ciphers/aes.js'
import { scrypt } from '@noble/hashes/scrypt.js'
import { concat, utf8 } from '../encoding/bytes.ts'
import { fail, ok } from '../result.ts'
import type { Failure, Result } from '../result.ts'

/** Lengths of the scrypt salt and the AES-GCM nonce. */
export const SEAL_SALT_BYTES = 16
export const SEAL_NONCE_BYTES = 12
/** The number of fresh random bytes that `seal` needs for the salt and the nonce. */
export const SEAL_RANDOM_BYTES = SEAL_SALT_BYTES + SEAL_NONCE_BYTES
/** Length of the authentication tag that GCM appends. */
export const SEAL_TAG_BYTES = 16
/**
 * The scrypt cost parameters. N is twice the 2^14 that RFC 7914 recommends for interactive use.
 * Deriving a key takes a few tenths of a second and 32 MiB on a phone.
 */
export const SCRYPT = { N: 2 ** 15, r: 8, p: 1, dkLen: 32 }

/**
 * Minimum passphrase length, in UTF-16 code units as an input field counts them. Scrypt slows down
 * each guess, but cannot protect a passphrase that needs only a few guesses.
 */
const MIN_PASSPHRASE_LENGTH = 8

/** @returns null if the passphrase is acceptable, otherwise the failure `weak-passphrase` */
export function checkPassphrase(passphrase: string): Failure | null {
  return passphrase.length >= MIN_PASSPHRASE_LENGTH
    ? null
    : fail(
        'weak-passphrase',
        `A passphrase needs at least ${MIN_PASSPHRASE_LENGTH} characters. Several words are better.`
      )
}

/** A key that has been derived from a passphrase. It may encrypt several parts of one file, each under its own nonce. */
export interface PassphraseKey {
  salt: Uint8Array
  secret: Uint8Array
}

/** A passphrase, or the key that a caller with a faster scrypt has derived from it. */
export type Passphrase = string | PassphraseKey

/** NFKC normalisation makes a passphrase give the same bytes on every keyboard (RFC 8265). */
export const passphraseBytes = (passphrase: string): Uint8Array => utf8(passphrase.normalize('NFKC'))

/** @param start fresh random bytes or the output of `seal`. Its first bytes are the salt. */
export function derivePassphraseKey(passphrase: Passphrase, start: Uint8Array): PassphraseKey {
  if (typeof passphrase !== 'string') return passphrase
  const salt = start.slice(0, SEAL_SALT_BYTES)
  return { salt, secret: scrypt(passphraseBytes(passphrase), salt, SCRYPT) }
}

/**
 * @param random `SEAL_RANDOM_BYTES` fresh random bytes
 * @returns the salt, the nonce, the ciphertext and the authentication tag, concatenated
 */
export const seal = (plaintext: Uint8Array, passphrase: Passphrase, random: Uint8Array): Uint8Array =>
  sealWithKey(plaintext, derivePassphraseKey(passphrase, random), random)

/** Like `seal`, with a key that has already been derived. Only the nonce is taken from `random`. */
export function sealWithKey(plaintext: Uint8Array, { salt, secret }: PassphraseKey, random: Uint8Array): Uint8Array {
  const nonce = random.slice(SEAL_SALT_BYTES)
  return concat(salt, nonce, gcm(secret, nonce).encrypt(plaintext))
}

/**
 * Decrypts the output of `seal`. Tampered data cannot be told apart from a wrong passphrase, so
 * both fail with `wrong-passphrase`.
 */
export function unseal(
  sealed: Uint8Array,
  passphrase: Passphrase
): Result<{ plaintext: Uint8Array; key: PassphraseKey }> {
  if (sealed.length < SEAL_RANDOM_BYTES + SEAL_TAG_BYTES) return fail('malformed', 'the encrypted data is truncated')
  try {
    const key = derivePassphraseKey(passphrase, sealed)
    const nonce = sealed.slice(SEAL_SALT_BYTES, SEAL_RANDOM_BYTES)
    return ok({ plaintext: gcm(key.secret, nonce).decrypt(sealed.slice(SEAL_RANDOM_BYTES)), key })
  } catch {
    return fail(
      'wrong-passphrase',
      'The passphrase is wrong, or the file has been modified. Enter the passphrase that the file was saved with.'
    )
  }
}

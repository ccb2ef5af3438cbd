/**
 * Protects a stored key with a passphrase, for both browser tabs and servers.
 *
 * The secret key is encrypted in the same way as the key in a node file (see the seal module in
 * core/crypto). The name and the public key stay readable.
 */
import { equalBytes, fromHex, toHex } from '#core/encoding/bytes'
import { publicKeyOf } from '#core/crypto/ed25519'
import { checkPassphrase, seal, unseal } from '#core/crypto/seal'
import type { Passphrase } from '#core/crypto/seal'
import { fail, ok } from '#core/result'
import type { Result } from '#core/result'
import type { Identity, NodeStore, SealedKey } from '../ports.ts'

/**
 * Encrypts the secret key with a passphrase.
 * @param random SEAL_RANDOM_BYTES fresh random bytes
 */
export function sealKey({ secretKey, name }: Identity, passphrase: Passphrase, random: Uint8Array): SealedKey {
  return { name, publicKey: toHex(publicKeyOf(secretKey)), sealed: seal(secretKey, passphrase, random) }
}

/**
 * Decrypts a passphrase-protected key.
 * @returns the error `wrong-passphrase`, or `damaged` if the decrypted key does not match the
 *   stored public key
 */
export function openSealedKey({ name, publicKey, sealed }: SealedKey, passphrase: Passphrase): Result<Identity> {
  const opened = unseal(sealed, passphrase)
  if (!opened.ok)
    return fail(
      'wrong-passphrase',
      `This is not the passphrase for ${name}’s key. Check Caps Lock and your keyboard layout, then try again.`
    )
  const secretKey = opened.value.plaintext
  const matchesPublicKey = secretKey.length === 32 && equalBytes(publicKeyOf(secretKey), fromHex(publicKey)!)
  return matchesPublicKey
    ? ok({ secretKey, name })
    : fail(
        'damaged',
        `The decrypted key does not match the public key of ${name}. Import this agent’s key file instead.`
      )
}

/**
 * Unlocks a store whose key is protected by a passphrase.
 * @param passphrase null if the user gave none
 * @returns the decrypted key, null if the key is not encrypted, or one of the errors
 *   `needs-passphrase`, `wrong-passphrase` and `damaged`
 * @throws StoreError
 */
export async function unlockStore(store: NodeStore, passphrase: Passphrase | null): Promise<Result<Identity | null>> {
  const sealed = await store.sealedKey()
  if (sealed === null) return ok(null)
  if (passphrase === null) return fail('needs-passphrase', `The key of ${sealed.name} is protected by a passphrase.`)
  const identity = openSealedKey(sealed, passphrase)
  if (identity.ok) store.unlock(sealed, identity.value)
  return identity
}

/**
 * Sets, changes or removes the passphrase of a store's key. The new record is decrypted once as a
 * check before it is written, and the write is atomic, so the store always holds a readable key.
 * @param current the current passphrase, or null if the key is not encrypted
 * @param next the new passphrase, or null to store the key unencrypted
 * @returns the new sealed key (null if unencrypted), or one of the errors `wrong-passphrase`,
 *   `needs-passphrase`, `weak-passphrase` and `damaged`
 * @throws StoreError, with code 'locked' if another handle set a passphrase first
 */
export async function changePassphrase(
  store: NodeStore,
  current: string | null,
  next: string | null,
  random: Uint8Array
): Promise<Result<SealedKey | null>> {
  const before = await unlockStore(store, current)
  if (!before.ok) return before
  const identity = before.value ?? (await store.identity(throwMissingKey))
  if (next === null) {
    await store.protectKey(identity, null)
    return ok(null)
  }
  const weak = checkPassphrase(next)
  if (weak !== null) return weak
  const sealed = sealKey(identity, next, random)
  const reopened = openSealedKey(sealed, next)
  if (!reopened.ok) return reopened
  await store.protectKey(identity, sealed)
  return ok(sealed)
}

function throwMissingKey(): never {
  throw new Error('The store has no key, so its passphrase cannot be changed.')
}

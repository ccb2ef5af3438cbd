/**
 * Encrypts a frame of a backup under the same derived key as the node's own key. It uses Node's AES-256-GCM, because
 * a frame can hold many megabytes. A sealed frame is the nonce, the ciphertext and the authentication tag.
 *
 * The tag also covers the backup's node file, so a frame opens only beside the node with which it was exported.
 */
import { createCipheriv, createDecipheriv, randomBytes } from 'node:crypto'
import { SEAL_NONCE_BYTES, SEAL_TAG_BYTES } from '#core/crypto/seal'
import type { PassphraseKey } from '#core/crypto/seal'

const CIPHER = 'aes-256-gcm'

export function sealFrame(contents: Uint8Array, { secret }: PassphraseKey, node: Uint8Array): Uint8Array {
  const nonce = randomBytes(SEAL_NONCE_BYTES)
  const cipher = createCipheriv(CIPHER, secret, nonce, { authTagLength: SEAL_TAG_BYTES }).setAAD(node)
  return Buffer.concat([nonce, cipher.update(contents), cipher.final(), cipher.getAuthTag()])
}

/** @returns null if the frame or the node has been modified */
export function unsealFrame(frame: Uint8Array, { secret }: PassphraseKey, node: Uint8Array): Uint8Array | null {
  if (frame.length < SEAL_NONCE_BYTES + SEAL_TAG_BYTES) return null
  const nonce = frame.subarray(0, SEAL_NONCE_BYTES)
  const decipher = createDecipheriv(CIPHER, secret, nonce, { authTagLength: SEAL_TAG_BYTES })
  decipher.setAAD(node).setAuthTag(frame.subarray(-SEAL_TAG_BYTES))
  try {
    return Buffer.concat([decipher.update(frame.subarray(SEAL_NONCE_BYTES, -SEAL_TAG_BYTES)), decipher.final()])
  } catch {
    return null
  }
}

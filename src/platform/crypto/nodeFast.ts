/**
 * The synchronous fast verifier and signer for the simulator and the server, based on node:crypto
 * (OpenSSL). Only its "valid" results are trusted. Every signature that it rejects is checked again
 * by the exact JavaScript verifier (core/crypto/verifier.ts).
 */
import { createPrivateKey, createPublicKey, sign, verify } from 'node:crypto'
import type { KeyObject } from 'node:crypto'
import type { FastSign } from '#core/crypto/ed25519'
import { GenerationMap } from '#core/generationMap'
import type { SyncFastVerifier } from '#core/crypto/verifier'

/**
 * Size of the key cache, enough for eight validator sets of the maximum size. Each key object uses
 * a few hundred bytes outside the heap.
 */
const MAX_KEY_OBJECTS = 1_024

/**
 * The DER headers that precede the raw 32-byte key in SubjectPublicKeyInfo and PKCS #8, with OID
 * 1.3.101.112 (RFC 8410 §4, §7).
 */
const SPKI_PREFIX = Buffer.from('302a300506032b6570032100', 'hex')
const PKCS8_PREFIX = Buffer.from('302e020100300506032b657004220420', 'hex')

/** Creates a fast verifier with its own bounded cache of key objects. */
export function createNodeFastVerifier(): SyncFastVerifier {
  const keys = new GenerationMap<string, KeyObject>(MAX_KEY_OBJECTS)

  function keyObject(publicKey: Uint8Array): KeyObject {
    const cacheKey = String.fromCharCode(...publicKey)
    let key = keys.get(cacheKey)
    if (!key) {
      key = createPublicKey({ key: Buffer.concat([SPKI_PREFIX, publicKey]), format: 'der', type: 'spki' })
      keys.set(cacheKey, key)
    }
    return key
  }

  return {
    verify({ publicKey, message, signature }) {
      // OpenSSL would ignore any bytes after the first 32.
      if (publicKey.length !== 32) return false
      try {
        return verify(null, message, keyObject(publicKey), signature)
      } catch {
        // OpenSSL rejected the key. Returning false leaves the decision to the slower JavaScript
        // verifier.
        return false
      }
    }
  }
}

/**
 * The fast path for `createSigner`. RFC 8032 signatures are deterministic, so the result is
 * identical to the JavaScript signer's.
 * @throws Error if the secret key is not 32 bytes long
 */
export const nodeFastSign: FastSign = secret => {
  const key = createPrivateKey({ key: Buffer.concat([PKCS8_PREFIX, secret]), format: 'der', type: 'pkcs8' })
  // Copy the result so that no `Buffer`, with its pooled memory, reaches the core.
  return message => Uint8Array.from(sign(null, message, key))
}

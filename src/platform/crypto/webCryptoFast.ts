/**
 * The fast verifier for browsers (and for Node in tests), based on WebCrypto. This native code is
 * about fifteen times faster than the exact check in JavaScript. Only a positive result is trusted
 * (core/crypto/verifier.ts), so browsers still agree even if their WebCrypto implementations differ
 * on edge cases.
 */
import { fromHex } from '#core/encoding/bytes'
import type { SignatureCheck } from '#core/crypto/ed25519'
import { GenerationMap } from '#core/generationMap'
import type { AsyncFastVerifier } from '#core/crypto/verifier'

/**
 * Size of the key cache, enough for eight validator sets of the maximum size. Each imported key
 * uses a few hundred bytes.
 */
const MAX_IMPORTED_KEYS = 1_024

const ALGORITHM = 'Ed25519'

/**
 * A known valid signature (RFC 8032 §7.1, TEST 2). WebCrypto is used only if it accepts this vector
 * and rejects it with one bit flipped.
 */
const SELF_TEST_VECTOR = {
  publicKey: '3d4017c3e843895a92b70aa74d1b7ebc9c982ccf2ec4968cc0cd55f12af4660c',
  message: '72',
  signature:
    '92a009a9f0d4cab8720e820b5f642540a2b27b5416503f8fb3762223ebdb69da085ac1e43e15996e458f3613d0f11d8c387b2eaeb4302aeeb00d291612bb0c00'
}

/**
 * WebCrypto's types exclude shared memory. The cast is safe because our byte arrays never use it.
 */
function asBufferSource(bytes: Uint8Array): BufferSource {
  return bytes as Uint8Array<ArrayBuffer>
}

/**
 * @param subtle the current realm's `crypto.subtle`, which is undefined on an insecure origin
 * @returns null if WebCrypto is missing or has no working Ed25519, in which case the caller uses
 *   only the exact check
 */
export async function createWebCryptoFastVerifier(subtle: SubtleCrypto | undefined): Promise<AsyncFastVerifier | null> {
  if (!subtle) return null
  const fast = createVerifier(subtle)
  return (await passesSelfTest(fast)) ? fast : null
}

function createVerifier(subtle: SubtleCrypto): AsyncFastVerifier {
  const keys = new GenerationMap<string, Promise<CryptoKey>>(MAX_IMPORTED_KEYS)

  /**
   * Caches the import's promise, even if it rejects, so that concurrent checks import a key once
   * and an invalid key is not retried.
   */
  function importedKey(publicKey: Uint8Array): Promise<CryptoKey> {
    const cacheKey = String.fromCharCode(...publicKey)
    let key = keys.get(cacheKey)
    if (!key) {
      key = subtle.importKey('raw', asBufferSource(publicKey), ALGORITHM, false, ['verify'])
      keys.set(cacheKey, key)
    }
    return key
  }

  return {
    async verify({ publicKey, message, signature }) {
      try {
        return await subtle.verify(
          ALGORITHM,
          await importedKey(publicKey),
          asBufferSource(signature),
          asBufferSource(message)
        )
      } catch {
        // WebCrypto could not import the key or failed internally. Returning false leaves the
        // decision to the slower JavaScript verifier.
        return false
      }
    }
  }
}

async function passesSelfTest(fast: AsyncFastVerifier): Promise<boolean> {
  const good: SignatureCheck = {
    publicKey: selfTestBytes('publicKey'),
    message: selfTestBytes('message'),
    signature: selfTestBytes('signature')
  }
  const bad = { ...good, message: Uint8Array.of(0x73) }
  return (await fast.verify(good)) && !(await fast.verify(bad))
}

function selfTestBytes(field: keyof typeof SELF_TEST_VECTOR): Uint8Array {
  return fromHex(SELF_TEST_VECTOR[field]) ?? new Uint8Array()
}

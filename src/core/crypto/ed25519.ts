/**
 * Ed25519 keys, signing, and the single validity rule for signatures.
 *
 * Signature validity is a consensus question. A certificate is a list of signatures, and whether
 * they form a quorum decides what is final. All nodes must therefore agree on every byte string
 * that an attacker can construct, not only on honest signatures. RFC 8032 does not guarantee this.
 * It leaves open whether the equation is multiplied by the cofactor 8, which point encodings are
 * accepted, and how points of small order are treated. OpenSSL, BoringSSL, NSS, CryptoKit and the
 * JavaScript libraries each decide differently. They agree on honest signatures, but a key holder
 * can add a point of order 2, 4 or 8 to R or to the key and obtain a signature that only some
 * browsers accept. If a certificate depends on such a vote, Chrome tabs finalise a block that
 * Firefox tabs never accept.
 *
 * We use ZIP215 (https://zips.z.cash/zip-0215), which was written to remove this ambiguity. S must
 * be below the group order L. A and R may be any encodings of curve points, including non-canonical
 * and small-order ones. The equation is [8][S]B = [8]R + [8][k]A, where k is hashed over the bytes
 * as received. This is the most permissive of the reasonable rules, so it accepts every signature
 * that passes without the cofactor or with stricter decoding.
 *
 * That property allows a fast path. A correct platform verifier may be stricter than ZIP215, but is
 * never more permissive. If it accepts a signature, so do we; if it rejects one, the slow, exact
 * check decides. Nodes with different fast verifiers, or with none (insecure origins have no
 * WebCrypto), therefore differ only in speed. We check S < L ourselves first, because old verifiers
 * were too permissive there. The rule is implemented once, as `signatureRule` in verifier.ts, and
 * the tests run all published edge-case vectors through it with each fast verifier.
 *
 * An invalid signature takes both paths, which an attacker could exploit by flooding. Ingress
 * therefore applies a token bucket before it verifies, both valid and invalid verdicts are cached,
 * and peers that send invalid signatures are penalised.
 *
 * Keys must meet a stricter rule. Under ZIP215, a key of small order has signatures that are valid
 * for every message, and a key with two encodings would count as two agents. Honest key generation
 * produces neither, so registration rejects them (`isAcceptableKey`), and the signature rule stays
 * the same for all keys.
 */
import { verify as nobleVerify } from '@noble/ed25519'
import { equalBytes } from '../encoding/bytes.ts'
import { curve } from './curve.ts'
import { GROUP_ORDER, hashToScalar, bigIntToBytes } from './scalars.ts'
import { hedgedSigner, publicKeyOf, sign } from './secretKey.ts'
import { ECVRF } from './vrfScheme.ts'
import type { VrfScheme } from './vrfScheme.ts'

export { publicKeyOf, sign } from './secretKey.ts'

/** Length of a public key and of a secret key, in bytes (RFC 8032 §5.1.5). */
export const KEY_BYTES = 32
/** Length of a signature R ‖ S, in bytes. */
export const SIGNATURE_BYTES = 64

/**
 * The input to a verifier. Any lengths are allowed; a wrong length makes the signature invalid
 * instead of causing an error.
 */
export interface SignatureCheck {
  publicKey: Uint8Array
  message: Uint8Array
  signature: Uint8Array
}

/** Signs on behalf of one identity without exposing its secret key. */
export interface Signer {
  readonly publicKey: Uint8Array
  /**
   * @param noise from `freshNoise`, to get a signature that no other holder of the key makes. Simulations give none.
   * @returns the 64-byte signature of RFC 8032, which is deterministic for a given message and noise
   */
  sign(message: Uint8Array, noise?: Uint8Array): Uint8Array
  /** @returns this identity's 80-byte VRF proof for the input `alpha` (RFC 9381) */
  prove(alpha: Uint8Array): Uint8Array
}

/**
 * A platform's faster signing implementation. It prepares the secret key once and returns a signing
 * function. Its signatures must be identical to those of `sign`, which holds for any correct
 * implementation because Ed25519 is deterministic.
 */
export type FastSign = (secret: Uint8Array) => (message: Uint8Array) => Uint8Array

/**
 * Returns whether a key may be registered. It must be the canonical encoding of a point that is not
 * of small order.
 */
export const isAcceptableKey = (publicKey: Uint8Array): boolean => curve.isAcceptableKey(publicKey)

/**
 * Creates a signer from a secret key. The key is copied, so the caller may clear its array
 * afterwards.
 * @throws RangeError unless the secret key has 32 bytes
 */
export function createSigner(secret: Uint8Array, fastSign?: FastSign, vrf: VrfScheme = ECVRF): Signer {
  const seed = secret.slice()
  const signPlain = fastSign?.(seed) ?? ((message: Uint8Array) => sign(message, seed))
  let signHedged: ReturnType<typeof hedgedSigner> | undefined
  return {
    publicKey: publicKeyOf(seed),
    sign: (message, noise) =>
      noise === undefined ? signPlain(message) : (signHedged ??= hedgedSigner(seed, vrf.multiply))(message, noise),
    prove: vrf.prover(seed)
  }
}

/**
 * The order of the base point (RFC 8032 §5.1) as 32 little-endian bytes. L = 2²⁵² +
 * 27742317777372353535851937790883648493.
 */
const GROUP_ORDER_BYTES = bigIntToBytes(GROUP_ORDER)

/**
 * Returns whether S < L. S is the little-endian second half of the signature, so the comparison
 * starts at its last byte.
 */
function isScalarReduced(signature: Uint8Array): boolean {
  for (let i = KEY_BYTES - 1; i >= 0; i--) {
    const difference = (signature[KEY_BYTES + i] as number) - (GROUP_ORDER_BYTES[i] as number)
    if (difference !== 0) return difference < 0
  }
  return false
}

/**
 * Performs the cheap checks of lengths and S < L. A signature that fails them is rejected without
 * running any verifier.
 */
export function isWellFormed(check: SignatureCheck): boolean {
  return (
    check.publicKey.length === KEY_BYTES &&
    check.signature.length === SIGNATURE_BYTES &&
    isScalarReduced(check.signature)
  )
}

/**
 * Returns whether the key is acceptable and R equals the encoding of sB − kA, which holds for every
 * honest signature. Like a platform verifier, this check is stricter than ZIP215.
 * @param check a well-formed check
 */
export function verifyCofactorless({ publicKey, message, signature }: SignatureCheck): boolean {
  const r = signature.slice(0, KEY_BYTES)
  const expected = curve.keyCommitment(
    signature.slice(KEY_BYTES),
    bigIntToBytes(hashToScalar(r, publicKey, message)),
    publicKey
  )
  return expected !== null && equalBytes(r, expected)
}

/**
 * Verifies a signature under ZIP215, with the same result in every runtime. If the cofactorless
 * check fails, the library decides using big integers, which takes about a millisecond. It never
 * throws; wrong lengths and undecodable points return false.
 */
export function verifyZip215(check: SignatureCheck): boolean {
  return (
    isWellFormed(check) &&
    (verifyCofactorless(check) || nobleVerify(check.signature, check.message, check.publicKey, { zip215: true }))
  )
}

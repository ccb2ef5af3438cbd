/**
 * Generates edge-case signatures on which verifiers tend to disagree: small-order points,
 * non-canonical encodings, S near the group order, wrong lengths and flipped bits.
 * `isValidSignature` in edwards.ts gives the correct verdict for each.
 */
import { concat } from '../encoding/bytes.ts'
import type { SignatureCheck } from '../crypto/ed25519.ts'
import {
  add,
  BASE,
  challengeOf,
  encode,
  encodings,
  fromLittleEndian,
  L,
  multiply,
  SMALL_ORDER,
  toLittleEndian
} from './edwards.ts'
import type { Point } from './edwards.ts'
import type { Draw } from './sample.ts'

const drawBytes = (draw: Draw, length: number): Uint8Array => Uint8Array.from({ length }, () => draw(256))
const drawOf = <T>(draw: Draw, list: readonly T[]): T => list[draw(list.length)]!
const drawScalar = (draw: Draw): bigint => 1n + (fromLittleEndian(drawBytes(draw, 32)) % (L - 1n))

/** The values that a key holder can choose when signing, including non-standard ones. */
interface SigningInputs {
  secret: bigint
  nonce: bigint
  message: Uint8Array
  /** Small-order points added to the public key and to R. The neutral point has no effect. */
  keyTorsion: Point
  nonceTorsion: Point
}

const honest = (draw: Draw): SigningInputs => ({
  secret: drawScalar(draw),
  nonce: drawScalar(draw),
  message: drawBytes(draw, draw(40)),
  keyTorsion: SMALL_ORDER[0]!,
  nonceTorsion: SMALL_ORDER[0]!
})

function signed({ secret, nonce, message, keyTorsion, nonceTorsion }: SigningInputs): SignatureCheck {
  const publicKey = encode(add(multiply(BASE, secret), keyTorsion))
  const r = encode(add(multiply(BASE, nonce), nonceTorsion))
  const s = (nonce + challengeOf(r, publicKey, message) * secret) % L
  return { publicKey, message, signature: concat(r, toLittleEndian(s)) }
}

const withS = (check: SignatureCheck, change: (s: bigint) => bigint): SignatureCheck => ({
  ...check,
  signature: concat(
    check.signature.subarray(0, 32),
    toLittleEndian(change(fromLittleEndian(check.signature.subarray(32))))
  )
})

/** Flips one random bit of the public key, the signature or the message. */
function altered(check: SignatureCheck, draw: Draw): SignatureCheck {
  const part = drawOf(draw, ['publicKey', 'signature', 'message'] as const)
  const bytes = check[part].length === 0 ? Uint8Array.of(0) : check[part].slice()
  const bit = draw(8 * bytes.length)
  bytes[bit >> 3]! ^= 1 << (bit & 7)
  return { ...check, [part]: bytes }
}

/** Every encoding of a small-order point, eight canonical and six non-canonical. */
export const SMALL_ENCODINGS: readonly Uint8Array[] = SMALL_ORDER.flatMap(encodings)

/**
 * Signs without a secret key. Under a small-order public key, S = nonce is valid for every message.
 */
function withoutSecret(draw: Draw): SignatureCheck {
  const nonce = draw(2) === 0 ? 0n : drawScalar(draw)
  const r = nonce === 0n ? drawOf(draw, SMALL_ENCODINGS) : encode(multiply(BASE, nonce))
  return {
    publicKey: drawOf(draw, SMALL_ENCODINGS),
    message: drawBytes(draw, draw(9)),
    signature: concat(r, toLittleEndian(nonce))
  }
}

/**
 * Signs with an honest key, using a small-order point R in a non-canonical encoding. The signature
 * is valid only if the signer hashed that same encoding of R.
 */
function otherEncoding(draw: Draw, hashesCanonical: boolean): SignatureCheck {
  const { secret, message } = honest(draw)
  const point = drawOf(
    draw,
    SMALL_ORDER.filter(each => encodings(each).length > 1)
  )
  const r = drawOf(draw, encodings(point).slice(1))
  const publicKey = encode(multiply(BASE, secret))
  const s = (challengeOf(hashesCanonical ? encode(point) : r, publicKey, message) * secret) % L
  return { publicKey, message, signature: concat(r, toLittleEndian(s)) }
}

/** Truncates or pads the public key or the signature to a wrong length, including zero. */
function wrongLength(check: SignatureCheck, draw: Draw): SignatureCheck {
  const part = drawOf(draw, ['publicKey', 'signature'] as const)
  const right = check[part].length
  const length = drawOf(draw, [0, 1, right / 2, right - 1, right + 1, 2 * right])
  return { ...check, [part]: Uint8Array.from({ length }, (_, i) => check[part][i] ?? 0) }
}

/**
 * Signature generators, keyed by edge case. `valid` is the verdict known by construction, and is
 * absent if only the reference verifier can determine it.
 */
export const ODD_SIGNATURES: Readonly<Record<string, { valid?: boolean; make: (draw: Draw) => SignatureCheck }>> = {
  honest: { valid: true, make: draw => signed(honest(draw)) },
  altered: { valid: false, make: draw => altered(signed(honest(draw)), draw) },
  'wrong length': { valid: false, make: draw => wrongLength(signed(honest(draw)), draw) },
  'S plus a multiple of the group order': {
    valid: false,
    make: draw => withS(signed(honest(draw)), s => s + L * BigInt(1 + draw(14)))
  },
  'S at a boundary value': {
    make: draw =>
      withS(signed(honest(draw)), () => drawOf(draw, [0n, 1n, L - 1n, L, L + 1n, 2n ** 255n, 2n ** 256n - 1n]))
  },
  'small-order components in the key and R': {
    valid: true,
    make: draw =>
      signed({ ...honest(draw), keyTorsion: drawOf(draw, SMALL_ORDER), nonceTorsion: drawOf(draw, SMALL_ORDER) })
  },
  'key of small order': { valid: true, make: withoutSecret },
  'non-canonical encoding of R': { valid: true, make: draw => otherEncoding(draw, false) },
  'non-canonical encoding of R with the canonical one hashed': {
    valid: false,
    make: draw => otherEncoding(draw, true)
  },
  'random bytes that may not encode a point': {
    make: draw => ({
      publicKey: drawBytes(draw, 32),
      message: drawBytes(draw, 4),
      signature: concat(drawBytes(draw, 63), Uint8Array.of(draw(16)))
    })
  }
}

/**
 * Fast signing and VRF proving for keys that are not secret: those of simulations and tests, which
 * follow from a published seed. The bytes equal those of secretKey.ts, but the arithmetic is our
 * own and its timing reveals the key. An import rule keeps real nodes from reaching this file.
 */
import { sha512 } from '@noble/hashes/sha2.js'
import { concat } from '../encoding/bytes.ts'
import { curve } from './curve.ts'
import { createSigner } from './ed25519.ts'
import type { FastSign, Signer } from './ed25519.ts'
import { HAS_WASM_FIELD } from './field.ts'
import { decodeBasePoint, decodePoint, encodePoint, MultiplesTable, newPoint, POINT_BYTES } from './points.ts'
import { GROUP_ORDER, hashToScalar, bigIntToBytes, bytesToBigInt } from './scalars.ts'
import { ECVRF } from './vrfScheme.ts'
import type { VrfScheme } from './vrfScheme.ts'
import { challengeOf, hashToCurve } from './vrfSuite.ts'

const point = newPoint()
const baseTable = new MultiplesTable(16, 8)
if (HAS_WASM_FIELD) baseTable.fill(decodeBasePoint(point))
/**
 * A table of multiples of H, the curve point to which a VRF input is hashed. Each proof multiplies
 * H twice, which makes a small table worthwhile.
 */
const hTable = new MultiplesTable(4)

const multiply = (table: MultiplesTable, scalar: bigint): Uint8Array =>
  encodePoint(table.times(point, bigIntToBytes(scalar)))

/** Derives the scalar, nonce prefix and public key from a secret key (RFC 8032 §5.1.5). */
function expand(seed: Uint8Array): { scalar: bigint; prefix: Uint8Array; publicKey: Uint8Array } {
  if (seed.length !== POINT_BYTES) throw new RangeError(`A seed must have ${POINT_BYTES} bytes (got ${seed.length}).`)
  const hash = sha512(seed)
  hash[0]! &= 248
  hash[31] = (hash[31]! & 127) | 64
  const scalar = bytesToBigInt(hash.subarray(0, POINT_BYTES)) % GROUP_ORDER
  return { scalar, prefix: hash.slice(POINT_BYTES), publicKey: multiply(baseTable, scalar) }
}

function wasmSigner(seed: Uint8Array): Signer {
  const { scalar, prefix, publicKey } = expand(seed)
  const response = (nonce: bigint, challenge: bigint): Uint8Array =>
    bigIntToBytes((nonce + challenge * scalar) % GROUP_ORDER)
  return {
    publicKey,
    sign(message) {
      const nonce = hashToScalar(prefix, message)
      const r = multiply(baseTable, nonce)
      return concat(r, response(nonce, hashToScalar(r, publicKey, message)))
    },
    prove(alpha) {
      const h = hashToCurve(curve, publicKey, alpha)
      if (h === null) throw new Error('The VRF input does not hash to a curve point.')
      decodePoint(point, h)
      hTable.fill(point)
      const nonce = hashToScalar(prefix, h)
      const gamma = multiply(hTable, scalar)
      const c = challengeOf(publicKey, h, gamma, multiply(baseTable, nonce), multiply(hTable, nonce))
      return concat(gamma, c, response(nonce, bytesToBigInt(c)))
    }
  }
}

/** Like `createSigner`, but only for keys that need not stay secret. */
export function createInsecureSigner(seed: Uint8Array, fastSign?: FastSign, vrf: VrfScheme = ECVRF): Signer {
  if (!HAS_WASM_FIELD) return createSigner(seed, fastSign, vrf)
  const signer = wasmSigner(seed)
  if (fastSign) signer.sign = fastSign(seed.slice())
  // `wasmSigner` already creates ECVRF proofs. Replace its prover only if a different VRF scheme is
  // in use.
  if (vrf.prover !== ECVRF.prover) signer.prove = vrf.prover(seed.slice())
  return signer
}

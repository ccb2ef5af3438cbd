/**
 * Packs signature checks into one buffer for another thread. Transferring a single buffer has a
 * constant cost, unlike sending five hundred small arrays.
 */
import type { SignatureCheck } from './ed25519.ts'
import { KEY_BYTES, SIGNATURE_BYTES } from './ed25519.ts'

/**
 * The number of bytes that one packed signature check takes, excluding its message. They hold the
 * public key, the signature and the message length.
 */
const FIXED_BYTES = KEY_BYTES + SIGNATURE_BYTES + 4

/**
 * @param checks well-formed checks
 * @returns a new buffer that is safe to transfer
 */
export function packChecks(checks: readonly SignatureCheck[]): Uint8Array<ArrayBuffer> {
  const bytes = new Uint8Array(checks.reduce((sum, { message }) => sum + FIXED_BYTES + message.length, 0))
  const view = new DataView(bytes.buffer)
  let at = 0
  for (const { publicKey, message, signature } of checks) {
    bytes.set(publicKey, at)
    bytes.set(signature, at + KEY_BYTES)
    view.setUint32(at + KEY_BYTES + SIGNATURE_BYTES, message.length, true)
    bytes.set(message, at + FIXED_BYTES)
    at += FIXED_BYTES + message.length
  }
  return bytes
}

/** Reverses `packChecks`. The returned arrays are views into `bytes`. */
export function unpackChecks(bytes: Uint8Array): SignatureCheck[] {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length)
  const checks: SignatureCheck[] = []
  for (let at = 0; at < bytes.length;) {
    const from = at + FIXED_BYTES
    const end = from + view.getUint32(at + KEY_BYTES + SIGNATURE_BYTES, true)
    checks.push({
      publicKey: bytes.subarray(at, at + KEY_BYTES),
      signature: bytes.subarray(at + KEY_BYTES, at + KEY_BYTES + SIGNATURE_BYTES),
      message: bytes.subarray(from, end)
    })
    at = end
  }
  return checks
}

/** Packs one byte per verdict, where 1 means that the signature is valid. */
export function packVerdicts(verdicts: readonly boolean[]): Uint8Array<ArrayBuffer> {
  return Uint8Array.from(verdicts, verdict => (verdict ? 1 : 0))
}

/** Reverses `packVerdicts`. */
export function unpackVerdicts(bytes: Uint8Array): boolean[] {
  return Array.from(bytes, byte => byte === 1)
}

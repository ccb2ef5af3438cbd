/** The stored and the signed forms of a validator's steps in the fallback (R18). */
import type { SignatureCheck, Signer } from '../crypto/ed25519.ts'
import { fallbackPrepareBytes, fallbackStatusBytes } from '../crypto/signing.ts'
import { fromHex } from '../encoding/bytes.ts'
import { ok } from '../result.ts'
import type { Result } from '../result.ts'
import type { FallbackStatus } from '../schema.ts'
import { checkSignerOrder } from './certificates.ts'
import type { Fallback, FallbackStep } from './fallback.ts'
import type { VoteRow } from './voteGuard.ts'

/** The number of hex digits in a vote record's `parent` field. */
const FIELD_DIGITS = 64

/**
 * Encodes a step as a vote record. The `parent` field holds the view and the phase, so the store
 * admits one block for each of them (R6).
 */
export function stepToRow(height: number, { phase, view, hash }: FallbackStep): VoteRow {
  const parent = (2 * view + Number(phase === 'commit')).toString(16).padStart(FIELD_DIGITS, '0')
  return { kind: 'fallback', height, hash, parent }
}

export function stepFromRow({ hash, parent }: VoteRow): FallbackStep {
  const position = Number.parseInt(parent, 16)
  return { phase: position % 2 === 0 ? 'prepare' : 'commit', view: Math.floor(position / 2), hash }
}

/**
 * Signs this validator's status, with the steps that are in its store.
 * @param number distinguishes a repeated status, which gossip would otherwise drop
 */
export function signFallbackStatus(
  networkId: Uint8Array,
  { height, readyFor, stored, certificate }: Fallback,
  number: number,
  signer: Signer
): FallbackStatus {
  const stepsOf = (phase: FallbackStep['phase']) => {
    const step = stored.get(phase)
    return step === undefined ? [] : [{ view: step.view, hash: fromHex(step.hash)! }]
  }
  const status = {
    height,
    view: readyFor,
    prepared: stepsOf('prepare').map(step => ({
      ...step,
      signature: signer.sign(fallbackPrepareBytes(networkId, height, step))
    })),
    committed: stepsOf('commit'),
    certificate: certificate === null ? [] : [certificate],
    number,
    signer: signer.publicKey
  }
  return { ...status, signature: signer.sign(fallbackStatusBytes(networkId, status)) }
}

/** Lists the signatures of a status, or fails if its certificate names a signer twice. */
export function fallbackStatusChecks(networkId: Uint8Array, status: FallbackStatus): Result<SignatureCheck[]> {
  const { height, signer: publicKey, signature } = status
  const checks = [{ publicKey, message: fallbackStatusBytes(networkId, status), signature }]
  for (const step of status.prepared)
    checks.push({ publicKey, message: fallbackPrepareBytes(networkId, height, step), signature: step.signature })
  for (const certificate of status.certificate) {
    const disorder = checkSignerOrder(certificate)
    if (disorder !== null) return disorder
    const message = fallbackPrepareBytes(networkId, height, certificate)
    for (const vote of certificate.signatures)
      checks.push({ publicKey: vote.voter, message, signature: vote.signature })
  }
  return ok(checks)
}

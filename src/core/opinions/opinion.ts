/**
 * Converts between a block evaluation and a signed opinion message. The wire format uses unsigned
 * integers, so scores and points are shifted by `POINTS_OFFSET`.
 */
import type { Signer } from '../crypto/ed25519.ts'
import { fail } from '../result.ts'
import type { Failure } from '../result.ts'
import { POINTS_OFFSET, VERDICT_APPROVE, VERDICT_REJECT } from '../schema.ts'
import type { Opinion } from '../schema.ts'
import { signOpinion } from '../crypto/signing.ts'
import type { BlockEvaluation } from './blockEvaluation.ts'

/**
 * The decoded content of an opinion, which is a validator's signed evaluation of a block. The
 * validator's vote delay is not transmitted.
 */
export type DecodedOpinion = Omit<BlockEvaluation, 'tasteSlots'>

/**
 * Signs an opinion on a block.
 * @param evaluation the signer's own evaluation of the block
 */
export function createOpinion(
  networkId: Uint8Array,
  block: { height: number; hash: Uint8Array },
  evaluation: BlockEvaluation,
  signer: Signer
): Opinion {
  return signOpinion(
    networkId,
    {
      height: block.height,
      hash: block.hash,
      verdict: evaluation.verdict === 'approve' ? VERDICT_APPROVE : VERDICT_REJECT,
      score: evaluation.score + POINTS_OFFSET,
      reasons: evaluation.reasons.map(({ code, points }) => ({ code, points: points + POINTS_OFFSET }))
    },
    signer
  )
}

/**
 * Decodes the score and reasons of a validator's opinion of a block, removing the offset that keeps
 * them non-negative on the wire.
 * @param opinion an opinion that has passed `checkOpinion`
 */
export function decodeOpinion({ verdict, score, reasons }: Opinion): DecodedOpinion {
  return {
    score: score - POINTS_OFFSET,
    verdict: verdict === VERDICT_APPROVE ? 'approve' : 'reject',
    reasons: reasons.map(({ code, points }) => ({ code, points: points - POINTS_OFFSET }))
  }
}

/**
 * Performs the stateless checks on an opinion: the verdict must match the score, and reason codes
 * must be unique.
 * @returns `bad-opinion`, or null if the opinion is valid
 */
export function checkOpinion({ verdict, score, reasons }: Opinion): Failure | null {
  if (verdict !== (score >= POINTS_OFFSET ? VERDICT_APPROVE : VERDICT_REJECT))
    return fail('bad-opinion', 'the verdict does not match the score')
  const codes = new Set(reasons.map(({ code }) => code))
  return codes.size === reasons.length ? null : fail('bad-opinion', 'a reason code appears more than once')
}

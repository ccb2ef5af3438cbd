/** Builds certificates and checks them against the validator set of their own height (R4, R9). */
import { compareBytes, cachedHex } from '../encoding/bytes.ts'
import type { SignatureCheck } from '../crypto/ed25519.ts'
import { memo } from '../memo.ts'
import { fail } from '../result.ts'
import type { Failure } from '../result.ts'
import { VOTE_FINALISE, VOTE_NOTARISE } from '../schema.ts'
import type { Certificate, Vote } from '../schema.ts'
import { voteBytes } from '../crypto/signing.ts'
import { isQuorum } from '../state/worldState.ts'
import type { ValidatorSet } from '../state/worldState.ts'

/**
 * Performs the checks that need no validator set. The vote kind must be valid, and the signers must
 * be strictly ascending so that each counts once (S3).
 */
export function inspectCertificate(certificate: Certificate): Failure | null {
  if (certificate.kind !== VOTE_NOTARISE && certificate.kind !== VOTE_FINALISE) return fail('bad-vote-kind')
  return checkSignerOrder(certificate)
}

/** The part that all kinds of certificate share. */
type Signed = Pick<Certificate, 'signatures'>

export function checkSignerOrder({ signatures }: Signed): Failure | null {
  for (let i = 1; i < signatures.length; i++) {
    if (compareBytes(signatures[i - 1]!.voter, signatures[i]!.voter) >= 0)
      return fail('certificate-order', 'signers must ascend, each once')
  }
  return null
}

export function certificateChecks(networkId: Uint8Array, certificate: Certificate): SignatureCheck[] {
  const message = voteBytes(networkId, certificate)
  return certificate.signatures.map(({ voter, signature }) => ({ publicKey: voter, message, signature }))
}

/** The part of a validator set that is needed to look up a signer's weight. */
export interface Members {
  weights: Pick<ValidatorSet['weights'], 'get'>
}

/**
 * Caches the last weight computed for each certificate. The weight is needed on receipt and again
 * by the consensus rules, almost always for the same validator set.
 */
const weightCache = new WeakMap<Certificate['signatures'], { weights: Members['weights']; weight: number }>()

/**
 * Returns the total weight of the signers, or null if any signer is not a member, which invalidates
 * the whole certificate.
 */
export function certificateWeight({ signatures }: Signed, { weights }: Members): number | null {
  const known = weightCache.get(signatures)
  if (known?.weights === weights) return known.weight
  let weight = 0
  for (const { voter } of signatures) {
    const voterWeight = weights.get(cachedHex(voter))
    if (voterWeight === undefined) return null
    weight += voterWeight
  }
  weightCache.set(signatures, { weights, weight })
  return weight
}

/**
 * Checks that the signers form a quorum of the validator set (S3). The signatures were already
 * verified when the message arrived.
 */
export function checkCertificate(certificate: Signed, set: ValidatorSet): Failure | null {
  const weight = certificateWeight(certificate, set)
  if (weight === null) return fail('certificate-stranger', 'signed by someone outside the validator set of that height')
  return isQuorum(weight, set.total)
    ? null
    : fail('certificate-weight', `weight ${weight} of ${set.total} is not a quorum`)
}

export const byVoter = (votes: Iterable<Vote>): Vote[] => [...votes].sort((a, b) => compareBytes(a.voter, b.voter))

const entryOf = memo(({ voter, signature }: Vote) => ({ voter, signature }))

/** @param votes The votes of a quorum of members, sorted by voter. */
export function certificateOf(kind: number, height: number, hash: Uint8Array, votes: readonly Vote[]): Certificate {
  return { kind, height, hash, signatures: votes.map(entryOf) }
}

/** Like `certificateOf`, but accepts the votes in any order. */
export function makeCertificate(
  kind: number,
  height: number,
  hash: Uint8Array,
  votes: ReadonlyMap<string, Vote>
): Certificate {
  return certificateOf(kind, height, hash, byVoter(votes.values()))
}

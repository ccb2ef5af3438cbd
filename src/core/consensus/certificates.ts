/** R4, R9: what makes a certificate, checked against the validator set of its height and of no other. */
import { compareBytes, hexOf } from '../bytes'
import type { SignatureCheck } from '../crypto/ed25519'
import { memo } from '../memo'
import { fail } from '../result'
import type { Failure } from '../result'
import { VOTE_FINALISE, VOTE_NOTARISE } from '../schema'
import type { Certificate, Vote } from '../schema'
import { voteBytes } from '../signing'
import { isQuorum } from '../state/worldState'
import type { ValidatorSet } from '../state/worldState'

/** What can be said without the set: kind, and signers that ascend (so that each counts once, S3). */
export function inspectCertificate(certificate: Certificate): Failure | null {
  if (certificate.kind !== VOTE_NOTARISE && certificate.kind !== VOTE_FINALISE) return fail('bad-vote-kind')
  for (let i = 1; i < certificate.signatures.length; i++) {
    if (compareBytes(certificate.signatures[i - 1]!.voter, certificate.signatures[i]!.voter) >= 0)
      return fail('certificate-order', 'signers must ascend, each once')
  }
  return null
}

export function certificateChecks(networkId: Uint8Array, certificate: Certificate): SignatureCheck[] {
  const message = voteBytes(networkId, certificate)
  return certificate.signatures.map(({ voter, signature }) => ({ publicKey: voter, message, signature }))
}

/** What it takes of a validator set to weigh a signer. */
export interface Members {
  weights: Pick<ValidatorSet['weights'], 'get'>
}

/** A certificate is weighed at the door and again by the rules, nearly always by the same set. */
const weighed = new WeakMap<Certificate['signatures'], { weights: Members['weights']; weight: number }>()

/** Weight of the signers that are members; a stranger's signature makes the whole certificate invalid. */
export function certificateWeight({ signatures }: Certificate, { weights }: Members): number | null {
  const known = weighed.get(signatures)
  if (known?.weights === weights) return known.weight
  let weight = 0
  for (const { voter } of signatures) {
    const own = weights.get(hexOf(voter))
    if (own === undefined) return null
    weight += own
  }
  weighed.set(signatures, { weights, weight })
  return weight
}

/** S3. Signatures have been verified by ingress. */
export function checkCertificate(certificate: Certificate, set: ValidatorSet): Failure | null {
  const weight = certificateWeight(certificate, set)
  if (weight === null) return fail('certificate-stranger', 'signed by someone outside the validator set of that height')
  return isQuorum(weight, set.total) ? null : fail('certificate-weight', `weight ${weight} of ${set.total} is no quorum`)
}

export const byVoter = (votes: Iterable<Vote>): Vote[] => [...votes].sort((a, b) => compareBytes(a.voter, b.voter))

const entryOf = memo(({ voter, signature }: Vote) => ({ voter, signature }))

/** @param votes of members, by ascending voter, a quorum of them */
export function certificateOf(kind: number, height: number, hash: Uint8Array, votes: readonly Vote[]): Certificate {
  return { kind, height, hash, signatures: votes.map(entryOf) }
}

/** The same of votes in any order. */
export function makeCertificate(kind: number, height: number, hash: Uint8Array, votes: ReadonlyMap<string, Vote>): Certificate {
  return certificateOf(kind, height, hash, byVoter(votes.values()))
}

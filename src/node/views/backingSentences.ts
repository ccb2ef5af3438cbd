/** Says in words who stands behind a valid proof. The page and the `verify` command show the same sentences. */
import type { ProofStatement } from '#shared/api'
import type { ProofReport } from '#core/proofs/checkProofFile'
import type { ProofBacking, WeakLink } from '#core/proofs/proofBacking'

const AUTHORITY = 'room’s authority (usually its server)'

function describeFinality({ height, finalisedBy }: ProofBacking): string {
  const { signers, validators, isAuthorityAlone } = finalisedBy
  const voters = validators === 1 ? 'the only validator' : `${signers} of ${validators} validators`
  const who = isAuthorityAlone ? `the ${AUTHORITY} alone` : voters
  return `The proof rests on block #${height}, which ${who} made final.`
}

function describeLink({ height, keys, validators }: WeakLink): string {
  const owners = validators === 1 ? 'the only validator' : `${keys} of ${validators} validators`
  return `the ${keys === 1 ? 'key' : 'keys'} of ${owners} could have forged the link to block #${height}`
}

function describeForgers({ fewestKeys, authority, weakestLink, finalisedBy }: ProofBacking): string {
  if (fewestKeys === null)
    return 'Anyone could have forged this proof, unless you know that its starting block is final.'
  if (authority === null && weakestLink !== null) return `At the proof’s weakest point, ${describeLink(weakestLink)}.`
  const byAuthority = finalisedBy.isAuthorityAlone
    ? 'One key, the authority’s, could have forged this proof.'
    : `One key could still have forged such a proof, because the ${AUTHORITY} can appoint any validators.`
  return weakestLink === null ? byAuthority : `${byAuthority} Even without it, ${describeLink(weakestLink)}.`
}

const TRANSACTION_LIMITS =
  'A forger could fake the names, and whether and in what order the transaction took effect, but not the sender’s signature, which is valid.'
const STATE_LIMITS = 'A forger could fake any block, balance or name, but not a sender’s signature on a transaction.'

export function describeBacking(backing: ProofBacking, { proved }: ProofReport): ProofStatement['trust'] {
  return {
    finality: describeFinality(backing),
    forgers: describeForgers(backing),
    limits: proved?.kind === 'transaction' ? TRANSACTION_LIMITS : STATE_LIMITS
  }
}

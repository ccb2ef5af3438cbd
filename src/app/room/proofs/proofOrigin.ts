/** Compares a proof's network with those that this page knows. Anyone can found one and prove anything in it. */
import type { ProofReport } from '#core/proofs/checkProofFile'

export function proofOrigin(
  { network, checkpoint }: Pick<ProofReport, 'network' | 'checkpoint'>,
  known: { own: string | null; server: string | null; isInTestnet: boolean }
) {
  const isOwn = network === known.own
  const isKnown = isOwn || network === known.server
  if (isOwn && known.isInTestnet) return 'testnet'
  if (!isKnown) return known.server ? 'other' : 'unknown'
  // A proof that starts from a checkpoint names its network, but does not prove it.
  if (checkpoint) return 'unproved'
  return isOwn ? 'own' : 'server'
}

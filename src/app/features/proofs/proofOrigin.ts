/** Compares a proof's network with those that this page knows. Anyone can found one and prove anything in it. */
import type { ProofReport } from '#core/proofs/checkProofFile'

export function proofOrigin(
  { network, checkpoint }: Pick<ProofReport, 'network' | 'checkpoint'>,
  known: { own: string | null; server: string | null; isInTestnet: boolean }
) {
  if (network === known.own && known.isInTestnet) return 'testnet'
  if (network !== known.own && network !== known.server) return known.server ? 'other' : 'unknown'
  return checkpoint ? 'unproved' : network === known.own ? 'own' : 'server'
}

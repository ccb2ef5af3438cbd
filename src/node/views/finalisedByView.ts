/** Reports who made a block final, as far as a full node has seen it. */
import type { BlockEntry } from '#core/chain/blockTree'
import { cachedHex } from '#core/encoding/bytes'
import { finalisedByCheckpoint, finalisedByVotes } from '#core/light/finalisedBy'
import type { FinalisedBy } from '#core/light/finalisedBy'
import type { NodeCore } from '../full/nodeCore.ts'
import { signingSet } from './blockVotes.ts'

/**
 * @param block a final block
 * @returns null if the node holds neither a checkpoint nor a certificate for this very block, as for
 *   the genesis, a fetched snapshot, or a block that became final with a descendant
 */
export function finalisedByView(core: NodeCore, block: BlockEntry): FinalisedBy | null {
  const parent = core.tree.get(block.parent) ?? null
  if (block.checkpointHeight !== undefined) {
    const replaced = parent?.state?.currentSet ?? block.state?.currentSet
    return replaced === undefined ? null : finalisedByCheckpoint(replaced)
  }
  const certificate = core.rounds.peek(block.height)?.finalisation ?? null
  if (certificate === null || cachedHex(certificate.hash) !== block.hash) return null
  const set = signingSet(core, certificate, parent)
  if (set === null) return null
  const signers = certificate.signatures.map(({ voter }) => cachedHex(voter))
  // A room without an authority names the zero key, which is in no set.
  return finalisedByVotes(set, signers, core.genesis.authority)
}

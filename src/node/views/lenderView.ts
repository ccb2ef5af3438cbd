/** Names the member whose ticket gave a block its rank (R22). The header alone tells, so light nodes use it too. */
import type { BlockView } from '#shared/views/chain'
import { toHex } from '#core/encoding/bytes'
import { lenderOf } from '#core/families/midnight/rules'
import type { ChainConfig, Header } from '#core/schema'

/** @param config the block's configuration if the node knows it, and otherwise the current one */
export function lenderView(
  config: ChainConfig,
  header: Header,
  nameOf: (publicKey: Uint8Array) => string
): Pick<BlockView, 'lender' | 'lenderName'> {
  const lender = lenderOf(config, header)
  // A block from before a change of family may have another family's claim, which is not as long as a key.
  if (lender?.length !== header.proposer.length) return {}
  return { lender: toHex(lender), lenderName: nameOf(lender) }
}

/**
 * Verifies blocks that a light node receives from a peer against a block hash that it already
 * trusts.
 */
import { equalBytes } from '#core/encoding/bytes'
import type { Block } from '#core/schema'
import { blockHash, transactionRoot } from '#core/crypto/signing'

/**
 * Returns true if the blocks form a chain that ends in the block `hash`, and each body matches its
 * header.
 */
export function blocksLeadTo(networkId: Uint8Array, hash: Uint8Array, blocks: readonly Block[]): boolean {
  let expected = hash
  return blocks.toReversed().every(({ header, transactions }) => {
    const links =
      equalBytes(blockHash(networkId, header), expected) && equalBytes(transactionRoot(transactions), header.txRoot)
    expected = header.parent
    return links
  })
}

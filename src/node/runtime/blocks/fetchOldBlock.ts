/**
 * Fetches a final block that this node has pruned or skipped by starting from a snapshot. The node
 * first obtains the block's hash from its own state or from a proof, then asks peers for the block.
 */
import { equalBytes, utf8 } from '#core/encoding/bytes'
import { MAX_RANGE_BLOCKS } from '#core/limits'
import type { Block, BlockRecord } from '#core/schema'
import { blockHash, transactionRoot } from '#core/crypto/signing'
import { messageBytes } from '#core/encoding/wire'
import { openProofOnOwnChain } from './proofQueries.ts'
import { blocksLeadTo } from '../../light/blockLinks.ts'
import type { NodeCore } from '../../full/nodeCore.ts'
import type { PeerQuestion } from '../../queries/peerQuestion.ts'
import type { FoundBlock } from '../../queries/findBlock.ts'

export type AskPeers = <T>(question: PeerQuestion<T>) => Promise<T | null>

/** @param askPeers asks peers in turn and returns the first useful answer, or null */
export async function fetchOldBlock(core: NodeCore, height: number, askPeers: AskPeers): Promise<FoundBlock | null> {
  const { final } = core.tree
  if (height >= final.height) return null
  const record = final.state!.blockRecord(height) ?? (await askPeers(blockRecordQuestion(core, height)))
  return record === null ? null : askPeers(blockQuestion(core, height, record.hash))
}

/** Fetches as many consecutive final blocks from the height on as one reply holds, or none. */
export async function fetchOldRun(core: NodeCore, from: number, askPeers: AskPeers): Promise<readonly Block[]> {
  const { final } = core.tree
  const blocks = await askPeers<readonly Block[]>({
    name: 'rangeRequest',
    request: messageBytes({ kind: 'rangeRequest', value: { from, count: MAX_RANGE_BLOCKS } }),
    use: answer =>
      answer.kind === 'rangeReply' && answer.value.blocks[0]?.header.height === from
        ? answer.value.blocks.slice(0, Math.max(0, final.height - from + 1))
        : null
  })
  if (blocks === null || blocks.length === 0) return []
  const height = from + blocks.length - 1
  const last =
    height === final.height
      ? { hash: final.hashBytes }
      : (final.state!.blockRecord(height) ?? (await askPeers(blockRecordQuestion(core, height))))
  return last !== null && blocksLeadTo(core.networkId, last.hash, blocks) ? blocks : []
}

function blockRecordQuestion(core: NodeCore, height: number): PeerQuestion<BlockRecord> {
  return {
    name: 'proofRequest',
    request: messageBytes({ kind: 'proofRequest', value: { subject: utf8(`block/${height}`) } }),
    use(answer) {
      const proof = answer.kind === 'proofReply' ? answer.value.proof[0] : undefined
      return proof === undefined
        ? null
        : ((openProofOnOwnChain(core, { kind: 'block', height }, proof)?.value as BlockRecord | undefined) ?? null)
    }
  }
}

function blockQuestion(core: NodeCore, height: number, hash: Uint8Array): PeerQuestion<FoundBlock> {
  return {
    name: 'rangeRequest',
    // Request a full range, because a range reply must end at a certificate, which may be several
    // blocks later.
    request: messageBytes({ kind: 'rangeRequest', value: { from: height, count: MAX_RANGE_BLOCKS } }),
    use(answer) {
      const block = answer.kind === 'rangeReply' ? answer.value.blocks[0] : undefined
      if (block === undefined || !equalBytes(blockHash(core.networkId, block.header), hash)) return null
      return equalBytes(transactionRoot(block.transactions), block.header.txRoot)
        ? { block, parent: null, notarisation: null, finalisation: null }
        : null
    }
  }
}

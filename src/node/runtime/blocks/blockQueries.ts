/** Answers user queries about a block from the block tree, the store or a peer. */
import { toHex } from '#core/encoding/bytes'
import { decode, encode } from '#core/encoding/codec'
import { verifyZip215 } from '#core/crypto/ed25519'
import { fail } from '#core/result'
import { BlockWitness } from '#core/proofs/blockWitnessSchema'
import { Block } from '#core/schema'
import type { BlockAudit, BlockCheck } from '#shared/chain/audit'
import type { CertificateCheck } from '#shared/chain/blockVotes'
import type { ApiResult } from '#shared/apiResult'
import type { BlockDetail } from '#shared/views/chain'
import { witnessOf } from '../../queries/witnessService.ts'
import type { NodeCore } from '../../full/nodeCore.ts'
import type { PeerQuestion } from '../../queries/peerQuestion.ts'
import { finalBlockAt } from '../network/serveRange.ts'
import type { NodeStore } from '../../ports.ts'
import { blockAudit } from '../../views/auditView.ts'
import { blockDetail } from '../../views/blockDetail.ts'
import { blockCheck, checkLocalWitness, witnessRequest } from '../../views/blockCheckView.ts'
import { checkFinalisation } from '../../views/blockVotes.ts'
import { apiFailure } from '../../intents/rejectionMessages.ts'
import { blockHash } from '#core/crypto/signing'
import type { FinalBlock } from '../../base/messages.ts'
import { hashesWithPrefix, toBlockId } from '../../queries/blockId.ts'
import { storedCheckpointHeight } from './storedCheckpoint.ts'
import {
  badBlockId,
  findInTree,
  fromStore,
  prunedBlock,
  prunedParent,
  missingBodyQuestion,
  ambiguousBlockId,
  unknownBlock
} from '../../queries/findBlock.ts'
import type { StoredBlockData, FoundBlock } from '../../queries/findBlock.ts'
import { fetchOldBlock } from './fetchOldBlock.ts'

export class BlockQueries {
  readonly core: NodeCore
  readonly store: NodeStore
  readonly askPeers: <T>(question: PeerQuestion<T> | null) => Promise<T | null>
  /**
   * The last block whose body was fetched from a peer. The UI queries the displayed block again at
   * every new head, and this cache avoids asking peers each time.
   */
  #lastFetchedBody: { hash: string; found: FoundBlock } | null = null
  /**
   * The last pruned final block fetched from a peer, cached because the UI queries it repeatedly.
   */
  #lastFetchedOld: { height: number; found: FoundBlock } | null = null

  /** @param askPeers asks peers in turn and returns the first useful answer, or null */
  constructor(core: NodeCore, store: NodeStore, askPeers: <T>(question: PeerQuestion<T> | null) => Promise<T | null>) {
    this.core = core
    this.store = store
    this.askPeers = askPeers
  }

  async block(heightOrHash: number | string): Promise<ApiResult<BlockDetail>> {
    const found = await this.#find(heightOrHash)
    if (!found.ok) return found
    const detail = blockDetail(this.core, found.value)
    const isOnlyStored = detail.height > 0 && this.core.tree.get(detail.hash) === undefined
    const checkpointHeight = isOnlyStored ? await storedCheckpointHeight(this.store, detail.height) : undefined
    return { ok: true, value: checkpointHeight === undefined ? detail : { ...detail, checkpointHeight } }
  }

  /** Returns a block from the store, without asking peers. */
  async stored(hash: string): Promise<Block | null> {
    const stored = await this.store.block(hash)
    const block = stored === null ? null : decode(Block, stored.bytes)
    return block?.ok === true ? block.value : null
  }

  async audit(heightOrHash: number | string): Promise<ApiResult<BlockAudit>> {
    const found = await this.#find(heightOrHash)
    return found.ok ? blockAudit(this.core, found.value) : found
  }

  async checkCertificate(heightOrHash: number | string): Promise<ApiResult<CertificateCheck>> {
    const found = await this.#find(heightOrHash)
    return found.ok ? checkFinalisation(this.core, found.value) : found
  }

  /** Verifies a block as a light node would. Returns the result and the encoded `BlockWitness`. */
  witness(heightOrHash: number | string): ApiResult<{ check: BlockCheck; bytes: Uint8Array }> {
    const request = witnessRequest(heightOrHash)
    if (request === null) return badBlockId
    const found = witnessOf(this.core, request)
    const { height } = request
    // The block is old and final, so its witness (the state that the block reads) cannot be built.
    // Even an archive node no longer has that state.
    const isOld = height > 0 && height <= this.core.tree.final.height && this.core.tree.at(height).length === 0
    if (!found.ok) return apiFailure(isOld ? fail('state-gone') : found)
    const checked = checkLocalWitness(this.core.rules, request, found.value, verifyZip215)
    return checked.ok
      ? { ok: true, value: { check: blockCheck(checked.value), bytes: encode(BlockWitness, found.value) } }
      : apiFailure(checked)
  }

  /**
   * Fetches from peers a final block that this node does not store.
   * @returns null if no peer supplies it
   */
  fetchOld(height: number): Promise<FoundBlock | null> {
    return fetchOldBlock(this.core, height, this.askPeers)
  }

  /** Returns the final block at a height from the store or from a peer, or null if neither has it. */
  async finalAt(height: number): Promise<FinalBlock | null> {
    const stored = await finalBlockAt(this.store, height).catch(() => null)
    const block = stored ?? (await this.fetchOld(height).catch(() => null))?.block
    if (block === undefined) return null
    return { height, hash: toHex(blockHash(this.core.networkId, block.header)), transactions: block.transactions }
  }

  async #find(heightOrHash: number | string): Promise<ApiResult<FoundBlock>> {
    const { core } = this
    const parsed = toBlockId(heightOrHash)
    const prefixMatches = parsed === null ? hashesWithPrefix(core, heightOrHash) : []
    if (prefixMatches.length > 1) return ambiguousBlockId(prefixMatches.length)
    const id = parsed ?? prefixMatches[0]
    if (id === undefined) return badBlockId
    // Use the cached block only while its header is in the tree, because views treat a block that
    // is not in the tree as final.
    const fetched =
      typeof id === 'string' && core.tree.get(id) !== undefined && this.#lastFetchedBody?.hash === id
        ? this.#lastFetchedBody.found
        : null
    const inMemory = findInTree(core, id) ?? fetched
    if (inMemory !== null) return { ok: true, value: await this.#withParent(inMemory) }
    const stored = await this.#read(id)
    if (stored !== null) return { ok: true, value: fromStore(core, stored) }
    if (typeof id === 'number') return this.#findOld(id)
    // If the hash is the parent of the last old block fetched from a peer, look it up by height.
    // This lets the user follow parent links through pruned blocks.
    const child = this.#lastFetchedOld?.found.block.header
    if (child !== undefined && toHex(child.parent) === id) return this.#findOld(child.height - 1)
    const found = await this.askPeers(missingBodyQuestion(core, id))
    if (found === null) return unknownBlock(heightOrHash)
    this.#lastFetchedBody = { hash: id, found }
    return { ok: true, value: found }
  }

  /** The parent of the oldest block in the tree is only in the store. */
  async #withParent(found: FoundBlock): Promise<FoundBlock> {
    const { header } = found.block
    const hash = toHex(header.parent)
    if (this.core.tree.get(hash) !== undefined) return found
    return { ...found, parent: prunedParent(this.core, header, await this.store.block(hash)) }
  }

  async #findOld(height: number): Promise<ApiResult<FoundBlock>> {
    const { core } = this
    const found = this.#lastFetchedOld?.height === height ? this.#lastFetchedOld.found : await this.fetchOld(height)
    if (found === null) return height <= core.tree.final.height ? prunedBlock(height) : unknownBlock(height)
    this.#lastFetchedOld = { height, found }
    return { ok: true, value: found }
  }

  async #read(id: number | string): Promise<StoredBlockData | null> {
    const { store } = this
    const block = await (typeof id === 'string' ? this.stored(id) : finalBlockAt(store, id))
    if (block === null) return null
    const { height, parent } = block.header
    const notarisation = await store.certificate('notarise', height)
    const finalisation = await store.certificate('finalise', height)
    return { block, parent: await store.block(toHex(parent)), notarisation, finalisation }
  }
}

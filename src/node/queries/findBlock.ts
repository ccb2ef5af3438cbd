/**
 * Helpers that find a block so that the UI can display it. They search the in-memory block tree and
 * stored data, or ask peers.
 */
import { equalBytes, toHex } from '#core/encoding/bytes'
import { genesisHeader, rootEntry } from '#core/chain/blockTree'
import type { BlockEntry } from '#core/chain/blockTree'
import { decode } from '#core/encoding/codec'
import { Block, Certificate } from '#core/schema'
import type { Header } from '#core/schema'
import { blockHash, transactionRoot } from '#core/crypto/signing'
import type { WorldState } from '#core/state/worldState'
import { messageBytes } from '#core/encoding/wire'
import type { ApiFailure } from '#shared/apiResult'
import type { NodeCore } from '../full/nodeCore.ts'
import type { StoredBlock, StoredCertificate } from '../ports.ts'
import type { PeerQuestion } from './peerQuestion.ts'

export const badBlockId: ApiFailure = {
  ok: false,
  code: 'bad-block-id',
  message:
    'Identify a block by its height or its hash of 64 hex digits. For a recent block, the first digits of the hash are enough.'
}

export const ambiguousBlockId = (count: number): ApiFailure => ({
  ok: false,
  code: 'bad-block-id',
  message: `${count} block hashes start with these digits. Enter more digits.`
})

export function unknownBlock(heightOrHash: number | string): ApiFailure {
  const name = String(heightOrHash).slice(0, 64)
  return {
    ok: false,
    code: 'unknown-block',
    message: `Block ${name} was not found. It may not exist yet, or it may belong to another network.${typeof heightOrHash === 'string' ? ' To find an old block, use its height.' : ''}`
  }
}

/** The failure for a final block that neither this node nor its peers could supply. */
export const prunedBlock = (height: number): ApiFailure => ({
  ok: false,
  code: 'unknown-block',
  message: `Block ${height} is older than the blocks this node stores, and no peer has supplied it. Only a node that has archived the room since that block has it. The room’s server does so by default.`
})

/** A block and its certificates. */
export interface FoundBlock {
  block: Block
  /** The parent block, if it has left the tree and its state is still cached. */
  parent: BlockEntry | null
  notarisation: Certificate | null
  /**
   * The finalisation certificate of this block or of its nearest descendant that has one.
   * Finalising a block also finalises its ancestors.
   */
  finalisation: Certificate | null
}

/**
 * Finds a block in the tree by hash or height. A height selects the final block at that height. If
 * that height is not final yet, it selects the block on the head's branch.
 */
export function findInTree(core: NodeCore, heightOrHash: number | string): FoundBlock | null {
  const entry = typeof heightOrHash === 'string' ? core.tree.get(heightOrHash) : onBranch(core, heightOrHash)
  if (entry === undefined || entry.transactions === null) return null
  const record = core.rounds.peek(entry.height)
  return {
    block: { header: entry.header, signature: entry.signature, transactions: entry.transactions },
    parent: null,
    notarisation: record?.notarisations.get(entry.hash) ?? null,
    finalisation: nearestFinalisation(core, entry)
  }
}

/**
 * Returns the state after the block at this height on the head's branch, or null if it is not in
 * memory.
 */
export const stateAt = (core: NodeCore, height: number): WorldState | null => onBranch(core, height)?.state ?? null

/** Returns the hashes of the final chain, as far back as the tree holds it. */
export function finalChain(core: NodeCore): Set<string> {
  const hashes = new Set<string>()
  for (let entry: BlockEntry | undefined = core.tree.final; entry !== undefined; entry = core.tree.get(entry.parent))
    hashes.add(entry.hash)
  return hashes
}

function onBranch(core: NodeCore, height: number): BlockEntry | undefined {
  let entry: BlockEntry | undefined = height <= core.tree.final.height ? core.tree.final : core.head()
  while (entry !== undefined && entry.height > height) entry = core.tree.get(entry.parent)
  return entry?.height === height ? entry : undefined
}

function nearestFinalisation(core: NodeCore, entry: BlockEntry): Certificate | null {
  for (let height = entry.height; height <= core.tree.final.height; height++) {
    const certificate = core.rounds.peek(height)?.finalisation ?? null
    const final = certificate === null ? undefined : core.tree.get(toHex(certificate.hash))
    if (certificate !== null && final !== undefined && core.tree.isAncestor(entry, final)) return certificate
  }
  return null
}

/**
 * Builds a request to peers for a block's body. This node may never have received the body of a
 * block that lost its round.
 * @returns null if the header is unknown too
 */
export function missingBodyQuestion(core: NodeCore, hash: string): PeerQuestion<FoundBlock> | null {
  const entry = core.tree.get(hash)
  if (entry === undefined) return null
  return {
    name: 'bodiesRequest',
    request: messageBytes({ kind: 'bodiesRequest', value: { hashes: [entry.hashBytes] } }),
    use(answer) {
      const block = answer.kind === 'bodiesReply' ? answer.value.blocks[0] : undefined
      if (block === undefined || toHex(blockHash(core.networkId, block.header)) !== hash) return null
      if (!equalBytes(transactionRoot(block.transactions), block.header.txRoot)) return null
      return {
        block,
        parent: null,
        notarisation: core.rounds.peek(entry.height)?.notarisations.get(hash) ?? null,
        finalisation: null
      }
    }
  }
}

/**
 * A decoded block together with its parent and certificates, which are still in their stored
 * encoding.
 */
export interface StoredBlockData {
  block: Block
  parent: StoredBlock | null
  /** The certificates stored for this height, which may belong to a different block. */
  notarisation: StoredCertificate | null
  finalisation: StoredCertificate | null
}

export function fromStore(core: NodeCore, { block, parent, notarisation, finalisation }: StoredBlockData): FoundBlock {
  const hash = toHex(blockHash(core.networkId, block.header))
  const certificate = (stored: StoredCertificate | null): Certificate | null => {
    const decoded = stored?.hash === hash ? decode(Certificate, stored.bytes) : null
    return decoded?.ok ? decoded.value : null
  }
  return {
    block,
    parent: prunedParent(core, block.header, parent),
    notarisation: certificate(notarisation),
    finalisation: certificate(finalisation)
  }
}

/**
 * Builds a tree entry for a parent that has left the tree, or returns null if its state is no longer
 * cached.
 */
export function prunedParent(core: NodeCore, child: Header, stored: StoredBlock | null): BlockEntry | null {
  if (child.height === 1) return prunedGenesis(core, child)
  const parent = stored === null ? null : decode(Block, stored.bytes)
  if (!parent?.ok) return null
  const { header, signature, transactions } = parent.value
  const state = core.tree.states.get(header.stateRoot)
  return state && rootEntry(blockHash(core.networkId, header), header, state, signature, transactions)
}

/** The store holds no genesis block, but the state after block 1 records its state root. */
function prunedGenesis({ genesis, networkId, tree }: NodeCore, first: Header): BlockEntry | null {
  const record = tree.states.get(first.stateRoot)?.blockRecord(0) ?? null
  const state = record && tree.states.get(record.stateRoot)
  return state && rootEntry(networkId, genesisHeader(genesis.time, state), state)
}

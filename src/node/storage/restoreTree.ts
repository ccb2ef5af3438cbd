/**
 * Rebuilds the block tree from stored data. The snapshot or the genesis becomes the root, and the
 * stored blocks are added and executed up to the final one.
 */
import { toHex } from '#core/encoding/bytes'
import { alwaysWanted, BlockTree, genesisHeader, hashBytesOf, rootEntry } from '#core/chain/blockTree'
import type { BlockEntry } from '#core/chain/blockTree'
import type { ChainRules } from '#core/chain/execute'
import { decode } from '#core/encoding/codec'
import { genesisState } from '#core/chain/genesis'
import { needsNewerRules, newerStateFailure } from '#core/chain/newerRules'
import { Block } from '#core/schema'
import { blockHash } from '#core/crypto/signing'
import { joinState } from '#core/state/chunks'
import { StateIndex } from '#core/state/worldState'
import type { Stored } from '../ports.ts'

/** Thrown when the stored chain is inconsistent. */
export class DamagedStoreError extends Error {}

/** Thrown when the stored chain is sound, but only a later release can continue it. */
export class NewerRulesError extends Error {}

/**
 * Decodes stored blocks and states. A caller that restores many stores with the same rows can pass
 * caching decoders instead.
 */
const DECODERS = { block: (bytes: Uint8Array) => decode(Block, bytes), state: joinState }

/** @throws DamagedStoreError or NewerRulesError if the stored chain cannot be replayed */
export function restoreTree(rules: ChainRules, stored: Stored | null, read = DECODERS): BlockTree {
  const blocks = (stored?.blocks ?? []).map(({ bytes }) => {
    const block = read.block(bytes)
    if (!block.ok) throw new DamagedStoreError(`a stored block is ${block.code}`)
    return block.value
  })
  const tree = new BlockTree(rules, rootOf(rules, stored, blocks, read.state))
  for (const { header, signature, transactions } of blocks.sort((a, b) => a.header.height - b.header.height)) {
    if (header.height > tree.final.height)
      tree.add(blockHash(rules.networkId, header), header, signature, transactions, header.timestamp, alwaysWanted)
  }
  if (stored !== null && stored.final.height > tree.final.height) {
    const entry = tree.get(stored.final.hash)
    if (entry === undefined || tree.stateOf(entry) === null) {
      if (entry !== undefined && tree.path(tree.final, entry).some(({ invalid }) => needsNewerRules(invalid)))
        throw new NewerRulesError('the room has switched to rules that this version of Quorumble does not support')
      throw new DamagedStoreError(`the stored final block ${stored.final.height} cannot be replayed`)
    }
    tree.finalise(entry)
  }
  return tree
}

function rootOf(
  rules: ChainRules,
  stored: Stored | null,
  blocks: readonly Block[],
  join: typeof joinState
): BlockEntry {
  const index = new StateIndex()
  const snapshot = stored?.snapshot
  if (snapshot == null) {
    const known = rules.executions?.get(toHex(rules.networkId))
    const state = known?.ok === true ? known.value : genesisState(rules.genesis, index)
    rules.executions?.made(toHex(rules.networkId), state)
    return rootEntry(rules.networkId, genesisHeader(rules.genesis.time, state), state)
  }
  const block = blocks.find(candidate => toHex(blockHash(rules.networkId, candidate.header)) === snapshot.hash)
  if (block === undefined)
    throw new DamagedStoreError(`the block of the snapshot at height ${snapshot.height} is missing`)
  const state = join(snapshot.manifest, block.header.stateRoot, snapshot.chunks, index)
  if (!state.ok)
    throw new DamagedStoreError(
      `the snapshot at height ${snapshot.height} cannot be read: ${state.code} ${state.detail}`
    )
  const newer = newerStateFailure(state.value)
  if (newer !== null) throw new NewerRulesError(newer.detail)
  return rootEntry(hashBytesOf(snapshot.hash), block.header, state.value, block.signature, block.transactions)
}

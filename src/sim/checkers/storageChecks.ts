/** Checks that snapshots and stores restore the same state as a replay from genesis (S8). */
import type { ChainRules } from '#core/chain/execute'
import { equalBytes } from '#core/encoding/bytes'
import { decode } from '#core/encoding/codec'
import { memo } from '#core/memo'
import { Block } from '#core/schema'
import { StateIndex } from '#core/state/worldState'
import type { WorldState } from '#core/state/worldState'
import type { CommitBatch, Stored } from '#node/ports'
import { restoreTree } from '#node/storage/restoreTree'
import { ExecutionMemo } from '../engine/executionMemo.ts'
import { memoiseJoinState } from './memoisedJoin.ts'
import type { ReferenceChain } from './referenceChain.ts'
import { Violation } from './violation.ts'

/** Read access to the data that a node has already stored. */
export interface StoreView {
  block(hash: string): { bytes: Uint8Array } | null
  chunk(root: string): Uint8Array | null
}

export class StorageChecks {
  readonly #rules: ChainRules
  readonly #chain: ReferenceChain
  /**
   * A separate execution cache for `checkStored`, so that a block held by many stores is replayed
   * only once.
   */
  readonly #replays = new ExecutionMemo(false)
  readonly #join = memoiseJoinState()
  readonly #bytesOf = memo((state: WorldState) => state.encode())

  constructor(rules: ChainRules, chain: ReferenceChain) {
    this.#rules = rules
    this.#chain = chain
  }

  /**
   * Checks that the chunks of a snapshot, whether created or downloaded, assemble to exactly the
   * state that a replay from genesis produces (S8).
   */
  checkSnapshot(node: number, { snapshot, chunks }: NonNullable<CommitBatch['snapshot']>, store: StoreView): void {
    const reference = this.#chain.at(snapshot.height)?.state
    if (reference == null) return
    const parts = new Map(chunks.map(({ root, bytes }) => [root, bytes]))
    for (const root of snapshot.chunkRoots)
      if (!parts.has(root)) parts.set(root, store.chunk(root) ?? new Uint8Array(0))
    const joined = this.#join(snapshot.manifest, reference.root, parts, new StateIndex())
    if (!joined.ok)
      throw new Violation(
        'S8',
        `node ${node}: the snapshot at height ${snapshot.height} is incomplete or corrupt: ${joined.code} ${joined.detail}`
      )
    if (!equalBytes(this.#bytesOf(joined.value), this.#bytesOf(reference)))
      throw new Violation(
        'S8',
        `node ${node}: the snapshot at height ${snapshot.height} differs from a replay from genesis`
      )
  }

  /**
   * Checks, at the end of a run, that restoring from a node's stored data gives the same block and
   * state as a replay from genesis (S8).
   */
  checkStored(node: number, stored: Stored | null): void {
    if (stored === null) return
    const { final } = restoreTree({ ...this.#rules, executions: this.#replays }, stored, {
      block: blockIn,
      state: this.#join
    })
    const reference = this.#chain.at(final.height)
    if (final.hash !== reference?.hash)
      throw new Violation(
        'S8',
        `node ${node}: restoring from its store gives a different block at height ${final.height}`
      )
    if (
      reference.state !== null &&
      (final.state === null || !equalBytes(this.#bytesOf(final.state), this.#bytesOf(reference.state)))
    )
      throw new Violation(
        'S8',
        `node ${node}: restoring from its store gives a different state at height ${final.height}`
      )
  }
}

const blockIn = memo((bytes: Uint8Array) => decode(Block, bytes))

/** Finds a block in the batch that is being written, or else in the node's store. */
export function blockOf(hash: string, batch: CommitBatch, store: StoreView): Block | null {
  const bytes = batch.blocks.find(block => block.hash === hash)?.bytes ?? store.block(hash)?.bytes ?? null
  const block = bytes === null ? null : blockIn(bytes)
  return block?.ok === true ? block.value : null
}

/**
 * The in-memory tree of blocks, from the oldest retained final block upwards. The tree executes
 * each block once, on demand, on top of its parent's state, and holds the result. It does not track
 * votes.
 */
import { equalBytes, fromHex, cachedHex } from '../encoding/bytes.ts'
import {
  RETAINED_FINAL_BLOCKS,
  MAX_PROPOSALS_PER_PROPOSER,
  MAX_PROPOSALS_PER_HEIGHT,
  MAX_EQUIVOCATING_BLOCKS
} from '../limits.ts'
import { assert, fail } from '../result.ts'
import type { Failure, Result } from '../result.ts'
import type { Header, Transaction } from '../schema.ts'
import type { WorldState } from '../state/worldState.ts'
import { executeBlock } from './execute.ts'
import type { ChainRules } from './execute.ts'
import { StateCache } from './stateCache.ts'

export interface BlockEntry {
  readonly hash: string
  readonly hashBytes: Uint8Array
  readonly header: Header
  readonly parent: string
  readonly height: number
  readonly signature: Uint8Array
  /** Null until the body has been received. */
  transactions: Transaction[] | null
  /** The state after this block, or null until the block has been executed. */
  state: WorldState | null
  /** The reason the block is invalid and must never be voted for, or null if none is known. */
  invalid: Failure | null
  readonly children: string[]
  /** The local time at which this node first saw the block. */
  readonly seenAt: number
  /**
   * The height of the recovery checkpoint that finalised this block, if no quorum did. For display
   * only.
   */
  checkpointHeight?: number
}

const NO_BLOCKS: readonly BlockEntry[] = []

/** Returns whether a block must be accepted regardless of the tree's capacity limits. */
export type Wanted = (height: number, hash: string) => boolean
export const alwaysWanted: Wanted = () => true
const neverWanted: Wanted = () => false

/**
 * Orders the blocks that could be evicted. Scores are compared lexicographically, and the block
 * with the highest score is evicted first. `share` is the number of competing blocks from the same
 * proposer.
 */
type EvictionScore = readonly [unexecuted: number, share: number, rank: number]

function isWorse(a: EvictionScore, b: EvictionScore): boolean {
  const at = a.findIndex((value, i) => value !== b[i])
  return at >= 0 && a[at]! > b[at]!
}

export class BlockTree {
  readonly rules: ChainRules
  readonly #blocks = new Map<string, BlockEntry>()
  readonly #byHeight = new Map<number, BlockEntry[]>()
  /** The blocks above the final block, in order of arrival. */
  readonly #unfinalised = new Set<BlockEntry>()
  /** The unfinalised blocks, indexed by height and then by proposer. */
  readonly #byProposer = new Map<number, Map<string, BlockEntry[]>>()
  /** The states of recently executed blocks, including blocks that have left the tree. */
  readonly states = new StateCache()
  /** The headers whose turn has been checked. A full height would otherwise check all of them for each new block. */
  readonly #inTurn = new WeakSet<Header>()
  #final: BlockEntry

  /** @param root The block to start from, with its state: genesis or the block of a snapshot. */
  constructor(rules: ChainRules, root: BlockEntry) {
    this.rules = rules
    assert(root.state !== null, 'the root block must have a state')
    this.#final = root
    this.states.put(root.state)
    this.#insert(root)
  }

  /** The newest final block. */
  get final(): BlockEntry {
    return this.#final
  }

  get(hash: string): BlockEntry | undefined {
    return this.#blocks.get(hash)
  }

  /**
   * Returns the blocks at a height in order of arrival. The tree appends new blocks to the returned
   * array, and switches to a new array when it removes a block. Copy the array if you need a stable
   * list.
   */
  at(height: number): readonly BlockEntry[] {
    return this.#byHeight.get(height) ?? NO_BLOCKS
  }

  /** Returns one proposer's blocks at an unfinalised height, in order of arrival. */
  proposedBy({ height, proposer }: Pick<Header, 'height' | 'proposer'>): readonly BlockEntry[] {
    return this.#byProposer.get(height)?.get(cachedHex(proposer)) ?? NO_BLOCKS
  }

  #setProposedBy({ height, proposer }: Header, entries: BlockEntry[]): void {
    const byProposer = this.#byProposer.get(height) ?? new Map<string, BlockEntry[]>()
    if (entries.length > 0) byProposer.set(cachedHex(proposer), entries)
    else byProposer.delete(cachedHex(proposer))
    if (byProposer.size > 0) this.#byProposer.set(height, byProposer)
    else this.#byProposer.delete(height)
  }

  all(): IterableIterator<BlockEntry> {
    return this.#blocks.values()
  }

  /** The greatest height of any block in the tree, on any branch. */
  get top(): number {
    return Math.max(...this.#byHeight.keys())
  }

  get size(): number {
    return this.#blocks.size
  }

  /**
   * Adds a block to the tree. The block's parent must be in the tree, and the block's signature
   * must already be verified.
   * @param isWanted Returns whether finality may need a block. Such a block is
   *   exempt from the per-proposer and per-height limits and is never evicted. The children of such
   *   a block, or of the final block, do not compete for capacity with blocks on other parents.
   * @returns The new or already existing entry, or the failure `unknown-parent`, `below-final`,
   *   `bad-height`, `height-full` or `equivocator`.
   */
  add(
    hashBytes: Uint8Array,
    header: Header,
    signature: Uint8Array,
    transactions: Transaction[] | null,
    now: number,
    isWanted: Wanted = neverWanted
  ): Result<BlockEntry> {
    const hash = cachedHex(hashBytes)
    const known = this.#blocks.get(hash)
    if (known !== undefined) {
      known.transactions ??= transactions
      return { ok: true, value: known }
    }
    const parent = this.#blocks.get(cachedHex(header.parent))
    if (header.height <= this.#final.height) return fail('below-final')
    if (parent === undefined) return fail('unknown-parent')
    if (parent.height + 1 !== header.height) return fail('bad-height')
    const isFirst = this.proposedBy(header).length === 0 && this.at(header.height).length < MAX_PROPOSALS_PER_HEIGHT
    if (!isFirst && !isWanted(header.height, hash)) {
      const siblings = this.at(header.height)
      const sameParent = siblings.filter(other => other.parent === parent.hash)
      const hasSameProposer = (other: BlockEntry): boolean => equalBytes(other.header.proposer, header.proposer)
      if (sameParent.filter(hasSameProposer).length >= MAX_EQUIVOCATING_BLOCKS)
        return fail('equivocator', 'this proposer already has two blocks on this parent, which prove equivocation')
      const isTrunk = (hash: string): boolean => hash === this.#final.hash || isWanted(header.height - 1, hash)
      const isOnTrunk = isTrunk(parent.hash)
      if (!isOnTrunk && siblings.filter(hasSameProposer).length >= MAX_PROPOSALS_PER_PROPOSER)
        return fail('height-full', 'this proposer has reached its limit of blocks at this height')
      const rivals = isOnTrunk
        ? sameParent
        : siblings.length < MAX_PROPOSALS_PER_HEIGHT
          ? []
          : siblings.filter(other => !isTrunk(other.parent))
      const holdsWanted = (other: BlockEntry): boolean =>
        isWanted(other.height, other.hash) || other.children.some(hash => holdsWanted(this.#blocks.get(hash)!))
      const evictable = (): BlockEntry[] => rivals.filter(other => !holdsWanted(other))
      if (rivals.length >= MAX_PROPOSALS_PER_HEIGHT && !this.#evictFor(evictable(), parent, header))
        return fail('height-full')
    }
    const entry: BlockEntry = {
      hash,
      hashBytes,
      header,
      parent: parent.hash,
      height: header.height,
      signature,
      transactions,
      state: null,
      invalid: parent.invalid === null ? null : fail('invalid-parent'),
      children: [],
      seenAt: now
    }
    parent.children.push(hash)
    this.#insert(entry)
    return { ok: true, value: entry }
  }

  /**
   * Evicts one block to make space for a new one, so that a flood cannot shut out the block that
   * should win. The order of eviction is:
   * 1. a block that is invalid or claims a rank that its proposer does not hold
   * 2. a block whose parent has not been executed
   * 3. a block from the proposer with the most blocks
   * 4. the block with the worst rank
   * An executed block is spared if it has children or if the new block's rank is not verified. An
   * evicted block is accepted again if a quorum votes for it.
   * @returns False if the new block is no better than any block that could be evicted.
   */
  #evictFor(rivals: readonly BlockEntry[], parent: BlockEntry, header: Header): boolean {
    const useless = rivals.find(
      entry => entry.state === null && (entry.invalid !== null || this.#isOutOfTurn(entry.parent, entry.header))
    )
    if (useless !== undefined) return this.#removeSubtree(useless)
    const hasTurn = parent.state !== null && !this.#isOutOfTurn(parent.hash, header)
    const blockCounts = new Map<string, number>()
    for (const entry of rivals)
      blockCounts.set(cachedHex(entry.header.proposer), (blockCounts.get(cachedHex(entry.header.proposer)) ?? 0) + 1)
    const score = (on: BlockEntry | undefined, { rank }: Header, share: number) =>
      [on?.state == null ? 1 : 0, share, rank] as const
    let worst: { entry: BlockEntry | null; score: EvictionScore } = {
      entry: null,
      score: score(parent, header, (blockCounts.get(cachedHex(header.proposer)) ?? 0) + 1)
    }
    for (const entry of rivals) {
      if (entry.state !== null && (entry.children.length > 0 || !hasTurn)) continue
      const entryScore = score(
        this.#blocks.get(entry.parent),
        entry.header,
        blockCounts.get(cachedHex(entry.header.proposer))!
      )
      if (isWorse(entryScore, worst.score)) worst = { entry, score: entryScore }
    }
    return worst.entry !== null && this.#removeSubtree(worst.entry)
  }

  /**
   * Removes a block and all its descendants. Callers ensure that no descendant has been executed.
   */
  #removeSubtree(entry: BlockEntry): true {
    for (const hash of [...entry.children]) this.#removeSubtree(this.#blocks.get(hash)!)
    this.#remove(entry)
    return true
  }

  #isOutOfTurn(parent: string, header: Header): boolean {
    const state = this.#blocks.get(parent)?.state ?? null
    if (state === null || this.#inTurn.has(header)) return false
    if (this.rules.familyOf(state).checkTurn(state, header) !== null) return true
    this.#inTurn.add(header)
    return false
  }

  #insert(entry: BlockEntry): void {
    this.#blocks.set(entry.hash, entry)
    const siblings = this.#byHeight.get(entry.height)
    if (siblings === undefined) this.#byHeight.set(entry.height, [entry])
    else siblings.push(entry)
    if (entry === this.#final) return
    this.#unfinalised.add(entry)
    const others = this.proposedBy(entry.header)
    this.#setProposedBy(entry.header, others.length === 0 ? [entry] : [...others, entry])
  }

  /**
   * Returns the state after a block, executing the block and any unexecuted ancestors first.
   * @returns Null if a required body is missing or the block is invalid (see `entry.invalid`).
   */
  stateOf(entry: BlockEntry): WorldState | null {
    if (entry.state !== null) return entry.state
    const path: BlockEntry[] = []
    for (
      let at: BlockEntry | undefined = entry;
      at !== undefined && at.state === null;
      at = this.#blocks.get(at.parent)
    )
      path.push(at)
    for (const step of path.reverse()) {
      const parent = this.#blocks.get(step.parent)
      if (parent === undefined) return null
      if (parent.invalid !== null) step.invalid ??= fail('invalid-parent')
      if (step.invalid !== null) continue
      if (parent.state === null || step.transactions === null) return null
      const result = this.#execute(step, parent, parent.state, step.transactions)
      if (!result.ok) step.invalid = result
      else this.states.put((step.state = result.value))
    }
    return entry.state
  }

  #execute(
    step: BlockEntry,
    parent: BlockEntry,
    state: WorldState,
    transactions: readonly Transaction[]
  ): Result<WorldState> {
    const { executions } = this.rules
    const known = executions?.get(step.hash)
    if (known !== undefined) return known
    const result = executeBlock(this.rules, state, parent.hashBytes, step.header, transactions)
    // Do not cache a failure that may only mean that the body does not belong to the header. The
    // same block may arrive again with the correct body.
    if (result.ok || (result.code !== 'bad-transaction-root' && result.code !== 'block-too-large'))
      executions?.set(step.hash, result)
    return result
  }

  /**
   * Stores the state that this node computed while it built its own block. The block then need not
   * be executed again.
   */
  adoptState(entry: BlockEntry, state: WorldState): void {
    assert(equalBytes(state.root, entry.header.stateRoot), 'an adopted state must match the state root in the header')
    entry.state ??= state
    this.states.put(state)
    this.rules.executions?.made(entry.hash, state)
  }

  isAncestor(ancestor: BlockEntry, of: BlockEntry): boolean {
    let at: BlockEntry | undefined = of
    while (at !== undefined && at.height > ancestor.height) at = this.#blocks.get(at.parent)
    return at === ancestor
  }

  /**
   * Returns the blocks after `from` up to and including `to`, or an empty array if `to` does not
   * descend from `from`.
   */
  path(from: BlockEntry, to: BlockEntry): BlockEntry[] {
    const path: BlockEntry[] = []
    let at: BlockEntry | undefined = to
    while (at !== undefined && at.height > from.height) {
      path.push(at)
      at = this.#blocks.get(at.parent)
    }
    return at === from ? path.reverse() : []
  }

  /**
   * Makes `to` and its ancestors final. `to` must descend from the current final block, because the
   * final chain only grows (S2). Removes higher blocks that do not descend from `to`, and final
   * blocks that are more than `RETAINED_FINAL_BLOCKS` below it.
   * @returns The newly final blocks in ascending order, and the stale blocks, which are on branches
   *   that lost.
   */
  finalise(to: BlockEntry): { finals: BlockEntry[]; stale: BlockEntry[] } {
    const finals = this.path(this.#final, to)
    assert(finals.length > 0, 'finality moves forward along one branch')
    this.#final = to
    const stale = [...this.#unfinalised].filter(entry =>
      entry.height > to.height ? !this.isAncestor(to, entry) : entry !== finals.at(entry.height - to.height - 1)
    )
    for (const entry of this.#unfinalised) if (entry.height <= to.height) this.#unfinalised.delete(entry)
    for (const { height } of finals) this.#byProposer.delete(height)
    // Stale blocks at final heights stay in the tree for display. Stale blocks above the final
    // block are removed, because they can never be built on.
    for (const entry of stale) if (entry.height > to.height) this.#remove(entry)
    this.#pruneBelow(to.height - RETAINED_FINAL_BLOCKS)
    return { finals, stale }
  }

  /**
   * Replaces the whole tree with the block of a downloaded snapshot (S2). The new root is final and
   * must be higher than the current final block.
   * @returns The unfinalised blocks that were dropped, excluding the new root itself.
   */
  reroot(root: BlockEntry): BlockEntry[] {
    assert(
      root.state !== null && root.height > this.#final.height,
      'a new root must have a state and be above the final block'
    )
    const dropped = [...this.#unfinalised].filter(({ hash }) => hash !== root.hash)
    this.#unfinalised.clear()
    this.#blocks.clear()
    this.#byHeight.clear()
    this.#byProposer.clear()
    this.#final = root
    this.#insert(root)
    return dropped
  }

  /**
   * Removes all blocks below a height, which bounds how many old blocks and states stay in memory.
   */
  #pruneBelow(height: number): void {
    for (const [at, entries] of this.#byHeight) {
      if (at >= height) continue
      for (const { hash } of entries) this.#blocks.delete(hash)
      this.#byHeight.delete(at)
    }
  }

  #remove(entry: BlockEntry): void {
    this.#blocks.delete(entry.hash)
    this.#unfinalised.delete(entry)
    this.#setProposedBy(
      entry.header,
      this.proposedBy(entry.header).filter(other => other !== entry)
    )
    const siblings = this.at(entry.height).filter(other => other !== entry)
    if (siblings.length === 0) this.#byHeight.delete(entry.height)
    else this.#byHeight.set(entry.height, siblings)
    const parent = this.#blocks.get(entry.parent)
    if (parent !== undefined) parent.children.splice(parent.children.indexOf(entry.hash) >>> 0, 1)
  }
}

/** Creates the root entry of a block tree. The entry holds its own state and needs no parent. */
export function rootEntry(
  hashBytes: Uint8Array,
  header: Header,
  state: WorldState,
  signature: Uint8Array = new Uint8Array(64),
  transactions: Transaction[] = []
): BlockEntry {
  return {
    hash: cachedHex(hashBytes),
    hashBytes,
    header,
    parent: cachedHex(header.parent),
    height: header.height,
    signature,
    transactions,
    state,
    invalid: null,
    children: [],
    seenAt: header.timestamp
  }
}

/**
 * Creates a placeholder header for genesis, so that block 1 has a parent like every other block.
 * The network id serves as its hash.
 */
export function genesisHeader(time: number, state: WorldState): Header {
  const zero = new Uint8Array(32)
  return {
    height: 0,
    parent: zero,
    timestamp: time,
    proposer: zero,
    rank: 0,
    txRoot: zero,
    stateRoot: state.root,
    vrf: new Uint8Array(80),
    seed: state.chain.seed,
    claim: new Uint8Array(0)
  }
}

export function hashBytesOf(hash: string): Uint8Array {
  const bytes = fromHex(hash)
  assert(bytes?.length === 32, 'a block hash must be 32 bytes of hex')
  return bytes
}

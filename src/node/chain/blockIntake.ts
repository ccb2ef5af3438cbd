/**
 * Adds verified blocks from announcements and replies to the block tree, and holds orphans until
 * their parent arrives.
 */
import { equalBytes, cachedHex } from '#core/encoding/bytes'
import type { BlockEntry, Wanted } from '#core/chain/blockTree'
import { HEIGHT_WINDOW, MAX_ORPHANS, MAX_PARENTS_PER_PROPOSER } from '#core/limits'
import { fail } from '#core/result'
import type { Failure } from '#core/result'
import type { Announce, Block } from '#core/schema'
import { blockHash, transactionRoot } from '#core/crypto/signing'
import { isAuthority } from '#core/transactions/rule'
import type { RecoveryCheckpoints } from './recoveryCheckpoints.ts'
import type { NodeContext } from '../base/nodeContext.ts'
import type { PeerId } from '../ports.ts'

interface Orphan {
  announce: Announce
  hash: Uint8Array
  /** The parent's hash in hex. */
  parent: string
  /** The peer that supplied it on request. Unlike one that forwards gossip, that peer has the parent. */
  supplier?: PeerId
}

/** Limits the total number of orphans, and the number of distinct missing parents per proposer. */
export interface OrphanLimits {
  readonly blocks: number
  readonly parentsPerProposer: number
}

export class BlockIntake {
  readonly context: NodeContext
  readonly checkpoints: RecoveryCheckpoints
  readonly limits: OrphanLimits
  readonly #orphans = new Map<string, Orphan>()
  /** Blocks that were announced without a body, and the peer that announced each. */
  readonly #bodiless = new Map<string, { height: number; from: PeerId }>()

  constructor(
    context: NodeContext,
    checkpoints: RecoveryCheckpoints,
    limits: OrphanLimits = { blocks: MAX_ORPHANS, parentsPerProposer: MAX_PARENTS_PER_PROPOSER }
  ) {
    this.context = context
    this.checkpoints = checkpoints
    this.limits = limits
  }

  get orphanCount(): number {
    return this.#orphans.size
  }

  /**
   * Adds an announced block to the tree.
   * @returns null on success, or the reason for failure; `orphan` means that the block is held
   *   until its parent arrives
   */
  takeAnnounce(
    announce: Announce,
    from: PeerId,
    now: number,
    isWanted: Wanted = this.context.rounds.isWanted
  ): Failure | null {
    const { networkId, tree, rounds } = this.context
    const { header } = announce
    for (const certificate of announce.parentCertificate) rounds.addCertificate(certificate)
    if (header.height <= tree.final.height) return fail('below-final')
    if (header.height > tree.final.height + HEIGHT_WINDOW) return fail('above-window')
    const hash = blockHash(networkId, header)
    const body = announce.body[0]
    const known = tree.get(cachedHex(hash))
    if (known !== undefined && (known.transactions !== null || body === undefined)) return fail('duplicate')
    if (body !== undefined && !equalBytes(transactionRoot(body), header.txRoot)) return fail('bad-transaction-root')
    const isAuthoritys = isAuthority(this.context.genesis, header.proposer)
    const isNeeded: Wanted = (height, key) =>
      isWanted(height, key) || (isAuthoritys && key === cachedHex(hash)) || this.#checkpointBranches().has(key)
    const added = tree.add(hash, header, announce.signature, body ?? null, now, isNeeded)
    if (!added.ok) {
      if (added.code !== 'unknown-parent') return added
      return this.#keepOrphan({ announce, hash, parent: cachedHex(header.parent) })
    }
    if (known === undefined) this.onAdded(added.value, from, now)
    if (body === undefined) this.#noteBodiless(cachedHex(hash), { height: header.height, from })
    else this.#bodiless.delete(cachedHex(hash))
    if (body === undefined) this.context.upkeepAt = 0
    else rounds.markDirty()
    this.checkpoints.takeFromBlock(added.value, now)
    return null
  }

  /**
   * Adds the blocks from a peer's reply to the tree.
   * @param isWanted overrides the tree's own test of which blocks to accept. The caller passes it
   *   when a certificate proves all these blocks.
   */
  takeBlocks(blocks: readonly Block[], from: PeerId, now: number, isWanted?: Wanted): void {
    for (const { header, signature, transactions } of blocks) {
      this.takeAnnounce({ header, signature, parentCertificate: [], body: [transactions] }, from, now, isWanted)
      const orphan =
        this.#orphans.size === 0 ? undefined : this.#orphans.get(cachedHex(blockHash(this.context.networkId, header)))
      if (orphan !== undefined) orphan.supplier = from
    }
  }

  /**
   * Notifies the consensus rules of a block that is new in the tree, and adds the orphans that were
   * waiting for it.
   */
  onAdded(entry: BlockEntry, from: PeerId, now: number): void {
    this.context.rounds.noteBlock(entry)
    // Record that the proposer was online at the block's timestamp. A block received during
    // catch-up does not show that its proposer is online now.
    this.context.noteAlive(cachedHex(entry.header.proposer), entry.header.timestamp)
    for (const [key, orphan] of this.#orphans) {
      if (orphan.parent !== entry.hash) continue
      this.#orphans.delete(key)
      this.takeAnnounce(orphan.announce, from, now)
    }
  }

  #keepOrphan(orphan: Orphan): Failure {
    const key = cachedHex(orphan.hash)
    if (this.#orphans.has(key)) return fail('duplicate')
    const needed = this.#checkpointBranches()
    if (!this.#mayWait(orphan) && !needed.has(key)) return fail('too-many-orphans')
    if (this.#orphans.size >= this.limits.blocks) {
      const oldest = [...this.#orphans.keys()].find(other => !needed.has(other))
      if (oldest === undefined) return fail('too-many-orphans')
      this.#orphans.delete(oldest)
    }
    this.#orphans.set(key, orphan)
    return fail('orphan')
  }

  /**
   * Returns a peer that should have a missing block: the one that announced it without its body, or
   * the one that supplied its child.
   */
  sourceOf(hash: string): PeerId | null {
    const announcer = this.#bodiless.get(hash)?.from
    if (announcer !== undefined) return announcer
    for (const { parent, supplier } of this.#orphans.values())
      if (parent === hash && supplier !== undefined) return supplier
    return null
  }

  /**
   * Whether this orphan (a block with an unknown parent) is within the limit on missing parents for
   * its proposer. A chain of orphans has only one missing parent, so a proposer with many missing
   * parents has probably fabricated them.
   */
  #mayWait({ announce, parent }: Orphan): boolean {
    if (this.#orphans.has(parent)) return true
    const { proposer } = announce.header
    const parents = new Set<string>()
    for (const other of this.#orphans.values())
      if (equalBytes(other.announce.header.proposer, proposer) && !this.#orphans.has(other.parent))
        parents.add(other.parent)
    return parents.has(parent) || parents.size < this.limits.parentsPerProposer
  }

  /**
   * Returns the blocks that pending recovery checkpoints still need, down to the next missing one. No
   * certificate proves those branches, so the node fetches them block by block, and no limit may drop one.
   */
  #checkpointBranches(): Set<string> {
    const hashes = new Set(this.checkpoints.missingBlocks())
    // A set's iterator also visits what is added meanwhile.
    for (const hash of hashes) {
      const orphan = this.#orphans.get(hash)
      if (orphan !== undefined) hashes.add(orphan.parent)
    }
    return hashes
  }

  /** Returns the hashes of the blocks that the node must fetch next for its pending checkpoints. */
  missingForCheckpoints(): string[] {
    return [...this.#checkpointBranches()].filter(hash => !this.#orphans.has(hash))
  }

  #noteBodiless(key: string, block: { height: number; from: PeerId }): void {
    const { tree } = this.context
    this.#bodiless.set(key, block)
    // A flood of blocks can evict other blocks from the tree. Remove the evicted blocks from
    // `#bodiless` once that map has grown to twice the size of the tree.
    if (this.#bodiless.size <= 2 * tree.size) return
    for (const known of this.#bodiless.keys()) if (tree.get(known) === undefined) this.#bodiless.delete(known)
  }

  forgetUpTo(height: number): void {
    for (const [key, block] of this.#bodiless) if (block.height <= height) this.#bodiless.delete(key)
    for (const [key, { announce }] of this.#orphans) if (announce.header.height <= height) this.#orphans.delete(key)
  }

  /** Returns the hashes of the parents that orphans are waiting for and that have not arrived. */
  missingParents(): string[] {
    const missing: string[] = []
    for (const { parent } of this.#orphans.values())
      if (!this.#orphans.has(parent) && this.context.tree.get(parent) === undefined) missing.push(parent)
    return missing
  }
}

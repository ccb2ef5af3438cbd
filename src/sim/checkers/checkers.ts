/**
 * Checks the safety invariants independently of the nodes under test. The checkers observe what
 * honest nodes finalise, sign and store, compute their own reference chain from genesis, and never
 * trust a node's report about itself. A violation is thrown as an exception and ends the run.
 *
 * This file follows each node's final chain and checks that the chains agree (S1, S2). It passes
 * everything else to the `*Checks.ts` files beside it.
 */
import type { ChainRules } from '#core/chain/execute'
import type { VoteRow } from '#core/consensus/voteGuard'
import { blockHash } from '#core/crypto/signing'
import { equalBytes, fromHex, cachedHex, toHex } from '#core/encoding/bytes'
import { decode } from '#core/encoding/codec'
import type { MessageOf } from '#core/encoding/wire'
import { CheckpointPayload, Transaction } from '#core/schema'
import type { Block } from '#core/schema'
import { featuresOf } from '#core/state/version'
import type { ValidatorSet, WorldState } from '#core/state/worldState'
import { isAuthority } from '#core/transactions/rule'
import type { GossipName } from '#node/base/messages'
import type { NodeCore } from '#node/full/nodeCore'
import { pendingCheckpoint } from '#node/ports'
import type { CommitBatch, Stored } from '#node/ports'
import { BackingChecks } from './backingChecks.ts'
import { BlockChecks } from './blockChecks.ts'
import { CertificateChecks } from './certificateChecks.ts'
import type { CheckerOptions } from './checkerOptions.ts'
import { CommitteeChecks } from './committeeChecks.ts'
import { checkLimits } from './limitChecks.ts'
import { ReferenceChain } from './referenceChain.ts'
import { ReferenceValidators } from './referenceValidators.ts'
import { ReportedFinals } from './reportedFinals.ts'
import { SigningChecks } from './signingChecks.ts'
import { SigningHistory } from './signingHistory.ts'
import { StorageChecks, blockOf } from './storageChecks.ts'
import type { StoreView } from './storageChecks.ts'
import { Violation } from './violation.ts'

export class Checkers {
  readonly onFinal: (height: number, transactions: readonly Transaction[]) => void
  readonly options: CheckerOptions
  readonly committee: CommitteeChecks
  readonly backing: BackingChecks
  readonly #rules: ChainRules
  readonly #chain: ReferenceChain
  readonly #validators: ReferenceValidators
  readonly #reported: ReportedFinals
  readonly #signingRecords = new SigningHistory()
  readonly #blocks: BlockChecks
  readonly #signing: SigningChecks
  readonly #certificates: CertificateChecks
  readonly #storage: StorageChecks
  /** Maps a hex public key to its node index. */
  readonly #nodes: ReadonlyMap<string, number>
  /** For each node, the hash of the final block at which its proposer ranking was last checked. */
  readonly #rankingCheckedAt = new Array<string>()
  /** The final height that each node has stored. */
  readonly #finalHeights = new Map<number, number>()
  /**
   * Block hashes, by height, that a node adopted through a snapshot before any honest node had
   * finalised them.
   */
  readonly #expectedHashes = new Map<number, string>()
  /** Whether the operator has asked for a forced restart, or has enabled automatic ones. */
  #mayForceRestart = false

  /**
   * @param rules must have no execution cache, so that the checkers execute every block themselves
   * @param onFinal is called once for each newly finalised height
   */
  constructor(
    rules: ChainRules,
    onFinal: (height: number, transactions: readonly Transaction[]) => void = () => undefined,
    options: CheckerOptions = {}
  ) {
    this.onFinal = onFinal
    this.options = options
    this.#rules = rules
    const keys = options.keys ?? rules.genesis.agents.map(({ publicKey }) => publicKey)
    this.#nodes = new Map(keys.map((publicKey, node) => [cachedHex(publicKey), node]))
    this.#chain = new ReferenceChain(rules)
    this.#validators = new ReferenceValidators(this.#chain, rules.genesis)
    this.#reported = new ReportedFinals(this.#chain)
    this.#blocks = new BlockChecks(rules, this.#chain, options)
    this.committee = new CommitteeChecks(rules)
    this.backing = new BackingChecks(rules)
    this.#signing = new SigningChecks(rules, this.#signingRecords)
    this.#certificates = new CertificateChecks(rules, this.#validators, this.#signingRecords, keys, options)
    this.#storage = new StorageChecks(rules, this.#chain)
  }

  /** The highest height that any honest node has finalised. */
  get height(): number {
    return this.#chain.height
  }

  get newestState(): WorldState {
    return this.#chain.newestState
  }

  hashAt(height: number): string | null {
    return this.#chain.at(height)?.hash ?? null
  }

  timestampAt(height: number): number {
    return this.#chain.at(height)?.timestamp ?? 0
  }

  /** Returns an agent's next nonce in the newest reference state. */
  nonceOf(publicKey: Uint8Array): number {
    return this.#chain.newestState.agent(publicKey)?.nonce ?? 0
  }

  setAt(height: number): ValidatorSet | undefined {
    return this.#validators.setAt(height)
  }

  /**
   * Checks a batch that a node is about to write to its store, such as a final block or a snapshot.
   */
  checkCommit(node: number, batch: CommitBatch, store: StoreView): void {
    const { final } = batch
    // The authority may have lost a recovery checkpoint with its storage after another node
    // received it. Register such a checkpoint again, unless votes have finalised the same block.
    const isByVotes = batch.certificates.some(({ kind, hash }) => kind === 'finalise' && hash === final?.hash)
    if (final !== null && !isByVotes) this.#validators.restoreCheckpoint(final.hash)
    if (this.#isCheckpointOnlyCommit(node, batch)) return
    if (batch.snapshot !== null) this.#storage.checkSnapshot(node, batch.snapshot, store)
    if (final !== null) this.#checkFinal(node, final, batch, store)
    // With an inactivity leak (R12), each branch defines its own validator sets. A certificate can
    // therefore only be checked once its block is final.
    else if (this.#rules.genesis.leakAfter > 0) return
    // Check certificates only after their blocks are executed. After an inactivity leak (R12), the
    // validator set of a certificate cannot be derived from any earlier state.
    for (const certificate of batch.certificates) this.#certificates.checkQuorum(node, certificate)
    if (final === null || batch.snapshot !== null || this.#validators.isCheckpointed(final.hash)) return
    if (!isByVotes) throw new Violation('S3', `node ${node} finalised height ${final.height} without a certificate`)
  }

  /**
   * Whether the batch only adds the authority's recovery checkpoint to the node's current final
   * block. Any other commit of a final block must extend the node's final chain (S2).
   */
  #isCheckpointOnlyCommit(node: number, { final, blocks, certificates, snapshot }: CommitBatch): boolean {
    const hex = pendingCheckpoint(final)
    if (
      final === null ||
      hex === undefined ||
      final.height !== this.#finalHeights.get(node) ||
      final.hash !== this.hashAt(final.height)
    )
      return false
    const checkpoint = decode(Transaction, fromHex(hex)!)
    const named =
      checkpoint.ok && isAuthority(this.#rules.genesis, checkpoint.value.sender)
        ? decode(CheckpointPayload, checkpoint.value.payload)
        : null
    return (
      named?.ok === true &&
      toHex(named.value.hash) === final.hash &&
      blocks.length + certificates.length === 0 &&
      snapshot === null
    )
  }

  #checkFinal(node: number, final: NonNullable<CommitBatch['final']>, batch: CommitBatch, store: StoreView): void {
    const before = this.#finalHeights.get(node) ?? 0
    if (final.height <= before)
      throw new Violation('S2', `node ${node} moved its final block from ${before} back to ${final.height}`)
    this.#finalHeights.set(node, final.height)
    if (batch.snapshot !== null) return this.#checkAdopted(node, final)
    const path = pathTo(final.hash, Math.min(before, this.height), this.#chain, batch, store)
    if (path === null && this.#extendsEarlySnapshot(node, final, batch, store)) return
    if (path === null)
      throw new Violation(
        'S2',
        `node ${node}: its new final block ${final.height} does not lead to its final block at ${before}, or a block between them is not stored`
      )
    for (const block of path) this.#checkFinalBlock(node, block)
  }

  #checkFinalBlock(node: number, block: Block): void {
    const { height } = block.header
    const hash = toHex(blockHash(this.#rules.networkId, block.header))
    const known = this.#chain.at(height)
    if (known !== undefined) {
      if (known.hash !== hash)
        throw new Violation(
          'S1',
          `height ${height}: node ${node} finalised ${hash.slice(0, 8)}, but another node finalised ${known.hash.slice(0, 8)}`
        )
      return
    }
    this.#checkExpectedHash(node, height, hash)
    this.#expectedHashes.delete(height)
    const parent = this.#chain.at(height - 1)
    if (parent?.state == null)
      throw new Violation('S2', `node ${node} finalised height ${height} before height ${height - 1}`)
    const state = this.#blocks.execute(parent.state, parent.hash, block, hash)
    this.committee.check(parent.state, block, state)
    this.backing.check(parent.state, block, state)
    this.#chain.append(hash, state)
    this.#signingRecords.forgetBelow(height)
    this.#validators.recordCarriedCheckpoints(block)
    this.onFinal(height, block.transactions)
  }

  /**
   * Checks a downloaded snapshot. Regardless of why the node accepted it, its block must be the one
   * that other nodes finalised with verified certificates (S1, S3).
   */
  #checkAdopted(node: number, final: { height: number; hash: string }): void {
    const known = this.#chain.at(final.height)
    if (known === undefined) return this.#checkEarlySnapshot(node, final)
    if (known.hash !== final.hash)
      throw new Violation(
        'S1',
        `height ${final.height}: node ${node} adopted a snapshot of ${final.hash.slice(0, 8)}, but other nodes finalised ${known.hash.slice(0, 8)}`
      )
  }

  /**
   * Checks a snapshot that a node adopts before any honest node has finalised its block. This is
   * legitimate if a Byzantine node was the first to assemble the certificate. In that case enough
   * votes must exist, and the other nodes must later finalise the same block.
   */
  #checkEarlySnapshot(node: number, { height, hash }: { height: number; hash: string }): void {
    this.#certificates.checkSnapshotVotes(node, height)
    this.#checkExpectedHash(node, height, hash)
    this.#expectedHashes.set(height, hash)
  }

  /**
   * Handles blocks that a node finalises on top of a snapshot that is ahead of the reference chain.
   * The reference chain lacks their ancestors, so only their hashes are recorded for a later check.
   * @returns false if the blocks do not descend from such a snapshot
   */
  #extendsEarlySnapshot(node: number, final: { hash: string }, batch: CommitBatch, store: StoreView): boolean {
    const above = new Map<number, string>()
    for (let next = final.hash; ;) {
      const block = blockOf(next, batch, store)
      if (block === null) return false
      const { height, parent } = block.header
      if (this.#expectedHashes.get(height) === next) break
      above.set(height, next)
      next = toHex(parent)
    }
    for (const [height, hash] of above) {
      this.#checkExpectedHash(node, height, hash)
      this.#expectedHashes.set(height, hash)
    }
    return true
  }

  /**
   * Checks that a final block matches any block that a node adopted at this height through a
   * snapshot ahead of the reference chain (S1).
   */
  #checkExpectedHash(node: number, height: number, hash: string): void {
    const expectedHash = this.#expectedHashes.get(height)
    if (expectedHash !== undefined && expectedHash !== hash)
      throw new Violation(
        'S1',
        `height ${height}: node ${node} finalised ${hash.slice(0, 8)}, but another node adopted a snapshot of ${expectedHash.slice(0, 8)}`
      )
  }

  /** Checks a block that a node shows to its user as final, whether or not it has stored it. */
  checkReportedFinal(node: number, { height, hash }: { height: number; hash: string }): void {
    this.#reported.check(node, height, hash)
  }

  /** Returns true if `checkRanking` has already run for this node's current final block. */
  isRankingChecked(node: number, { tree }: Pick<NodeCore, 'tree'>): boolean {
    return this.#rankingCheckedAt[node] === tree.final.hash
  }

  /**
   * Checks F3: the proposer ranking that a node derives from its final block must match the
   * reference ranking, regardless of the order in which its messages arrived.
   */
  checkRanking(node: number, { rules, tree }: Pick<NodeCore, 'rules' | 'tree'>): void {
    const { height, hash, state } = tree.final
    const reference = this.#chain.at(height)
    if (state === null || reference?.state == null || reference.hash !== hash) return
    this.#rankingCheckedAt[node] = hash
    const own = rules.familyOf(state).ranking(state)
    const expected = this.#rules.familyOf(reference.state).ranking(reference.state)
    if (
      own.length !== expected.length ||
      own.some(({ publicKey }, rank) => !equalBytes(publicKey, expected[rank]!.publicKey))
    )
      throw new Violation(
        'F3',
        `node ${node}: the proposer ranking after height ${height} differs from the reference ranking`
      )
  }

  checkSigningRecord(node: number, row: VoteRow): void {
    this.#signing.checkSigningRecord(node, row)
  }

  checkPublished(node: number, publicKey: Uint8Array, message: MessageOf<GossipName>): void {
    this.#signing.checkPublished(node, publicKey, message)
    if (message.kind === 'announce' && equalBytes(message.value.header.proposer, publicKey))
      this.#blocks.recordProposal(message.value.header)
  }

  checkStored(node: number, stored: Stored | null): void {
    this.#storage.checkStored(node, stored)
  }

  checkLimits(node: number, core: NodeCore): void {
    checkLimits(node, core, this.#nodes.size, this.#chain)
  }

  recordRecoveryCheckpoint(checkpoint: { height: number; hash: string; set: ValidatorSet }): void {
    this.#validators.recordRecoveryCheckpoint(checkpoint)
  }

  /**
   * Records that a node's storage was wiped or restored from an old backup. If the node is the
   * authority, blocks that no other node had finalised are removed from the reference chain. Only
   * a forced restart may replace those that were reported as final.
   * @param keptHeight the final height in the backup
   */
  recordStorageLoss(node: number, keptHeight = 0): void {
    if (!featuresOf(this.#rules.genesis.schemaVersion).recovery) return
    this.#forgetUnshared(node, keptHeight)
    if (this.#mayForceRestart) this.#reported.forgetLost()
  }

  #forgetUnshared(node: number, keptHeight = 0): void {
    const { genesis } = this.#rules
    const key = [...this.#nodes].find(([, index]) => index === node)?.[0]
    if (key !== toHex(genesis.authority)) return
    this.#forgetAbove(
      Math.max(0, ...[...this.#finalHeights].map(([index, height]) => (index === node ? keptHeight : height)))
    )
  }

  /** Gives up the guarantee for blocks that only the authority's lost database held. */
  allowForcedRestart(): void {
    this.#mayForceRestart = true
    this.#reported.forgetLost()
  }

  /**
   * Records that the operator forces a restart of a restored authority. The restart may replace
   * final blocks that the other nodes have lost too, for example in a power cut. It must keep every
   * block that some node still has.
   */
  recordForcedRestart(): void {
    this.#forgetAbove(Math.max(0, ...this.#finalHeights.values()))
  }

  /** Records that the operator lets a restored anchor sign again up to this height, which is a forced restart. */
  recordReopenedHeights(upTo: number): void {
    this.recordForcedRestart()
    this.allowForcedRestart()
    this.#signingRecords.excuseAuthorityUpTo(upTo)
  }

  #forgetAbove(height: number): void {
    if (height >= this.height) return
    this.#chain.removeAbove(height)
    this.#blocks.rewind()
    this.committee.rewind()
    this.#validators.forgetCheckpointsAbove(height)
  }

  /**
   * Records the final height that a crash has left in a node's store. A checkpoint is published only
   * after it is stored, so one that was lost in the crash never reached another node.
   */
  recordCrash(node: number, finalHeight: number): void {
    if (this.#validators.hasCheckpointAbove(finalHeight)) this.#forgetUnshared(node)
  }

  /**
   * Records that a node has restarted from its stored data. It may have lost final blocks, and must
   * then finalise the same blocks again.
   */
  recordRestart(node: number, finalHeight: number, voteRecords: readonly VoteRow[] = []): void {
    this.recordCrash(node, finalHeight)
    this.#finalHeights.set(node, finalHeight)
    this.#signing.recordRestart(node, voteRecords)
  }
}

/**
 * Returns the blocks that lead from the reference block at height `from` (exclusive) to the block
 * `hash`. Returns null if a block is missing or the path does not reach that reference block.
 */
function pathTo(
  hash: string,
  from: number,
  chain: ReferenceChain,
  batch: CommitBatch,
  store: StoreView
): Block[] | null {
  const path: Block[] = []
  for (let next = hash; next !== chain.at(from)?.hash;) {
    const block = blockOf(next, batch, store)
    if (block === null || block.header.height <= from) return null
    path.unshift(block)
    next = toHex(block.header.parent)
  }
  return path
}

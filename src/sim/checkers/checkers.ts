/**
 * Checks the safety invariants independently of the nodes under test. The checkers observe what
 * honest nodes finalise, sign and store, compute their own reference chain from genesis, and never
 * trust a node's report about itself. A violation is thrown as an exception and ends the run.
 */
import { equalBytes, fromHex, cachedHex, toHex } from '../../core/encoding/bytes'
import { executeBlock } from '../../core/chain/execute'
import type { ChainRules } from '../../core/chain/execute'
import { HOT_STATES } from '../../core/chain/stateCache'
import { decode } from '../../core/encoding/codec'
import type { VoteRow } from '../../core/consensus/voteGuard'
import { genesisState } from '../../core/chain/genesis'
import { FAMILY_SPACETIME } from '../../core/families/spacetime/rules'
import { SpaceClaim } from '../../core/families/spacetime/claim'
import {
  HEIGHT_WINDOW,
  RETAINED_FINAL_BLOCKS,
  MAX_KNOWN_PEERS,
  MAX_MEMPOOL_PER_SENDER,
  MAX_MEMPOOL_TRANSACTIONS,
  MAX_ORPHANS,
  MAX_REQUESTS
} from '../../core/limits'
import { memo } from '../../core/memo'
import {
  Block,
  HeartbeatPayload,
  ReanchorPayload,
  State,
  Transaction,
  VOTE_FINALISE,
  VOTE_NOTARISE
} from '../../core/schema'
import type { Header } from '../../core/schema'
import { blockHash } from '../../core/crypto/signing'
import { isAuthority } from '../../core/transactions/rule'
import { TX_HEARTBEAT, TX_REANCHOR } from '../../core/transactions/dispatcher'
import { LEAVING_RULES } from '../../core/state/version'
import { StateIndex } from '../../core/state/worldState'
import type { ValidatorSet, WorldState } from '../../core/state/worldState'
import type { GossipName } from '../../node/base/messages'
import type { MessageOf } from '../../core/encoding/wire'
import type { NodeCore } from '../../node/full/nodeCore'
import type { CommitBatch, Stored, StoredCertificate } from '../../node/ports'
import { restoreTree } from '../../node/storage/restoreTree'
import { ExecutionMemo } from '../engine/executionMemo'
import { memoiseJoinState } from './memoisedJoin'
import { SigningHistory } from './signingHistory'
import { abstentionFromRows, abstainsAt } from '../../core/consensus/abstention'
import type { AbstentionRange } from '../../core/consensus/abstention'
import { StoredVoters } from './storedVoters'
import { Violation } from './violation'

/**
 * Number of recent states of the reference chain that are retained. No validator set lookup or
 * snapshot refers to an older state.
 */
const MAX_REFERENCE_STATES = 2048

/**
 * The number of heights between two recomputations of the parent's state root, in the check that
 * executing a block leaves its parent state unchanged (S7). At the other heights the check only
 * compares bytes. Recomputing at every height would take a fifth of the run time, whereas every
 * eighth height takes a fortieth.
 */
const ROOT_CHECK_INTERVAL_HEIGHTS = 8

/**
 * The clock error that the check for future timestamps (R10) tolerates. A clock that drifts by 10 %
 * for a minute is six seconds off (see faultPlan.ts), on top of an initial offset of up to 100 ms.
 */
const CLOCK_ERROR_MS = 6500
/**
 * Number of heights for which honest proposals are retained. When a height is finalised, its
 * proposals are checked for a better-ranked block that should have won (R1).
 */
const RETAINED_PROPOSAL_HEIGHTS = 64
/**
 * Number of proofs of space from final blocks that are remembered in order to detect a reused proof
 * (F2).
 */
const MAX_TRACKED_CLAIMS = 4096

interface Proposed {
  header: Header
  at: number
}

/** Optional information about the run that enables further checks. */
export interface CheckerOptions {
  /**
   * Returns the true virtual time as Unix milliseconds. If omitted, the checks that the best-ranked
   * block wins (R1) and that no final block has a future timestamp (R10) are skipped.
   */
  now?: () => number
  /**
   * Returns true while the run is fault-free and uses the real consensus families. Only then must
   * the best-ranked block that was announced in time become final (R1).
   */
  isFaultFree?: () => boolean
  /**
   * Time within which an announced block, including its body, reaches every node. Defaults to 0.
   */
  reachMs?: number
  /**
   * Returns true for nodes whose vote records are all reported to the checkers. If omitted,
   * certificates are not compared with vote records.
   */
  isHonest?: (node: number) => boolean
  /** The public keys of all nodes, by node index. Defaults to the agents in the genesis. */
  keys?: readonly Uint8Array[]
}

/** Read access to the data that a node has already stored. */
export interface StoreView {
  block(hash: string): { bytes: Uint8Array } | null
  chunk(root: string): Uint8Array | null
}

interface ReferenceBlock {
  hash: string
  timestamp: number
  /** Null once the block is more than `MAX_REFERENCE_STATES` heights old. */
  state: WorldState | null
}

export class Checkers {
  readonly #rules: ChainRules
  /** The reference chain, indexed by height and executed independently from genesis. */
  readonly #chain: ReferenceBlock[]
  readonly #supply: bigint
  /**
   * The encoding of the newest reference state, saved to verify that executing the next block does
   * not modify that state (S7).
   */
  #newestStateBytes: Uint8Array
  /** For each node, the hash of the final block at which its proposer ranking was last checked. */
  readonly #rankingCheckedAt = new Array<string>()
  /** The final height that each node has stored. */
  readonly #finalHeights = new Map<number, number>()
  readonly #abstentions = new Map<number, AbstentionRange | null>()
  readonly #signingRecords = new SigningHistory()
  /** Maps a hex public key to its node index. */
  readonly #nodes: ReadonlyMap<string, number>
  readonly #voters: StoredVoters
  /** The proposals that honest nodes have announced, by height. */
  readonly #proposed = new Map<number, Proposed[]>()
  readonly #claims = new Map<string, number>()
  /**
   * Block hashes, by height, that a node adopted through a snapshot before any honest node had
   * finalised them.
   */
  readonly #expectedHashes = new Map<number, string>()

  /** The recovery checkpoints in ascending order of height. */
  readonly #anchors: { height: number; hash: string; set: ValidatorSet; carriedAt: number }[] = []
  /** Recovery checkpoints that were dropped because the authority lost its storage. */
  readonly #forgottenAnchors: { height: number; hash: string; set: ValidatorSet; carriedAt: number }[] = []

  /**
   * @param rules must have no execution cache, so that the checkers execute every block themselves
   * @param onFinal is called once for each newly finalised height
   */
  constructor(
    rules: ChainRules,
    readonly onFinal: (height: number, transactions: readonly Transaction[]) => void = () => undefined,
    readonly options: CheckerOptions = {}
  ) {
    this.#rules = rules
    const keys = options.keys ?? rules.genesis.agents.map(({ publicKey }) => publicKey)
    this.#nodes = new Map(keys.map((publicKey, node) => [cachedHex(publicKey), node]))
    this.#voters = new StoredVoters(keys)
    const state = genesisState(rules.genesis, new StateIndex())
    this.#chain = [{ hash: toHex(rules.networkId), timestamp: state.timestamp, state }]
    this.#supply = supplyOf(state)
    this.#newestStateBytes = state.encode()
  }

  /** The highest height that any honest node has finalised. */
  get height(): number {
    return this.#chain.length - 1
  }

  hashAt(height: number): string | null {
    return this.#chain[height]?.hash ?? null
  }

  timestampAt(height: number): number {
    return this.#chain[height]?.timestamp ?? 0
  }

  /** Returns an agent's next nonce in the newest reference state. */
  nonceOf(publicKey: Uint8Array): number {
    return this.#chain.at(-1)!.state!.agent(publicKey)?.nonce ?? 0
  }

  /**
   * Checks a batch that a node is about to write to its store, such as a final block or a snapshot.
   */
  checkCommit(node: number, batch: CommitBatch, store: StoreView): void {
    const { final } = batch
    // The authority may have lost a recovery checkpoint with its storage after another node
    // received it. Register such a checkpoint again, unless votes have finalised the same block.
    const isByVotes = batch.certificates.some(({ kind, hash }) => kind === 'finalise' && hash === final?.hash)
    const [forgottenAnchor] = this.#forgottenAnchors.filter(
      ({ hash, height }) => hash === final?.hash && height > this.height
    )
    if (forgottenAnchor !== undefined && !isByVotes) this.recordAnchor(forgottenAnchor)
    if (this.#isAnchorOnlyCommit(node, batch)) return
    if (batch.snapshot !== null) this.#checkSnapshot(node, batch.snapshot, store)
    if (final !== null) this.#checkFinal(node, final, batch, store)
    // With an inactivity leak (R12), each branch defines its own validator sets. A certificate can
    // therefore only be checked once its block is final.
    else if (this.#rules.genesis.leakAfter > 0) return
    // Check certificates only after their blocks are executed. After an inactivity leak (R12), the
    // validator set of a certificate cannot be derived from any earlier state.
    for (const certificate of batch.certificates) this.#checkQuorum(node, certificate)
    if (final === null || batch.snapshot !== null || this.#anchors.some(({ hash }) => hash === final.hash)) return
    if (!isByVotes) throw new Violation('S3', `node ${node} finalised height ${final.height} without a certificate`)
  }

  /**
   * Whether the batch only adds the authority's recovery checkpoint to the node's current final
   * block. Any other commit of a final block must extend the node's final chain (S2).
   */
  #isAnchorOnlyCommit(node: number, { final, blocks, certificates, snapshot }: CommitBatch): boolean {
    if (
      final?.anchor === undefined ||
      final.height !== this.#finalHeights.get(node) ||
      final.hash !== this.hashAt(final.height)
    )
      return false
    const anchor = decode(Transaction, fromHex(final.anchor)!)
    const named =
      anchor.ok && isAuthority(this.#rules.genesis, anchor.value.sender)
        ? decode(ReanchorPayload, anchor.value.payload)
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
    const known = this.#chain[height]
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
    const parent = this.#chain[height - 1]
    if (parent?.state == null)
      throw new Violation('S2', `node ${node} finalised height ${height} before height ${height - 1}`)
    const result = executeBlock(this.#rules, parent.state, fromHex(parent.hash)!, block.header, block.transactions)
    if (!result.ok)
      throw new Violation(
        'S4',
        `height ${height}: the reference execution rejects the final block: ${result.code} ${result.detail}`
      )
    if (!equalBytes(result.value.root, block.header.stateRoot))
      throw new Violation('S4', `height ${height}: the state root differs from that of the reference execution`)
    if (supplyOf(result.value) !== this.#supply) throw new Violation('S6', `height ${height}: the total supply changed`)
    this.#checkNonces(parent.state, result.value, block)
    this.#checkTime(block.header)
    this.#checkRank(parent.state, block.header, hash)
    this.#checkHeartbeats(block)
    this.#checkClaim(parent.state, block.header)
    this.#checkUndo(height, parent.state, result.value)
    this.#chain.push({ hash, timestamp: result.value.timestamp, state: result.value })
    const old = this.#chain[height - MAX_REFERENCE_STATES]
    if (old !== undefined) old.state = null
    this.#signingRecords.forgetBelow(height)
    this.#recordCarriedAnchors(block)
    this.onFinal(height, block.transactions)
  }

  /**
   * Records which recovery checkpoints this block contains as transactions. From this block on, the
   * chain state itself holds the validator set that such a checkpoint names.
   */
  #recordCarriedAnchors({ header, transactions }: Block): void {
    for (const { kind, payload } of transactions) {
      const named = kind === TX_REANCHOR ? decode(ReanchorPayload, payload) : null
      if (named?.ok !== true) continue
      // A checkpoint in a block also supersedes all earlier checkpoints that were never included in
      // a block.
      const anchorIndex = this.#anchors.findIndex(({ hash }) => hash === toHex(named.value.hash))
      for (const anchor of this.#anchors.slice(0, anchorIndex + 1))
        anchor.carriedAt = Math.min(anchor.carriedAt, header.height)
    }
  }

  #checkNonces(before: WorldState, after: WorldState, block: Block): void {
    for (const { sender } of block.transactions) {
      const first = before.agent(sender)?.nonce ?? 0
      const used = block.transactions.filter(other => equalBytes(other.sender, sender)).map(other => other.nonce)
      if (used.some((nonce, i) => nonce !== first + i) || after.agent(sender)!.nonce !== first + used.length)
        throw new Violation('S9', `height ${block.header.height}: a nonce was used twice or out of order`)
    }
  }

  /**
   * Checks that no block with a future timestamp becomes final (R10). Honest validators do not vote
   * for such a block.
   */
  #checkTime({ height, timestamp, ...header }: Header): void {
    const { now } = this.options
    if (now === undefined) return
    const { slotMs } = this.#chain[height - 1]!.state!.config
    if (timestamp > now() + slotMs + CLOCK_ERROR_MS)
      throw new Violation(
        'R10',
        `height ${height}: the final block by ${toHex(header.proposer).slice(0, 8)} has a timestamp ${((timestamp - now()) / 1000).toFixed(1)} s in the future`
      )
  }

  /**
   * Checks R1 and R3. In a fault-free run, a block must not become final if a better-ranked block
   * was announced in time.
   */
  #checkRank(parent: WorldState, header: Header, hash: string): void {
    const rivals = this.#proposed.get(header.height) ?? []
    for (const height of this.#proposed.keys())
      if (height < header.height - RETAINED_PROPOSAL_HEIGHTS) this.#proposed.delete(height)
    const family = this.#rules.familyOf(parent)
    const own = rivals.find(rival => toHex(blockHash(this.#rules.networkId, rival.header)) === hash)
    if (this.options.isFaultFree?.() !== true || family.voting === 'arrival' || own === undefined) return
    // A better-ranked block counts only if it could have reached every node before voting began on
    // the block that became final. When two blocks are announced almost simultaneously, their order
    // of arrival is random.
    const { slotMs } = parent.config
    const start = family.dueAt(parent)
    const inTime =
      Math.max(own.at, family.voteTime(parent, header, { start, anchor: start, slotMs })) - (this.options.reachMs ?? 0)
    const better = rivals.find(
      rival =>
        equalBytes(rival.header.parent, header.parent) && family.compare(rival.header, header) < 0 && rival.at <= inTime
    )
    if (better !== undefined)
      throw new Violation(
        'R1',
        `height ${header.height}: rank ${header.rank} was finalised although rank ${better.header.rank} was announced in time`
      )
  }

  /**
   * Checks F1: every heartbeat transaction must refer to a block of this chain, which proves that
   * its sender is in sync.
   */
  #checkHeartbeats({ header, transactions }: Block): void {
    for (const { kind, payload } of transactions) {
      if (kind !== TX_HEARTBEAT) continue
      const heartbeat = decode(HeartbeatPayload, payload)
      if (!heartbeat.ok || this.#chain[heartbeat.value.height]?.hash !== toHex(heartbeat.value.hash))
        throw new Violation('F1', `height ${header.height}: a heartbeat refers to a block that is not in this chain`)
    }
  }

  /**
   * Checks F2: a proof of space must come from the proposer's own plot and may be used only once.
   */
  #checkClaim(parent: WorldState, { height, claim, proposer }: Header): void {
    const space = parent.config.family === FAMILY_SPACETIME && claim.length > 0 ? decode(SpaceClaim, claim) : null
    if (space === null || !space.ok) return
    const { plot, leaf, score } = space.value
    const owner = parent.plots()[plot]?.owner
    if (owner === undefined || !equalBytes(owner, proposer))
      throw new Violation('F2', `height ${height}: the proof of space comes from a plot that the proposer does not own`)
    const key = `${plot}/${leaf}/${toHex(score)}`
    const before = this.#claims.get(key)
    if (before !== undefined)
      throw new Violation('F2', `height ${height}: the proof of space was already used at height ${before}`)
    this.#claims.set(key, height)
    if (this.#claims.size > MAX_TRACKED_CLAIMS) this.#claims.delete(this.#claims.keys().next().value!)
  }

  /**
   * Checks that executing a block leaves the parent's state tree unchanged (S7). A node relies on
   * this when it undoes a block by returning to that tree. This method compares the parent's
   * encoding with the bytes saved earlier. Every few heights it also recomputes the root from those
   * bytes, bypassing the shared tree. The roots themselves were verified when their blocks were
   * executed (S4).
   */
  #checkUndo(height: number, parent: WorldState, after: WorldState): void {
    const before = this.#newestStateBytes
    if (!equalBytes(parent.encode(), before))
      throw new Violation('S7', `height ${height}: executing the block modified the parent state`)
    this.#newestStateBytes = after.encode()
    if (height % ROOT_CHECK_INTERVAL_HEIGHTS !== 1) return
    const plain = decode(State, before)
    if (!plain.ok || !equalBytes(State.hashTreeRoot(plain.value), parent.root))
      throw new Violation('S7', `height ${height}: the root of the parent state does not match its encoding`)
  }

  /**
   * Checks a downloaded snapshot. Regardless of why the node accepted it, its block must be the one
   * that other nodes finalised with verified certificates (S1, S3).
   */
  #checkAdopted(node: number, final: { height: number; hash: string }): void {
    const known = this.#chain[final.height]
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
    const { isHonest } = this.options
    const byzantineCount =
      isHonest === undefined ? 0 : [...this.#nodes.values()].filter(index => !isHonest(index)).length
    const validatorCount = this.setAt(height)?.weights.size ?? this.#rules.genesis.agents.length
    if (3 * (this.#signingRecords.maxFinalisers(height) + byzantineCount) <= 2 * validatorCount)
      throw new Violation(
        'S3',
        `node ${node} adopted a snapshot at height ${height}, which has too few votes to be final`
      )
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

  /**
   * Checks that the chunks of a snapshot, whether created or downloaded, assemble to exactly the
   * state that a replay from genesis produces (S8).
   */
  #checkSnapshot(node: number, { snapshot, chunks }: NonNullable<CommitBatch['snapshot']>, store: StoreView): void {
    const reference = this.#chain[snapshot.height]?.state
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
   * A separate execution cache for `checkStored`, so that a block held by many stores is replayed
   * only once.
   */
  readonly #replays = new ExecutionMemo(false)
  readonly #join = memoiseJoinState()
  readonly #bytesOf = memo((state: WorldState) => state.encode())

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
    const reference = this.#chain[final.height]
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

  /**
   * Returns the validator set for a height, according to the final states and checkpoints seen so
   * far.
   */
  setAt(height: number): ValidatorSet | undefined {
    const { epochLength } = this.#rules.genesis
    const epoch = Math.floor((height - 1) / epochLength)
    const decider = Math.max(0, Math.min(this.height, (epoch - 1) * epochLength))
    // The chain state reflects a recovery checkpoint only from the block that includes it. While
    // the validator set is still derived from an older state, use the set that the checkpoint
    // names.
    const anchor = this.#anchors.findLast(each => height > each.height && decider < each.carriedAt)
    return anchor === undefined ? this.#decidedAt(decider, epoch) : anchor.set
  }

  /**
   * Returns the validator sets that a node would use for a height if it had not yet received the
   * newest checkpoints.
   */
  #setsBefore(height: number): ValidatorSet[] {
    const { epochLength } = this.#rules.genesis
    const epoch = Math.floor((height - 1) / epochLength)
    const decider = Math.max(0, Math.min(this.height, (epoch - 1) * epochLength))
    const anchored = this.#anchors.filter(each => height > each.height && decider < each.carriedAt)
    return [...anchored.map(({ set }) => set), ...[this.#decidedAt(decider, epoch) ?? []].flat()]
  }

  #decidedAt(decider: number, epoch: number): ValidatorSet | undefined {
    return this.#chain[decider]?.state?.sets.find(known => known.epoch === epoch)
  }

  /**
   * Checks S3: the voters must be distinct members of that height's validator set and hold more
   * than two thirds of its weight. The count does not use the code under test.
   */
  #checkQuorum(node: number, { kind, hash, bytes }: StoredCertificate): void {
    if (kind === 'fallback') return
    const read = this.#voters.read(bytes)
    if (read?.kind !== (kind === 'finalise' ? VOTE_FINALISE : VOTE_NOTARISE) || read.hash !== hash)
      throw new Violation('S3', `node ${node} stored a certificate that is malformed or has the wrong kind or hash`)
    const { height, voters } = read
    // The set is unknown if the certificate is too far ahead of the reference chain. The blocks
    // below it are checked individually afterwards.
    const set = this.setAt(height)
    if (set === undefined) return
    const areDistinct =
      voters.every((voter, i) => i === 0 || voters[i - 1]! < voter) || new Set(voters).size === voters.length
    for (const voter of voters) {
      const index = this.#nodes.get(voter)
      if (
        index !== undefined &&
        this.options.isHonest?.(index) === true &&
        !this.#signingRecords.hasVoted(index, kind, height, hash)
      )
        throw new Violation(
          'S3',
          `node ${node}: the certificate at height ${height} contains a vote that node ${index} never cast`
        )
    }
    const weightIn = ({ weights }: ValidatorSet): number =>
      voters.reduce((sum, voter) => sum + (weights.get(voter) ?? 0), 0)
    const isQuorumOf = (known: ValidatorSet): boolean => areDistinct && 3 * weightIn(known) > 2 * known.total
    if (isQuorumOf(set)) return
    // Votes cast before a recovery checkpoint arrived may form a notarisation under the previous
    // validator set. That set can itself come from an earlier checkpoint. This is safe because a
    // notarisation only allows the next block and finalises nothing.
    if (kind !== 'notarise' || !this.#setsBefore(height).some(isQuorumOf))
      throw new Violation(
        'S3',
        `node ${node}: the certificate at height ${height} has only weight ${weightIn(set)} of ${set.total}`
      )
  }

  /**
   * Records a recovery checkpoint, by which the authority finalises a block and names the validator
   * set that follows it.
   */
  recordAnchor(anchor: { height: number; hash: string; set: ValidatorSet }): void {
    // An authority that has lost its storage receives its own checkpoints again from its peers.
    if (this.#anchors.some(({ hash }) => hash === anchor.hash)) return
    this.#anchors.push({ ...anchor, carriedAt: Infinity })
  }

  /**
   * Checks a vote or proposal that an honest node records before signing it. The record must be
   * consistent with everything that the node has ever signed, including before a crash (S5).
   */
  checkSigningRecord(node: number, row: VoteRow): void {
    const { height, hash } = row
    // Like a proposal, a step of the fallback (R18) allows one block for each value of `parent`.
    if (row.kind === 'propose' || row.kind === 'fallback')
      return this.#signingRecords.proposed(node, height, row.parent, hash)
    if (row.kind === 'rest') return void this.#abstentions.set(node, abstentionFromRows([row]).abstention)
    const abstention = this.#abstentions.get(node) ?? null
    // A validator that has committed to stop voting from some height (an abstention, R13) may still
    // notarise a block at that height, because that vote may already have been in flight.
    if (abstainsAt(abstention, height, this.#rules.genesis) && (row.kind === 'finalise' || height > abstention!.from))
      throw new Violation(
        'S5',
        `node ${node} voted at height ${height} although it abstains from height ${abstention!.from}`
      )
    this.#signingRecords.recordVote(node, row.kind, height, hash)
  }

  /**
   * Checks a message that an honest node publishes. The node must already have stored a record of
   * each vote or proposal that it signed (S5, R6).
   */
  checkPublished(node: number, publicKey: Uint8Array, message: MessageOf<GossipName>): void {
    if (message.kind === 'vote' && equalBytes(message.value.voter, publicKey)) {
      const { kind, height, hash } = message.value
      if (!this.#signingRecords.hasVoted(node, kind === VOTE_FINALISE ? 'finalise' : 'notarise', height, toHex(hash)))
        this.#failUnstoredSignature(node, height)
    }
    if (message.kind === 'announce' && equalBytes(message.value.header.proposer, publicKey)) {
      const { header } = message.value
      if (
        !this.#signingRecords.hasProposed(
          node,
          header.height,
          toHex(header.parent),
          toHex(blockHash(this.#rules.networkId, header))
        )
      )
        this.#failUnstoredSignature(node, header.height)
      const { now } = this.options
      if (now !== undefined)
        this.#proposed.set(header.height, [...(this.#proposed.get(header.height) ?? []), { header, at: now() }])
    }
  }

  #failUnstoredSignature(node: number, height: number): never {
    throw new Violation(
      'S5',
      `node ${node} published a signature for height ${height} before its vote record was on disk`
    )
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
    const reference = this.#chain[height]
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

  /** Checks S10: each of the node's queues and caches must stay within its limit. */
  checkLimits(node: number, core: NodeCore): void {
    if (core.mempool.size > MAX_MEMPOOL_TRANSACTIONS)
      this.#failLimit(node, 'mempool', core.mempool.size, MAX_MEMPOOL_TRANSACTIONS)
    if (core.mempool.size > MAX_MEMPOOL_PER_SENDER && core.mempool.maxSenderCount > MAX_MEMPOOL_PER_SENDER)
      this.#failLimit(node, 'mempool of one sender', core.mempool.maxSenderCount, MAX_MEMPOOL_PER_SENDER)
    if (core.orphanCount > MAX_ORPHANS) this.#failLimit(node, 'orphans', core.orphanCount, MAX_ORPHANS)
    if (core.requestCount > MAX_REQUESTS) this.#failLimit(node, 'requests', core.requestCount, MAX_REQUESTS)
    if (core.peers.size > MAX_KNOWN_PEERS) this.#failLimit(node, 'peers', core.peers.size, MAX_KNOWN_PEERS)
    if (core.tree.states.size > HOT_STATES) this.#failLimit(node, 'hot states', core.tree.states.size, HOT_STATES)
    const maxTreeSize = (HEIGHT_WINDOW + RETAINED_FINAL_BLOCKS) * 2 * Math.max(4, this.#nodes.size)
    if (core.tree.size > maxTreeSize) this.#failLimit(node, 'block tree', core.tree.size, maxTreeSize)
    // A node retains votes and validators' ratings of blocks (opinions) for the same number of
    // final heights as it retains blocks.
    const prunedHeight = core.tree.final.height - RETAINED_FINAL_BLOCKS - 1
    if (core.rounds.peek(prunedHeight) !== undefined)
      this.#failLimit(node, 'votes on final heights', RETAINED_FINAL_BLOCKS + 1, RETAINED_FINAL_BLOCKS)
    if (core.opinions.forBlock(prunedHeight, this.#chain[prunedHeight]?.hash ?? '').length > 0)
      this.#failLimit(node, 'opinions on final heights', RETAINED_FINAL_BLOCKS + 1, RETAINED_FINAL_BLOCKS)
  }

  #failLimit(node: number, what: string, size: number, limit: number): never {
    throw new Violation('S10', `node ${node}: the size of ${what} is ${size}, above the limit of ${limit}`)
  }

  /**
   * Records that a node's storage was wiped or restored from an old backup. If the node is the
   * authority, blocks that no other node had finalised are removed from the reference chain. The
   * other nodes cannot know those blocks, so the authority may finalise different blocks at those
   * heights.
   */
  recordStorageLoss(node: number): void {
    const { genesis } = this.#rules
    const key = [...this.#nodes].find(([, index]) => index === node)?.[0]
    if (key !== toHex(genesis.authority) || genesis.schemaVersion < LEAVING_RULES) return
    const known = Math.max(0, ...[...this.#finalHeights].map(([index, height]) => (index === node ? 0 : height)))
    if (known >= this.height) return
    this.#chain.length = known + 1
    this.#newestStateBytes = this.#chain[known]!.state!.encode()
    for (const [key, height] of this.#claims) if (height > known) this.#claims.delete(key)
    while ((this.#anchors.at(-1)?.height ?? 0) > known) this.#forgottenAnchors.push(this.#anchors.pop()!)
  }

  /**
   * Records that a node has restarted from its stored data. It may have lost final blocks, and must
   * then finalise the same blocks again.
   */
  recordRestart(node: number, finalHeight: number, voteRecords: readonly VoteRow[] = []): void {
    // A checkpoint is published only after it is stored, so a checkpoint that was lost in the crash
    // never reached another node.
    if (this.#anchors.some(({ height }) => height > finalHeight)) this.recordStorageLoss(node)
    this.#finalHeights.set(node, finalHeight)
    this.#abstentions.set(node, abstentionFromRows(voteRecords).abstention)
  }
}

/**
 * Returns the blocks that lead from the reference block at height `from` (exclusive) to the block
 * `hash`. Returns null if a block is missing or the path does not reach that reference block.
 */
function pathTo(
  hash: string,
  from: number,
  chain: readonly ReferenceBlock[],
  batch: CommitBatch,
  store: StoreView
): Block[] | null {
  const path: Block[] = []
  for (let next = hash; next !== chain[from]?.hash;) {
    const block = blockOf(next, batch, store)
    if (block === null || block.header.height <= from) return null
    path.unshift(block)
    next = toHex(block.header.parent)
  }
  return path
}

const blockIn = memo((bytes: Uint8Array) => decode(Block, bytes))

/** Finds a block in the batch that is being written, or else in the node's store. */
function blockOf(hash: string, batch: CommitBatch, store: StoreView): Block | null {
  const bytes = batch.blocks.find(block => block.hash === hash)?.bytes ?? store.block(hash)?.bytes ?? null
  const block = bytes === null ? null : blockIn(bytes)
  return block?.ok === true ? block.value : null
}

function supplyOf(state: WorldState): bigint {
  return state.agents().reduce((sum, agent) => sum + agent.balance + agent.deposit, state.treasury)
}

/**
 * Drives state sync (see `SnapshotSync` in core/sync) for a node that is too far behind to replay
 * blocks, or whose peers have pruned them.
 *
 * It sends the sync's requests, passes replies back, and stores verified chunks so that an
 * interrupted sync can resume. The result is a new root for the node's block tree.
 */
import { equalBytes } from '#core/encoding/bytes'
import { hashBytesOf, rootEntry } from '#core/chain/blockTree'
import type { BlockEntry } from '#core/chain/blockTree'
import { newerStateFailure } from '#core/chain/newerRules'
import { MAX_REQUESTS } from '#core/limits'
import { lightNetwork } from '#core/light/stateHeader'
import type { TrustedState } from '#core/light/stateHeader'
import type { MessageOf } from '#core/encoding/wire'
import { StateIndex } from '#core/state/worldState'
import type { WorldState } from '#core/state/worldState'
import { DIFFERENT_SET, rootBytes, SnapshotSync } from '#core/sync/snapshotSync'
import type { SnapshotSyncRequest, SyncOutcome, SyncProgress } from '#core/sync/snapshotSync'
import { blockHash } from '#core/crypto/signing'
import type { NodeContext } from '../base/nodeContext.ts'
import type { PeerId, StoredChunk } from '../ports.ts'
import { SNAPSHOT_EVERY } from '../storage/snapshotManager.ts'
import { AncestryProbes } from './ancestryProbes.ts'
import { historiesCanConflict } from '../network/historyConflicts.ts'

/**
 * The lag in final blocks at which a node switches to state sync. Pruning nodes retain at least
 * this many blocks, so a node with a smaller lag can replay them.
 */
export const STATE_SYNC_FROM = 2 * SNAPSHOT_EVERY
/**
 * The minimum lag for state sync when peers have pruned the missing blocks. A single missing block
 * arrives without it.
 */
const MIN_LAG_BLOCKS = 2
/** The delay after a failed attempt. The node requests blocks in the meantime. */
const RETRY_MS = 10_000
/** The number of concurrent requests that state sync leaves free for the node's other work. */
const RESERVED_REQUESTS = 4

/** The progress of a sync, for display. Times are local, in milliseconds. */
export interface StateSyncProgress extends SyncProgress {
  /** When the chunk download started, or null before that. */
  chunksSince: number | null
  /** The number of chunks downloaded in this attempt, excluding those already stored. */
  fetched: number
}

export class StateSync {
  readonly context: NodeContext
  readonly isArchive: boolean
  #sync: SnapshotSync | null = null
  #chunksSince: number | null = null
  #doneBefore = 0
  #retryAt = 0
  /** The roots of the chunks that are already stored. */
  readonly #storedRoots = new Set<string>()
  /**
   * Peers that could not supply the blocks above this node's final block, presumably because they
   * pruned them.
   */
  readonly #prunedPeers = new Set<PeerId>()
  readonly probes: AncestryProbes
  /**
   * Set once a quorum has certified a state or a block that needs a later release. The node then stays
   * at its final block and downloads nothing more.
   */
  isRoomNewer = false

  /**
   * @param isArchive true to fetch blocks for as long as any peer has them, because state sync
   *   leaves a gap in the history
   */
  constructor(context: NodeContext, isArchive = false) {
    this.context = context
    this.isArchive = isArchive
    this.probes = new AncestryProbes(context)
  }

  get active(): boolean {
    return this.#sync !== null
  }

  get progress(): StateSyncProgress | null {
    if (this.#sync === null) return null
    const { progress } = this.#sync
    return { ...progress, chunksSince: this.#chunksSince, fetched: progress.done - this.#doneBefore }
  }

  /** Records that a peer could not supply a range that it should have. */
  noteBlocksPruned(peer: PeerId): void {
    this.#prunedPeers.add(peer)
  }

  noteBlocksServed(peer: PeerId): void {
    this.#prunedPeers.delete(peer)
  }

  /**
   * Returns the lag in final blocks if state sync is worthwhile, or 0 if fetching blocks is enough.
   * It is worthwhile if the lag is large, or if every peer that claims to be ahead has failed to
   * supply the missing blocks. The second case applies even if only one peer is ahead, because most
   * peers may be as far behind as this node, for example when a class returns from a break.
   */
  #lagForSync(): number {
    const { peers, tree } = this.context
    const { height } = tree.final
    // Usually no peer is ahead. Returning early avoids scanning all peers several times.
    if (peers.maxLead(height) < Math.min(MIN_LAG_BLOCKS, STATE_SYNC_FROM)) return 0
    const ahead = peers.aheadOf(height + MIN_LAG_BLOCKS - 1)
    if (ahead.length > 0 && ahead.every(peer => this.#prunedPeers.has(peer))) return peers.maxLead(height)
    const distance = this.context.blocksBehind
    return this.isArchive || distance < STATE_SYNC_FROM ? 0 : distance
  }

  /**
   * Starts a sync if this node is far enough behind, or advances the current one.
   * @returns the local time at which to call again
   */
  tick(now: number): number {
    const source = this.#sync?.source ?? null
    if (source !== null && this.context.peers.conflictsWith(source)) this.#end(0)
    this.#begin(now)
    const sync = this.#sync
    if (sync === null) return Infinity
    const { peers } = this.context
    sync.setPeers(peers.aheadOf(this.context.tree.final.height + MIN_LAG_BLOCKS - 1))
    for (const ask of sync.nextRequests(now, MAX_REQUESTS - RESERVED_REQUESTS - this.context.requestCount)) {
      const id = this.#send(ask)
      if (id === null) break
      sync.sent(id, ask)
      if (ask.kind === 'manifest' && this.#checksAncestry) this.probes.add(ask.peer)
    }
    this.probes.send()
    if (sync.phase === 'failed') this.#end(now + RETRY_MS)
    return sync.wakeAt(now)
  }

  /**
   * Whether a snapshot needs an ancestry check. A node at genesis needs none, because every history
   * descends from genesis.
   */
  get #checksAncestry(): boolean {
    return this.context.tree.final.height > 0 && historiesCanConflict(this.context.genesis)
  }

  #begin(now: number): void {
    const { tree, genesis } = this.context
    const { final } = tree
    // Room time may have stepped back since the retry was scheduled.
    this.#retryAt = Math.min(this.#retryAt, now + RETRY_MS)
    if (this.#sync !== null || this.isRoomNewer || now < this.#retryAt || final.state === null) return
    const behind = this.#lagForSync()
    if (behind === 0) return
    this.#prunedPeers.clear()
    this.#chunksSince = null
    this.#sync = new SnapshotSync(
      lightNetwork(genesis),
      trustedStateOf(final),
      final.state,
      final.height + MIN_LAG_BLOCKS - 1
    )
    this.context.event({ kind: 'state-sync', step: 'begun', height: final.height, blocksBehind: behind })
  }

  #send(ask: SnapshotSyncRequest): number | null {
    switch (ask.kind) {
      case 'manifest':
        return this.context.request(ask.peer, 'manifestRequest', { above: ask.above })
      case 'stateHeader':
        return this.context.request(ask.peer, 'stateHeaderRequest', ask.query)
      case 'chunks':
        return this.context.request(ask.peer, 'chunksRequest', { roots: rootBytes(ask.roots) })
    }
  }

  #end(retryAt: number): void {
    this.#sync = null
    this.probes.clear()
    this.#retryAt = retryAt
    if (retryAt > 0)
      this.context.event({
        kind: 'state-sync',
        step: 'given-up',
        height: this.context.tree.final.height
      })
  }

  // ------------------------------------------------------------------------------ Handling replies

  failed(id: number, from: PeerId, now: number): void {
    const sync = this.#sync
    this.probes.failed(id)
    if (sync?.failed(id, now) !== true) return
    this.context.event({
      kind: 'state-sync',
      step: 'unanswered',
      height: this.context.tree.final.height,
      detail: from.slice(-8)
    })
  }

  take(
    id: number,
    from: PeerId,
    { kind, value }: MessageOf<'stateHeaderReply' | 'manifestReply' | 'chunksReply'>,
    now: number
  ): void {
    const sync = this.#sync
    if (sync === null || (kind === 'stateHeaderReply' && this.probes.takeHeader(id, value.headers[0]))) return
    const before = sync.phase
    const reason =
      kind === 'manifestReply'
        ? sync.handleManifest(id, value)
        : kind === 'stateHeaderReply'
          ? sync.handleStateHeader(id, value.headers[0] ?? null)
          : sync.handleChunks(id, value.chunks)
    // An honest peer on a conflicting history has different validator sets, so that alone is not
    // penalised.
    if (reason !== null && !(reason === DIFFERENT_SET && this.#checksAncestry)) {
      this.context.penalise(from, reason)
      this.context.event({
        kind: 'state-sync',
        step: 'refused',
        height: this.context.tree.final.height,
        detail: `${from.slice(-8)}: ${reason}`
      })
    }
    const fresh = sync.drainNewChunks()
    if (fresh.length > 0) this.context.effect({ type: 'keepChunks', chunks: fresh })
    if (sync.phase === 'stored' && before !== 'stored') this.#findStoredChunks(sync, now)
  }

  #findStoredChunks(sync: SnapshotSync, now: number): void {
    this.#chunksSince = now
    this.#doneBefore = sync.progress.done
    this.context.effect({ type: 'findChunks', roots: sync.missing() })
  }

  /**
   * Accepts chunks that were read back from the store.
   * @param last true if no more stored chunks will follow
   */
  takeStored(chunks: readonly StoredChunk[], last: boolean): void {
    for (const { root } of chunks) this.#storedRoots.add(root)
    this.#sync?.handleStoredChunks(chunks, last)
    if (this.#sync !== null) this.#doneBefore = Math.max(this.#doneBefore, this.#sync.progress.done)
  }

  /**
   * Call this after the node stores a snapshot of its own, because the store may then have deleted
   * the chunks that the snapshot does not reference.
   */
  clearStoredRoots(): void {
    this.#storedRoots.clear()
  }

  noteStoredRoots(roots: readonly string[]): void {
    for (const root of roots) this.#storedRoots.add(root)
  }

  /**
   * Returns the downloaded state, once. Returns null while the sync or its ancestry check is
   * incomplete, if the state conflicts with this node's history or needs a later release, or if the
   * node has caught up in the meantime.
   */
  takeOutcome(): { entry: BlockEntry; outcome: SyncOutcome; storedRoots: ReadonlySet<string> } | null {
    const sync = this.#sync
    if (sync?.phase !== 'complete') return null
    const source = sync.source!
    if (this.probes.isOpen(source) || this.context.peers.conflictsWith(source)) return null
    const { bytes, done, peers } = sync.progress
    const alreadyStored = this.#doneBefore
    const outcome = sync.outcome(new StateIndex())
    this.#end(0)
    const { header, signature, transactions } = outcome.block
    if (header.height < this.context.tree.final.height + MIN_LAG_BLOCKS) return null
    if (this.#checksAncestry && contradicts(outcome.state, this.context.tree.final)) {
      this.context.peers.noteConflict(source)
      return null
    }
    if (newerStateFailure(outcome.state) !== null) {
      this.isRoomNewer = true
      return null
    }
    const entry = rootEntry(blockHash(this.context.networkId, header), header, outcome.state, signature, transactions)
    this.context.event({
      kind: 'state-sync',
      step: 'complete',
      height: header.height,
      chunks: done,
      alreadyStored,
      bytes,
      peers
    })
    const roots = new Set(this.#storedRoots)
    this.#storedRoots.clear()
    return { entry, outcome, storedRoots: roots }
  }
}

/**
 * Returns whether a later state records a different block at the height of `final`. It returns
 * false if the state no longer has a record for that height.
 */
function contradicts(later: WorldState, final: BlockEntry): boolean {
  const record = later.blockRecord(final.height)
  return record !== null && !equalBytes(record.hash, final.hashBytes)
}

/** Uses a block that this node has executed itself as the trusted starting point. */
function trustedStateOf({ height, hash, header, state }: BlockEntry): TrustedState {
  return {
    height,
    hash: hashBytesOf(hash),
    stateRoot: header.stateRoot,
    timestamp: header.timestamp,
    sets: state!.sets
  }
}

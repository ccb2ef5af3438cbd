/**
 * Drives the fetching of a state (core/sync/snapshotSync.ts) for a node that is too far behind to replay blocks, or whose peers have them no more: sends what it asks for, hands it what comes, keeps verified
 * chunks on the disk so that an interrupted sync resumes, and gives the node its new root in the end.
 */
import { equalBytes } from '../../core/bytes'
import { hashBytesOf, rootEntry } from '../../core/chain/blockTree'
import type { BlockEntry } from '../../core/chain/blockTree'
import { MAX_REQUESTS } from '../../core/limits'
import { lightNetwork } from '../../core/light/stateHeader'
import type { TrustedState } from '../../core/light/stateHeader'
import type { MessageOf } from '../../core/wire'
import { StateIndex } from '../../core/state/worldState'
import type { WorldState } from '../../core/state/worldState'
import { DIFFERENT_SET, rootBytes, SnapshotSync } from '../../core/sync/snapshotSync'
import type { Ask, SyncOutcome, SyncProgress } from '../../core/sync/snapshotSync'
import { blockHash } from '../../core/signing'
import type { Desk } from '../desk'
import type { PeerId, StoredChunk } from '../ports'
import { SNAPSHOT_EVERY } from '../disk/snapshots'
import { AncestryProbes } from './ancestryProbes'
import { historiesCanConflict } from './conflicts'

/** Final blocks behind from which on a state is fetched: nodes that prune have at least so many blocks, so whoever is nearer can replay them. */
export const STATE_SYNC_FROM = 2 * SNAPSHOT_EVERY
/** A state is worth the blocks that are dropped for it from so many final blocks behind on, where those between are gone: a single one comes by itself. */
const LEAST_BEHIND = 2
/** After an attempt that led nowhere: so long until the next one, ms. Blocks are asked for meanwhile. */
const RETRY_MS = 10_000
/** Requests that are left to the node's other questions. */
const SPARED_REQUESTS = 4

/** How far a sync is, for people. Times by this node's clock, ms. */
export interface StateSyncProgress extends SyncProgress {
  /** When the first chunk came, or could come. */
  chunksSince: number | null
  /** Of what is here, from this attempt's start on. */
  fetched: number
}

export class StateSync {
  #sync: SnapshotSync | null = null
  #chunksSince: number | null = null
  #doneBefore = 0
  #retryAt = 0
  /** Roots whose chunks are on the disk. */
  readonly #kept = new Set<string>()
  /** Peers that had no blocks above this node's final one: they are pruned there. */
  readonly #pruned = new Set<PeerId>()
  readonly probes: AncestryProbes

  /** @param keepsAll an archive: it fetches blocks as long as anybody has them, however many they are, since a state leaves a gap below it */
  constructor(
    readonly desk: Desk,
    readonly keepsAll = false
  ) {
    this.probes = new AncestryProbes(desk)
  }

  get active(): boolean {
    return this.#sync !== null
  }

  get progress(): StateSyncProgress | null {
    if (this.#sync === null) return null
    const { progress } = this.#sync
    return { ...progress, chunksSince: this.#chunksSince, fetched: progress.done - this.#doneBefore }
  }

  /** A range of blocks that this peer should have was not there. */
  noteBlocksGone(peer: PeerId): void {
    this.#pruned.add(peer)
  }

  /**
   * Final blocks behind, if a state is worth fetching; 0: blocks will do. Where nobody who claims to be ahead has them any more, one such peer is enough: of a class that comes back from
   * its break most are as far behind as this node. Whoever merely boasts has none either, so all others must have been asked, too.
   */
  #behind(): number {
    const { peers, tree } = this.desk
    const { height } = tree.final
    // As almost always; the rest looks at all peers several times.
    if (peers.furthest(height) < Math.min(LEAST_BEHIND, STATE_SYNC_FROM)) return 0
    const ahead = peers.aheadOf(height + LEAST_BEHIND - 1)
    if (ahead.length > 0 && ahead.every(peer => this.#pruned.has(peer))) return peers.furthest(height)
    const distance = this.desk.behind
    return this.keepsAll || distance < STATE_SYNC_FROM ? 0 : distance
  }

  /** Begins, if this node is far enough behind; goes on, if it has begun. @returns when to call again, this node's clock */
  pursue(now: number): number {
    const source = this.#sync?.source ?? null
    if (source !== null && this.desk.peers.conflictsWith(source)) this.#end(0)
    this.#begin(now)
    const sync = this.#sync
    if (sync === null) return Infinity
    const { peers } = this.desk
    sync.setPeers(peers.aheadOf(this.desk.tree.final.height + LEAST_BEHIND - 1))
    for (const ask of sync.wants(now, MAX_REQUESTS - SPARED_REQUESTS - this.desk.requestCount)) {
      const id = this.#send(ask)
      if (id === null) break
      sync.sent(id, ask)
      if (ask.kind === 'manifest' && this.#checksAncestry) this.probes.add(ask.peer)
    }
    this.probes.send()
    if (sync.phase === 'failed') this.#end(now + RETRY_MS)
    return sync.wakeAt(now)
  }

  /** Every history descends from genesis. */
  get #checksAncestry(): boolean {
    return this.desk.tree.final.height > 0 && historiesCanConflict(this.desk.genesis)
  }

  #begin(now: number): void {
    const { tree, genesis } = this.desk
    const { final } = tree
    if (this.#sync !== null || now < this.#retryAt || final.state === null) return
    const behind = this.#behind()
    if (behind === 0) return
    this.#pruned.clear()
    this.#chunksSince = null
    this.#sync = new SnapshotSync(lightNetwork(genesis), trustedOf(final), final.state, final.height + LEAST_BEHIND - 1)
    this.desk.event({ kind: 'state-sync', step: 'begun', height: final.height, detail: `${behind} blocks behind` })
  }

  #send(ask: Ask): number | null {
    switch (ask.kind) {
      case 'manifest':
        return this.desk.request(ask.peer, 'manifestRequest', { above: ask.above })
      case 'stateHeader':
        return this.desk.request(ask.peer, 'stateHeaderRequest', ask.query)
      case 'chunks':
        return this.desk.request(ask.peer, 'chunksRequest', { roots: rootBytes(ask.roots) })
    }
  }

  #end(retryAt: number): void {
    this.#sync = null
    this.probes.clear()
    this.#retryAt = retryAt
    if (retryAt > 0)
      this.desk.event({ kind: 'state-sync', step: 'given-up', height: this.desk.tree.final.height, detail: 'no peer has a snapshot that can be checked' })
  }

  // ------------------------------------------------------------------------------------------------------------------- answers

  failed(id: number, from: PeerId, now: number): void {
    const sync = this.#sync
    this.probes.failed(id)
    if (sync?.failed(id, now) !== true) return
    this.desk.event({ kind: 'state-sync', step: 'unanswered', height: this.desk.tree.final.height, detail: from.slice(-8) })
  }

  take(id: number, from: PeerId, { kind, value }: MessageOf<'stateHeaderReply' | 'manifestReply' | 'chunksReply'>, now: number): void {
    const sync = this.#sync
    if (sync === null || (kind === 'stateHeaderReply' && this.probes.takeHeader(id, value.headers[0]))) return
    const before = sync.phase
    const reason =
      kind === 'manifestReply'
        ? sync.takeManifest(id, value)
        : kind === 'stateHeaderReply'
          ? sync.takeStateHeader(id, value.headers[0] ?? null)
          : sync.takeChunks(id, value.chunks)
    // An honest peer on another history has other validator sets.
    if (reason !== null && !(reason === DIFFERENT_SET && this.#checksAncestry)) {
      this.desk.penalise(from, reason)
      this.desk.event({ kind: 'state-sync', step: 'refused', height: this.desk.tree.final.height, detail: `${from.slice(-8)}: ${reason}` })
    }
    const fresh = sync.takeFresh()
    if (fresh.length > 0) this.desk.effect({ type: 'keepChunks', chunks: fresh })
    if (sync.phase === 'stored' && before !== 'stored') this.#askDisk(sync, now)
  }

  #askDisk(sync: SnapshotSync, now: number): void {
    this.#chunksSince = now
    this.#doneBefore = sync.progress.done
    this.desk.effect({ type: 'findChunks', roots: sync.missing() })
  }

  /** @param last no more will come from the disk */
  takeStored(chunks: readonly StoredChunk[], last: boolean): void {
    for (const { root } of chunks) this.#kept.add(root)
    this.#sync?.takeStored(chunks, last)
    if (this.#sync !== null) this.#doneBefore = Math.max(this.#doneBefore, this.#sync.progress.done)
  }

  /** An own snapshot has gone to the disk meanwhile; what it does not name may have been collected. */
  forgetKept(): void {
    this.#kept.clear()
  }

  noteKept(roots: readonly string[]): void {
    for (const root of roots) this.#kept.add(root)
  }

  /** The state that has been fetched, once; null while it is not complete, or when this node has come further by itself meanwhile. */
  takeOutcome(): { entry: BlockEntry; outcome: SyncOutcome; kept: ReadonlySet<string> } | null {
    const sync = this.#sync
    if (sync?.phase !== 'complete') return null
    const source = sync.source!
    if (this.probes.isOpen(source) || this.desk.peers.conflictsWith(source)) return null
    const { bytes, done, peers } = sync.progress
    const kept = this.#doneBefore
    const outcome = sync.outcome(new StateIndex())
    this.#end(0)
    const { header, signature, transactions } = outcome.block
    if (header.height < this.desk.tree.final.height + LEAST_BEHIND) return null
    if (this.#checksAncestry && contradicts(outcome.state, this.desk.tree.final)) {
      this.desk.peers.noteConflict(source)
      return null
    }
    const entry = rootEntry(blockHash(this.desk.networkId, header), header, outcome.state, signature, transactions)
    this.desk.event({
      kind: 'state-sync',
      step: 'complete',
      height: header.height,
      detail: `${done} chunks, ${kept} of them here before, ${bytes} bytes, ${peers} peers`
    })
    const roots = new Set(this.#kept)
    this.#kept.clear()
    return { entry, outcome, kept: roots }
  }
}

/** Whether a later state records another block at the height of `final`, as far as it still can. */
function contradicts(later: WorldState, final: BlockEntry): boolean {
  const record = later.blockRecord(final.height)
  return record !== null && !equalBytes(record.hash, final.hashBytes)
}

/** What this node has executed itself is what it trusts. */
function trustedOf({ height, hash, header, state }: BlockEntry): TrustedState {
  return { height, hash: hashBytesOf(hash), stateRoot: header.stateRoot, timestamp: header.timestamp, sets: state!.sets }
}

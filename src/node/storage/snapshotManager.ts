/**
 * Takes and serves state snapshots, each with the state header that certifies it. The node uses
 * them to restart, and peers use them for state sync.
 *
 * States are immutable, so a snapshot only holds a reference and the chain can advance while its
 * chunks are written in slices. A state header needs a certificate for its block or a close
 * descendant, so a block that is due for a snapshot waits here until such a certificate arrives.
 */
import { toHex } from '#core/encoding/bytes'
import type { BlockEntry } from '#core/chain/blockTree'
import { decode, encode } from '#core/encoding/codec'
import { MAX_DESCENDANTS } from '#core/light/schema'
import type { StateHeader } from '#core/light/schema'
import { inspectStateHeader, lightNetwork, makeStateHeader } from '#core/light/stateHeader'
import type { LightNetwork } from '#core/light/stateHeader'
import { Certificate } from '#core/schema'
import type { Header } from '#core/schema'
import { chunkOf, manifestOf } from '#core/state/chunks'
import type { ChunkRef, StateManifest } from '#core/state/chunks'
import type { WorldState } from '#core/state/worldState'
import type { SyncOutcome } from '#core/sync/snapshotSync'
import { storedBlock } from './storedBlock.ts'
import type { NodeContext } from '../base/nodeContext.ts'
import { EMPTY_BATCH, RETAINED_SNAPSHOTS } from '../ports.ts'
import type { CommitBatch, Stored, StoredChunk, StoredSnapshot } from '../ports.ts'

/**
 * The number of final blocks between snapshots. Replaying this many at start-up takes well under a
 * second. All nodes take snapshots at the same heights, so any node can serve the chunks in another
 * node's manifest.
 */
export const SNAPSHOT_EVERY = 64
/**
 * The number of state chunks encoded in one step (slice) of writing a snapshot. This limits a step
 * to a few milliseconds, even if a large state has thousands of chunks.
 */
const CHUNKS_PER_SLICE = 64

/** A final block that needs a certificate before its state header can be built. */
interface AwaitingCertificate {
  entry: BlockEntry
  state: WorldState
  /** The headers of the final blocks above this one, in ascending height. */
  descendants: Header[]
}

/** A snapshot that the node can serve to peers. */
interface RetainedSnapshot {
  entry: BlockEntry
  state: WorldState
  manifest: StateManifest
  /**
   * The state header that certifies the snapshot, or null if no certificate arrived for its block
   * or a close descendant. Without a header the node can still restart from the snapshot, but peers
   * cannot verify it.
   */
  header: StateHeader | null
  places: ReadonlyMap<string, ChunkRef>
}

/** A snapshot that is being written. */
interface WriteJob {
  retained: RetainedSnapshot
  remaining: ChunkRef[]
  chunks: StoredChunk[]
}

export class SnapshotManager {
  readonly context: NodeContext
  readonly prunes: boolean
  readonly network: LightNetwork
  /** The stored snapshots, newest first. */
  #retained: RetainedSnapshot[] = []
  #waiting: AwaitingCertificate[] = []
  #job: WriteJob | null = null

  /** @param prunes whether to delete blocks below the oldest retained snapshot (role `full`) */
  constructor(context: NodeContext, prunes: boolean, stored: Stored | null) {
    this.context = context
    this.prunes = prunes
    this.network = lightNetwork(context.genesis)
    const entry = stored?.snapshot === null || stored === null ? undefined : context.tree.get(stored.snapshot.hash)
    if (entry?.state != null)
      this.#retained = [createSnapshot(entry, entry.state, this.#restoreStateHeader(entry, entry.state, stored!))]
  }

  /**
   * Rebuilds the state header of a restored block, if the store has a certificate for that block or
   * a close descendant.
   */
  #restoreStateHeader(entry: BlockEntry, state: WorldState, stored: Stored): StateHeader | null {
    for (const { kind, hash, bytes } of stored.certificates) {
      const last = kind === 'finalise' ? this.context.tree.get(hash) : undefined
      const certificate = last === undefined ? null : decode(Certificate, bytes)
      if (
        last === undefined ||
        last.height < entry.height ||
        last.height > entry.height + MAX_DESCENDANTS ||
        certificate?.ok !== true
      )
        continue
      const descendants = this.context.tree.path(entry, last).map(({ header }) => header)
      const header =
        last === entry || descendants.length > 0 ? this.#certify(entry, state, descendants, certificate.value) : null
      if (header !== null) return header
    }
    return null
  }

  /**
   * Builds a state header. Returns null if the state does not record the validator set for the
   * certificate's height.
   */
  #certify(
    entry: BlockEntry,
    state: WorldState,
    descendants: readonly Header[],
    certificate: Certificate
  ): StateHeader | null {
    const header = makeStateHeader(entry.header, state, certificate, descendants)
    return inspectStateHeader(this.network, header).ok ? header : null
  }

  // ------------------------------------------------------------------------------ Taking snapshots

  /**
   * Records newly finalised blocks and starts a snapshot if one is due.
   * @param certificate the certificate of the last block, or null if a recovery checkpoint
   *   finalised it
   */
  noteFinalised(finals: readonly BlockEntry[], certificate: Certificate | null): void {
    for (const entry of finals) {
      for (const { descendants } of this.#waiting) descendants.push(entry.header)
      if (entry.state !== null && isDue(entry.height))
        this.#waiting.push({ entry, state: entry.state, descendants: [] })
    }
    this.#waiting = this.#waiting.filter(({ entry, state, descendants }) => {
      const near = descendants.length <= MAX_DESCENDANTS
      const header = certificate !== null && near ? this.#certify(entry, state, descendants, certificate) : null
      if (header === null && near) return true
      this.#startWrite(createSnapshot(entry, state, header))
      return false
    })
  }

  #startWrite(retained: RetainedSnapshot): void {
    // Only one snapshot is written at a time. If writing is slower than the chain, this snapshot is
    // skipped.
    if (this.#job !== null) return
    const storedRoots = new Set(this.#retained.flatMap(({ places }) => [...places.keys()]))
    this.#job = {
      retained,
      remaining: [...retained.places.values()].filter(({ root }) => !storedRoots.has(root)),
      chunks: []
    }
  }

  /** Whether a snapshot is being written. */
  get busy(): boolean {
    return this.#job !== null
  }

  /**
   * Encodes the next slice of the snapshot in progress, if there is one.
   * @returns true if that was the last slice and the snapshot has been queued for storage
   */
  writeSlice(now: number): boolean {
    const job = this.#job
    if (job === null) return false
    for (const place of job.remaining.splice(0, CHUNKS_PER_SLICE))
      job.chunks.push({ root: place.root, bytes: chunkOf(job.retained.state, place) })
    if (job.remaining.length > 0) return false
    this.#job = null
    this.#retained = [job.retained, ...this.#retained].slice(0, RETAINED_SNAPSHOTS)
    const snapshot = { snapshot: storedSnapshot(job.retained, now), chunks: job.chunks }
    this.context.effect({ type: 'commit', batch: { ...EMPTY_BATCH, snapshot, pruneBelow: this.#pruneBelow() } })
    return true
  }

  /**
   * Returns the height of the oldest retained snapshot, or 0 to prune nothing. Peers above that
   * height catch up block by block, and peers below it use state sync.
   */
  #pruneBelow(): number {
    return this.prunes && this.#retained.length === RETAINED_SNAPSHOTS ? this.#retained.at(-1)!.entry.height : 0
  }

  /**
   * Stores a state downloaded from peers as the newest snapshot, together with its block and
   * certificate.
   * @param storedRoots the roots of the chunks that are already stored
   */
  adopt(
    entry: BlockEntry,
    { state, header }: SyncOutcome,
    storedRoots: ReadonlySet<string>,
    { stateHeaders, removeBlocks }: Pick<CommitBatch, 'stateHeaders' | 'removeBlocks'>,
    now: number
  ): void {
    const own = createSnapshot(entry, state, header)
    this.#job = null
    this.#waiting = []
    this.#retained = [own]
    const { certificate } = header
    const certificates =
      certificate.height === entry.height
        ? [
            {
              kind: 'finalise' as const,
              height: entry.height,
              hash: entry.hash,
              bytes: encode(Certificate, certificate)
            }
          ]
        : []
    const missing = [...own.places.values()].filter(({ root }) => !storedRoots.has(root))
    this.context.effect({
      type: 'commit',
      batch: {
        blocks: [storedBlock(entry)],
        certificates,
        final: { height: entry.height, hash: entry.hash },
        snapshot: {
          snapshot: storedSnapshot(own, now),
          chunks: missing.map(place => ({ root: place.root, bytes: chunkOf(state, place) }))
        },
        stateHeaders,
        pruneBelow: this.prunes ? entry.height : 0,
        removeBlocks
      }
    })
  }

  // ----------------------------------------------------------------------------- Serving snapshots

  /** Returns the newest snapshot above this height that a peer can verify. */
  newest(above: number): { header: StateHeader; entry: BlockEntry; manifest: Uint8Array } | null {
    for (const { header, entry, manifest } of this.#retained)
      if (header !== null && entry.height > above) return { header, entry, manifest: manifest.bytes }
    return null
  }

  chunk(root: string): Uint8Array | null {
    for (const { places, state } of this.#retained) {
      const place = places.get(root)
      if (place !== undefined) return chunkOf(state, place)
    }
    return null
  }
}

/**
 * Returns whether a snapshot is due at this height. Snapshots are taken one height above each
 * multiple of `SNAPSHOT_EVERY`, because the multiple itself often ends an epoch. The state at the
 * end of an epoch no longer lists the validators that signed its block.
 */
function isDue(height: number): boolean {
  return height > 1 && (height - 1) % SNAPSHOT_EVERY === 0
}

function createSnapshot(entry: BlockEntry, state: WorldState, header: StateHeader | null): RetainedSnapshot {
  const manifest = manifestOf(state)
  return { entry, state, manifest, header, places: new Map(manifest.chunkRefs.map(place => [place.root, place])) }
}

function storedSnapshot({ entry, manifest, places }: RetainedSnapshot, at: number): StoredSnapshot {
  return {
    height: entry.height,
    hash: entry.hash,
    stateRoot: toHex(manifest.stateRoot),
    at,
    manifest: manifest.bytes,
    chunkRoots: [...places.keys()]
  }
}

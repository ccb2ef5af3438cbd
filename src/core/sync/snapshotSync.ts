/**
 * A pure state machine that downloads a state instead of replaying its blocks (see "Catching up" in
 * docs/internals/protocol.md). It emits requests and consumes responses, like smoldot's
 * `lib/src/sync/all.rs`. The caller owns the network, the clock and storage.
 *
 * The phases are:
 * - `manifest`: ask a peer for its newest snapshot.
 * - `headers`: link the snapshot's state header to this node's trusted state.
 * - `stored`: load the chunks saved by an earlier attempt.
 * - `chunks`: download the remaining chunks from all peers in parallel.
 * - `complete`: the state is ready.
 *
 * No peer is trusted. The state header is accepted only if a chain of certificates leads to it from
 * a state that this node executed itself (see core/light). The manifest must hash to that header's
 * state root, and each chunk must hash to its root in the manifest. Any peer may therefore deliver
 * any part in any order, and invalid data wastes one response and gets its sender disconnected. A
 * slow peer cannot block progress, because its chunks are requested from other peers after a
 * timeout, or as soon as nothing else is left to request.
 */
import { equalBytes, fromHex } from '../encoding/bytes.ts'
import { MAX_CHUNK_REQUEST } from '../limits.ts'
import { HeaderSync } from '../light/headerSync.ts'
import type { HeaderQuery } from '../light/headerSync.ts'
import type { StateHeader } from '../light/schema.ts'
import type { LightNetwork, TrustedState } from '../light/stateHeader.ts'
import { assert } from '../result.ts'
import type { Block } from '../schema.ts'
import { blockHash, transactionRoot } from '../crypto/signing.ts'
import { readManifest, StateAssembly } from '../state/chunks.ts'
import type { StateIndex, WorldState } from '../state/worldState.ts'
import type { ManifestReply } from './messages.ts'

/**
 * The number of concurrent chunk requests per peer. With two, one is in transit while the other is
 * being answered.
 */
const MAX_REQUESTS_PER_PEER = 2
/**
 * The maximum number of concurrent chunk requests across all peers, which leaves capacity for the
 * node's other requests.
 */
const MAX_CHUNK_REQUESTS_IN_FLIGHT = 8
/**
 * The maximum number of peers that are asked for the same chunk concurrently. Duplicate requests
 * start after every chunk has been requested, so that the slowest peer does not determine the
 * finish time.
 */
const MAX_COPIES = 2
/** The backoff after a peer's first failed request. It doubles with each consecutive failure. */
const BASE_BACKOFF_MS = 1000
/** A peer is excluded after this many consecutive failures. */
const MAX_FAILURES = 4
/**
 * The maximum number of snapshots tried in one sync. Peers may switch to newer snapshots during the
 * download.
 */
const MAX_TARGETS = 16

/** The reason given for a state header whose validator set contradicts the trusted one. */
export const DIFFERENT_SET = 'state header: different-set'

export type SnapshotSyncRequest =
  | { kind: 'manifest'; peer: string; above: number }
  | { kind: 'stateHeader'; peer: string; query: HeaderQuery }
  | { kind: 'chunks'; peer: string; roots: readonly string[] }

export type SyncPhase = 'manifest' | 'headers' | 'stored' | 'chunks' | 'complete' | 'failed'

export interface SyncProgress {
  phase: SyncPhase
  /** The snapshot's height, or null until its header has been verified. */
  height: number | null
  /** The number of chunks obtained so far, out of `total`. */
  done: number
  total: number
  /** The number of bytes loaded from peers and from storage. */
  bytes: number
  /** The number of peers that have not been excluded. */
  peers: number
}

/**
 * The result of a completed sync. `steps` is the chain of state headers that ends with `header`.
 */
export interface SyncOutcome {
  state: WorldState
  block: Block
  header: StateHeader
  steps: readonly StateHeader[]
}

interface Peer {
  /** Whether the peer has answered a manifest request, with or without a snapshot. */
  tried: boolean
  failures: number
  backoffUntil: number
  /** Whether the peer is ignored because it sent invalid data or failed too often. */
  excluded: boolean
  /** The roots of the chunks that the peer does not have. */
  readonly lacks: Set<string>
}

interface Target {
  header: StateHeader
  block: Block
  steps: readonly StateHeader[]
}

export class SnapshotSync {
  readonly network: LightNetwork
  readonly trusted: TrustedState
  readonly ownState: WorldState
  readonly above: number
  readonly #peers = new Map<string, Peer>()
  readonly #requests = new Map<number, SnapshotSyncRequest>()
  #phase: SyncPhase = 'manifest'
  /** The snapshot offered by a peer, while its header is being linked to the trusted state. */
  #candidate: { peer: string; header: StateHeader; block: Block; manifest: Uint8Array; headerSync: HeaderSync } | null =
    null
  #target: Target | null = null
  #source: string | null = null
  #targets = 0
  #assembly: StateAssembly | null = null
  #newChunks: { root: string; bytes: Uint8Array }[] = []

  /**
   * @param trusted This node's final block and the validator sets in its state.
   * @param ownState The state after that block. Chunks that it shares with the snapshot are not
   *   downloaded.
   * @param above Snapshots at or below this height are ignored.
   */
  constructor(network: LightNetwork, trusted: TrustedState, ownState: WorldState, above: number) {
    this.network = network
    this.trusted = trusted
    this.ownState = ownState
    this.above = above
  }

  get phase(): SyncPhase {
    return this.#phase
  }

  get progress(): SyncProgress {
    const assembly = this.#assembly
    return {
      phase: this.#phase,
      height: this.#target?.header.header.height ?? null,
      done: assembly?.done ?? 0,
      total: assembly?.total ?? 0,
      bytes: assembly?.bytes ?? 0,
      peers: [...this.#peers.values()].filter(({ excluded }) => !excluded).length
    }
  }

  /** The peer that offered the snapshot being downloaded. */
  get source(): string | null {
    return this.#source
  }

  /**
   * Updates the list of available peers. New peers are tried in the given order. An excluded peer
   * stays excluded for as long as it is in the list.
   */
  setPeers(peers: readonly string[]): void {
    for (const peer of this.#peers.keys()) {
      if (peers.includes(peer)) continue
      this.#peers.delete(peer)
      this.#dropCandidate(peer)
    }
    for (const peer of peers) {
      if (!this.#peers.has(peer))
        this.#peers.set(peer, { tried: false, failures: 0, backoffUntil: 0, excluded: false, lacks: new Set() })
    }
  }

  // -------------------------------------------------------------------------------------- requests

  /**
   * Returns the requests to send now. The caller must send each one and report it through `sent`.
   * @param limit The maximum number of requests to return.
   */
  nextRequests(now: number, limit: number): SnapshotSyncRequest[] {
    const requests: SnapshotSyncRequest[] = []
    for (let next = this.#next(now); next !== null && requests.length < limit; next = this.#next(now)) {
      requests.push(next)
      // Register the request under a temporary negative id, so that it counts as in flight while
      // the remaining requests are chosen. `sent` registers the real id.
      this.#requests.set(-requests.length, next)
    }
    for (let i = 1; i <= requests.length; i++) this.#requests.delete(-i)
    return requests
  }

  sent(id: number, request: SnapshotSyncRequest): void {
    this.#requests.set(id, request)
  }

  /** Returns when the next peer's backoff ends, or Infinity if no peer is backing off. */
  wakeAt(now: number): number {
    return Math.min(
      Infinity,
      ...[...this.#peers.values()]
        .filter(({ excluded, backoffUntil }) => !excluded && backoffUntil > now)
        .map(({ backoffUntil }) => backoffUntil)
    )
  }

  #next(now: number): SnapshotSyncRequest | null {
    switch (this.#phase) {
      case 'manifest':
        return this.#nextManifest(now)
      case 'headers': {
        const candidate = this.#candidate
        const query = candidate?.headerSync.nextQuery ?? null
        return candidate === null || query === null || this.#requests.size > 0
          ? null
          : { kind: 'stateHeader', peer: candidate.peer, query }
      }
      case 'chunks':
        return this.#nextChunks(now)
      default:
        return null
    }
  }

  #mayAsk(peer: Peer, now: number): boolean {
    return !peer.excluded && peer.backoffUntil <= now
  }

  #nextManifest(now: number): SnapshotSyncRequest | null {
    if ([...this.#requests.values()].some(({ kind }) => kind === 'manifest')) return null
    const live = [...this.#peers].filter(([, { excluded, tried }]) => !excluded && !tried)
    if (live.length === 0) {
      this.#phase = 'failed'
      return null
    }
    const next = live.find(([, peer]) => this.#mayAsk(peer, now))
    return next === undefined ? null : { kind: 'manifest', peer: next[0], above: this.above }
  }

  #nextChunks(now: number): SnapshotSyncRequest | null {
    const inFlight = [...this.#requests.values()].filter(request => request.kind === 'chunks')
    if (inFlight.length >= MAX_CHUNK_REQUESTS_IN_FLIGHT) return null
    const missing = this.#assembly!.missing()
    const requested = new Set(inFlight.flatMap(({ roots }) => roots))
    for (const [name, peer] of this.#availablePeers(inFlight, now)) {
      const roots = missing.filter(root => !requested.has(root) && !peer.lacks.has(root)).slice(0, MAX_CHUNK_REQUEST)
      if (roots.length > 0) return { kind: 'chunks', peer: name, roots }
    }
    return this.#duplicateRequest(inFlight, now) ?? this.#retargetIfStuck(inFlight, missing)
  }

  /** Returns the peers that can take another request, least busy first. */
  #availablePeers(inFlight: readonly SnapshotSyncRequest[], now: number): [string, Peer][] {
    const busy = (name: string): number => inFlight.filter(({ peer }) => peer === name).length
    return [...this.#peers]
      .filter(([name, peer]) => this.#mayAsk(peer, now) && busy(name) < MAX_REQUESTS_PER_PEER)
      .sort((a, b) => busy(a[0]) - busy(b[0]))
  }

  /**
   * Once every chunk has been requested, asks an idle peer for chunks that other peers have not yet
   * delivered, oldest request first.
   */
  #duplicateRequest(
    inFlight: readonly Extract<SnapshotSyncRequest, { kind: 'chunks' }>[],
    now: number
  ): SnapshotSyncRequest | null {
    for (const [name, peer] of this.#availablePeers(inFlight, now)) {
      if (inFlight.some(request => request.peer === name)) continue
      for (const { roots } of inFlight) {
        const outstanding = roots.filter(
          root =>
            this.#assembly!.isMissing(root) &&
            !peer.lacks.has(root) &&
            inFlight.filter(request => request.roots.includes(root)).length < MAX_COPIES
        )
        if (outstanding.length > 0) return { kind: 'chunks', peer: name, roots: outstanding }
      }
    }
    return null
  }

  /**
   * Looks for another snapshot if no remaining peer has any of the missing chunks. That happens
   * when peers switch to a newer snapshot or leave. Fails the sync if no peers or attempts remain.
   */
  #retargetIfStuck(inFlight: readonly SnapshotSyncRequest[], missing: readonly string[]): null {
    const live = [...this.#peers.values()].filter(({ excluded }) => !excluded)
    if (inFlight.length > 0 || live.some(peer => missing.some(root => !peer.lacks.has(root)))) return null
    for (const peer of live) {
      peer.tried = false
      peer.lacks.clear()
    }
    this.#phase = live.length === 0 || this.#targets >= MAX_TARGETS ? 'failed' : 'manifest'
    return null
  }

  // ------------------------------------------------------------------------------------- responses

  /**
   * Reports that a request went unanswered or was rejected.
   * @returns Whether the request belonged to this sync.
   */
  failed(id: number, now: number): boolean {
    const request = this.#requests.get(id)
    this.#requests.delete(id)
    const peer = request === undefined ? undefined : this.#peers.get(request.peer)
    if (request === undefined || peer === undefined) {
      this.#checkComplete()
      return request !== undefined
    }
    peer.failures++
    peer.backoffUntil = now + BASE_BACKOFF_MS * 2 ** (peer.failures - 1)
    if (peer.failures >= MAX_FAILURES) peer.excluded = true
    if (request.kind === 'stateHeader') this.#dropCandidate(request.peer)
    this.#checkComplete()
    return true
  }

  /**
   * Processes a peer's reply to a request for its newest snapshot.
   * @returns The reason to penalise the peer, or null.
   */
  handleManifest(id: number, { headers, blocks, manifest }: ManifestReply): string | null {
    const peer = this.#resolveRequest(id, 'manifest')
    if (peer === null || this.#phase !== 'manifest') return null
    peer.state.tried = true
    const [header] = headers
    const [block] = blocks
    if (header === undefined || block === undefined || header.header.height <= this.above) return null
    if (!sameBlock(this.network.networkId, header, block))
      return this.#exclude(peer.name, 'snapshot: the block does not match the state header')
    const headerSync = new HeaderSync(this.network, this.trusted)
    this.#candidate = { peer: peer.name, header, block, manifest, headerSync }
    this.#phase = 'headers'
    return this.#advanceHeaders(header)
  }

  /**
   * @param header Null if the peer has no header for the query.
   * @returns The reason to penalise the peer, or null.
   */
  handleStateHeader(id: number, header: StateHeader | null): string | null {
    const peer = this.#resolveRequest(id, 'stateHeader')
    return peer === null || this.#phase !== 'headers' ? null : this.#advanceHeaders(header)
  }

  /**
   * Passes a peer's state header to the header sync. Once the snapshot's header is trusted, this
   * also reads the snapshot's manifest.
   */
  #advanceHeaders(answer: StateHeader | null): string | null {
    const { peer, header, block, manifest, headerSync } = this.#candidate!
    const result = headerSync.handleAnswer(answer)
    if (!result.ok) {
      this.#dropCandidate(peer)
      // Do not penalise a peer whose header cannot be connected to the trusted state. An honest
      // peer may simply not store the intermediate headers.
      return result.code === 'unlinked' || result.code === 'not-linked'
        ? null
        : this.#exclude(peer, `state header: ${result.code}`)
    }
    if (result.value === 'more') return null
    const { trusted, steps } = headerSync.outcome
    if (trusted.height !== header.header.height) {
      this.#dropCandidate(peer)
      return null
    }
    const read = readManifest(manifest, trusted.stateRoot)
    if (!read.ok) {
      this.#dropCandidate(peer)
      return this.#exclude(peer, `manifest: ${read.code}`)
    }
    const assembly = new StateAssembly(read.value)
    assembly.reuse(this.ownState)
    if (this.#assembly !== null) assembly.inherit(this.#assembly)
    this.#assembly = assembly
    this.#target = { header, block, steps }
    this.#source = peer
    this.#targets++
    this.#candidate = null
    this.#phase = 'stored'
    this.#checkComplete()
    return null
  }

  /**
   * Adds chunks that an earlier attempt saved to storage. They are verified like downloaded chunks.
   * @param last Whether this is the last batch from storage.
   */
  handleStoredChunks(chunks: readonly { root: string; bytes: Uint8Array }[], last: boolean): void {
    if (this.#phase !== 'stored' && this.#phase !== 'chunks') return
    for (const { root, bytes } of chunks) if (this.#assembly!.isMissing(root)) this.#assembly!.take(root, bytes)
    if (last && this.#phase === 'stored') this.#phase = 'chunks'
    this.#checkComplete()
  }

  /**
   * Verifies and adds the chunks of a response.
   * @returns The reason to penalise the peer, or null.
   */
  handleChunks(id: number, chunks: readonly Uint8Array[]): string | null {
    const request = this.#requests.get(id)
    const peer = this.#resolveRequest(id, 'chunks')
    if (peer === null || request?.kind !== 'chunks' || this.#assembly === null) return null
    if (chunks.length !== request.roots.length)
      return this.#exclude(peer.name, 'chunks: the reply has a different number of chunks than requested')
    for (const [i, root] of request.roots.entries()) {
      const bytes = chunks[i]!
      if (bytes.length === 0) peer.state.lacks.add(root)
      if (bytes.length === 0 || !this.#assembly.isMissing(root)) continue
      const failure = this.#assembly.take(root, bytes)
      if (failure !== null) return this.#exclude(peer.name, `chunk: ${failure.code}`)
      this.#newChunks.push({ root, bytes })
    }
    this.#checkComplete()
    return null
  }

  /** Returns the roots of the chunks that are still missing. */
  missing(): string[] {
    return this.#assembly?.missing() ?? []
  }

  /** Returns the chunks downloaded and verified since the last call, for the caller to persist. */
  drainNewChunks(): { root: string; bytes: Uint8Array }[] {
    const newChunks = this.#newChunks
    this.#newChunks = []
    return newChunks
  }

  /**
   * Returns the assembled state. Call it only in the `complete` phase.
   * @param index Receives the registry positions of the state's agents.
   */
  outcome(index: StateIndex): SyncOutcome {
    assert(this.#target !== null && this.#assembly !== null, 'the snapshot sync must be complete')
    return { ...this.#target, state: this.#assembly.finish(index) }
  }

  // ----------------------------------------------------------------------------------------- peers

  /**
   * Removes a request from those in flight and returns its peer, or null if the response is
   * unexpected or the peer is excluded.
   */
  #resolveRequest(id: number, kind: SnapshotSyncRequest['kind']): { name: string; state: Peer } | null {
    const request = this.#requests.get(id)
    this.#requests.delete(id)
    const state = request === undefined ? undefined : this.#peers.get(request.peer)
    if (request?.kind !== kind || state === undefined || state.excluded) return null
    state.failures = 0
    return { name: request.peer, state }
  }

  #dropCandidate(peer: string): void {
    if (this.#candidate?.peer !== peer) return
    this.#candidate = null
    this.#phase = 'manifest'
  }

  #exclude(peer: string, reason: string): string {
    const state = this.#peers.get(peer)
    if (state !== undefined) state.excluded = true
    this.#dropCandidate(peer)
    this.#checkComplete()
    return reason
  }

  #checkComplete(): void {
    if ((this.#phase === 'chunks' || this.#phase === 'stored') && this.#assembly!.complete) this.#phase = 'complete'
  }
}

/** Returns whether the block, including its body, matches the state header. */
function sameBlock(networkId: Uint8Array, { header }: StateHeader, block: Block): boolean {
  return (
    equalBytes(blockHash(networkId, header), blockHash(networkId, block.header)) &&
    equalBytes(transactionRoot(block.transactions), header.txRoot)
  )
}

/** Converts hex chunk roots to the bytes sent in a request. */
export function rootBytes(roots: readonly string[]): Uint8Array[] {
  return roots.map(root => {
    const bytes = fromHex(root)
    assert(bytes?.length === 32, 'a chunk root must be 32 bytes of hex')
    return bytes
  })
}

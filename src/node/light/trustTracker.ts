/**
 * Tracks a light node's trusted state: the header chain from genesis or a trusted checkpoint to the
 * newest verified final state, and any evidence that conflicts with it. A peer's reply is trusted
 * only as far as it is proved.
 */
import { equalBytes, fromUtf8, utf8 } from '#core/encoding/bytes'
import { HeaderSync } from '#core/light/headerSync'
import { equalSets, genesisTrust, inspectStateHeader, linkStateHeader, trustCheckpoint } from '#core/light/stateHeader'
import type { Checkpoint, InspectedHeader, TrustedState } from '#core/light/stateHeader'
import { MAX_HEIGHT } from '#core/light/schema'
import type { StateHeader } from '#core/light/schema'
import type { ProofReply } from '#core/proofs/proofSchema'
import { formatSubject } from '#core/proofs/subject'
import { openProof } from '#core/proofs/verifyProof'
import { assert, fail } from '#core/result'
import type { Failure } from '#core/result'
import type { BlockRecord, Header } from '#core/schema'
import { blockHash } from '#core/crypto/signing'
import { historiesCanConflict } from '../network/historyConflicts.ts'
import type { PeerId } from '../ports.ts'
import type { LightContext } from './lightContext.ts'
import type { CheckpointError } from './messages.ts'
import { HeaderChain } from './headerChain.ts'

/** The checkpoint is reported as unavailable once this many peers have failed to serve it. */
const MAX_CHECKPOINT_MISSES = 3
/**
 * The error codes for a header that cannot be verified from the trusted chain. An honest peer can
 * cause these errors if its history conflicts with this node's.
 */
export const LINK_FAILURES: ReadonlySet<string> = new Set(['different-set', 'not-linked', 'unlinked'])
/** Error codes from a peer that has no final block above the requested height. */
const NOT_AHEAD: ReadonlySet<string> = new Set(['not-yet', 'nothing-final'])

/** Asks for a peer's newest header alone. `MAX_HEIGHT` would ask for the whole path to it. */
const NEWEST_HEADER = { above: 0, height: MAX_HEIGHT - 1 }

const LAGGING = fail('not-later', 'the peer lacks final blocks that this node has')
const BUSY = fail('busy', 'too many requests are in flight')
const OTHER_HISTORY = fail('other-history', 'the peer has finalised different blocks from this node')

type SyncCallback = (failure: Failure | null) => void

export class TrustTracker {
  readonly context: LightContext
  readonly checkpoint: Checkpoint | null
  headerChain: HeaderChain
  /**
   * True once the node has a root of trust: genesis, or the checkpoint after its header has
   * arrived.
   */
  isBootstrapped: boolean
  /** The reason why the node cannot sync from the checkpoint, or null if no problem is known. */
  checkpointError: CheckpointError | null = null
  /**
   * Two certified headers that contradict each other. Once this is set, the node accepts no more
   * headers.
   */
  fork: { known: StateHeader; other: StateHeader } | null = null
  /**
   * True once a peer has served its newest header since start-up. Until then the head may be a
   * stale one from an earlier run.
   */
  isCurrent = false
  /** Counts the times that a peer has shown its newest state, or a value in it. */
  confirmations = 0
  /** True if the authority has shown a final history that conflicts with the trusted one. */
  hasDiverged = false
  #hasSeenConflict = false
  /** The number of ancestry proofs in flight. */
  #pendingAncestryProofs = 0
  /**
   * Peers that, since start-up, have failed to serve the checkpoint or a header that follows from
   * it.
   */
  readonly #checkpointMisses = new Set<PeerId>()

  /**
   * @param checkpoint the trusted checkpoint, or null to start from genesis
   * @param steps headers stored by an earlier run, which are checked again
   */
  constructor(context: LightContext, checkpoint: Checkpoint | null, steps: readonly StateHeader[]) {
    this.context = context
    this.checkpoint = checkpoint
    this.headerChain = new HeaderChain(context.network, genesisTrust(context.genesis))
    this.isBootstrapped = checkpoint === null
    for (const step of steps) if (!this.isBootstrapped) this.#bootstrapFrom(step)
    if (this.isBootstrapped) for (const step of steps) this.headerChain.restore(step)
  }

  /** True while a header request is in flight. Other requests may depend on its result. */
  get isSyncing(): boolean {
    return this.#pendingAncestryProofs > 0 || this.context.inFlight('stateHeaderRequest')
  }

  /**
   * True while every full peer lacks final blocks that this node has, as a restored server does. None of
   * them can then confirm that the head is on the room's chain.
   */
  get isAheadOfPeers(): boolean {
    const { peers } = this.context
    const sources = peers.all().filter(({ light, publicKey }) => !light && publicKey !== null)
    return sources.length > 0 && sources.every(({ peer }) => peers.lags(peer))
  }

  /**
   * Requests the checkpoint's header if it is still missing, and otherwise syncs to the peer's
   * newest state.
   */
  advance(peer: PeerId): void {
    if (this.isBootstrapped) return this.syncFrom(peer, () => undefined)
    const { height } = this.checkpoint!
    this.context.ask(peer, 'stateHeaderRequest', { above: height - 1, height }, answer => {
      if (answer.ok) this.#takeCheckpoint(peer, answer.value.headers[0] ?? null)
    })
  }

  // ----------------------------------------------------------------------------------- checkpoint

  /**
   * Starts the header chain at `header`.
   * @returns false if the header does not match the checkpoint
   */
  #bootstrapFrom(header: StateHeader): boolean {
    const { network } = this.context
    const trusted = trustCheckpoint(network, this.checkpoint!, header)
    if (!trusted.ok) return false
    this.headerChain = new HeaderChain(network, trusted.value, header)
    this.isBootstrapped = true
    return true
  }

  /**
   * Handles a peer's reply to the request for the checkpoint's header, which must match the
   * checkpoint's hash.
   */
  #takeCheckpoint(from: PeerId, header: StateHeader | null): void {
    if (this.isBootstrapped) return
    if (header !== null && this.#bootstrapFrom(header)) {
      this.checkpointError = null
      this.#checkpointMisses.clear()
      this.context.event({ kind: 'checkpoint', state: this.headerChain.head })
      this.#emitHead()
    } else if (header !== null && this.#contradictsCheckpoint(header)) this.checkpointError = 'checkpoint-other-chain'
    else this.#noteCheckpointMiss(from, 'checkpoint-unproved')
  }

  /**
   * Returns true if the header proves, starting from genesis, that a different block is final at
   * the checkpoint's height. Either the checkpoint is not on this network's chain, or more than a
   * third of the validators are Byzantine.
   */
  #contradictsCheckpoint(header: StateHeader): boolean {
    const { height, hash } = this.checkpoint!
    const inspected = inspectStateHeader(this.context.network, header)
    if (!inspected.ok || inspected.value.state.height !== height || equalBytes(inspected.value.state.hash, hash))
      return false
    // The keys of a stored handover can link any block to the genesis (R23).
    const lacksAnchor = inspected.value.absentAnchor !== null
    return !lacksAnchor && linkStateHeader(genesisTrust(this.context.genesis), inspected.value).ok
  }

  /**
   * Records that a peer could not help the node to start from the checkpoint. The error is reported
   * only after several peers, or all of them, have failed, because a single peer may simply have
   * joined too late to have the header.
   */
  #noteCheckpointMiss(from: PeerId, error: CheckpointError): void {
    this.#checkpointMisses.add(from)
    const asked = this.context.peers.all().filter(({ light, publicKey }) => !light && publicKey !== null)
    if (this.#checkpointMisses.size >= Math.min(MAX_CHECKPOINT_MISSES, asked.length)) this.checkpointError ??= error
  }

  // -------------------------------------------------------------------------------------- headers

  /**
   * Syncs to the newest state that the peer can prove.
   * @param onDone called with null on success, or with the failure
   */
  syncFrom(peer: PeerId, onDone: SyncCallback): void {
    if (this.context.peers.lags(peer)) this.#checkLaggingPeer(peer, onDone)
    else if (this.#checksAncestry) this.#proveAncestry(peer, onDone)
    else this.#syncHeaders(peer, onDone)
  }

  /**
   * A peer that is behind can prove nothing about the head. Its own newest header shows whether it has
   * caught up, or is finalising other blocks.
   */
  #checkLaggingPeer(peer: PeerId, onDone: SyncCallback): void {
    const { context } = this
    const asked = context.ask(peer, 'stateHeaderRequest', NEWEST_HEADER, answer => {
      if (!answer.ok) return onDone(answer)
      const newest = answer.value.headers.at(-1)
      if (newest === undefined) return onDone(LAGGING)
      const rejection = this.acceptIfOnChain(newest, peer)
      if (rejection === OTHER_HISTORY || rejection?.code === 'fork') return onDone(rejection)
      context.peers.noteFinalHeight(peer, newest.certificate.height, this.headerChain.head.height)
      if (context.peers.lags(peer)) onDone(LAGGING)
      else this.syncFrom(peer, onDone)
    })
    if (!asked) onDone(BUSY)
  }

  /**
   * Fetches headers until the head reaches the peer's newest state. The caller must ensure that the
   * peer's history contains the current head.
   */
  #syncHeaders(peer: PeerId, onDone: SyncCallback): void {
    const sync = new HeaderSync(this.context.network, this.headerChain.head)
    const ask = (): void => {
      const asked = this.context.ask(peer, 'stateHeaderRequest', sync.nextQuery!, answer => {
        const failure = answer.ok ? this.#takeHeaders(sync, peer, answer.value.headers) : answer
        if (failure === null && sync.nextQuery !== null) ask()
        else onDone(failure)
      })
      if (!asked) onDone(BUSY)
    }
    ask()
  }

  #takeHeaders(sync: HeaderSync, from: PeerId, headers: readonly StateHeader[]): Failure | null {
    const stepCount = sync.outcome.steps.length
    // The new headers are known to descend from the trusted head only if no other peer has moved
    // that head since this sync began.
    const isProved = equalBytes(sync.outcome.trusted.hash, this.headerChain.head.hash)
    const taken = sync.handlePath(headers)
    for (const step of sync.outcome.steps.slice(stepCount)) {
      if (isProved) this.accept(step)
      else this.acceptIfOnChain(step, from)
    }
    if (!taken.ok) {
      // `HeaderSync` treats a different block at a known height as an ordinary error. Check the
      // header here too, because it may be evidence of a fork.
      const header = headers.find(each => !sync.outcome.steps.includes(each))
      const rejection = header === undefined ? null : this.acceptIfOnChain(header, from)
      if (rejection?.code === 'fork' || rejection === OTHER_HISTORY) return rejection
      if (LINK_FAILURES.has(taken.code)) this.context.reportMismatch(from, taken.code)
      else this.context.reportInvalidReply(from, taken.code)
      this.#noteDeadEnd(from)
      return taken
    }
    return taken.value === 'more' ? null : this.noteCurrent()
  }

  #noteDeadEnd(from: PeerId): void {
    if (this.checkpoint !== null && !this.isCurrent) this.#noteCheckpointMiss(from, 'checkpoint-dead-end')
  }

  /** Records that the head is a peer's newest state. */
  noteCurrent(): null {
    if (!this.isCurrent) this.context.event({ kind: 'newest', state: this.headerChain.head })
    this.isCurrent = true
    this.confirmations++
    this.checkpointError = null
    return null
  }

  /**
   * Accepts a header only if it is known to be on the trusted chain.
   * @returns null on success, or a failure. `not-linked` and `ancestry-unknown` mean that
   *   `syncFrom` must run first. `not-later` means an older block whose ancestry is unknown, and
   *   `other-history` means a conflicting block.
   */
  acceptIfOnChain(header: StateHeader, from: PeerId): Failure | null {
    if (!this.#checksAncestry || this.fork !== null) return this.accept(header)
    const inspected = inspectStateHeader(this.context.network, header)
    if (!inspected.ok) return inspected
    switch (this.headerChain.compare(inspected.value)) {
      case 'same':
        return this.accept(header)
      case 'conflicting':
        return this.#isEquivocation(inspected.value) ? this.accept(header) : this.noteConflict(from, header)
      case 'unknown':
        return fail(
          header.header.height > this.headerChain.head.height ? 'ancestry-unknown' : 'not-later',
          'the block is not known to be on the trusted chain'
        )
    }
  }

  /**
   * Accepts a header after checking only that its certificate links to the trusted chain. The
   * caller is responsible for the header's ancestry.
   */
  accept(header: StateHeader, ancestors: readonly Header[] = []): Failure | null {
    if (this.fork !== null) return fail('fork', 'this node has seen a fork and accepts no more headers')
    const { height } = this.headerChain.tip
    const taken = this.headerChain.take(header, ancestors)
    if (!taken.ok) {
      if (taken.code === 'fork') this.#noteFork(header)
      return taken
    }
    if (taken.value) this.#emitHead()
    if (this.headerChain.tip.height > height) this.context.effect({ type: 'finalised' })
    return null
  }

  // ------------------------------------------------------------------------------------- ancestry

  /**
   * Whether a header's ancestry must be proved. If histories can conflict, a certificate only shows
   * that a block is final in one of them. A node at genesis needs no proof, because every history
   * contains genesis.
   */
  get #checksAncestry(): boolean {
    return this.headerChain.head.height > 0 && historiesCanConflict(this.context.genesis)
  }

  /**
   * Asks the peer to prove which block its newest state records at the height of this node's head.
   */
  #proveAncestry(peer: PeerId, onDone: SyncCallback): void {
    const { head } = this.headerChain
    const subject = utf8(formatSubject({ kind: 'block', height: head.height }))
    const asked = this.context.ask(peer, 'proofRequest', { subject }, answer => {
      this.#pendingAncestryProofs--
      if (answer.ok) this.#takeAncestry(peer, head, answer.value, onDone)
      else onDone(answer)
    })
    if (asked) this.#pendingAncestryProofs++
    else onDone(BUSY)
  }

  #takeAncestry(peer: PeerId, base: TrustedState, { proof: [proof], code }: ProofReply, onDone: SyncCallback): void {
    if (proof === undefined) return this.#onMissingAncestry(peer, base, fromUtf8(code) ?? '', onDone)
    const opened = openProof(this.context.network, { kind: 'block', height: base.height }, proof)
    if (!opened.ok) {
      this.context.reportInvalidReply(peer, opened.code)
      return onDone(opened)
    }
    if (!equalBytes((opened.value.value as BlockRecord).hash, base.hash))
      return onDone(this.noteConflict(peer, proof.header))
    const hasMoved = this.headerChain.head !== base
    const rejection = hasMoved ? this.acceptIfOnChain(proof.header, peer) : this.accept(proof.header)
    if (rejection === null) {
      this.context.peers.noteConflict(peer, false)
      onDone(this.noteCurrent())
    } else if (!hasMoved && LINK_FAILURES.has(rejection.code)) this.#syncHeaders(peer, onDone)
    else onDone(rejection)
  }

  /**
   * Handles a peer that cannot prove that its chain contains this node's head. For an old head, the
   * proof needs old blocks that most peers have pruned.
   */
  #onMissingAncestry(peer: PeerId, base: TrustedState, code: string, onDone: SyncCallback): void {
    if (NOT_AHEAD.has(code)) return onDone(this.noteCurrent())
    if (code !== 'too-old' || this.headerChain.head !== base) return onDone(fail('no-proof', 'the peer has no proof'))
    if (this.hasDiverged || this.context.peers.conflictsWith(peer)) return onDone(OTHER_HISTORY)
    const { authority } = this.context
    const walk = (): void =>
      this.#syncHeaders(peer, failure => {
        if (this.headerChain.head !== base) this.context.event({ kind: 'ancestry-unproved', height: base.height })
        onDone(failure)
      })
    if (authority === null || authority === peer) return walk()
    this.#proveAncestry(authority, failure => {
      if (this.headerChain.head !== base) this.syncFrom(peer, onDone)
      else if (failure === OTHER_HISTORY) onDone(failure)
      else walk()
    })
  }

  /**
   * Returns true if one validator set certified both `other` and the trusted block at its height.
   * Two quorums of one set overlap, so some validators signed both blocks. Different sets could
   * instead be the result of a recovery checkpoint.
   */
  #isEquivocation(other: InspectedHeader): boolean {
    const known = this.headerChain.headers.find(({ header }) => header.height === other.state.height)
    const inspected = known === undefined ? null : inspectStateHeader(this.context.network, known)
    return inspected?.ok === true && equalSets(inspected.value.signedBy, other.signedBy)
  }

  /**
   * Records that the peer has finalised a block that conflicts with the trusted chain. The peer is
   * not penalised.
   * @param shown the peer's conflicting header, whose signatures are verified
   */
  noteConflict(peer: PeerId, shown: StateHeader): Failure {
    const { authority } = this.context
    const isAuthority = authority === null ? this.#isLaterVoteOfAuthority(shown) : peer === authority
    if (isAuthority ? !this.hasDiverged : !this.#hasSeenConflict) this.context.event({ kind: 'conflict', isAuthority })
    this.#hasSeenConflict = true
    this.hasDiverged ||= isAuthority
    this.context.peers.noteConflict(peer)
    this.#noteDeadEnd(peer)
    return OTHER_HISTORY
  }

  /**
   * Whether the authority has finalised this block since the tip. A block that it signed earlier proves
   * nothing against the tip, because anyone can keep one from a history that a forced restart has ended.
   */
  #isLaterVoteOfAuthority({ header, certificate }: StateHeader): boolean {
    const { authority } = this.context.network
    if (authority === null || header.timestamp <= this.headerChain.tip.timestamp) return false
    return certificate.signatures.some(({ voter }) => equalBytes(voter, authority))
  }

  #emitHead(): void {
    this.context.event({ kind: 'head', state: this.headerChain.head })
    this.context.effect({ type: 'keep', steps: this.headerChain.steps })
  }

  #noteFork(other: StateHeader): void {
    const { height } = other.header
    const known = this.headerChain.headers.find(({ header }) => header.height === height)
    assert(known !== undefined, 'a fork requires a trusted header at the same height')
    this.fork = { known, other }
    const hash = ({ header }: StateHeader): Uint8Array => blockHash(this.context.network.networkId, header)
    this.context.event({ kind: 'fork', height, known: hash(known), other: hash(other) })
  }
}

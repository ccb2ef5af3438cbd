/**
 * Tracks a light node's trusted state: the header chain from genesis or a trusted checkpoint to the
 * newest verified final state, and any evidence that conflicts with it. A peer's reply is trusted
 * only as far as it is proved.
 */
import { equalBytes, fromUtf8, utf8 } from '../../core/bytes'
import { HeaderSync } from '../../core/light/headerSync'
import { equalSets, genesisTrust, inspectStateHeader, linkStateHeader, trustCheckpoint } from '../../core/light/stateHeader'
import type { Checkpoint, Inspected, TrustedState } from '../../core/light/stateHeader'
import type { StateHeader } from '../../core/light/schema'
import type { ProofReply } from '../../core/proof/schema'
import { formatSubject } from '../../core/proof/subject'
import { openProof } from '../../core/proof/verify'
import { assert, fail } from '../../core/result'
import type { Failure } from '../../core/result'
import type { BlockRecord } from '../../core/schema'
import { blockHash } from '../../core/signing'
import { historiesCanConflict } from '../peers/conflicts'
import type { PeerId } from '../ports'
import type { LightDesk } from './lightDesk'
import type { CheckpointTrouble } from './messages'
import { Trail } from './trail'

/** The checkpoint is reported as unavailable once this many peers have failed to serve it. */
const MAX_WITHOUT = 3
/** Rejection codes that an honest peer with a conflicting history can cause. */
export const LINK_FAILURES: ReadonlySet<string> = new Set(['different-set', 'not-linked', 'unlinked'])
/** Error codes from a peer that has no final block above the requested height. */
const NOT_AHEAD: ReadonlySet<string> = new Set(['not-yet', 'nothing-final'])

const BUSY = fail('busy', 'too many requests are in flight')
const OTHER_HISTORY = fail('other-history', 'the peer has finalised different blocks from this node')

type Then = (failure: Failure | null) => void

export class Belief {
  trail: Trail
  /**
   * True once the node has a root of trust: genesis, or the checkpoint after its header has
   * arrived.
   */
  begun: boolean
  /** The reason why the node cannot sync from the checkpoint, or null if no problem is known. */
  trouble: CheckpointTrouble | null = null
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
  /** True if the authority has shown a final history that conflicts with the trusted one. */
  isParted = false
  #hasMetConflict = false
  /** The number of ancestry proofs in flight. */
  #proving = 0
  /**
   * Peers that, since start-up, have failed to serve the checkpoint or a header that follows from
   * it.
   */
  readonly #without = new Set<PeerId>()

  /**
   * @param checkpoint the trusted checkpoint, or null to start from genesis
   * @param steps headers stored by an earlier run, which are checked again
   */
  constructor(
    readonly desk: LightDesk,
    readonly checkpoint: Checkpoint | null,
    steps: readonly StateHeader[]
  ) {
    this.trail = new Trail(desk.network, genesisTrust(desk.genesis))
    this.begun = checkpoint === null
    for (const step of steps) if (!this.begun) this.#beginAt(step)
    if (this.begun) for (const step of steps) this.trail.take(step)
  }

  /** True while a header request is in flight. Other requests may depend on its result. */
  get isAsking(): boolean {
    return this.#proving > 0 || this.desk.inFlight('stateHeaderRequest')
  }

  /**
   * Requests the checkpoint's header if it is still missing, and otherwise syncs to the peer's
   * newest state.
   */
  seek(peer: PeerId): void {
    if (this.begun) return this.follow(peer, () => undefined)
    const { height } = this.checkpoint!
    this.desk.ask(peer, 'stateHeaderRequest', { above: height - 1, height }, answer => {
      if (answer.ok) this.#takeCheckpoint(peer, answer.value.headers[0] ?? null)
    })
  }

  // ----------------------------------------------------------------------------------- checkpoint

  /**
   * Starts the header chain at `header`.
   * @returns false if the header does not match the checkpoint
   */
  #beginAt(header: StateHeader): boolean {
    const { network } = this.desk
    const trusted = trustCheckpoint(network, this.checkpoint!, header)
    if (!trusted.ok) return false
    this.trail = new Trail(network, trusted.value, header)
    this.begun = true
    return true
  }

  /**
   * Handles a peer's reply to the request for the checkpoint's header, which must match the
   * checkpoint's hash.
   */
  #takeCheckpoint(from: PeerId, header: StateHeader | null): void {
    if (this.begun) return
    if (header !== null && this.#beginAt(header)) {
      this.trouble = null
      this.#without.clear()
      this.desk.event({ kind: 'checkpoint', state: this.trail.head })
      this.#tellHead()
    } else if (header !== null && this.#leadsElsewhere(header)) this.trouble = 'checkpoint-other-chain'
    else this.#noteWithout(from, 'checkpoint-unproved')
  }

  /**
   * Returns true if genesis links to a different block at the checkpoint's height. In that case the
   * checkpoint is not on this network's chain, or more than a third of the validators are
   * Byzantine.
   */
  #leadsElsewhere(header: StateHeader): boolean {
    const { height, hash } = this.checkpoint!
    const inspected = inspectStateHeader(this.desk.network, header)
    if (!inspected.ok || inspected.value.state.height !== height || equalBytes(inspected.value.state.hash, hash)) return false
    return linkStateHeader(genesisTrust(this.desk.genesis), inspected.value).ok
  }

  /**
   * Reports the error only after several peers, or all of them, have failed. A single peer may
   * simply have joined too late.
   */
  #noteWithout(from: PeerId, trouble: CheckpointTrouble): void {
    this.#without.add(from)
    const asked = this.desk.peers.all().filter(({ light, publicKey }) => !light && publicKey !== null)
    if (this.#without.size >= Math.min(MAX_WITHOUT, asked.length)) this.trouble ??= trouble
  }

  // -------------------------------------------------------------------------------------- headers

  /**
   * Syncs to the newest state that the peer can prove.
   * @param onDone called with null on success, or with the failure
   */
  follow(peer: PeerId, then: Then): void {
    if (this.#checksAncestry) this.#proveAncestry(peer, then)
    else this.#walk(peer, then)
  }

  /**
   * Fetches headers until the head reaches the peer's newest state. The caller must ensure that the
   * peer's history contains the current head.
   */
  #walk(peer: PeerId, then: Then): void {
    const sync = new HeaderSync(this.desk.network, this.trail.head)
    const ask = (): void => {
      const asked = this.desk.ask(peer, 'stateHeaderRequest', sync.wants!, answer => {
        const failure = answer.ok ? this.#take(sync, peer, answer.value.headers[0] ?? null) : answer
        if (failure === null && sync.wants !== null) ask()
        else then(failure)
      })
      if (!asked) then(BUSY)
    }
    ask()
  }

  #take(sync: HeaderSync, from: PeerId, header: StateHeader | null): Failure | null {
    const done = sync.outcome.steps.length
    // Another peer may meanwhile have moved the head to a block that this peer does not have.
    const isProved = equalBytes(sync.outcome.trusted.hash, this.trail.head.hash)
    const taken = sync.take(header)
    for (const step of sync.outcome.steps.slice(done)) {
      if (isProved) this.accept(step)
      else this.believe(step, from)
    }
    if (!taken.ok) {
      // `HeaderSync` just rejects a different block at a known height, but this node must check
      // whether the header is evidence of a fork.
      const refused = header === null ? null : this.believe(header, from)
      if (refused?.code === 'fork' || refused === OTHER_HISTORY) return refused
      if (LINK_FAILURES.has(taken.code)) this.desk.doubt(from, taken.code)
      else this.desk.accuse(from, taken.code)
      this.#noteDeadEnd(from)
      return taken
    }
    return taken.value === 'more' ? null : this.#noteCurrent()
  }

  #noteDeadEnd(from: PeerId): void {
    if (this.checkpoint !== null && !this.isCurrent) this.#noteWithout(from, 'checkpoint-dead-end')
  }

  #noteCurrent(): null {
    if (!this.isCurrent) this.desk.event({ kind: 'newest', state: this.trail.head })
    this.isCurrent = true
    this.trouble = null
    return null
  }

  /**
   * Accepts a header only if it is known to be on the trusted chain.
   * @returns null on success. Otherwise `not-linked` or `ancestry-unknown` if `syncFrom` must run
   *   first, `not-later` for an older block whose ancestry is unknown, or `other-history`.
   */
  believe(header: StateHeader, from: PeerId): Failure | null {
    if (!this.#checksAncestry || this.fork !== null) return this.accept(header)
    const inspected = inspectStateHeader(this.desk.network, header)
    if (!inspected.ok) return inspected
    switch (this.trail.compare(inspected.value)) {
      case 'same':
        return this.accept(header)
      case 'conflicting':
        return this.#isEquivocation(inspected.value) ? this.accept(header) : this.noteConflict(from)
      case 'unknown':
        return fail(header.header.height > this.trail.head.height ? 'ancestry-unknown' : 'not-later', 'the block is not known to be on the trusted chain')
    }
  }

  /**
   * Accepts a header after checking only that its certificate links to the trusted chain. The
   * caller is responsible for the header's ancestry.
   */
  accept(header: StateHeader): Failure | null {
    if (this.fork !== null) return fail('fork', 'this node has seen a fork and accepts no more headers')
    const taken = this.trail.take(header)
    if (!taken.ok) {
      if (taken.code === 'fork') this.#noteFork(header)
      return taken
    }
    if (taken.value) this.#tellHead()
    return null
  }

  // ------------------------------------------------------------------------------------- ancestry

  /**
   * A certificate only proves that a block is final in some history, so ancestry must be checked if
   * histories can conflict. Genesis needs no check because every history contains it.
   */
  get #checksAncestry(): boolean {
    return this.trail.head.height > 0 && historiesCanConflict(this.desk.genesis)
  }

  /**
   * Asks the peer to prove which block its newest state records at the height of this node's head.
   */
  #proveAncestry(peer: PeerId, then: Then): void {
    const { head } = this.trail
    const subject = utf8(formatSubject({ kind: 'block', height: head.height }))
    const asked = this.desk.ask(peer, 'proofRequest', { subject }, answer => {
      this.#proving--
      if (answer.ok) this.#takeAncestry(peer, head, answer.value, then)
      else then(answer)
    })
    if (asked) this.#proving++
    else then(BUSY)
  }

  #takeAncestry(peer: PeerId, base: TrustedState, { proof: [proof], code }: ProofReply, then: Then): void {
    if (proof === undefined) return this.#withoutAncestry(peer, base, fromUtf8(code) ?? '', then)
    const opened = openProof(this.desk.network, { kind: 'block', height: base.height }, proof)
    if (!opened.ok) {
      this.desk.accuse(peer, opened.code)
      return then(opened)
    }
    if (!equalBytes((opened.value.value as BlockRecord).hash, base.hash)) return then(this.noteConflict(peer))
    const hasMoved = this.trail.head !== base
    const refused = hasMoved ? this.believe(proof.header, peer) : this.accept(proof.header)
    if (refused === null) {
      this.desk.peers.noteConflict(peer, false)
      then(this.#noteCurrent())
    } else if (!hasMoved && LINK_FAILURES.has(refused.code)) this.#walk(peer, then)
    else then(refused)
  }

  /**
   * Handles a peer that has no ancestry proof. Proving an old head requires the blocks of its era,
   * which most peers have pruned.
   */
  #withoutAncestry(peer: PeerId, base: TrustedState, code: string, then: Then): void {
    if (NOT_AHEAD.has(code)) return then(this.#noteCurrent())
    if (code !== 'too-old' || this.trail.head !== base) return then(fail('no-proof', 'the peer has no proof'))
    if (this.isParted || this.desk.peers.conflictsWith(peer)) return then(OTHER_HISTORY)
    const { authority } = this.desk
    const walk = (): void =>
      this.#walk(peer, failure => {
        if (this.trail.head !== base) this.desk.event({ kind: 'ancestry-unproved', height: base.height })
        then(failure)
      })
    if (authority === null || authority === peer) return walk()
    this.#proveAncestry(authority, failure => {
      if (this.trail.head !== base) this.follow(peer, then)
      else if (failure === OTHER_HISTORY) then(failure)
      else walk()
    })
  }

  /**
   * Returns true if the same validator set certified both blocks. Two quorums of one set overlap,
   * so a recovery checkpoint cannot explain the conflict.
   */
  #isEquivocation(other: Inspected): boolean {
    const known = this.trail.headers.find(({ header }) => header.height === other.state.height)
    const inspected = known === undefined ? null : inspectStateHeader(this.desk.network, known)
    return inspected?.ok === true && equalSets(inspected.value.signedBy, other.signedBy)
  }

  /**
   * Records that the peer has finalised a block that conflicts with the trusted chain. The peer is
   * not penalised.
   */
  noteConflict(peer: PeerId): Failure {
    const isAuthority = peer === this.desk.authority
    if (isAuthority ? !this.isParted : !this.#hasMetConflict) this.desk.event({ kind: 'conflict', isAuthority })
    this.#hasMetConflict = true
    this.isParted ||= isAuthority
    this.desk.peers.noteConflict(peer)
    this.#noteDeadEnd(peer)
    return OTHER_HISTORY
  }

  #tellHead(): void {
    this.desk.event({ kind: 'head', state: this.trail.head })
    this.desk.effect({ type: 'keep', steps: this.trail.steps })
  }

  #noteFork(other: StateHeader): void {
    const { height } = other.header
    const known = this.trail.headers.find(({ header }) => header.height === height)
    assert(known !== undefined, 'a fork requires a trusted header at the same height')
    this.fork = { known, other }
    const hash = ({ header }: StateHeader): Uint8Array => blockHash(this.desk.network.networkId, header)
    this.desk.event({ kind: 'fork', height, known: hash(known), other: hash(other) })
  }
}

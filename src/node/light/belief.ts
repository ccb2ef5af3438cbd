/**
 * What a light node believes: the way from genesis, or from the block that a link vouches for, to
 * the newest final state that was shown to it; and what speaks against it. Whatever a peer answers
 * is worth what it proves.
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

/** Peers without the checkpoint after which nobody here is taken to know it. */
const MAX_WITHOUT = 3
/** Refusals that an honest peer with a conflicting history can cause. */
export const LINK_FAILURES: ReadonlySet<string> = new Set(['different-set', 'not-linked', 'unlinked'])
/** What a peer answers that has no final block above the one asked for. */
const NOT_AHEAD: ReadonlySet<string> = new Set(['not-yet', 'nothing-final'])

const BUSY = fail('busy', 'too many requests are under way')
const OTHER_HISTORY = fail('other-history', 'the peer has finalised other blocks than this node')

type Then = (failure: Failure | null) => void

export class Belief {
  trail: Trail
  /** The checkpoint's header is here, or there is no checkpoint: something is trusted. */
  begun: boolean
  /**
   * Why nothing begins at the checkpoint, as far as could be found out; null: nothing speaks
   * against it.
   */
  trouble: CheckpointTrouble | null = null
  /** A certificate contradicts what is trusted: nothing is believed any more. */
  fork: { known: StateHeader; other: StateHeader } | null = null
  /**
   * A peer has shown its newest header since the start: what an earlier run has kept may be old.
   */
  isCurrent = false
  /** The authority has shown a final history that conflicts with the trusted one. */
  isParted = false
  #hasMetConflict = false
  /** Ancestry proofs under way. */
  #proving = 0
  /** Peers that did not show the checkpoint, or nothing that follows from it, since the start. */
  readonly #without = new Set<PeerId>()

  /**
   * @param checkpoint the block that trust begins at; null: genesis
   * @param steps of an earlier run; checked again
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

  /** A header is on its way that others may need. */
  get isAsking(): boolean {
    return this.#proving > 0 || this.desk.inFlight('stateHeaderRequest')
  }

  /** The next thing to be asked before anything else can be believed. */
  seek(peer: PeerId): void {
    if (this.begun) return this.follow(peer, () => undefined)
    const { height } = this.checkpoint!
    this.desk.ask(peer, 'stateHeaderRequest', { above: height - 1, height }, answer => {
      if (answer.ok) this.#takeCheckpoint(peer, answer.value.headers[0] ?? null)
    })
  }

  // ----------------------------------------------------------------------------------- checkpoint

  /** @returns whether trust has begun */
  #beginAt(header: StateHeader): boolean {
    const { network } = this.desk
    const trusted = trustCheckpoint(network, this.checkpoint!, header)
    if (!trusted.ok) return false
    this.trail = new Trail(network, trusted.value, header)
    this.begun = true
    return true
  }

  /** The header of the block that the link vouches for: its hash says whether it is. */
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
   * Does genesis lead to another block of that height? Then the checkpoint is none of this
   * network's chain, or more than a third has lied.
   */
  #leadsElsewhere(header: StateHeader): boolean {
    const { height, hash } = this.checkpoint!
    const inspected = inspectStateHeader(this.desk.network, header)
    if (!inspected.ok || inspected.value.state.height !== height || equalBytes(inspected.value.state.hash, hash)) return false
    return linkStateHeader(genesisTrust(this.desk.genesis), inspected.value).ok
  }

  /** One peer may have come late; it takes several, or all there are, to say that nobody knows. */
  #noteWithout(from: PeerId, trouble: CheckpointTrouble): void {
    this.#without.add(from)
    const asked = this.desk.peers.all().filter(({ light, publicKey }) => !light && publicKey !== null)
    if (this.#without.size >= Math.min(MAX_WITHOUT, asked.length)) this.trouble ??= trouble
  }

  // -------------------------------------------------------------------------------------- headers

  /** Goes to the newest state that this peer can show. @param then null: there; else why not */
  follow(peer: PeerId, then: Then): void {
    if (this.#checksAncestry) this.#proveAncestry(peer, then)
    else this.#walk(peer, then)
  }

  /** The caller has made sure that this peer's history contains the head. */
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
    // Another peer may have moved the head meanwhile, to a block that this one does not have.
    const isProved = equalBytes(sync.outcome.trusted.hash, this.trail.head.hash)
    const taken = sync.take(header)
    for (const step of sync.outcome.steps.slice(done)) {
      if (isProved) this.accept(step)
      else this.believe(step, from)
    }
    if (!taken.ok) {
      // For a session an other block of a known height is of no use; for this node it may be the
      // proof that a set has lied.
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
   * @returns why not: `not-linked` or `ancestry-unknown` when `follow` has to come first,
   * `not-later` for an older block that cannot be placed, `other-history`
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
        return fail(header.header.height > this.trail.head.height ? 'ancestry-unknown' : 'not-later', 'not known to be on the trusted chain')
    }
  }

  /** Checks the certificate's link only: the caller answers for the header's ancestry. */
  accept(header: StateHeader): Failure | null {
    if (this.fork !== null) return fail('fork', 'nothing is believed any more')
    const taken = this.trail.take(header)
    if (!taken.ok) {
      if (taken.code === 'fork') this.#noteFork(header)
      return taken
    }
    if (taken.value) this.#tellHead()
    return null
  }

  // ------------------------------------------------------------------------------------- ancestry

  /** A certificate shows that a block is final in some history; every history has the genesis. */
  get #checksAncestry(): boolean {
    return this.trail.head.height > 0 && historiesCanConflict(this.desk.genesis)
  }

  /** Asks which block the peer's newest state records at the height of the head. */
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

  /** An old head needs the blocks of its era, which most peers have pruned. */
  #withoutAncestry(peer: PeerId, base: TrustedState, code: string, then: Then): void {
    if (NOT_AHEAD.has(code)) return then(this.#noteCurrent())
    if (code !== 'too-old' || this.trail.head !== base) return then(fail('no-proof', 'a peer has no proof'))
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

  /** Two quorums of one validator set overlap, which a forced restart does not explain. */
  #isEquivocation(other: Inspected): boolean {
    const known = this.trail.headers.find(({ header }) => header.height === other.state.height)
    const inspected = known === undefined ? null : inspectStateHeader(this.desk.network, known)
    return inspected?.ok === true && equalSets(inspected.value.signedBy, other.signedBy)
  }

  /** This peer has another final block than the trusted chain. It is not penalised for that. */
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
    assert(known !== undefined, 'a contradiction has two sides')
    this.fork = { known, other }
    const hash = ({ header }: StateHeader): Uint8Array => blockHash(this.desk.network.networkId, header)
    this.desk.event({ kind: 'fork', height, known: hash(known), other: hash(other) })
  }
}

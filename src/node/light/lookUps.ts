/**
 * Looks up values and blocks for a light node by asking full nodes in turn until a reply verifies.
 * Any headers needed to trust the reply are fetched first. An invalid reply penalises the peer and
 * costs this node one round trip.
 */
import { equalBytes, utf8 } from '../../core/bytes'
import type { ChainRules } from '../../core/chain/execute'
import type { SignatureCheck } from '../../core/crypto/ed25519'
import type { StateHeader } from '../../core/light/schema'
import { MAX_REQUESTS } from '../../core/limits'
import { judgeBlockWitness, openBlockWitness } from '../../core/proof/blockWitness'
import { isRecent } from '../../core/proof/prove'
import type { ProofReply, StateProof } from '../../core/proof/schema'
import { formatSubject } from '../../core/proof/subject'
import type { Subject } from '../../core/proof/subject'
import { openProof } from '../../core/proof/verify'
import type { Shown } from '../../core/proof/verify'
import type { BlockWitness, PackedWitnessReply, WitnessReply, WitnessRequest } from '../../core/proof/witnessSchema'
import { fail, ok } from '../../core/result'
import type { Failure, Result } from '../../core/result'
import type { BlockRecord } from '../../core/schema'
import { blockHash } from '../../core/signing'
import { unpackWitness } from '../../core/state/packedWitness'
import { historiesCanConflict } from '../peers/conflicts'
import type { PeerId } from '../ports'
import { LINK_FAILURES } from './belief'
import type { Belief } from './belief'
import type { LightDesk } from './lightDesk'
import type { CheckedBlock, LookedUp } from './messages'

/** Maximum number of peers to ask for one value before the lookup fails. */
const MAX_ATTEMPTS = 3
/**
 * Maximum number of peers to ask for an old block. Most peers have pruned it, and archives do not
 * advertise themselves.
 */
const MAX_ARCHIVE_ATTEMPTS = 16
/** Error codes from a peer that has pruned the block. */
const NEEDS_ARCHIVE: ReadonlySet<string> = new Set(['too-old', 'unknown-block'])
/** Reasons for rejecting a header that do not imply misbehaviour by the peer that sent it. */
const NOBODYS_FAULT: ReadonlySet<string> = new Set(['not-later', 'fork', 'other-history', 'ancestry-unknown'])
/** Maximum number of queued lookups, which is more than a user would start by hand. */
const MAX_WAITING = 16
/** How long a lookup may wait for a full peer and a trusted head. */
const PATIENCE_MS = 15_000

/** A value or block to look up. `done` is called exactly once. */
type Wanted = { subject: Subject; done: (result: Result<LookedUp>) => void } | { block: WitnessRequest; done: (result: Result<CheckedBlock>) => void }
type LookUp = Wanted & { attempts: number; since: number }
type ValueLookUp = Extract<LookUp, { subject: Subject }>
type BlockLookUp = Extract<LookUp, { block: WitnessRequest }>

/**
 * Converts a peer's error code into a failure. The peer chooses the text, so it is validated first.
 */
function noAnswer(code: Uint8Array): Failure {
  const reason = String.fromCharCode(...code)
  return fail(/^[a-z-]{1,32}$/.test(reason) ? reason : 'no-proof', 'the peer has no proof')
}

export class LookUps {
  readonly #waiting: LookUp[] = []
  #isComparing = false

  constructor(
    readonly desk: LightDesk,
    readonly belief: Belief,
    readonly rules: ChainRules,
    readonly verify: (check: SignatureCheck) => boolean
  ) {}

  /**
   * Starts a lookup. If the queue is full, `done` is called immediately with `busy`.
   * @param first the peer to ask first; by default the lookup is queued for the next peer in
   *   rotation
   */
  begin(wanted: Wanted, now: number, first: PeerId | null = null): void {
    const lookUp = { ...wanted, attempts: 0, since: now }
    if (first !== null) this.#ask(lookUp, first)
    else if (this.#waiting.length >= MAX_WAITING) wanted.done(fail('busy', 'too many lookups are waiting'))
    else this.#waiting.push(lookUp)
  }

  /**
   * Sends queued lookups and fails those that have timed out.
   * @param mayAsk whether a trusted head is available to verify replies against
   * @returns whether any lookup is still queued
   */
  pursue(now: number, mayAsk: boolean): boolean {
    while (mayAsk && this.#waiting.length > 0 && this.desk.requestCount < MAX_REQUESTS) {
      const peer = this.desk.nextFull()
      if (peer === null) break
      this.#ask(this.#waiting.shift()!, peer)
    }
    for (const lookUp of this.#waiting.filter(({ since }) => since <= now - PATIENCE_MS)) {
      this.#waiting.splice(this.#waiting.indexOf(lookUp), 1)
      lookUp.done(fail(this.belief.trouble ?? 'no-peer', 'no peer was available'))
    }
    return this.#waiting.length > 0
  }

  #ask(lookUp: LookUp, to: PeerId): void {
    const asked =
      'block' in lookUp
        ? this.#askPacked(lookUp, to)
        : this.desk.ask(to, 'proofRequest', { subject: utf8(formatSubject(lookUp.subject)) }, answer =>
            answer.ok ? this.#takeProof(lookUp, to, answer.value) : this.#again(lookUp, answer)
          )
    if (!asked) this.#waiting.push(lookUp)
  }

  #askPacked(lookUp: BlockLookUp, to: PeerId): boolean {
    return this.desk.ask(to, 'packedWitnessRequest', lookUp.block, answer => {
      if (answer.ok) this.#takePacked(lookUp, to, answer.value)
      // Peers on earlier releases reject this request, but they can serve the unpacked witness.
      else if (answer.code !== 'refused' || !this.#askWhole(lookUp, to)) this.#again(lookUp, answer)
    })
  }

  #askWhole(lookUp: BlockLookUp, to: PeerId): boolean {
    return this.desk.ask(to, 'witnessRequest', lookUp.block, answer => (answer.ok ? this.#takeWitness(lookUp, to, answer.value) : this.#again(lookUp, answer)))
  }

  /** Queues the lookup for another peer, or fails it if no attempts remain. */
  #again(lookUp: LookUp, failure: Failure): void {
    if (++lookUp.attempts < this.#attemptsFor(failure)) this.#waiting.push(lookUp)
    else lookUp.done(failure)
  }

  #attemptsFor({ code }: Failure): number {
    if (code === 'too-large') return 1
    return NEEDS_ARCHIVE.has(code) ? Math.max(MAX_ATTEMPTS, Math.min(this.desk.peers.size, MAX_ARCHIVE_ATTEMPTS)) : MAX_ATTEMPTS
  }

  #blame(from: PeerId, lookUp: LookUp, failure: Failure): void {
    this.desk.accuse(from, failure.code)
    this.#again(lookUp, failure)
  }

  /**
   * Calls `use` once the reply's header is trusted. If the header does not link yet, fetches the
   * missing headers first or tries another peer.
   */
  #whenBelieved(lookUp: LookUp, from: PeerId, header: StateHeader, use: () => void): void {
    const { belief } = this
    const refused = belief.believe(header, from)
    if (refused === null) return use()
    const needsAncestry = refused.code === 'ancestry-unknown'
    if ((needsAncestry || refused.code === 'not-linked') && lookUp.attempts <= MAX_ATTEMPTS) {
      lookUp.attempts++
      return belief.follow(from, failure => {
        if (failure !== null) this.#again(lookUp, failure)
        // The peer has proved its history up to the new head, and this header is part of it.
        else if (needsAncestry && header.header.height <= belief.trail.head.height && belief.accept(header) === null) use()
        else this.#ask(lookUp, from)
      })
    }
    if (refused.code === 'not-later') this.#compareOlder(from, header, lookUp.since)
    if (LINK_FAILURES.has(refused.code)) this.desk.doubt(from, refused.code)
    else if (!NOBODYS_FAULT.has(refused.code)) this.desk.accuse(from, refused.code)
    this.#again(lookUp, refused)
  }

  /**
   * Checks whether a lagging peer is on a different history by looking up the trusted block at its
   * height.
   */
  #compareOlder(peer: PeerId, { header }: StateHeader, now: number): void {
    const { belief, desk } = this
    if (this.#isComparing || !historiesCanConflict(desk.genesis)) return
    if (peer !== desk.authority && !isRecent(header.height, belief.trail.head.height)) return
    this.#isComparing = true
    const done = (found: Result<LookedUp>): void => {
      this.#isComparing = false
      if (found.ok && !equalBytes((found.value.value as BlockRecord).hash, blockHash(desk.network.networkId, header))) belief.noteConflict(peer)
    }
    this.begin({ subject: { kind: 'block', height: header.height }, done }, now)
  }

  #takeProof(lookUp: ValueLookUp, from: PeerId, { proof: [proof], code }: ProofReply): void {
    // The registry is unsorted, so absence cannot be proved. One peer's claim that a value is
    // missing is therefore not enough.
    if (proof === undefined) return this.#again(lookUp, noAnswer(code))
    const opened = openProof(this.desk.network, lookUp.subject, proof)
    if (!opened.ok) return this.#blame(from, lookUp, opened)
    this.#whenBelieved(lookUp, from, proof.header, () => this.#finishProof(lookUp, proof, opened.value))
  }

  #finishProof(lookUp: ValueLookUp, proof: StateProof, { value, shown }: Shown): void {
    const steps = this.belief.trail.stepsTo(proof.header)
    if (steps === null) this.#again(lookUp, fail('not-later', 'the headers that lead to this header are no longer retained'))
    else lookUp.done(ok({ value, height: shown.state.height, hash: shown.state.hash, proof, steps }))
  }

  #takePacked(lookUp: BlockLookUp, from: PeerId, { found: [packed], code }: PackedWitnessReply): void {
    if (packed === undefined) return this.#again(lookUp, noAnswer(code))
    const witness = unpackWitness(packed.witness)
    if (witness.ok) this.#takeWitness(lookUp, from, { found: [{ ...packed, witness: witness.value }], code })
    else this.#blame(from, lookUp, witness)
  }

  #takeWitness(lookUp: BlockLookUp, from: PeerId, { found: [witness], code }: WitnessReply): void {
    if (witness === undefined) return this.#again(lookUp, noAnswer(code))
    const opened = openBlockWitness(this.rules, lookUp.block, witness)
    if (!opened.ok) return this.#blame(from, lookUp, opened)
    this.#whenBelieved(lookUp, from, witness.proof.header, () => this.#finishWitness(lookUp, from, witness, opened.value.state.height))
  }

  #finishWitness(lookUp: BlockLookUp, from: PeerId, witness: BlockWitness, provedAt: number): void {
    const verdict = judgeBlockWitness(this.rules, witness, this.verify)
    if (!verdict.ok) return this.#blame(from, lookUp, verdict)
    const { finding, height } = verdict.value
    if (finding !== null) this.desk.event({ kind: 'broken', height, code: finding.code })
    lookUp.done(ok({ verdict: verdict.value, witness, provedAt }))
  }
}

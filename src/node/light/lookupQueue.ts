/**
 * Looks up values and blocks for a light node. It asks one full node after another until a reply
 * passes verification. Any headers needed to trust the reply are fetched first. A peer that sends
 * an invalid reply is penalised, and this node loses only one round trip.
 */
import { equalBytes, utf8 } from '#core/encoding/bytes'
import type { ChainRules } from '#core/chain/execute'
import type { SignatureCheck } from '#core/crypto/ed25519'
import type { StateHeader } from '#core/light/schema'
import { MAX_REQUESTS } from '#core/limits'
import { isRecent } from '#core/proofs/prove'
import type { ProofReply, StateProof, ValuesReply } from '#core/proofs/proofSchema'
import { BAD_SENDER_SIGNATURE, senderCheck } from '#core/proofs/senderSignature'
import { openValues } from '#core/proofs/stateValues'
import { formatSubject } from '#core/proofs/subject'
import type { Subject } from '#core/proofs/subject'
import { openProof } from '#core/proofs/verifyProof'
import type { OpenedProof } from '#core/proofs/verifyProof'
import type { BlockWitness, PackedWitnessReply, WitnessRequest } from '#core/proofs/blockWitnessSchema'
import { fail, ok } from '#core/result'
import type { Failure, Result } from '#core/result'
import type { BlockRecord, Transaction } from '#core/schema'
import { blockHash } from '#core/crypto/signing'
import { historiesCanConflict } from '../network/historyConflicts.ts'
import type { PeerId } from '../ports.ts'
import { LINK_FAILURES } from './trustTracker.ts'
import type { TrustTracker } from './trustTracker.ts'
import type { LightContext } from './lightContext.ts'
import type { CheckedBlock, LookupResult } from './messages.ts'
import type { WitnessChecker } from './witnessChecker.ts'

/** Maximum number of peers to ask for one value before the lookup fails. */
const MAX_ATTEMPTS = 3
/**
 * Maximum number of peers to ask for an old block. Most peers have pruned it, and archives do not
 * advertise themselves.
 */
const MAX_ARCHIVE_ATTEMPTS = 16
/** Error codes from a peer that has pruned the block. */
export const NEEDS_ARCHIVE: ReadonlySet<string> = new Set(['too-old', 'unknown-block'])
/** Reasons for rejecting a header that do not imply misbehaviour by the peer that sent it. */
const BLAMELESS_CODES: ReadonlySet<string> = new Set(['not-later', 'fork', 'other-history', 'ancestry-unknown'])
/** Maximum number of queued lookups, which is more than a user would start by hand. */
const MAX_WAITING = 16
/**
 * How long a lookup may stay in the queue. A lookup waits there until the node has a connection to
 * a full node and a trusted state for verifying the reply.
 */
const QUEUE_TIMEOUT_MS = 15_000

/** A value, several values of one state, or a block to look up. `done` is called exactly once. */
type LookupRequest =
  | { subject: Subject; done: (result: Result<LookupResult>) => void }
  | { subjects: readonly Subject[]; done: (result: Result<LookupResult>) => void }
  | { block: WitnessRequest; checker: WitnessChecker; done: (result: Result<CheckedBlock>) => void }
type Lookup = LookupRequest & { attempts: number; since: number }
type ValueLookup = Extract<Lookup, { subject: Subject }>
type ValuesLookup = Extract<Lookup, { subjects: readonly Subject[] }>
type BlockLookup = Extract<Lookup, { block: WitnessRequest }>

/**
 * Converts a peer's error code into a failure. The peer chooses the text, so it is validated first.
 */
function peerFailure(code: Uint8Array): Failure {
  const reason = String.fromCharCode(...code)
  return fail(/^[a-z-]{1,32}$/.test(reason) ? reason : 'no-proof', 'the peer has no proof')
}

const subjectBytes = (subject: Subject): Uint8Array => utf8(formatSubject(subject))

export class LookupQueue {
  readonly context: LightContext
  readonly trust: TrustTracker
  readonly rules: ChainRules
  readonly verify: (check: SignatureCheck) => boolean
  readonly #waiting: Lookup[] = []
  #isComparing = false

  constructor(
    context: LightContext,
    trust: TrustTracker,
    rules: ChainRules,
    verify: (check: SignatureCheck) => boolean
  ) {
    this.context = context
    this.trust = trust
    this.rules = rules
    this.verify = verify
  }

  /**
   * Starts a lookup. If the queue is full, `done` is called immediately with `busy`.
   * @param first the peer to ask first; by default the lookup is queued for the next peer in
   *   rotation
   */
  start(request: LookupRequest, now: number, first: PeerId | null = null): void {
    const lookup = { ...request, attempts: 0, since: now }
    if (first !== null) this.#ask(lookup, first)
    else if (this.#waiting.length >= MAX_WAITING) request.done(fail('busy', 'too many lookups are waiting'))
    else this.#waiting.push(lookup)
  }

  /**
   * Sends queued lookups and fails those that have timed out.
   * @param mayAsk whether a trusted head is available to verify replies against
   * @returns whether any lookup is still queued
   */
  dispatch(now: number, mayAsk: boolean): boolean {
    while (mayAsk && this.#waiting.length > 0 && this.context.requestCount < MAX_REQUESTS) {
      const peer = this.context.nextFullPeer()
      if (peer === null) break
      this.#ask(this.#waiting.shift()!, peer)
    }
    for (const lookup of this.#waiting.filter(({ since }) => since <= now - QUEUE_TIMEOUT_MS)) {
      this.#waiting.splice(this.#waiting.indexOf(lookup), 1)
      lookup.done(fail(this.trust.checkpointError ?? 'no-peer', 'no peer was available'))
    }
    return this.#waiting.length > 0
  }

  #ask(lookup: Lookup, to: PeerId): void {
    if (!this.#send(lookup, to)) this.#waiting.push(lookup)
  }

  #send(lookup: Lookup, to: PeerId): boolean {
    if ('block' in lookup)
      return this.context.ask(to, 'packedWitnessRequest', lookup.block, answer =>
        answer.ok ? this.#takeWitness(lookup, to, answer.value) : this.#retry(lookup, answer)
      )
    if ('subjects' in lookup)
      return this.context.ask(to, 'valuesRequest', { subjects: lookup.subjects.map(subjectBytes) }, answer =>
        answer.ok ? this.#takeValues(lookup, to, answer.value) : this.#retry(lookup, answer)
      )
    return this.context.ask(to, 'proofRequest', { subject: subjectBytes(lookup.subject) }, answer =>
      answer.ok ? this.#takeProof(lookup, to, answer.value) : this.#retry(lookup, answer)
    )
  }

  /** Queues the lookup for another peer, or fails it if no attempts remain. */
  #retry(lookup: Lookup, failure: Failure): void {
    if (++lookup.attempts < this.#attemptsFor(failure)) this.#waiting.push(lookup)
    else lookup.done(failure)
  }

  #attemptsFor({ code }: Failure): number {
    if (code === 'too-large') return 1
    // Asking the same peer again would only repeat its answer.
    if (code === 'unknown-agent' || code === 'unknown-meme') return Math.min(MAX_ATTEMPTS, this.context.peers.size)
    return NEEDS_ARCHIVE.has(code)
      ? Math.max(MAX_ATTEMPTS, Math.min(this.context.peers.size, MAX_ARCHIVE_ATTEMPTS))
      : MAX_ATTEMPTS
  }

  #penaliseAndRetry(from: PeerId, lookup: Lookup, failure: Failure): void {
    this.context.reportInvalidReply(from, failure.code)
    this.#retry(lookup, failure)
  }

  /**
   * Calls `use` once the state header in the reply is trusted. If the header cannot be verified
   * yet, this first fetches the missing headers or tries another peer.
   */
  #whenTrusted(lookup: Lookup, from: PeerId, header: StateHeader, use: () => void): void {
    const { trust } = this
    const rejection = trust.acceptIfOnChain(header, from)
    if (rejection === null) return use()
    const needsAncestry = rejection.code === 'ancestry-unknown'
    if ((needsAncestry || rejection.code === 'not-linked') && lookup.attempts <= MAX_ATTEMPTS) {
      lookup.attempts++
      return trust.syncFrom(from, failure => {
        if (failure !== null) this.#retry(lookup, failure)
        // `syncFrom` has just proved that this peer's chain contains the trusted head. A header
        // from the same peer that is not above that head therefore needs no further ancestry proof.
        else if (
          needsAncestry &&
          header.header.height <= trust.headerChain.head.height &&
          trust.accept(header) === null
        )
          use()
        else this.#ask(lookup, from)
      })
    }
    if (rejection.code === 'not-later') this.#compareOlder(from, header, lookup.since)
    if (LINK_FAILURES.has(rejection.code)) this.context.reportMismatch(from, rejection.code)
    else if (!BLAMELESS_CODES.has(rejection.code)) this.context.reportInvalidReply(from, rejection.code)
    this.#retry(lookup, rejection)
  }

  /**
   * Checks whether a lagging peer is on a different chain. It looks up the trusted block at the
   * peer's height for comparison.
   */
  #compareOlder(peer: PeerId, shown: StateHeader, now: number): void {
    const { trust, context } = this
    const { header } = shown
    if (this.#isComparing || !historiesCanConflict(context.genesis)) return
    if (peer !== context.authority && !isRecent(header.height, trust.headerChain.head.height)) return
    this.#isComparing = true
    const done = (found: Result<LookupResult>): void => {
      this.#isComparing = false
      if (
        found.ok &&
        !equalBytes((found.value.value as BlockRecord).hash, blockHash(context.network.networkId, header))
      )
        trust.noteConflict(peer, shown)
    }
    this.start({ subject: { kind: 'block', height: header.height }, done }, now)
  }

  #takeProof(lookup: ValueLookup, from: PeerId, { proof: [proof], code }: ProofReply): void {
    // A peer cannot prove that the value does not exist, so another is asked.
    if (proof === undefined) return this.#retry(lookup, peerFailure(code))
    const { network } = this.context
    const opened = openProof(network, lookup.subject, proof)
    if (!opened.ok) return this.#penaliseAndRetry(from, lookup, opened)
    const transaction = lookup.subject.kind === 'transaction' ? (opened.value.value as Transaction) : null
    if (transaction !== null && !this.verify(senderCheck(network.networkId, transaction)))
      return this.#penaliseAndRetry(from, lookup, BAD_SENDER_SIGNATURE)
    this.#whenTrusted(lookup, from, proof.header, () => this.#finishProof(lookup, proof, opened.value))
  }

  #takeValues(lookup: ValuesLookup, from: PeerId, { headers: [header], claims, code }: ValuesReply): void {
    if (header === undefined) return this.#retry(lookup, peerFailure(code))
    const opened = openValues(this.context.network, lookup.subjects, header, claims)
    if (!opened.ok) return this.#penaliseAndRetry(from, lookup, opened)
    const proof = { header, claim: [], block: [] }
    this.#whenTrusted(lookup, from, header, () => this.#finishProof(lookup, proof, opened.value))
  }

  #finishProof(lookup: ValueLookup | ValuesLookup, proof: StateProof, { value, stateHeader }: OpenedProof): void {
    this.trust.confirmations++
    const steps = this.trust.headerChain.stepsTo(proof.header)
    if (steps === null)
      this.#retry(lookup, fail('not-later', 'the headers that lead to this header are no longer retained'))
    else lookup.done(ok({ value, height: stateHeader.state.height, hash: stateHeader.state.hash, proof, steps }))
  }

  #takeWitness(lookup: BlockLookup, from: PeerId, { found: [packed], code }: PackedWitnessReply): void {
    if (packed === undefined) return this.#retry(lookup, peerFailure(code))
    const unpacked = lookup.checker.unpack(packed.witness)
    if (!unpacked.ok) return this.#penaliseAndRetry(from, lookup, unpacked)
    const witness = { ...packed, witness: unpacked.value }
    const opened = lookup.checker.open(this.rules, lookup.block, witness)
    if (!opened.ok) return this.#penaliseAndRetry(from, lookup, opened)
    this.#whenTrusted(lookup, from, witness.proof.header, () =>
      this.#finishWitness(lookup, from, witness, opened.value.state.height)
    )
  }

  #finishWitness(lookup: BlockLookup, from: PeerId, witness: BlockWitness, provedAt: number): void {
    const verdict = lookup.checker.reexecute(this.rules, witness, this.verify)
    if (!verdict.ok) return this.#penaliseAndRetry(from, lookup, verdict)
    const { finding, height } = verdict.value
    if (finding !== null) this.context.event({ kind: 'broken', height, code: finding.code })
    lookup.done(ok({ verdict: verdict.value, witness, provedAt }))
  }
}

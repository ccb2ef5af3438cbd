/**
 * Validates all messages received from peers. This is the only source of `Verified` values.
 *
 * The checks run in this order: size limit, duplicate filter, token bucket, canonical decoding,
 * height window, membership, signatures. Cheap checks come first, so that a flood is rejected
 * before any signature is verified.
 *
 * `LazyMessage` does the work that depends only on the bytes and the network id, so a driver that
 * delivers the same bytes to many nodes can share one instance. `Ingress` does the checks that
 * depend on the receiving node.
 *
 * The simulator verifies signatures synchronously and a live node asynchronously. The `open…`
 * methods therefore only list the signatures to verify, and the driver passes the results to
 * `admit`.
 */
import type { SignedBatch } from '#core/channels/schema'
import { transactionsOf } from '#core/channels/signedBatches'
import { cachedHex } from '#core/encoding/bytes'
import { certificateChecks, certificateWeight, inspectCertificate } from '#core/consensus/certificates'
import type { Members } from '#core/consensus/certificates'
import { fallbackStatusChecks } from '#core/consensus/fallbackMessages'
import { VOTE_FINALISE, VOTE_NOTARISE } from '#core/schema'
import type { StateHeader } from '#core/light/schema'
import type { Announce, Block, Certificate, Opinion, Transaction, Vote } from '#core/schema'
import type { SignatureCheck } from '#core/crypto/ed25519'
import { HEIGHT_WINDOW, LATE_OPINION_HEIGHTS } from '#core/limits'
import { assert, fail, ok } from '#core/result'
import type { Failure, Result } from '#core/result'
import { blockHash, opinionBytes, presenceBytes, proposalBytes, abstentionBytes, voteBytes } from '#core/crypto/signing'
import { inspectTransaction, TX_CHECKPOINT } from '#core/transactions/dispatcher'
import { checkOpinion } from '#core/opinions/opinion'
import { decodeMessage, MESSAGES } from '#core/encoding/wire'
import type { Message, MessageOf } from '#core/encoding/wire'
import { GenerationMap } from '#core/generationMap'
import { FEED_KINDS, REQUEST_NAMES, TOPIC_KINDS, replyTo } from '../base/messages.ts'
import type { FeedName, GossipName, ReplyName, RequestName, Verified } from '../base/messages.ts'
import type { Feed, PeerId, Topic } from '../ports.ts'
import type { KnownTransactions } from './knownTransactions.ts'

/**
 * The maximum size of a gossip message. The largest message is a block announcement that includes
 * the block's body and a certificate.
 */
export const MAX_GOSSIP_BYTES = 48 * 1024
/**
 * The number of gossip message ids remembered to detect duplicates. It covers about a minute of
 * traffic in the largest classroom.
 */
export const MAX_SEEN_MESSAGES = 16_384
/**
 * The sustained rate at which one peer may send. The votes and bodies of 30 members at 2 s per
 * block need about 60 kB/s.
 */
export const PEER_BYTES_PER_SECOND = 1024 * 1024
/**
 * The burst that one peer may send. It fits four of the largest replies, for a node that is
 * catching up.
 */
export const PEER_BURST_BYTES = 8 * 1024 * 1024
/**
 * The part of a peer's burst that gossiped transactions may not use, so that a flood of them leaves
 * room for that peer's votes and proposals.
 */
const CONSENSUS_RESERVE_BYTES = 2 * 1024 * 1024
/**
 * The token bucket cost that is added to the size of every message, because even a small message
 * takes work to process.
 */
export const MESSAGE_COST_BYTES = 256
/**
 * The extra token bucket cost of a request for a proof or a state header, which are expensive to
 * answer. A proof takes dozens of hashes and up to 256 KiB, and a state header includes a
 * certificate and validator sets. A peer may request 64 proofs per second on average.
 */
const PROOF_COST_BYTES = 16 * 1024
const STATE_HEADER_COST_BYTES = 4 * 1024
/**
 * The token bucket costs of requests for a snapshot's manifest and chunks, based on the reply sizes
 * in a large room. A syncing node can fetch a burst of 8 MB from each peer, and then 1 MB per
 * second.
 */
const MANIFEST_COST_BYTES = 64 * 1024
const CHUNKS_COST_BYTES = 256 * 1024
/**
 * The token bucket cost of a request for a block's witness (the state that the block reads).
 * Building a witness executes the block again, which takes about 100 ms for a full block. A peer
 * may request two witnesses per second on average.
 */
const WITNESS_COST_BYTES = 512 * 1024
const ANSWER_COST_BYTES: Readonly<Record<number, number>> = {
  [MESSAGES.proofRequest.id]: PROOF_COST_BYTES,
  [MESSAGES.agentsRequest.id]: 4 * PROOF_COST_BYTES,
  [MESSAGES.valuesRequest.id]: 4 * PROOF_COST_BYTES,
  [MESSAGES.signedChannelRequest.id]: PROOF_COST_BYTES,
  [MESSAGES.rehearsalRequest.id]: 4 * PROOF_COST_BYTES,
  [MESSAGES.stateHeaderRequest.id]: STATE_HEADER_COST_BYTES,
  [MESSAGES.manifestRequest.id]: MANIFEST_COST_BYTES,
  [MESSAGES.chunksRequest.id]: CHUNKS_COST_BYTES,
  [MESSAGES.packedWitnessRequest.id]: WITNESS_COST_BYTES
}
/**
 * The maximum number of token buckets, one per peer. The more recently used half always stays, which
 * covers a server's connections.
 */
const MAX_BUCKETS = 8192
/**
 * The kinds of gossip that bypass the duplicate filter, because the core may refuse or discard one
 * and need it again: the mempool and the block tree evict, and a recovery checkpoint voids votes.
 * Only the core knows whether a copy is redundant. Every copy is charged to the sender's bucket.
 */
const DEDUPLICATED_BY_CORE: ReadonlySet<GossipName> = new Set(['transaction', 'announce', 'vote', 'certificate'])

/** What ingress needs to know about the node. Every method must be cheap to call. */
export interface IngressContext {
  networkId: Uint8Array
  finalHeight(): number
  /** Returns the validator set of a height, or null if this node does not know it. */
  setAt(height: number): Members | null
  isAgent(publicKey: Uint8Array): boolean
  /** If omitted, every transaction has its signatures verified. */
  transactions?: KnownTransactions
}

/** A validator set that contains every key, for an ingress that is not attached to a node. */
export const ANY_MEMBER: Members = { weights: { get: () => 1 } }

/** A well-formed message. It becomes `Verified` once all its signature checks pass. */
export interface OpenedMessage<N extends Message['kind']> {
  message: MessageOf<N>
  checks: SignatureCheck[]
}

/**
 * Why a message was not admitted. `reject` means that no honest peer would have sent it. `ignore`
 * means that this node cannot use it, but the sender is not at fault.
 */
export type Rejection = Failure & { verdict: 'ignore' | 'reject' }

function reject(verdict: Rejection['verdict'], failure: Failure): Rejection {
  return { ...failure, verdict }
}

/**
 * Tells from the first two bytes whether a message is a transaction that yields to consensus
 * messages. A recovery checkpoint is encoded as a transaction, but belongs to consensus.
 */
export const isOrdinaryTransaction = (bytes: Uint8Array): boolean =>
  bytes[0] === MESSAGES.transaction.id && bytes[1] !== TX_CHECKPOINT

/** A received message, independent of the node that receives it. */
export interface ParsableMessage<N extends Message['kind']> {
  readonly bytes: Uint8Array
  /** The length of `bytes`. */
  readonly size: number
  /** The decoded message, or the decoding error if it is not canonical or exceeds its limits. */
  readonly decoded: Result<MessageOf<N>>
  /** The message with the signatures to verify, or the reason why it is invalid for every node. */
  readonly opened: OpenedMessage<N> | Rejection
}

/**
 * Decodes and inspects a message on first access, because ingress may reject it before either step
 * is needed. The results are cached and shared between nodes, so callers must not modify them.
 */
export class LazyMessage<N extends Message['kind']> implements ParsableMessage<N> {
  readonly networkId: Uint8Array
  readonly bytes: Uint8Array
  readonly allowed: readonly N[]
  readonly known?: KnownTransactions
  #decoded: Result<MessageOf<N>> | null = null
  #opened: OpenedMessage<N> | Rejection | null = null

  /**
   * @param allowed the message kinds that are acceptable here
   * @param known lets the message reuse the receiver's verified transactions. Such an instance must
   *   not be shared with other nodes.
   */
  constructor(networkId: Uint8Array, bytes: Uint8Array, allowed: readonly N[], known?: KnownTransactions) {
    this.networkId = networkId
    this.bytes = bytes
    this.allowed = allowed
    this.known = known
  }

  get size(): number {
    return this.bytes.length
  }

  get decoded(): Result<MessageOf<N>> {
    return (this.#decoded ??= decodeMessage(this.bytes, this.allowed))
  }

  get opened(): OpenedMessage<N> | Rejection {
    return (this.#opened ??= this.#open())
  }

  #open(): OpenedMessage<N> | Rejection {
    if (!this.decoded.ok) return reject('reject', this.decoded)
    const reused = this.known?.reuseIn(this.decoded.value)
    const checks = signatureChecksOf(this.networkId, this.decoded.value, part => reused?.has(part) === true)
    return checks.ok ? { message: this.decoded.value, checks: checks.value } : reject('reject', checks)
  }
}

/** Wraps a gossip message, allowing only the kinds that belong to its topic. */
export function readGossip(networkId: Uint8Array, topic: Topic, bytes: Uint8Array): LazyMessage<GossipName> {
  return new LazyMessage(networkId, bytes, TOPIC_KINDS[topic])
}

/** The ids of gossip messages that have already been processed. */
export type SeenIds<Id = string> = Pick<GenerationMap<Id, true>, 'get' | 'set'>

/**
 * One token bucket per peer. All buckets refill at the same rate, so one shared counter,
 * `Ingress.#refilledBytes`, tracks the refill. Each bucket is stored as the value of that counter
 * at which the bucket will be full again.
 */
export type Buckets = Pick<GenerationMap<PeerId, number>, 'get' | 'set'>

export class Ingress<Id = string> {
  readonly #context: IngressContext
  readonly #seen: SeenIds<Id>
  readonly #buckets: Buckets
  /**
   * The total number of bytes added to each bucket since the start, and the time of the last refill
   * in milliseconds.
   */
  #refilledBytes = 0
  #refilledAt = Infinity

  constructor(
    context: IngressContext,
    seen: SeenIds<Id> = new GenerationMap(MAX_SEEN_MESSAGES),
    buckets: Buckets = new GenerationMap(MAX_BUCKETS)
  ) {
    this.#context = context
    this.#seen = seen
    this.#buckets = buckets
  }

  /**
   * Runs all checks on a gossip message except signature verification.
   * @param from null for a sender in this process, to which no rate limit applies
   * @param id the content id of the bytes (`messageId`), or null to skip the duplicate filter
   * @param lazyMessage an existing wrapper for the same bytes and topic, if the driver has one
   */
  openGossip(
    from: PeerId | null,
    topic: Topic,
    bytes: Uint8Array,
    id: Id | null,
    now: number,
    lazyMessage: ParsableMessage<GossipName> = this.#read(bytes, TOPIC_KINDS[topic])
  ): OpenedMessage<GossipName> | Rejection {
    if (bytes.length > MAX_GOSSIP_BYTES) return reject('reject', fail('too-large', `${bytes.length} bytes`))
    if (id !== null && this.#seen.get(id)) return DUPLICATE
    const reserve = isOrdinaryTransaction(bytes) ? CONSENSUS_RESERVE_BYTES : 0
    if (from !== null && !this.#spend(from, bytes.length, now, reserve)) return RATE_LIMITED
    const { decoded } = lazyMessage
    const irrelevant = decoded.ok ? this.#checkRelevance(decoded.value) : null
    // The message is not marked as seen. It may only be early (its validator set or proposer is not
    // known yet), in which case a later copy is useful.
    if (irrelevant !== null) return irrelevant
    if (id !== null && (!decoded.ok || !DEDUPLICATED_BY_CORE.has(decoded.value.kind))) this.#seen.set(id, true)
    return lazyMessage.opened
  }

  /**
   * Charges a request to the sender's token bucket and opens it. Requests carry no signatures,
   * apart from the transactions in a submission.
   */
  openRequest(
    from: PeerId,
    bytes: Uint8Array,
    now: number,
    lazyMessage: ParsableMessage<RequestName> = this.#read(bytes, REQUEST_NAMES)
  ): OpenedMessage<RequestName> | Rejection {
    // The first byte is the message kind, so an expensive request is charged before it is decoded.
    const replyCost = ANSWER_COST_BYTES[bytes[0] ?? 0] ?? 0
    return this.#spend(from, bytes.length + replyCost, now) ? lazyMessage.opened : RATE_LIMITED
  }

  /** Runs all checks on a message from a feed except signature verification. */
  openFeed(
    from: PeerId,
    feed: Feed,
    bytes: Uint8Array,
    now: number,
    lazyMessage: ParsableMessage<FeedName> = this.#read<FeedName>(bytes, FEED_KINDS[feed])
  ): OpenedMessage<FeedName> | Rejection {
    if (!this.#spend(from, bytes.length, now)) return RATE_LIMITED
    const { decoded } = lazyMessage
    // A node with several servers gets each block from all of them.
    const certificate =
      decoded.ok && decoded.value.kind === 'rangeReply' ? decoded.value.value.certificate[0] : undefined
    return certificate !== undefined && certificate.height <= this.#context.finalHeight()
      ? BELOW_FINAL
      : lazyMessage.opened
  }

  /** Opens a reply, which must be well formed and of the kind that matches the request. */
  openReply(request: RequestName, bytes: Uint8Array): OpenedMessage<ReplyName> | Rejection {
    return this.filterReply(this.#read(bytes, [replyTo(request)]).opened)
  }

  #read<N extends Message['kind']>(bytes: Uint8Array, allowed: readonly N[]): LazyMessage<N> {
    return new LazyMessage(this.#context.networkId, bytes, allowed, this.#context.transactions)
  }

  /** Like `openReply`, but for a reply that the driver has already opened. */
  filterReply(opened: OpenedMessage<ReplyName> | Rejection): OpenedMessage<ReplyName> | Rejection {
    if (isRejection(opened) || opened.message.kind !== 'roundsReply') return opened
    const { certificates, announces } = opened.message.value
    const all = [...certificates, ...announces.flatMap(({ parentCertificate }) => parentCertificate)]
    return all.every(certificate => this.#checkSigners(certificate) === null)
      ? opened
      : this.#withoutUnusableCertificates(opened.message)
  }

  /**
   * Removes unusable certificates from a reply about unfinalised rounds, before any signature is
   * verified. A reply can hold 60 certificates with 100 signers each. A certificate is unusable if
   * this node does not know the validator set of its height, or if one of its signers is not in
   * that set. The sender is not at fault, because honest nodes disagree about the set for a while
   * after a recovery checkpoint.
   */
  #withoutUnusableCertificates(message: MessageOf<'roundsReply'>): OpenedMessage<ReplyName> {
    const { announces, votes, certificates } = message.value
    const isUsable = (certificate: Certificate): boolean => this.#checkSigners(certificate) === null
    const value = {
      announces: announces.map(announce => ({
        ...announce,
        parentCertificate: announce.parentCertificate.filter(isUsable)
      })),
      votes,
      certificates: certificates.filter(isUsable)
    }
    const filtered: MessageOf<'roundsReply'> = { ...message, value }
    const checks = signatureChecksOf(this.#context.networkId, filtered)
    assert(checks.ok, 'a subset of a well-formed reply is well formed')
    return { message: filtered, checks: checks.value }
  }

  /**
   * Returns the message as `Verified` if all its signatures are valid. Otherwise rejects it, since
   * no honest peer would have sent it.
   */
  admit<N extends Message['kind']>(
    opened: OpenedMessage<N>,
    verdicts: readonly boolean[]
  ): Verified<MessageOf<N>> | Rejection {
    const bad = opened.checks.findIndex((_, i) => verdicts[i] !== true)
    return bad === -1
      ? (opened.message as Verified<MessageOf<N>>)
      : reject('reject', fail('bad-signature', `signature ${bad + 1} of ${opened.checks.length}`))
  }

  /** Verifies the signatures synchronously and admits the message. A rejection is passed on. */
  admitSync<N extends Message['kind']>(
    opened: OpenedMessage<N> | Rejection,
    verify: (check: SignatureCheck) => boolean
  ): Verified<MessageOf<N>> | Rejection {
    if (isRejection(opened)) return opened
    const verdicts = opened.checks.map(check => verify(check))
    return this.admit(opened, verdicts)
  }

  /** @param reserve the part of the bucket that must remain afterwards */
  #spend(from: PeerId, bytes: number, now: number, reserve = 0): boolean {
    this.#refilledBytes += (Math.max(0, now - this.#refilledAt) * PEER_BYTES_PER_SECOND) / 1000
    this.#refilledAt = now
    const fullAt = Math.max(this.#refilledBytes, this.#buckets.get(from) ?? 0) + bytes + MESSAGE_COST_BYTES
    if (fullAt - this.#refilledBytes > PEER_BURST_BYTES - reserve) return false
    this.#buckets.set(from, fullAt)
    return true
  }

  /**
   * Checks that a height is within the accepted window.
   * @param late how many heights at and below the final height are still accepted
   */
  #checkWindow(height: number, late = 0): Rejection | null {
    const final = this.#context.finalHeight()
    if (height + late <= final) return BELOW_FINAL
    return height > final + HEIGHT_WINDOW ? ABOVE_WINDOW : null
  }

  /** Checks that a key belongs to the validator set of a height. */
  #checkMember(publicKey: Uint8Array, height: number): Rejection | null {
    const set = this.#context.setAt(height)
    return set === null ? UNKNOWN_SET : set.weights.get(cachedHex(publicKey)) === undefined ? NOT_A_MEMBER : null
  }

  /**
   * Checks that all signers of a certificate are validators, so that outsiders' signatures are
   * never verified.
   */
  #checkSigners(certificate: Pick<Certificate, 'height' | 'signatures'> | undefined): Rejection | null {
    if (certificate === undefined || certificate.signatures.length === 0) return null
    const set = this.#context.setAt(certificate.height)
    return set === null ? UNKNOWN_SET : certificateWeight(certificate, set) === null ? NOT_A_MEMBER : null
  }

  /**
   * Returns the reason to ignore a message that is too early or too late for this node to use. This
   * check runs before signature verification and never blames the sender.
   */
  #checkRelevance(message: MessageOf<GossipName>): Rejection | null {
    switch (message.kind) {
      case 'vote':
        return this.#checkWindow(message.value.height) ?? this.#checkMember(message.value.voter, message.value.height)
      case 'opinion':
        return (
          this.#checkWindow(message.value.height, LATE_OPINION_HEIGHTS) ??
          this.#checkMember(message.value.agent, message.value.height)
        )
      case 'announce': {
        const outside = this.#checkWindow(message.value.header.height)
        if (outside !== null) return outside
        if (!this.#context.isAgent(message.value.header.proposer)) return UNKNOWN_PROPOSER
        return this.#checkSigners(message.value.parentCertificate[0])
      }
      case 'certificate':
        return this.#checkWindow(message.value.height) ?? this.#checkSigners(message.value)
      case 'transaction': {
        const failure = this.#context.transactions?.screen(message.value) ?? null
        return failure && reject('ignore', failure)
      }
      case 'presence':
        return this.#context.isAgent(message.value.sender) ? null : UNKNOWN_SENDER
      case 'rest':
        return this.#context.isAgent(message.value.signer) ? null : UNKNOWN_SENDER
      case 'fallback': {
        const { height, signer, certificate } = message.value
        const signatures = certificate[0]?.signatures ?? []
        return (
          this.#checkWindow(height) ?? this.#checkMember(signer, height) ?? this.#checkSigners({ height, signatures })
        )
      }
    }
  }
}

// These are allocated once, so that rejecting a flood is cheap.
const RATE_LIMITED = reject('ignore', fail('rate-limited'))
const DUPLICATE = reject('ignore', fail('duplicate'))
const BELOW_FINAL = reject('ignore', fail('below-final'))
const ABOVE_WINDOW = reject('ignore', fail('above-window'))
const UNKNOWN_SET = reject('ignore', fail('unknown-set'))
const NOT_A_MEMBER = reject('ignore', fail('not-a-member'))
const UNKNOWN_PROPOSER = reject('ignore', fail('unknown-proposer'))
const UNKNOWN_SENDER = reject('ignore', fail('unknown-sender'))

// ------------------------------------------------------------- Collecting the signatures to verify

const NO_CHECKS = ok<SignatureCheck[]>([])

/**
 * Lists the signatures in a message that must be verified.
 * @param isProven returns true for an object whose signatures have already been verified; messages
 *   are immutable, so such parts are skipped
 * @returns the signature checks, or an error if the message is invalid regardless of the chain
 *   state
 */
export function signatureChecksOf(
  networkId: Uint8Array,
  message: Message,
  isProven: (part: object) => boolean = () => false
): Result<SignatureCheck[]> {
  const unlessProven =
    <T extends object>(check: (part: T) => Result<SignatureCheck[]>) =>
    (part: T): Result<SignatureCheck[]> =>
      isProven(part) ? NO_CHECKS : check(part)
  const proposal = (header: Announce['header'], signature: Uint8Array): Result<SignatureCheck[]> =>
    isProven(header)
      ? NO_CHECKS
      : ok([{ publicKey: header.proposer, message: proposalBytes(networkId, blockHash(networkId, header)), signature }])
  const transaction = unlessProven((value: Transaction) => inspectTransaction(networkId, value))
  const transactions = unlessProven((list: readonly Transaction[]) => all(list.map(transaction)))
  const block = ({ header, signature, transactions: body }: Block): Result<SignatureCheck[]> =>
    all([proposal(header, signature), transactions(body)])
  const announce = ({ header, signature, parentCertificate, body }: Announce): Result<SignatureCheck[]> =>
    all([proposal(header, signature), ...parentCertificate.map(certificate), ...body.map(transactions)])
  const certificate = unlessProven(
    (value: Certificate) => inspectCertificate(value) ?? ok(certificateChecks(networkId, value))
  )
  const stateHeader = ({
    certificate: proof,
    anchor: checkpoints
  }: Pick<StateHeader, 'certificate' | 'anchor'>): Result<SignatureCheck[]> =>
    all([certificate(proof), transactions(checkpoints)])
  const vote = unlessProven((value: Vote) =>
    value.kind === VOTE_NOTARISE || value.kind === VOTE_FINALISE
      ? ok([{ publicKey: value.voter, message: voteBytes(networkId, value), signature: value.signature }])
      : fail('bad-vote-kind')
  )
  const opinion = (value: Opinion): Result<SignatureCheck[]> =>
    checkOpinion(value) ??
    ok([{ publicKey: value.agent, message: opinionBytes(networkId, value), signature: value.signature }])
  const batch = (value: SignedBatch): Result<SignatureCheck[]> => {
    const posts = transactionsOf(value)
    return posts.ok ? transactions(posts.value) : posts
  }

  switch (message.kind) {
    case 'vote':
      return vote(message.value)
    case 'announce':
      return announce(message.value)
    case 'certificate':
      return certificate(message.value)
    case 'transaction':
      return transaction(message.value)
    case 'presence':
      return ok([
        {
          publicKey: message.value.sender,
          message: presenceBytes(networkId, message.value),
          signature: message.value.signature
        }
      ])
    case 'opinion':
      return opinion(message.value)
    case 'rest':
      return ok([
        {
          publicKey: message.value.signer,
          message: abstentionBytes(networkId, message.value),
          signature: message.value.signature
        }
      ])
    case 'fallback':
      return fallbackStatusChecks(networkId, message.value)
    case 'submitRequest':
    case 'rehearsalRequest':
      return transactions(message.value.transactions)
    case 'bodiesReply':
      return all(message.value.blocks.map(block))
    case 'rangeReply':
      return all([...message.value.blocks.map(block), ...message.value.certificate.map(certificate)])
    case 'roundsReply':
      return all([
        ...message.value.announces.map(announce),
        ...message.value.votes.map(vote),
        ...message.value.certificates.map(certificate)
      ])
    case 'signedChannelReply':
      return all(message.value.batches.map(batch))
    case 'headerUpdate':
      return stateHeader(message.value)
    case 'stateHeaderReply':
    case 'agentsReply':
    case 'valuesReply':
      return all(message.value.headers.map(stateHeader))
    case 'manifestReply':
      return all([...message.value.headers.map(stateHeader), ...message.value.blocks.map(block)])
    case 'proofReply':
      return all(message.value.proof.map(({ header }) => stateHeader(header)))
    // The light node verifies the block's own signatures, because it needs to know which of them is
    // invalid.
    case 'packedWitnessReply':
      return all(message.value.found.map(({ proof }) => stateHeader(proof.header)))
    default:
      return ok([])
  }
}

function all(results: readonly Result<SignatureCheck[]>[]): Result<SignatureCheck[]> {
  const checks: SignatureCheck[] = []
  for (const result of results) {
    if (!result.ok) return result
    checks.push(...result.value)
  }
  return ok(checks)
}

/** Whether a request has failed because ingress found a missing or invalid signature in the reply. */
export const isBadSignature = ({ code, detail }: Failure): boolean => code === 'bad-reply' && detail === 'bad-signature'

export function isRejection(value: object): value is Rejection {
  return 'verdict' in value && 'ok' in value
}

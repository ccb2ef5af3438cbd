/**
 * The base class for Byzantine behaviours. An adversary wraps a real node and, once active,
 * intercepts what that node publishes and decides what is sent and to which peers. It can sign with
 * Byzantine keys, but cannot forge the signatures of honest nodes.
 */
import { compareBytes, equalBytes, toHex } from '#core/encoding/bytes'
import type { BlockEntry } from '#core/chain/blockTree'
import { buildBlock } from '#core/chain/execute'
import { encode } from '#core/encoding/codec'
import { createInsecureSigner } from '#core/crypto/insecureSigner'
import type { Signer } from '#core/crypto/ed25519'
import type { Turn } from '#core/families/family'
import { nameToBytes } from '#core/names'
import { HeartbeatPayload, RegisterPayload, VOTE_FINALISE, VOTE_NOTARISE } from '#core/schema'
import type { Announce, Presence } from '#core/schema'
import { blockHash, presenceBytes, proposalBytes, signTransaction, signVote } from '#core/crypto/signing'
import { TX_HEARTBEAT, TX_LEAVE, TX_REGISTER } from '#core/transactions/dispatcher'
import { decodeMessage, encodeMessage } from '#core/encoding/wire'
import type { MessageOf } from '#core/encoding/wire'
import type { NodeCore } from '#node/full/nodeCore'
import type { Intent, ReplyName } from '#node/base/messages'
import type { Topic } from '#node/ports'
import type { Random } from '../engine/random.ts'
import type { AdversaryKind } from '../engine/scenario.ts'

/** A message that an adversary sends to a chosen set of nodes. */
export interface OutgoingMessage {
  topic: Topic
  bytes: Uint8Array
  to: readonly number[]
  /** The delay before sending. Defaults to 0. */
  afterMs?: number
}

/** What the adversaries of a run know about each other and about the network. */
export interface Coalition {
  readonly signers: readonly Signer[]
  /** The indices of the honest nodes. */
  readonly honest: readonly number[]
  /** The minimum and maximum message latency. */
  readonly latencyMs: readonly [number, number]
}

/**
 * Number of messages that the `replay` adversary retains, enough for several heights. The oldest
 * are evicted first.
 */
const MAX_CAPTURED_MESSAGES = 512
/** Number of captured messages that the `replay` adversary resends with each of its own. */
const REPLAYS_PER_MESSAGE = 3
/**
 * Number of block variants that the `grind` adversary tries. If blocks were ranked by lowest hash,
 * this many variants would almost always make its block rank first.
 */
const GRIND_VARIANTS = 16
/**
 * The fraction of snapshot manifests that the `lyingSnapshot` adversary corrupts. It leaves the
 * others intact so that peers proceed to request chunks.
 */
const CORRUPT_MANIFEST_PERMILLE = 300
/**
 * Number of fake identities that the `sybil` adversary registers, enough to outnumber the members
 * of a small room.
 */
const MAX_SYBILS = 8
/**
 * Number of block intervals by which the `ahead` adversary postdates its blocks. This is about a
 * minute, far beyond any clock error.
 */
const INTERVALS_AHEAD = 30
/**
 * Maximum length of each of the `impostor` adversary's two lists: the proposals that it has
 * observed, and its own earlier proofs of eligibility to propose (claims).
 */
const MAX_CAPTURED_CLAIMS = 64
/** Number of orphan blocks that the `flood` adversary sends with each of its own messages. */
const FLOOD_BLOCKS = 4
/**
 * Number of transactions that the `flood` adversary sends with each of its own messages. At this
 * rate the adversary exceeds its mempool quota within a minute.
 */
const FLOOD_TRANSACTIONS = 4
/**
 * How far above the final height the orphan blocks of the `flood` adversary claim to be, so that
 * they stay in the orphan pool for a long time.
 */
const FLOOD_HEIGHT = 200

export class Adversary {
  readonly kind: AdversaryKind
  core: NodeCore
  readonly signer: Signer
  readonly others: readonly number[]
  readonly random: Random
  readonly cabal: Coalition
  readonly #captured: { topic: Topic; bytes: Uint8Array }[] = []
  readonly #sybils: Signer[] = []
  /** The observed proposals that the `impostor` adversary will imitate. */
  #toImpersonate: Announce[] = []
  readonly #ownPastTurns: Turn[] = []
  #lastImpersonatedHeight = 0
  #flooded = 0
  /**
   * The heights at which this adversary was the top-ranked proposer and made honest nodes vote for
   * two different blocks.
   */
  readonly disruptedHeights = new Set<number>()
  /** While false, the adversary passes its node's messages through unchanged. */
  isActive = false

  /**
   * @param core the wrapped node, which is replaced on restart while the adversary keeps its own
   *   state
   * @param others the indices of all other nodes
   */
  constructor(
    kind: AdversaryKind,
    core: NodeCore,
    signer: Signer,
    others: readonly number[],
    random: Random,
    cabal: Coalition
  ) {
    this.kind = kind
    this.core = core
    this.signer = signer
    this.others = others
    this.random = random
    this.cabal = cabal
  }

  /**
   * Observes a message from a peer or from the wrapped node. This is also called before the
   * adversary is active.
   */
  observe(topic: Topic, bytes: Uint8Array): void {
    if (this.kind === 'impostor' && topic === 'announce') this.#captureProposal(bytes)
    if (this.kind !== 'replay') return
    this.#captured.push({ topic, bytes })
    if (this.#captured.length > MAX_CAPTURED_MESSAGES) this.#captured.shift()
  }

  /** Returns the messages to send when the wrapped node publishes `bytes`. */
  onPublish(topic: Topic, bytes: Uint8Array): OutgoingMessage[] {
    const original: OutgoingMessage = { topic, bytes, to: this.others }
    this.observe(topic, bytes)
    if (!this.isActive) return [original]
    switch (this.kind) {
      case 'silent':
        return topic === 'tx' ? [original] : []
      case 'withhold':
        return [{ ...original, to: this.others.filter(() => this.random.chance(400)) }]
      case 'forge':
        return [original, { topic, bytes: this.#corrupt(bytes), to: this.others }]
      case 'height':
        return topic === 'presence' ? [{ ...original, bytes: this.#inflateFinalHeight(bytes) }] : [original]
      case 'doubleVote':
        return topic === 'vote' ? this.#voteForAllBlocks() : [original]
      case 'replay':
        return [original, ...this.#replayed()]
      case 'grind':
        return topic === 'announce' ? [{ ...original, bytes: this.#grind(bytes) }] : [original]
      case 'sybil':
        return topic === 'presence' ? [original, ...this.#registerSybil()] : [original]
      case 'ahead':
        return topic === 'announce' ? [{ ...original, bytes: this.#postdate(bytes) }] : [original]
      case 'impostor':
        // Suppress the node's own proposal, because a second block on the same parent would be
        // evidence of equivocation.
        return [...(topic === 'announce' ? [] : [original]), ...this.#impersonate()]
      case 'foreign':
        return topic === 'presence' ? [original, ...this.#foreignHeartbeat()] : [original]
      case 'flood':
        return [original, ...this.#flood()]
      case 'twoFaces':
        return topic === 'announce' ? this.#splitProposal(bytes) : topic === 'vote' ? [] : [original]
      case 'equivocate':
        return this.equivocate(topic, bytes)
      default:
        return [original]
    }
  }

  /**
   * Returns extra messages to send. Called after each input to the wrapped node while the adversary
   * is active.
   */
  react(): OutgoingMessage[] {
    return []
  }

  /**
   * Returns a transaction request (intent) for the wrapped node to sign and submit, or null. Called
   * only while the adversary is active.
   */
  nextIntent(): Intent | null {
    return null
  }

  /**
   * Returns the peers to which the active adversary forwards the gossip of other nodes, in
   * scenarios that forward gossip.
   */
  forwardTargets(_topic: Topic): readonly number[] {
    return this.kind === 'gate' ? [] : this.others
  }

  protected equivocate(topic: Topic, bytes: Uint8Array): OutgoingMessage[] {
    if (topic === 'vote') return this.#voteForAllBlocks()
    return topic === 'announce' ? this.#splitProposal(bytes) : [{ topic, bytes, to: this.others }]
  }

  /** Returns the reply to send in place of the honest one, or null to send no reply. */
  answer(honestReply: MessageOf<ReplyName>): MessageOf<ReplyName> | null {
    const { kind, value } = honestReply
    if (!this.isActive) return honestReply
    if (this.kind === 'silent') return null
    if (this.kind === 'stalledServer') return kind === 'chunksReply' || kind === 'manifestReply' ? null : honestReply
    if (this.kind !== 'lyingSnapshot') return honestReply
    if (kind === 'chunksReply')
      return { kind, value: { chunks: value.chunks.map(chunk => (chunk.length === 0 ? chunk : this.#corrupt(chunk))) } }
    if (kind !== 'manifestReply' || !this.random.chance(CORRUPT_MANIFEST_PERMILLE) || value.manifest.length === 0)
      return honestReply
    return { kind, value: { ...value, manifest: this.#corrupt(value.manifest) } }
  }

  #corrupt(bytes: Uint8Array): Uint8Array {
    const copy = bytes.slice()
    const at = this.random.below(copy.length)
    copy[at] = copy[at]! ^ (1 << this.random.below(8))
    return copy
  }

  #replayed(): OutgoingMessage[] {
    if (this.#captured.length === 0) return []
    return Array.from({ length: REPLAYS_PER_MESSAGE }, () => ({
      ...this.random.pick(this.#captured),
      to: this.others.filter(() => this.random.chance(500))
    }))
  }

  /** Registers one more sybil agent, up to `MAX_SYBILS`. */
  #registerSybil(): OutgoingMessage[] {
    if (this.#sybils.length >= MAX_SYBILS) return []
    const sybil = createInsecureSigner(this.random.bytes(32))
    this.#sybils.push(sybil)
    const payload = encode(RegisterPayload, {
      name: nameToBytes(`Sybil ${this.#sybils.length}`),
      personality: 0,
      traitsHash: new Uint8Array(32)
    })
    const transaction = signTransaction(
      this.core.networkId,
      { kind: TX_REGISTER, sender: sybil.publicKey, nonce: 0, fee: 0n, payload },
      sybil
    )
    return [{ topic: 'tx', bytes: encodeMessage('transaction', transaction), to: this.others }]
  }

  /**
   * Builds variants of the proposal and returns the one with the lowest hash. The wrapped node
   * keeps its original block.
   */
  #grind(bytes: Uint8Array): Uint8Array {
    const decoded = decodeMessage(bytes, ['announce'])
    if (!decoded.ok) return bytes
    let best = decoded.value.value
    for (let i = 0; i < GRIND_VARIANTS; i++) {
      const variant = this.#conflictingBlock(decoded.value.value, BigInt(i + 1))
      if (
        variant !== null &&
        compareBytes(blockHash(this.core.networkId, variant.header), blockHash(this.core.networkId, best.header)) < 0
      )
        best = variant
    }
    return encodeMessage('announce', best)
  }

  /** Rebuilds the node's own proposal with a timestamp about a minute in the future. */
  #postdate(bytes: Uint8Array): Uint8Array {
    const decoded = decodeMessage(bytes, ['announce'])
    if (!decoded.ok) return bytes
    const { header, parentCertificate } = decoded.value.value
    const parent = this.core.tree.get(toHex(header.parent))
    if (parent?.state == null || !equalBytes(header.proposer, this.signer.publicKey)) return bytes
    const timestamp = header.timestamp + INTERVALS_AHEAD * parent.state.config.blockIntervalMs
    return encodeMessage('announce', this.#blockOn(parent, header, timestamp, parentCertificate))
  }

  #blockOn(
    parent: BlockEntry,
    turn: Turn,
    timestamp: number,
    parentCertificate: Announce['parentCertificate']
  ): Announce {
    const built = buildBlock(
      this.core.rules,
      parent.state!,
      parent.hashBytes,
      this.signer,
      { rank: turn.rank, claim: turn.claim },
      timestamp,
      []
    )
    const signature = this.signer.sign(proposalBytes(this.core.networkId, blockHash(this.core.networkId, built.header)))
    return { header: built.header, signature, parentCertificate, body: [built.transactions] }
  }

  #captureProposal(bytes: Uint8Array): void {
    const decoded = decodeMessage(bytes, ['announce'])
    if (!decoded.ok) return
    const { header } = decoded.value.value
    this.#toImpersonate = [
      ...this.#toImpersonate.filter(other => other.header.height >= header.height),
      decoded.value.value
    ].slice(-MAX_CAPTURED_CLAIMS)
    if (header.claim.length === 0 || !equalBytes(header.proposer, this.signer.publicKey)) return
    this.#ownPastTurns.push({ rank: header.rank, claim: header.claim })
    if (this.#ownPastTurns.length > MAX_CAPTURED_CLAIMS) this.#ownPastTurns.shift()
  }

  /**
   * Proposes blocks that copy the rank and the proof of eligibility (claim) from each observed
   * proposal. When the adversary is itself due to propose, it reuses one of its earlier proofs
   * instead.
   */
  #impersonate(): OutgoingMessage[] {
    const outgoing: OutgoingMessage[] = []
    for (const { header, parentCertificate } of this.#toImpersonate.splice(0)) {
      const parent = this.core.tree.get(toHex(header.parent))
      if (parent?.state == null || header.height <= this.#lastImpersonatedHeight) continue
      // No block can be built for a proposer that has no account for the reward.
      if (parent.state.agent(this.signer.publicKey) === null) continue
      this.#lastImpersonatedHeight = header.height
      const own = equalBytes(header.proposer, this.signer.publicKey)
      const old = own && this.#ownPastTurns.length > 0 ? this.random.pick(this.#ownPastTurns) : header
      const { slotMs } = parent.state.config
      const timestamp = header.timestamp + (old.rank - header.rank) * slotMs
      const announce = this.#blockOn(parent, old, timestamp, parentCertificate)
      outgoing.push({ topic: 'announce', bytes: encodeMessage('announce', announce), to: this.others })
    }
    return outgoing
  }

  #ownNonce(): number | null {
    return this.core.agent(this.signer.publicKey)?.nonce ?? null
  }

  #foreignHeartbeat(): OutgoingMessage[] {
    const nonce = this.#ownNonce()
    if (nonce === null) return []
    const payload = encode(HeartbeatPayload, { height: this.core.tree.final.height, hash: this.random.bytes(32) })
    const heartbeat = signTransaction(
      this.core.networkId,
      { kind: TX_HEARTBEAT, sender: this.signer.publicKey, nonce, fee: 9n, payload },
      this.signer
    )
    return [{ topic: 'tx', bytes: encodeMessage('transaction', heartbeat), to: this.others }]
  }

  /** Returns correctly signed blocks and transactions that can never be applied. */
  #flood(): OutgoingMessage[] {
    const { core } = this
    const { final } = core.tree
    const nonce = this.#ownNonce()
    if (nonce === null) return []
    const blocks = Array.from({ length: FLOOD_BLOCKS }, (): OutgoingMessage => {
      const header = {
        ...final.header,
        height: final.height + FLOOD_HEIGHT,
        parent: this.random.bytes(32),
        proposer: this.signer.publicKey
      }
      const signature = this.signer.sign(proposalBytes(core.networkId, blockHash(core.networkId, header)))
      return {
        topic: 'announce',
        bytes: encodeMessage('announce', { header, signature, parentCertificate: [], body: [] }),
        to: this.others
      }
    })
    const transactions = Array.from({ length: FLOOD_TRANSACTIONS }, (): OutgoingMessage => {
      const unsigned = {
        kind: TX_LEAVE,
        sender: this.signer.publicKey,
        nonce: nonce + 2 + this.#flooded++,
        fee: 0n,
        payload: new Uint8Array(0)
      }
      return {
        topic: 'tx',
        bytes: encodeMessage('transaction', signTransaction(core.networkId, unsigned, this.signer)),
        to: this.others
      }
    })
    return [...blocks, ...transactions]
  }

  #inflateFinalHeight(bytes: Uint8Array): Uint8Array {
    const decoded = decodeMessage(bytes, ['presence'])
    if (!decoded.ok) return bytes
    const presence: Presence = {
      ...decoded.value.value,
      finalHeight: decoded.value.value.finalHeight + this.random.between(3, 1_000_000)
    }
    return encodeMessage('presence', {
      ...presence,
      signature: this.signer.sign(presenceBytes(this.core.networkId, presence))
    })
  }

  /**
   * Votes to notarise and finalise every block of the current and previous rounds, sending each
   * vote to a random subset of peers.
   */
  #voteForAllBlocks(): OutgoingMessage[] {
    const outgoing: OutgoingMessage[] = []
    const { rounds, tree, networkId } = this.core
    for (const height of [rounds.round - 1, rounds.round]) {
      for (const entry of tree.at(height)) {
        for (const kind of [VOTE_NOTARISE, VOTE_FINALISE]) {
          const vote = signVote(networkId, { kind, height, hash: entry.hashBytes }, this.signer)
          outgoing.push({
            topic: 'vote',
            bytes: encodeMessage('vote', vote),
            to: this.others.filter(() => this.random.chance(700))
          })
        }
      }
    }
    return outgoing
  }

  /**
   * Equivocates with a second valid block on the same parent. Half of the peers receive each block,
   * and some receive both.
   */
  #splitProposal(bytes: Uint8Array): OutgoingMessage[] {
    const decoded = decodeMessage(bytes, ['announce'])
    if (!decoded.ok) return [{ topic: 'announce', bytes, to: this.others }]
    const conflicting = this.#conflictingBlock(decoded.value.value)
    if (conflicting === null) return [{ topic: 'announce', bytes, to: this.others }]
    const left = this.others.filter((_, i) => i % 2 === 0 || this.random.chance(200))
    const right = this.others.filter((_, i) => i % 2 === 1 || this.random.chance(200))
    return [
      { topic: 'announce', bytes, to: left },
      { topic: 'announce', bytes: encodeMessage('announce', conflicting), to: right },
      ...(this.kind !== 'twoFaces'
        ? [...this.#voteFor(decoded.value.value, left), ...this.#voteFor(conflicting, right)]
        : [])
    ]
  }

  #voteFor(announce: Announce, to: readonly number[]): OutgoingMessage[] {
    const hash = blockHash(this.core.networkId, announce.header)
    return [VOTE_NOTARISE, VOTE_FINALISE].map(kind => {
      const vote = signVote(this.core.networkId, { kind, height: announce.header.height, hash }, this.signer)
      return { topic: 'vote', bytes: encodeMessage('vote', vote), to }
    })
  }

  /**
   * Builds a different valid block for the same parent and proposer turn, containing one heartbeat
   * transaction with the given fee. Returns null if that is not possible.
   */
  #conflictingBlock(announce: Announce, fee = 1n): Announce | null {
    const { core } = this
    const parent = [...core.tree.all()].find(entry => equalBytes(entry.hashBytes, announce.header.parent))
    const own = parent?.state?.agent(this.signer.publicKey)
    if (parent?.state == null || own == null || !equalBytes(announce.header.proposer, this.signer.publicKey))
      return null
    const { height, hashBytes } = core.tree.final
    const payload = encode(HeartbeatPayload, { height, hash: hashBytes })
    const heartbeat = signTransaction(
      core.networkId,
      { kind: TX_HEARTBEAT, sender: this.signer.publicKey, nonce: own.nonce, fee, payload },
      this.signer
    )
    const { rank, claim, timestamp } = announce.header
    const built = buildBlock(core.rules, parent.state, parent.hashBytes, this.signer, { rank, claim }, timestamp, [
      heartbeat
    ])
    const hash = blockHash(core.networkId, built.header)
    if (equalBytes(hash, blockHash(core.networkId, announce.header))) return null
    return {
      header: built.header,
      signature: this.signer.sign(proposalBytes(core.networkId, hash)),
      parentCertificate: announce.parentCertificate,
      body: [built.transactions]
    }
  }
}

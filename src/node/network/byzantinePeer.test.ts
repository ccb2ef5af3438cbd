/**
 * Tests how a node withstands a Byzantine peer that attacks its consensus rounds, its message
 * validation (ingress) or its catch-up.
 * @module-tag slow
 */
import { describe, expect, it } from 'vitest'
import { toHex, u32le } from '#core/encoding/bytes'
import type { BlockEntry } from '#core/chain/blockTree'
import { rootEntry } from '#core/chain/blockTree'
import { encode } from '#core/encoding/codec'
import { VerificationCache } from '#core/crypto/verificationCache'
import { createSyncVerifier } from '#core/crypto/verifier'
import { HEIGHT_WINDOW, MAX_PROPOSALS_PER_HEIGHT, MAX_ROUND_ANNOUNCES, MAX_PARENTS_PER_PROPOSER } from '#core/limits'
import { ok } from '#core/result'
import { CheckpointPayload, ROLE_FULL, VOTE_FINALISE, VOTE_NOTARISE } from '#core/schema'
import type { Announce, Certificate, Transaction } from '#core/schema'
import { blockHash, messageId, proposalBytes, transactionBytes } from '#core/crypto/signing'
import { TX_CHECKPOINT } from '#core/transactions/dispatcher'
import { certificateFor, compose, createNetwork, makeBlock, signerAt, TEST_TIME } from '#core/testing/network'
import type { TestNetwork } from '#core/testing/network'
import { taggedHash } from '#core/crypto/hash'
import { encodeMessage, PROTOCOL_MAJOR } from '#core/encoding/wire'
import type { MessageOf } from '#core/encoding/wire'
import { createNodeFastVerifier } from '#platform/crypto/nodeFast'
import { Ingress, isRejection } from './ingress.ts'
import type { Effect, GossipName, Input, ReplyName, Verified } from '../base/messages.ts'
import { NodeCore } from '../full/nodeCore.ts'
import { TestCluster } from '../testing/testCluster.ts'

const verifier = createSyncVerifier({ cache: new VerificationCache(), fast: createNodeFastVerifier() })
const PARAMETERS = { minCommittee: 1, heartbeatTtl: 100_000 }
/** The peer ids of the attacker and of an honest peer. */
const ADVERSARY = '666'
const HONEST_PEER = '7'
/** The time from a request to its reply. */
const ROUND_TRIP_MS = 5
/** The time after which a request counts as unanswered. */
const TIMEOUT_MS = 3000
/** A run stops after this many requests, because the node is evidently in a request loop. */
const MAX_REQUESTS = 500

/** A small-order public key. Under ZIP215, one signature by this key is valid for every message. */
const SMALL_ORDER_KEY = new Uint8Array(32)
const UNIVERSAL_SIGNATURE = new Uint8Array(64)
UNIVERSAL_SIGNATURE[0] = 1

/** A single node whose inputs the test supplies. Its vote records are stored immediately. */
class Victim {
  readonly network: TestNetwork
  readonly core: NodeCore
  now = TEST_TIME
  readonly effects: Effect[] = []
  requestCount = 0
  #wakeAt = TEST_TIME
  /** The number of effects that `run` has processed. */
  #processed = 0

  constructor(network: TestNetwork, self: number, peers: readonly string[] = [ADVERSARY, HONEST_PEER]) {
    this.network = network
    const opened = NodeCore.open({ genesis: network.genesis, signer: signerAt(self), name: null }, null, TEST_TIME)
    if (!opened.ok) throw new Error(opened.detail)
    this.core = opened.value
    this.handle({ type: 'links', peers })
  }

  handle(input: Input): Effect[] {
    const effects = this.core.handle(input, this.now)
    this.effects.push(...effects)
    for (const effect of effects) {
      if (effect.type === 'wake') this.#wakeAt = effect.at
      if (effect.type === 'store') this.handle({ type: 'stored', row: effect.row, outcome: { ok: true } })
    }
    return effects
  }

  receiveGossip<N extends GossipName>(kind: N, value: MessageOf<N>['value'], from = ADVERSARY): Effect[] {
    return this.handle({ type: 'gossip', from, message: { kind, value } as unknown as Verified<MessageOf<GossipName>> })
  }

  /** Answers one of this node's pending requests. */
  answer<N extends ReplyName>(id: number, from: string, kind: N, value: MessageOf<N>['value']): Effect[] {
    return this.handle({
      type: 'reply',
      id,
      from,
      result: ok({ kind, value } as unknown as Verified<MessageOf<ReplyName>>)
    })
  }

  /** Advances the node's clock and passes each request that it makes to `reply`. */
  run(ms: number, reply: (request: Extract<Effect, { type: 'request' }>) => void = () => undefined): void {
    const until = this.now + ms
    for (;;) {
      while (this.#processed < this.effects.length) {
        const effect = this.effects[this.#processed++]!
        if (effect.type !== 'request') continue
        if (++this.requestCount > MAX_REQUESTS) return
        this.now += ROUND_TRIP_MS
        reply(effect)
      }
      if (this.#wakeAt > until) break
      this.now = Math.max(this.now + 1, this.#wakeAt)
      this.handle({ type: 'tick' })
    }
    this.now = Math.max(this.now, until)
  }

  asked(name: string): Extract<Effect, { type: 'request' }>[] {
    return this.effects.filter(effect => effect.type === 'request').filter(effect => effect.message.kind === name)
  }
}

const announceOf = (block: BlockEntry, parentCertificate: Certificate[] = []): Announce => ({
  header: block.header,
  signature: block.signature,
  parentCertificate,
  body: [block.transactions!]
})

/** Builds a valid chain from genesis in which every block is from the first-ranked proposer. */
function chainOf(network: TestNetwork, length: number): BlockEntry[] {
  const blocks: BlockEntry[] = []
  for (let i = 0; i < length; i++) blocks.push(makeBlock(network, blocks.at(-1) ?? network.tree.final))
  return blocks
}

/** Returns a copy of a block that is validly signed by a key with no right to propose it. */
function withForeignProposer(network: TestNetwork, block: BlockEntry, number: number): BlockEntry {
  const signer = signerAt(number)
  const header = { ...block.header, proposer: signer.publicKey }
  const hash = blockHash(network.networkId, header)
  return rootEntry(hash, header, block.state!, signer.sign(proposalBytes(network.networkId, hash)), block.transactions!)
}

describe('recovery checkpoints', () => {
  function checkpointBy(network: TestNetwork, block: BlockEntry, sender: Uint8Array): Transaction {
    const payload = encode(CheckpointPayload, {
      height: block.height,
      hash: block.hashBytes,
      validators: [{ publicKey: signerAt(66).publicKey, weight: 1 }]
    })
    return { kind: TX_CHECKPOINT, sender, nonce: 0, fee: 0n, payload, signature: UNIVERSAL_SIGNATURE }
  }

  it('R9: rejects a checkpoint from the all-zero key in a room without an authority', () => {
    const network = createNetwork(4, PARAMETERS)
    const [block] = chainOf(network, 1) as [BlockEntry]
    const checkpoint = checkpointBy(network, block, SMALL_ORDER_KEY)
    // Confirm that the signature verifies, so that only the authority rule can reject the
    // checkpoint.
    expect(
      verifier.verify({
        publicKey: SMALL_ORDER_KEY,
        message: transactionBytes(network.networkId, checkpoint),
        signature: UNIVERSAL_SIGNATURE
      })
    ).toBe(true)
    const victim = new Victim(network, 1)
    victim.receiveGossip('announce', announceOf(block))
    victim.receiveGossip('transaction', checkpoint)
    expect(victim.core.tree.final.height, 'the checkpoint finalised nothing').toBe(0)
    expect(victim.core.rounds.setAt(2)!.weights.size, 'the validator set is unchanged').toBe(4)
  })
})

describe('catching up', () => {
  const network = createNetwork(4, PARAMETERS)
  const chain = chainOf(network, 8)
  const voters = network.signers.slice(0, 3)
  const strangers = [50, 51, 52].map(signerAt)
  const block = ({ header, signature, transactions }: BlockEntry) => ({
    header,
    signature,
    transactions: transactions!
  })
  const range = (from: number, to: number, signers = voters) => ({
    blocks: chain.slice(from - 1, to).map(block),
    certificate: [certificateFor(network, signers, chain[to - 1]!, VOTE_FINALISE)]
  })
  const hello = (publicKey: Uint8Array, finalHeight: number) => ({
    protocolMajor: PROTOCOL_MAJOR,
    role: ROLE_FULL,
    networkId: network.networkId,
    publicKey,
    height: finalHeight,
    finalHeight,
    finalHash: new Uint8Array(32)
  })

  it('requests a block body first from the peer that announced it, and then from the other peers in turn', () => {
    const crowd = [...Array.from({ length: 8 }, (_, i) => `peer ${i}`), HONEST_PEER, ADVERSARY]
    for (const announcer of [ADVERSARY, HONEST_PEER]) {
      const victim = new Victim(network, 3, crowd)
      victim.receiveGossip('announce', { ...announceOf(chain[0]!), body: [] }, announcer)
      expect(victim.asked('bodiesRequest').map(({ to }) => to)).toEqual([announcer])
      for (let answered = 0; victim.asked('bodiesRequest').length > answered && answered < MAX_REQUESTS; answered++) {
        const { id, to } = victim.asked('bodiesRequest')[answered]!
        victim.answer(id, to, 'bodiesReply', { blocks: to === 'peer 5' ? [block(chain[0]!)] : [] })
      }
      const asked = victim.asked('bodiesRequest').map(({ to }) => to)
      expect(new Set(asked).size, 'each peer is asked only once').toBe(asked.length)
      expect(asked.at(-1)).toBe('peer 5')
      expect(victim.core.tree.get(chain[0]!.hash)?.transactions).not.toBeNull()
    }
  })

  /**
   * Runs a node from genesis with two peers that claim to be ahead. The honest peer answers range
   * requests correctly, and `adversaryReply` answers for the Byzantine peer.
   */
  function catchUp(adversaryReply: (victim: Victim, request: Extract<Effect, { type: 'request' }>) => void): Victim {
    const victim = new Victim(network, 3)
    // Advance the clock so that no block has a timestamp in the future.
    victim.now = chain.at(-1)!.header.timestamp
    victim.run(20_000, request => {
      const {
        id,
        to,
        message: { kind }
      } = request
      if (kind === 'helloRequest') {
        victim.answer(
          id,
          to,
          'helloReply',
          hello(signerAt(to === ADVERSARY ? 66 : 0).publicKey, to === ADVERSARY ? 1_000_000 : 8)
        )
      } else if (kind === 'roundsRequest')
        victim.answer(id, to, 'roundsReply', { announces: [], votes: [], certificates: [] })
      else if (kind === 'bodiesRequest') victim.answer(id, to, 'bodiesReply', { blocks: [] })
      // Neither peer has a snapshot: eight blocks are too few for one, and the Byzantine peer has
      // no chain.
      else if (kind === 'stateHeaderRequest') victim.answer(id, to, 'stateHeaderReply', { headers: [] })
      else if (kind === 'manifestRequest')
        victim.answer(id, to, 'manifestReply', { headers: [], blocks: [], manifest: new Uint8Array(0) })
      else if (kind === 'rangeRequest') {
        if (to === ADVERSARY) adversaryReply(victim, request)
        else victim.answer(id, to, 'rangeReply', range(victim.core.tree.final.height + 1, 8))
      }
    })
    return victim
  }

  it.each([
    [
      'a certificate signed by non-validators',
      (victim: Victim, id: number) => victim.answer(id, ADVERSARY, 'rangeReply', range(1, 4, strangers))
    ],
    [
      'nothing',
      (victim: Victim, id: number) => victim.answer(id, ADVERSARY, 'rangeReply', { blocks: [], certificate: [] })
    ],
    [
      'no reply',
      (victim: Victim, id: number) => {
        victim.now += TIMEOUT_MS
        return victim.handle({ type: 'reply', id, from: ADVERSARY, result: { ok: false, code: 'timeout', detail: '' } })
      }
    ]
  ])('L3: catches up from honest peers when one peer claims a false height and sends %s', (_, answer) => {
    const victim = catchUp((node, { id }) => void answer(node, id))
    expect(victim.core.tree.final.height).toBe(8)
    expect(victim.asked('rangeRequest').filter(({ to }) => to === ADVERSARY).length).toBeLessThan(12)
  })

  it('L3: catches up from honest peers when one peer keeps sending blocks that are already final', () => {
    let shown = 0
    const victim = catchUp((node, { id }) => {
      // The range is useful the first time, and the peer then repeats it.
      shown++
      node.answer(id, ADVERSARY, 'rangeReply', range(1, 2))
    })
    expect(victim.core.tree.final.height).toBe(8)
    expect(shown).toBeLessThan(12)
  })

  it('does not consider itself behind when one of three peers claims a false height', () => {
    const victim = new Victim(createNetwork(4, { ...PARAMETERS, heartbeatTtl: 6 }), 3)
    expect(victim.core.peers.behind(0, () => true)).toBe(0)
    victim.handle({ type: 'links', peers: [ADVERSARY, '1', '2'] })
    for (const [i, peer] of [ADVERSARY, '1', '2'].entries())
      victim.core.peers.noteHello(peer, hello(signerAt(i).publicKey, peer === ADVERSARY ? 1_000_000 : 3), 3)
    expect(victim.core.peers.behind(3, () => true)).toBe(0)
  })
})

describe('floods', () => {
  it('S10, L1: accepts the valid proposal after replies flood the node with proposals from ineligible proposers', () => {
    const network = createNetwork(4, PARAMETERS)
    const [first] = chainOf(network, 1) as [BlockEntry]
    const victim = new Victim(network, 3)
    victim.now = TEST_TIME + 2000
    const junk = Array.from({ length: MAX_PROPOSALS_PER_HEIGHT }, (_, i) =>
      announceOf(withForeignProposer(network, first, 1000 + i))
    )
    victim.run(20_000, ({ id, to, message: { kind } }) => {
      if (kind === 'roundsRequest')
        victim.answer(id, to, 'roundsReply', {
          announces: junk.splice(0, MAX_ROUND_ANNOUNCES),
          votes: [],
          certificates: []
        })
    })
    expect(junk, 'the whole flood was delivered').toEqual([])
    victim.receiveGossip('announce', announceOf(first), HONEST_PEER)
    expect(victim.core.tree.get(first.hash)?.state, 'the honest block was accepted and executed').toBeTruthy()
  })

  it('S10: sends only a few requests for a parent block that no peer has', () => {
    const network = createNetwork(4, PARAMETERS)
    const [first] = chainOf(network, 1) as [BlockEntry]
    const victim = new Victim(network, 3)
    const header = { ...first.header, height: 2, parent: new Uint8Array(32).fill(0xee) }
    const hash = blockHash(network.networkId, header)
    const signer = signerAt(0)
    victim.receiveGossip('announce', {
      header,
      signature: signer.sign(proposalBytes(network.networkId, hash)),
      parentCertificate: [],
      body: [[]]
    })
    victim.run(12_000, ({ id, to, message: { kind } }) => {
      if (kind === 'bodiesRequest') victim.answer(id, to, 'bodiesReply', { blocks: [] })
    })
    expect(victim.asked('bodiesRequest').length).toBeGreaterThan(0)
    expect(victim.asked('bodiesRequest').length).toBeLessThan(30)
  })

  it('S10: limits how many orphan blocks it stores and requests it sends when flooded with blocks whose parents are unknown', () => {
    const network = createNetwork(4, PARAMETERS)
    const [first] = chainOf(network, 1) as [BlockEntry]
    const victim = new Victim(network, 3)
    const signer = signerAt(0)
    const orphan = (number: number) => {
      const header = {
        ...first.header,
        height: 2,
        parent: taggedHash('nobody', u32le(number)),
        proposer: signer.publicKey
      }
      const signature = signer.sign(proposalBytes(network.networkId, blockHash(network.networkId, header)))
      return { header, signature, parentCertificate: [], body: [[]] }
    }
    for (let number = 0; number < 400; number += 4) {
      for (let i = 0; i < 4; i++) victim.receiveGossip('announce', orphan(number + i))
      victim.run(50, ({ id, to, message: { kind } }) => {
        if (kind === 'bodiesRequest') victim.answer(id, to, 'bodiesReply', { blocks: [] })
      })
    }
    expect(victim.core.orphanCount).toBeLessThanOrEqual(MAX_PARENTS_PER_PROPOSER)
    expect(victim.asked('bodiesRequest').length).toBeGreaterThan(0)
    expect(victim.asked('bodiesRequest').length).toBeLessThan(40)
    // The node still accepts a block with an unknown parent if a different proposer sent it.
    const other = {
      ...first.header,
      height: 2,
      parent: taggedHash('nobody', u32le(1000)),
      proposer: signerAt(1).publicKey
    }
    const signature = signerAt(1).sign(proposalBytes(network.networkId, blockHash(network.networkId, other)))
    const before = victim.core.orphanCount
    victim.receiveGossip('announce', { header: other, signature, parentCertificate: [], body: [[]] })
    expect(victim.core.orphanCount).toBe(before + 1)
  })

  it('R10: ignores the blocks of a pre-built tentative chain until their timestamps are due', () => {
    const network = createNetwork(4, PARAMETERS)
    const chain = chainOf(network, 60)
    const victim = new Victim(network, 3)
    victim.run(20_000)
    expect(victim.core.stalled).toBe(true)
    const before = victim.core.head().height
    for (const block of chain) victim.receiveGossip('announce', announceOf(block))
    victim.run(2000)
    const head = victim.core.head()
    expect(head.height).toBeGreaterThanOrEqual(before)
    expect(head.header.timestamp).toBeLessThanOrEqual(victim.now + head.state!.config.slotMs)
    expect(chain.at(-1)!.header.timestamp, 'the chain extends far into the future').toBeGreaterThan(
      victim.now + HEIGHT_WINDOW
    )
  })
})

describe('ingress', () => {
  const network = createNetwork(4, PARAMETERS)
  const known = new Set(network.signers.map(({ publicKey }) => toHex(publicKey)))
  const context = {
    networkId: network.networkId,
    finalHeight: () => 0,
    setAt: (height: number) => (height > 16 ? null : { weights: new Map([...known].map(key => [key, 1])) }),
    isAgent: (key: Uint8Array) => known.has(toHex(key))
  }
  const strangers = Array.from({ length: 100 }, (_, i) => signerAt(2000 + i))
  const [first] = chainOf(network, 1) as [BlockEntry]
  const [a, b, c] = network.signers
  const open = (topic: 'announce' | 'vote' | 'tx', bytes: Uint8Array) =>
    new Ingress(context).openGossip(ADVERSARY, topic, bytes, messageId(bytes), 0)

  it('S3, S10: discards a certificate signed by 100 non-validators without verifying its signatures', () => {
    const giant = certificateFor(network, strangers, first, VOTE_NOTARISE)
    expect(open('announce', encodeMessage('certificate', giant))).toMatchObject({ code: 'not-a-member' })
    const second = makeBlock(network, first)
    expect(open('announce', encodeMessage('announce', announceOf(second, [giant])))).toMatchObject({
      code: 'not-a-member'
    })
    const reply = encodeMessage('roundsReply', {
      announces: [announceOf(second, [giant])],
      votes: [],
      certificates: [giant]
    })
    const opened = new Ingress(context).openReply('roundsRequest', reply)
    if (isRejection(opened)) throw new Error(opened.code)
    expect(opened.checks, 'only the proposal signature is checked').toHaveLength(1)
    expect(opened.message.value).toMatchObject({ certificates: [], announces: [{ parentCertificate: [] }] })
  })

  it('removes a certificate from a reply without verifying it if the validator set of its height is unknown', () => {
    const far = { height: 40, hashBytes: first.hashBytes }
    const giant = certificateFor(network, strangers, far, VOTE_NOTARISE)
    const reply = encodeMessage('roundsReply', {
      announces: [],
      votes: [],
      certificates: [giant, certificateFor(network, [a!, b!, c!], first)]
    })
    const opened = new Ingress(context).openReply('roundsRequest', reply)
    if (isRejection(opened)) throw new Error(opened.code)
    expect(opened.checks).toHaveLength(3)
  })

  it('rejects every kind of message replayed from another network, because its signature is invalid', () => {
    const other = createNetwork(4, { ...PARAMETERS, name: new Uint8Array(32).fill(9) })
    const [theirs] = chainOf(other, 1) as [BlockEntry]
    const messages: ['announce' | 'vote' | 'tx', Uint8Array][] = [
      ['announce', encodeMessage('announce', announceOf(theirs))],
      ['announce', encodeMessage('certificate', certificateFor(other, [a!, b!, c!], theirs))],
      [
        'vote',
        encodeMessage('vote', {
          kind: VOTE_FINALISE,
          height: 1,
          hash: theirs.hashBytes,
          voter: a!.publicKey,
          signature: certificateFor(other, [a!], theirs, VOTE_FINALISE).signatures[0]!.signature
        })
      ],
      ['tx', encodeMessage('transaction', compose.transfer(other.networkId, a!, 0, b!.publicKey, 5n))]
    ]
    for (const [topic, bytes] of messages) {
      const ingress = new Ingress(context)
      const opened = ingress.openGossip(ADVERSARY, topic, bytes, messageId(bytes), 0)
      if (isRejection(opened)) throw new Error(opened.code)
      expect(opened.checks.length).toBeGreaterThan(0)
      const admitted = ingress.admit(
        opened,
        opened.checks.map(check => verifier.verify(check))
      )
      expect(admitted).toMatchObject({ verdict: 'reject', code: 'bad-signature' })
    }
  })

  it('S1: rejects all messages from another room that has the same validators', () => {
    const cluster = new TestCluster({ verify: check => verifier.verify(check), founders: 4, parameters: PARAMETERS })
    cluster.run(9000)
    const victim = new Victim(createNetwork(4, { ...PARAMETERS, name: new Uint8Array(32).fill(9) }), 3, [])
    const ingress = new Ingress({
      networkId: victim.core.networkId,
      finalHeight: () => victim.core.tree.final.height,
      setAt: height => victim.core.rounds.setAt(height),
      isAgent: key => victim.core.agent(key) !== null
    })
    let rejected = 0
    for (const { bytes } of cluster.published) {
      for (const topic of ['announce', 'vote', 'tx', 'presence'] as const) {
        const opened = ingress.openGossip(ADVERSARY, topic, bytes, messageId(bytes) + topic, cluster.now)
        const admitted = isRejection(opened)
          ? opened
          : ingress.admit(
              opened,
              opened.checks.map(check => verifier.verify(check))
            )
        expect(isRejection(admitted)).toBe(true)
        rejected++
      }
    }
    expect(rejected).toBeGreaterThan(100)
  })
})

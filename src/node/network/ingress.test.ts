import * as fc from 'fast-check'
import { beforeEach, describe, expect, it } from 'vitest'
import { concat, toHex } from '#core/encoding/bytes'
import { encode } from '#core/encoding/codec'
import { VerificationCache } from '#core/crypto/verificationCache'
import { createSyncVerifier } from '#core/crypto/verifier'
import { HEIGHT_WINDOW, LATE_OPINION_HEIGHTS } from '#core/limits'
import { POINTS_OFFSET, ABSTENTION_BEGIN, VERDICT_APPROVE, VERDICT_REJECT, Vote, VOTE_FINALISE } from '#core/schema'
import type { Opinion, Presence } from '#core/schema'
import {
  blockHash,
  messageId,
  presenceBytes,
  signOpinion,
  signAbstention,
  signTransaction,
  signVote
} from '#core/crypto/signing'
import { certificateFor, compose, createNetwork, makeBlock, signerAt, voteFor } from '#core/testing/network'
import { sampleOf } from '#core/testing/sample'
import { encodeMessage, MESSAGES } from '#core/encoding/wire'
import type { MessageName } from '#core/encoding/wire'
import { createNodeFastVerifier } from '#platform/crypto/nodeFast'
import {
  Ingress,
  isRejection,
  MAX_GOSSIP_BYTES,
  MESSAGE_COST_BYTES,
  PEER_BURST_BYTES,
  PEER_BYTES_PER_SECOND,
  readGossip,
  LazyMessage
} from './ingress.ts'
import type { OpenedMessage, Rejection } from './ingress.ts'
import { Fallback } from '#core/consensus/fallback'
import { signFallbackStatus } from '#core/consensus/fallbackMessages'
import { REQUEST_NAMES, TOPIC_KINDS } from '../base/messages.ts'
import type { GossipName } from '../base/messages.ts'
import { TOPICS } from '../ports.ts'
import type { Topic } from '../ports.ts'

const FINAL = 10
const network = createNetwork(4)
const [alice, bob, carol, dave] = network.signers as [
  (typeof network.signers)[0],
  (typeof network.signers)[0],
  (typeof network.signers)[0],
  (typeof network.signers)[0]
]
const stranger = signerAt(99)
const known = new Set(network.signers.map(({ publicKey }) => toHex(publicKey)))
const verifier = createSyncVerifier({ cache: new VerificationCache(), fast: createNodeFastVerifier() })

const context = {
  networkId: network.networkId,
  finalHeight: () => FINAL,
  setAt: (height: number) => (height > FINAL + 100 ? null : { weights: new Map([...known].map(key => [key, 1])) }),
  isAgent: (key: Uint8Array) => known.has(toHex(key))
}

/** A template for proposals at any height. Ingress checks do not depend on the state. */
const template = makeBlock(network, network.tree.final, {
  transactions: [compose.transfer(network.networkId, alice, 0, bob.publicKey, 5n)]
})

function announceAt(height: number, signer = alice) {
  const header = { ...template.header, height, proposer: signer.publicKey }
  const hash = blockHash(network.networkId, header)
  const parent = { height: height - 1, hashBytes: header.parent }
  const proposal = concat(new TextEncoder().encode('quorumble/proposal/1'), network.networkId, hash)
  return {
    header,
    signature: signer.sign(proposal),
    parentCertificate: [certificateFor(network, [alice, bob, carol], parent)],
    body: [template.transactions!]
  }
}

function presenceOf(signer = alice): Presence {
  const presence = {
    sender: signer.publicKey,
    time: 1,
    height: 11,
    finalHeight: 10,
    finalHash: new Uint8Array(32),
    signature: new Uint8Array(64)
  }
  return { ...presence, signature: signer.sign(presenceBytes(network.networkId, presence)) }
}

/**
 * Builds a validator's signed verdict (opinion) on a block.
 * @param change field overrides that make the opinion invalid
 */
function opinionOf(signer = alice, height = FINAL + 1, change: Partial<Opinion> = {}): Opinion {
  const unsigned = {
    height,
    hash: new Uint8Array(32).fill(height),
    verdict: VERDICT_APPROVE,
    score: POINTS_OFFSET + 12,
    reasons: [],
    ...change
  }
  return signOpinion(network.networkId, unsigned, signer)
}

const abstentionOf = (signer = alice) =>
  signAbstention(
    network.networkId,
    { what: ABSTENTION_BEGIN, height: FINAL + 1, until: FINAL + 1, number: 1, about: new Uint8Array(32) },
    signer
  )

function fallbackOf(signer = alice) {
  const fallback = new Fallback(FINAL + 1)
  fallback.noteStored({ phase: 'prepare', view: 1, hash: 'ab'.repeat(32) })
  return signFallbackStatus(network.networkId, fallback, 1, signer)
}

const at = (height: number) => ({ height, hashBytes: new Uint8Array(32).fill(height) })
const VALID: Record<GossipName, { topic: Topic; bytes: Uint8Array }> = {
  vote: { topic: 'vote', bytes: encodeMessage('vote', voteFor(network, alice, at(FINAL + 1))) },
  announce: { topic: 'announce', bytes: encodeMessage('announce', announceAt(FINAL + 1)) },
  certificate: {
    topic: 'announce',
    bytes: encodeMessage('certificate', certificateFor(network, [alice, bob, dave], at(FINAL + 1)))
  },
  transaction: { topic: 'tx', bytes: encodeMessage('transaction', template.transactions![0]!) },
  presence: { topic: 'presence', bytes: encodeMessage('presence', presenceOf()) },
  opinion: { topic: 'presence', bytes: encodeMessage('opinion', opinionOf()) },
  rest: { topic: 'rest', bytes: encodeMessage('rest', abstentionOf()) },
  fallback: { topic: 'fallback', bytes: encodeMessage('fallback', fallbackOf()) }
}
const NAMES = Object.keys(VALID) as GossipName[]

let ingress: Ingress
beforeEach(() => void (ingress = new Ingress(context)))

/** Opens a message, verifies its signatures and admits it, as a driver would. */
function gossip(
  topic: Topic,
  bytes: Uint8Array,
  { from = 'peer', now = 0, receiver = ingress }: { from?: string; now?: number; receiver?: Ingress } = {}
): OpenedMessage<GossipName>['message'] | Rejection {
  const opened = receiver.openGossip(from, topic, bytes, messageId(bytes), now)
  if (isRejection(opened)) return opened
  return receiver.admit(
    opened,
    opened.checks.map(check => verifier.verify(check))
  )
}

const rejection = (verdict: 'ignore' | 'reject', code: string) => ({ ok: false, verdict, code })

describe('gossip admission', () => {
  it.each(NAMES)('admits a valid %s message', name => {
    const { topic, bytes } = VALID[name]
    const admitted = gossip(topic, bytes)
    expect(isRejection(admitted) ? admitted.code : admitted.kind).toBe(name)
  })

  it('rejects an oversized message by its length alone', () => {
    expect(gossip('announce', new Uint8Array(MAX_GOSSIP_BYTES + 1))).toMatchObject(rejection('reject', 'too-large'))
    const vote = new Uint8Array(MESSAGES.vote.maxBytes + 2)
    vote[0] = MESSAGES.vote.id
    expect(gossip('vote', vote)).toMatchObject(rejection('reject', 'too-large'))
  })

  it('ignores a duplicate from any peer, even if the first copy was rejected', () => {
    const { topic, bytes } = VALID.presence
    gossip(topic, bytes)
    expect(gossip(topic, bytes)).toMatchObject(rejection('ignore', 'duplicate'))
    expect(gossip(topic, bytes, { from: 'another' })).toMatchObject(rejection('ignore', 'duplicate'))
    expect(gossip('vote', Uint8Array.of(2))).toMatchObject(rejection('reject', 'malformed'))
    expect(gossip('vote', Uint8Array.of(2))).toMatchObject(rejection('ignore', 'duplicate'))
  })

  it.each(['transaction', 'announce', 'vote', 'certificate'] as const)(
    'admits every copy of a %s message, because the core may have discarded the first',
    name => {
      const { topic, bytes } = VALID[name]
      expect([gossip(topic, bytes), gossip(topic, bytes)]).toMatchObject([{ kind: name }, { kind: name }])
    }
  )

  it('rejects malformed, unknown and empty messages', () => {
    expect(gossip('vote', Uint8Array.of(2, 1, 2, 3))).toMatchObject(rejection('reject', 'malformed'))
    expect(gossip('vote', Uint8Array.of(250))).toMatchObject(rejection('reject', 'unknown-kind'))
    expect(gossip('vote', new Uint8Array(0))).toMatchObject(rejection('reject', 'empty'))
  })

  it('rejects a timestamp that would lose precision, because two encodings would decode to one value', () => {
    const { bytes } = VALID.presence
    const copy = bytes.slice()
    new DataView(copy.buffer).setBigUint64(1 + 32, 2n ** 53n + 1n, true)
    expect(gossip('presence', copy)).toMatchObject(rejection('reject', 'malformed'))
  })

  it('rejects every kind of message on a topic that it does not belong to', () => {
    for (const name of NAMES) {
      for (const topic of TOPICS) {
        const receiver = new Ingress(context)
        const result = gossip(topic, VALID[name].bytes, { receiver })
        if (TOPIC_KINDS[topic].includes(name)) expect(isRejection(result), `${name} on ${topic}`).toBe(false)
        else expect(result).toMatchObject(rejection('reject', 'unexpected-kind'))
      }
    }
  })

  it('rejects requests and replies sent as gossip', () => {
    for (const name of ['helloRequest', 'helloReply'] as const) {
      const bytes = encodeMessage(name, {
        protocolMajor: 1,
        role: 1,
        networkId: network.networkId,
        publicKey: alice.publicKey,
        height: 1,
        finalHeight: 1,
        finalHash: new Uint8Array(32)
      })
      for (const topic of TOPICS)
        expect(gossip(topic, bytes, { receiver: new Ingress(context) })).toMatchObject(
          rejection('reject', 'unexpected-kind')
        )
    }
  })

  it('ignores messages whose height is just below or just above the accepted range', () => {
    const vote = (height: number) => encodeMessage('vote', voteFor(network, alice, at(height)))
    const certificate = (height: number) =>
      encodeMessage('certificate', certificateFor(network, [alice, bob, carol], at(height)))
    const announce = (height: number) => encodeMessage('announce', announceAt(height))
    for (const [topic, make] of [
      ['vote', vote],
      ['announce', certificate],
      ['announce', announce]
    ] as const) {
      expect(gossip(topic, make(FINAL))).toMatchObject(rejection('ignore', 'below-final'))
      expect(gossip(topic, make(FINAL + HEIGHT_WINDOW + 1))).toMatchObject(rejection('ignore', 'above-window'))
      const edge = gossip(topic, make(FINAL + HEIGHT_WINDOW))
      expect(isRejection(edge) ? edge.code : 'admitted').not.toBe('above-window')
      expect(isRejection(gossip(topic, make(FINAL + 2)))).toBe(false)
    }
  })

  it('ignores a message if its signer is not a validator or registered agent, or its validator set is unknown', () => {
    expect(gossip('vote', encodeMessage('vote', voteFor(network, stranger, at(FINAL + 1))))).toMatchObject(
      rejection('ignore', 'not-a-member')
    )
    expect(gossip('vote', encodeMessage('vote', voteFor(network, alice, at(FINAL + 101))))).toMatchObject(
      rejection('ignore', 'unknown-set')
    )
    expect(gossip('announce', encodeMessage('announce', announceAt(FINAL + 1, stranger)))).toMatchObject(
      rejection('ignore', 'unknown-proposer')
    )
    expect(gossip('presence', encodeMessage('presence', presenceOf(stranger)))).toMatchObject(
      rejection('ignore', 'unknown-sender')
    )
  })

  it('rejects a message that is unsigned, signed by another key or signed for another network', () => {
    const vote = voteFor(network, alice, at(FINAL + 1))
    expect(gossip('vote', encodeMessage('vote', { ...vote, signature: new Uint8Array(64) }))).toMatchObject(
      rejection('reject', 'bad-signature')
    )
    expect(gossip('vote', encodeMessage('vote', { ...vote, voter: bob.publicKey }))).toMatchObject(
      rejection('reject', 'bad-signature')
    )
    const elsewhere = signVote(new Uint8Array(32).fill(1), vote, alice)
    expect(gossip('vote', encodeMessage('vote', elsewhere))).toMatchObject(rejection('reject', 'bad-signature'))
    const unsigned = template.transactions![0]!
    const foreign = signTransaction(new Uint8Array(32).fill(1), unsigned, alice)
    expect(gossip('tx', encodeMessage('transaction', foreign))).toMatchObject(rejection('reject', 'bad-signature'))
  })

  it('rejects a certificate, announcement or body that contains one invalid signature', () => {
    const certificate = certificateFor(network, [alice, bob, carol], at(FINAL + 1), VOTE_FINALISE)
    certificate.signatures[1] = { ...certificate.signatures[1]!, signature: new Uint8Array(64) }
    expect(gossip('announce', encodeMessage('certificate', certificate))).toMatchObject(
      rejection('reject', 'bad-signature')
    )
    const announce = announceAt(FINAL + 1)
    const forged = { ...template.transactions![0]!, signature: new Uint8Array(64) }
    expect(gossip('announce', encodeMessage('announce', { ...announce, body: [[forged]] }))).toMatchObject(
      rejection('reject', 'bad-signature')
    )
    expect(
      gossip('announce', encodeMessage('announce', { ...announce, parentCertificate: [certificate] }))
    ).toMatchObject(rejection('reject', 'bad-signature'))
  })

  it('rejects an unknown vote kind and certificate signers that are not strictly ascending (S3)', () => {
    expect(gossip('vote', encodeMessage('vote', voteFor(network, alice, at(FINAL + 1), 3)))).toMatchObject(
      rejection('reject', 'bad-vote-kind')
    )
    expect(
      gossip('announce', encodeMessage('certificate', certificateFor(network, [alice], at(FINAL + 1), 0)))
    ).toMatchObject(rejection('reject', 'bad-vote-kind'))
    const certificate = certificateFor(network, [alice, bob, carol], at(FINAL + 1))
    const doubled = { ...certificate, signatures: [certificate.signatures[0]!, ...certificate.signatures] }
    const reversed = { ...certificate, signatures: [...certificate.signatures].reverse() }
    for (const wrong of [doubled, reversed])
      expect(gossip('announce', encodeMessage('certificate', wrong))).toMatchObject(
        rejection('reject', 'certificate-order')
      )
  })

  it("admits a validator's verdict (opinion) on a block only if the verdict is timely, validly signed and self-consistent (R8)", () => {
    const send = (opinion: Opinion) => gossip('presence', encodeMessage('opinion', opinion))
    expect(
      isRejection(send(opinionOf(alice, FINAL - LATE_OPINION_HEIGHTS + 1))),
      'a block may be finalised before all opinions arrive'
    ).toBe(false)
    expect(send(opinionOf(alice, FINAL - LATE_OPINION_HEIGHTS))).toMatchObject(rejection('ignore', 'below-final'))
    expect(send(opinionOf(alice, FINAL + HEIGHT_WINDOW + 1))).toMatchObject(rejection('ignore', 'above-window'))
    expect(send(opinionOf(alice, FINAL + 101))).toMatchObject(rejection('ignore', 'unknown-set'))
    expect(send(opinionOf(stranger))).toMatchObject(rejection('ignore', 'not-a-member'))
    expect(send({ ...opinionOf(), agent: bob.publicKey })).toMatchObject(rejection('reject', 'bad-signature'))
    expect(send({ ...opinionOf(), score: POINTS_OFFSET + 13 })).toMatchObject(rejection('reject', 'bad-signature'))
    expect(send(opinionOf(alice, FINAL + 1, { verdict: VERDICT_REJECT }))).toMatchObject(
      rejection('reject', 'bad-opinion')
    )
    const twice = { code: 1, points: POINTS_OFFSET }
    expect(send(opinionOf(alice, FINAL + 1, { reasons: [twice, twice] }))).toMatchObject(
      rejection('reject', 'bad-opinion')
    )
    const four = encodeMessage(
      'opinion',
      opinionOf(alice, FINAL + 1, { reasons: [1, 2, 3, 4].map(code => ({ code, points: 0 })) })
    )
    expect(isRejection(gossip('presence', four)), 'four reasons are allowed').toBe(false)
    expect(gossip('presence', concat(four, Uint8Array.of(5, 0, 0)))).toMatchObject(rejection('reject', 'malformed'))
  })

  it('rejects a transaction with an unknown kind or a malformed payload', () => {
    const base = template.transactions![0]!
    const send = (change: object) =>
      gossip('tx', encodeMessage('transaction', signTransaction(network.networkId, { ...base, ...change }, alice)))
    expect(send({ kind: 77 })).toMatchObject(rejection('reject', 'unknown-transaction'))
    expect(send({ payload: new Uint8Array(3) })).toMatchObject(rejection('reject', 'malformed'))
  })
})

describe('token bucket', () => {
  /**
   * Sends distinct messages of this length until one is rate-limited.
   * @returns the total cost of the messages before it
   */
  function spendAll(length: number): number {
    for (let i = 0; i < 100_000; i++) {
      const bytes = new Uint8Array(length)
      new DataView(bytes.buffer).setUint32(0, i)
      const result = gossip('vote', bytes)
      if (isRejection(result) && result.code === 'rate-limited') return i * (length + MESSAGE_COST_BYTES)
    }
    throw new Error('the token bucket never ran out')
  }

  it('ignores only the peer that has emptied its token bucket, and only until the bucket refills', () => {
    const spent = spendAll(MAX_GOSSIP_BYTES)
    expect(spent).toBeLessThanOrEqual(PEER_BURST_BYTES)
    expect(spent + MAX_GOSSIP_BYTES + MESSAGE_COST_BYTES).toBeGreaterThan(PEER_BURST_BYTES)
    const request = encodeMessage('roundsRequest', { from: 1 })
    const oversized = ingress.openRequest('peer', new Uint8Array(MAX_GOSSIP_BYTES), 0)
    expect(oversized).toMatchObject(rejection('ignore', 'rate-limited'))
    expect(isRejection(gossip('presence', VALID.presence.bytes, { from: 'another' }))).toBe(false)
    const needMs = Math.ceil(((MAX_GOSSIP_BYTES + MESSAGE_COST_BYTES) * 1000) / PEER_BYTES_PER_SECOND)
    expect(isRejection(gossip('vote', VALID.vote.bytes, { now: needMs }))).toBe(false)
    expect(isRejection(ingress.openRequest('peer', request, needMs))).toBe(false)
  })

  it('admits a rate-limited message that is sent again after the bucket refills', () => {
    // Drain the bucket with large messages first and then with tiny ones.
    for (const length of [MAX_GOSSIP_BYTES, 4]) spendAll(length)
    expect(gossip('vote', VALID.vote.bytes)).toMatchObject(rejection('ignore', 'rate-limited'))
    expect(isRejection(gossip('vote', VALID.vote.bytes, { now: 1000 }))).toBe(false)
  })

  it('still admits messages after the clock moves backwards', () => {
    gossip('vote', VALID.vote.bytes, { now: 1000 })
    expect(isRejection(gossip('presence', VALID.presence.bytes, { now: -5000 }))).toBe(false)
  })
})

describe('requests and replies', () => {
  const hello = {
    protocolMajor: 1,
    role: 1,
    networkId: network.networkId,
    publicKey: alice.publicKey,
    height: 1,
    finalHeight: 1,
    finalHash: new Uint8Array(32)
  }

  it('rejects gossip or a reply sent as a request, and a reply of the wrong kind', () => {
    for (const name of NAMES)
      expect(ingress.openRequest('peer', VALID[name].bytes, 0)).toMatchObject(rejection('reject', 'unexpected-kind'))
    const reply = encodeMessage('helloReply', hello)
    expect(ingress.openRequest('peer', reply, 0)).toMatchObject(rejection('reject', 'unexpected-kind'))
    for (const request of REQUEST_NAMES) {
      if (request === 'helloRequest') expect(isRejection(ingress.openReply(request, reply))).toBe(false)
      else expect(ingress.openReply(request, reply)).toMatchObject(rejection('reject', 'unexpected-kind'))
    }
  })

  it('verifies the signatures of submitted transactions and of every part of a reply', () => {
    const forged = { ...template.transactions![0]!, signature: new Uint8Array(64) }
    const header = template.header
    const cases = [
      ingress.openRequest(
        'peer',
        encodeMessage('submitRequest', { transactions: [template.transactions![0]!, forged] }),
        0
      ),
      ingress.openReply(
        'bodiesRequest',
        encodeMessage('bodiesReply', { blocks: [{ header, signature: new Uint8Array(64), transactions: [] }] })
      ),
      ingress.openReply(
        'rangeRequest',
        encodeMessage('rangeReply', {
          blocks: [{ header, signature: template.signature, transactions: [forged] }],
          certificate: []
        })
      ),
      ingress.openReply(
        'roundsRequest',
        encodeMessage('roundsReply', {
          announces: [],
          votes: [{ ...voteFor(network, alice, at(1)), signature: new Uint8Array(64) }],
          certificates: []
        })
      )
    ]
    for (const opened of cases) {
      expect(isRejection(opened)).toBe(false)
      if (isRejection(opened)) continue
      expect(
        ingress.admit(
          opened as OpenedMessage<'submitRequest'>,
          opened.checks.map(check => verifier.verify(check))
        )
      ).toMatchObject(rejection('reject', 'bad-signature'))
    }
  })

  it('rejects a reply with an unknown vote kind or with certificate signers out of order', () => {
    const certificate = certificateFor(network, [alice, bob, carol], at(1))
    const reversed = { ...certificate, signatures: [...certificate.signatures].reverse() }
    expect(
      ingress.openReply(
        'roundsRequest',
        encodeMessage('roundsReply', { announces: [], votes: [voteFor(network, alice, at(1), 9)], certificates: [] })
      )
    ).toMatchObject(rejection('reject', 'bad-vote-kind'))
    expect(
      ingress.openReply('rangeRequest', encodeMessage('rangeReply', { blocks: [], certificate: [reversed] }))
    ).toMatchObject(rejection('reject', 'certificate-order'))
  })

  it('treats a missing verification result as an invalid signature', () => {
    const opened = ingress.openGossip('peer', 'vote', VALID.vote.bytes, 'id', 0)
    expect(isRejection(opened)).toBe(false)
    if (!isRejection(opened)) expect(ingress.admit(opened, [])).toMatchObject(rejection('reject', 'bad-signature'))
  })
})

describe('a LazyMessage shared by several nodes', () => {
  it('is decoded and inspected only once, although each node still runs its own admission checks', () => {
    const { topic, bytes } = VALID.vote
    const lazyMessage = readGossip(network.networkId, topic, bytes)
    const receivers = [
      new Ingress(context),
      new Ingress({ ...context, finalHeight: () => FINAL + 1 }),
      new Ingress({ ...context, setAt: () => ({ weights: new Map() }) }),
      new Ingress(context)
    ]
    const opened = receivers.map(receiver => receiver.openGossip('peer', topic, bytes, 'id', 0, lazyMessage))
    expect(opened[0]).toBe(lazyMessage.opened)
    expect(opened[3]).toBe(opened[0])
    expect(opened.slice(1, 3)).toMatchObject([rejection('ignore', 'below-final'), rejection('ignore', 'not-a-member')])
    expect(lazyMessage.opened).toEqual(new Ingress(context).openGossip('peer', topic, bytes, 'id', 0))
  })

  it('is decoded and inspected only after it has passed the cheaper checks', () => {
    const accessed: string[] = []
    class Watched extends LazyMessage<GossipName> {
      override get decoded() {
        accessed.push('decoded')
        return super.decoded
      }
      override get opened() {
        accessed.push('opened')
        return super.opened
      }
    }
    const { bytes } = VALID.vote
    const lazyMessage = new Watched(network.networkId, bytes, TOPIC_KINDS.vote)
    ingress.openGossip('peer', VALID.presence.topic, VALID.presence.bytes, 'seen', 0)
    ingress.openGossip('peer', 'vote', new Uint8Array(MAX_GOSSIP_BYTES + 1), 'large', 0, lazyMessage)
    ingress.openGossip('peer', 'vote', bytes, 'seen', 0, lazyMessage)
    const affordable = (length: number) =>
      (ingress.openRequest('greedy', new Uint8Array(length), 0) as Rejection).code !== 'rate-limited'
    for (const length of [MAX_GOSSIP_BYTES, 4]) while (affordable(length)) continue
    ingress.openGossip('greedy', 'vote', bytes, 'new', 0, lazyMessage)
    expect(accessed).toEqual([])
    new Ingress({ ...context, setAt: () => null }).openGossip('peer', 'vote', bytes, 'new', 0, lazyMessage)
    expect(accessed).toEqual(['decoded'])
  })
})

describe('arbitrary input', () => {
  it('returns a rejection or a message for random bytes, without throwing', async () => {
    await fc.assert(
      fc.property(
        fc.uint8Array({ maxLength: 400 }),
        fc.constantFrom(1, 2, 3, 4, 5, 32, 33, 34, 35, 36, 37, 64, 65, 66, 67, 68, 69, 200),
        fc.boolean(),
        (body, kind, typed) => {
          const bytes = typed ? Uint8Array.of(kind, ...body) : body
          for (const topic of TOPICS)
            expect(gossip(topic, bytes, { receiver: new Ingress(context) })).toBeTypeOf('object')
          for (const opened of [
            ingress.openRequest('p', bytes, 0),
            ...REQUEST_NAMES.map(name => ingress.openReply(name, bytes))
          ]) {
            if (isRejection(opened)) expect(opened.code).not.toBe('')
            else expect(opened.checks).toBeInstanceOf(Array)
          }
        }
      ),
      { numRuns: 500 }
    )
  })

  it('handles well-formed messages with random contents without throwing', { tags: 'slow' }, async () => {
    await fc.assert(
      fc.property(fc.constantFrom(...(Object.keys(MESSAGES) as MessageName[])), fc.gen(), (name, g) => {
        const value = sampleOf(MESSAGES[name].schema, below => g(fc.nat, { max: below - 1 }))
        const bytes = encodeMessage(name, value as never)
        for (const topic of TOPICS) {
          const result = gossip(topic, bytes, { receiver: new Ingress(context) })
          expect(isRejection(result), `${name} on ${topic}`).toBe(true)
        }
        for (const request of REQUEST_NAMES) expect(ingress.openReply(request, bytes)).toBeTypeOf('object')
        expect(ingress.openRequest('p', bytes, 0)).toBeTypeOf('object')
      }),
      { numRuns: 200 }
    )
  })

  it('rejects a valid message with any single bit flipped', { tags: 'slow' }, async () => {
    await fc.assert(
      fc.property(fc.constantFrom(...NAMES), fc.nat(), (name, seed) => {
        const { topic, bytes } = VALID[name]
        const flipped = bytes.slice()
        const bit = seed % (bytes.length * 8)
        flipped[bit >> 3] = flipped[bit >> 3]! ^ (1 << (bit & 7))
        expect(isRejection(gossip(topic, flipped, { receiver: new Ingress(context) })), `${name}, bit ${bit}`).toBe(
          true
        )
      }),
      { numRuns: 600 }
    )
  })

  it('encodes a vote without padding, so that every flipped bit changes a field', () => {
    expect(VALID.vote.bytes.length).toBe(1 + encode(Vote, voteFor(network, alice, at(1))).length)
  })
})

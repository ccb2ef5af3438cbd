/**
 * Follows a block from the mempool to every node, both in rooms where all validators propose
 * simultaneously and in rooms where they propose in rank order.
 * @module-tag slow
 */
import { describe, expect, it } from 'vitest'
import { equalBytes, toHex } from '#core/encoding/bytes'
import { buildBlock, executeBlock } from '#core/chain/execute'
import { decode } from '#core/encoding/codec'
import { VerificationCache } from '#core/crypto/verificationCache'
import { createSyncVerifier } from '#core/crypto/verifier'
import { midnight } from '#core/families/midnight/rules'
import { INLINE_BODY_BYTES, MAX_BLOCK_BYTES, MAX_BLOCK_TRANSACTIONS } from '#core/limits'
import {
  Block,
  HeartbeatPayload,
  Transaction,
  VERDICT_APPROVE,
  VERDICT_REJECT,
  VOTE_FINALISE,
  VOTE_NOTARISE
} from '#core/schema'
import type { Announce, Vote } from '#core/schema'
import { blockHash, messageId, signTransaction, signVote, transactionId, transactionRoot } from '#core/crypto/signing'
import { TX_HEARTBEAT, TX_LEAVE } from '#core/transactions/dispatcher'
import { addBlock, compose, createNetwork, makeBlock, signerAt, TEST_TIME } from '#core/testing/network'
import { decodeMessage, encodeMessage, messageBytes } from '#core/encoding/wire'
import { createNodeFastVerifier } from '#platform/crypto/nodeFast'
import { announceOf } from '../network/replies.ts'
import { ANY_MEMBER, Ingress } from '../network/ingress.ts'
import { missingBodyQuestion } from '../queries/findBlock.ts'
import { miningLogLine } from '../views/narrator.ts'
import { TestCluster } from '../testing/testCluster.ts'
import { transferOf } from '../transactions/payloads.ts'

const verifier = createSyncVerifier({ cache: new VerificationCache(), fast: createNodeFastVerifier() })
const PARAMETERS = { minCommittee: 1, heartbeatTtl: 100_000 }
const INTERVAL_MS = 2000

function createCluster(founders: number, mode = 0): TestCluster {
  const config = { ...midnight.defaultConfig(mode), blockIntervalMs: INTERVAL_MS }
  return new TestCluster({ verify: check => verifier.verify(check), founders, parameters: { ...PARAMETERS, config } })
}

const publishedMessages = <K extends 'announce' | 'vote'>(cluster: TestCluster, kind: K) =>
  cluster.published.flatMap(({ node, at, bytes }) => {
    const decoded = decodeMessage(bytes, [kind])
    return decoded.ok
      ? [{ node, at, value: (decoded.value as { value: unknown }).value as K extends 'vote' ? Vote : Announce }]
      : []
  })

describe('proposing and voting on schedule', () => {
  it('all four validators propose at the start of the block interval, and each header commits to its transaction root', () => {
    const cluster = createCluster(4)
    cluster.run(3 * INTERVAL_MS)
    const proposals = publishedMessages(cluster, 'announce').filter(({ value }) => value.header.height === 1)
    expect(new Set(proposals.map(({ node }) => node)).size).toBe(4)
    const maxStoreDelayMs = 100
    for (const { at, value } of proposals) {
      expect(at).toBeGreaterThanOrEqual(TEST_TIME + INTERVAL_MS)
      expect(at).toBeLessThanOrEqual(TEST_TIME + INTERVAL_MS + maxStoreDelayMs)
      expect(value.header.timestamp).toBe(TEST_TIME + INTERVAL_MS)
      // When all validators propose simultaneously, only rank 0 includes the body.
      expect(value.body).toHaveLength(value.header.rank === 0 ? 1 : 0)
      for (const body of value.body) expect(equalBytes(transactionRoot(body), value.header.txRoot)).toBe(true)
    }
  })

  it('announces only the header when the body is too large to include', () => {
    const network = createNetwork(4, PARAMETERS)
    const [alice, bob] = network.signers
    const transactions = Array.from({ length: 60 }, (_, nonce) =>
      compose.transfer(network.networkId, alice!, nonce, bob!.publicKey, 1n)
    )
    const many = Array.from({ length: 4 }, (_, i) =>
      Array.from({ length: 60 }, (_, nonce) =>
        compose.transfer(network.networkId, network.signers[i]!, nonce, network.signers[(i + 1) % 4]!.publicKey, 1n)
      )
    ).flat()
    const [short, long] = [
      makeBlock(network, network.tree.final, { transactions }),
      makeBlock(network, network.tree.final, { rank: 1, transactions: many })
    ]
    const cluster = createCluster(1)
    for (const block of [short, long]) {
      const entry = addBlock(network.tree, block)
      const announce = announceOf(network.tree, cluster.cores[0]!.rounds, entry)
      const fits =
        Block.value_serializedSize({
          header: block.header,
          signature: block.signature,
          transactions: block.transactions!
        }) <= INLINE_BODY_BYTES
      expect(announce.body.length).toBe(fits ? 1 : 0)
      expect(toHex(blockHash(network.networkId, announce.header))).toBe(block.hash)
    }
    expect(announceOf(network.tree, cluster.cores[0]!.rounds, long).body).toEqual([])
    expect(encodeMessage('announce', announceOf(network.tree, cluster.cores[0]!.rounds, long)).length).toBeLessThan(
      1000
    )
  })

  it('each node signs one notarise vote per height, for the block that becomes final', () => {
    const cluster = createCluster(4)
    cluster.run(12 * INTERVAL_MS)
    const finals = cluster.finals(0)
    expect(finals.length).toBeGreaterThan(8)
    const votes = publishedMessages(cluster, 'vote').filter(
      ({ value }) => value.kind === VOTE_NOTARISE && value.height <= finals.length
    )
    for (let height = 1; height <= finals.length; height++) {
      const here = votes.filter(({ value }) => value.height === height)
      expect(here.map(({ node }) => node).sort(), `height ${height}`).toEqual([0, 1, 2, 3])
      for (const { value } of here) expect(toHex(value.hash)).toBe(finals[height - 1])
    }
  })

  it("logs a node's proposer turn only in rooms where backup proposers wait for a leader", () => {
    const cluster = createCluster(4, midnight.modes.indexOf('leader'))
    cluster.run(5 * INTERVAL_MS)
    const lines = cluster.events.map(events => events.flatMap(event => miningLogLine(event) ?? []))
    const leader = lines.findIndex(log => log.some(line => line.startsWith('primary for height 2,')))
    expect(lines[leader]).toEqual(expect.arrayContaining(['proposing block 2', 'produced block 2']))
    const others = lines.filter((_, node) => node !== leader)
    for (const log of others) {
      const line = log.find(each => each.includes('for height 2,'))
      expect(line).toMatch(/^backup [123] for height 2, waiting \d+ ms$/)
      expect(Number(/waiting (\d+)/.exec(line!)![1])).toBeGreaterThan(1000)
      expect(log).not.toContain('proposing block 2')
    }
    const simultaneous = createCluster(4)
    simultaneous.run(3 * INTERVAL_MS)
    expect(simultaneous.events.flat().flatMap(event => miningLogLine(event) ?? [])).toEqual([])
  })
})

describe('block contents', () => {
  it('includes pending transactions in a block and removes them from every mempool once the block is final', () => {
    const cluster = createCluster(4)
    cluster.run(INTERVAL_MS - 100)
    const to = signerAt(1).publicKey
    for (const amount of [1n, 2n, 3n]) cluster.submit(0, transferOf(to, amount, 1n))
    cluster.run(50)
    for (const core of cluster.cores) expect(core.mempool.size).toBe(3)
    cluster.run(2 * INTERVAL_MS)
    for (const core of cluster.cores) {
      const [first] = core.tree.at(1).filter(({ hash }) => hash === cluster.finals(0)[0])
      expect(first!.transactions).toHaveLength(3)
      const parent = core.tree.get(first!.parent)!
      const again = executeBlock(core.rules, parent.state!, parent.hashBytes, first!.header, first!.transactions!)
      expect(again.ok && toHex(again.value.root)).toBe(toHex(first!.header.stateRoot))
      expect(
        first!.state!.agent(to)!.balance - core.tree.get(first!.parent)!.state!.agent(to)!.balance
      ).toBeGreaterThanOrEqual(6n)
      expect(core.mempool.size).toBe(0)
    }
  })

  it('includes a heartbeat transaction in the next block if the heartbeat refers to a head that is already final', () => {
    const cluster = createCluster(4)
    cluster.run(2 * INTERVAL_MS - 100)
    const [core] = cluster.cores
    expect(core!.head().hash).toBe(core!.tree.final.hash)
    const before = core!.tree.final.height
    cluster.submit(0, { kind: 'heartbeat' })
    cluster.run(50)
    for (const { mempool } of cluster.cores) expect(mempool.size).toBe(1)
    cluster.run(INTERVAL_MS)
    expect(core!.tree.final.height).toBe(before + 1)
    expect(core!.tree.final.transactions!.map(({ kind }) => kind)).toEqual([TX_HEARTBEAT])
  })

  it("reuses the nonce of a dropped transaction so that the node's later transactions are included", () => {
    const cluster = createCluster(4)
    cluster.run(2 * INTERVAL_MS - 100)
    const [core] = cluster.cores
    const state = core!.tree.final.state!
    const nonce = state.agent(core!.publicKey)!.nonce
    const [dropped, behind] = [nonce, nonce + 1].map(each =>
      compose.transfer(core!.networkId, signerAt(0), each, signerAt(1).publicKey, 1n)
    )
    core!.mempool.add(dropped!)
    core!.mempool.add(behind!)
    core!.mempool.remove(toHex(transactionId(dropped!)))
    cluster.run(3 * INTERVAL_MS)
    expect(core!.tree.final.state!.agent(core!.publicKey)!.nonce).toBe(nonce + 2)
    expect(core!.mempool.size).toBe(0)
  })

  it("fills the nonce gaps that invalid transactions leave in one step, so that the sender's valid transactions are included", () => {
    const cluster = createCluster(4)
    cluster.run(2 * INTERVAL_MS - 100)
    const [core] = cluster.cores
    const nonce = core!.tree.final.state!.agent(core!.publicKey)!.nonce
    const good = [2, 5, 7]
    for (let i = 0; i < 8; i++)
      core!.mempool.add(
        compose.transfer(core!.networkId, signerAt(0), nonce + i, signerAt(good.includes(i) ? 1 : 99).publicKey, 1n)
      )
    cluster.run(INTERVAL_MS / 2)
    expect(core!.mempool.of(core!.publicKey).filter(({ kind }) => kind === TX_HEARTBEAT)).toHaveLength(5)
    // Peers hold the invalid transactions until those are next in turn, and take the fillers when they are sent again.
    cluster.run(4 * INTERVAL_MS)
    const { state } = core!.tree.final
    expect(state!.agent(core!.publicKey)!.nonce).toBe(nonce + 8)
    expect(core!.tree.final.state!.agent(signerAt(99).publicKey)).toBeNull()
    expect(core!.mempool.size).toBe(0)
  })

  it('replaces all pending heartbeat transactions in one step if they refer to a block on an abandoned branch', () => {
    const cluster = createCluster(4)
    cluster.run(2 * INTERVAL_MS - 100)
    const [core] = cluster.cores
    const nonce = core!.tree.final.state!.agent(core!.publicKey)!.nonce
    const lost = new Uint8Array(32).fill(7)
    for (let i = 0; i < 6; i++) core!.mempool.add(compose.heartbeat(core!.networkId, signerAt(0), nonce + i, 1, lost))
    core!.mempool.add(compose.transfer(core!.networkId, signerAt(0), nonce + 6, signerAt(1).publicKey, 1n))
    cluster.run(3 * INTERVAL_MS)
    expect(core!.tree.final.state!.agent(core!.publicKey)!.nonce).toBe(nonce + 7)
    expect(core!.mempool.size).toBe(0)
  })

  it('a heartbeat transaction refers to the final block unless that block is more than half a heartbeat lifetime below the head', () => {
    const named = [5, 7].map(blocks => {
      const cluster = new TestCluster({
        verify: check => verifier.verify(check),
        founders: 4,
        parameters: { ...PARAMETERS, heartbeatTtl: 10 }
      })
      cluster.run(2 * INTERVAL_MS - 100)
      cluster.kill(2)
      cluster.kill(3)
      const [core] = cluster.cores
      const ahead = (): number => core!.head().height - core!.tree.final.height
      for (let i = 0; i < 600 && ahead() < blocks; i++) cluster.run(100)
      expect(ahead()).toBe(blocks)
      const before = new Set(core!.mempool.of(core!.publicKey).map(({ nonce }) => nonce))
      cluster.submit(0, { kind: 'heartbeat' })
      const heartbeat = core!.mempool.of(core!.publicKey).find(({ nonce }) => !before.has(nonce))!
      const payload = decode(HeartbeatPayload, heartbeat.payload)
      if (!payload.ok) throw new Error(payload.detail)
      return payload.value.height - core!.tree.final.height
    })
    expect(named).toEqual([0, 5])
  })

  it('respects the block limits on transaction count and size, however many transactions are pending', () => {
    const network = createNetwork(16, { ...PARAMETERS, treasury: 10n ** 12n })
    const { rules, tree, networkId, signers } = network
    const state = tree.final.state!
    const turn = rules.familyOf(state).turnOf(state, signers[0]!.publicKey, { start: 0, dueAt: 0, slotMs: 1 })!
    const build = (candidates: Transaction[]) =>
      buildBlock(rules, state, tree.final.hashBytes, signers[0]!, turn, state.timestamp + INTERVAL_MS, candidates)
    const transfers = signers.flatMap((signer, i) =>
      Array.from({ length: 40 }, (_, nonce) =>
        compose.transfer(networkId, signer, nonce, signers[(i + 1) % 16]!.publicKey, 1n)
      )
    )
    expect(transfers.length).toBeGreaterThan(MAX_BLOCK_TRANSACTIONS)
    expect(build(transfers).transactions).toHaveLength(MAX_BLOCK_TRANSACTIONS)
    expect(MAX_BLOCK_TRANSACTIONS, 'the original design allows 500').toBeGreaterThanOrEqual(500)
    // The byte limit skips a transaction that does not fit, but still admits smaller ones after it.
    const bulky = signTransaction(
      networkId,
      { kind: TX_LEAVE, sender: signers[0]!.publicKey, nonce: 0, fee: 0n, payload: new Uint8Array(0) },
      signers[0]!
    )
    const { transactions } = build([...transfers, bulky])
    expect(transactions.reduce((sum, each) => sum + Transaction.value_serializedSize(each) + 4, 0)).toBeLessThanOrEqual(
      MAX_BLOCK_BYTES
    )
  })

  it("accepts a body that arrives later only if it matches the header's transaction root", () => {
    const network = createNetwork(4, PARAMETERS)
    const block = makeBlock(network, network.tree.final, {
      transactions: [compose.transfer(network.networkId, network.signers[0]!, 0, network.signers[1]!.publicKey, 5n)]
    })
    const cluster = new TestCluster({ verify: check => verifier.verify(check), founders: 4, parameters: PARAMETERS })
    const core = cluster.cores[3]!
    const deliver = (value: Announce) =>
      core.handle({ type: 'gossip', from: 'x', message: { kind: 'announce', value } as never }, TEST_TIME + INTERVAL_MS)
    const announce = { header: block.header, signature: block.signature, parentCertificate: [] }
    deliver({ ...announce, body: [] })
    const other = [compose.transfer(network.networkId, network.signers[0]!, 0, network.signers[1]!.publicKey, 6n)]
    expect(deliver({ ...announce, body: [other] })).toContainEqual({
      type: 'verdict',
      verdict: 'ignore',
      code: 'bad-transaction-root'
    })
    expect(core.tree.get(block.hash)!.transactions).toBeNull()
    deliver({ ...announce, body: [block.transactions!] })
    const added = core.tree.get(block.hash)!
    expect(core.tree.stateOf(added)).not.toBeNull()
    expect(toHex(added.state!.root)).toBe(toHex(block.header.stateRoot))
  })
})

describe('block propagation', () => {
  it('the proposer of a large block announces only the header, and serves the body on request even after the block is final', () => {
    const cluster = createCluster(4)
    const asked: { node: number; to: string; hash: string }[] = []
    const give = cluster.give.bind(cluster)
    cluster.give = (node, input) => {
      const effects = give(node, input)
      for (const effect of effects) {
        if (effect.type !== 'request' || effect.message.kind !== 'bodiesRequest') continue
        const message = decodeMessage(messageBytes(effect.message), ['bodiesRequest'])
        if (message.ok)
          for (const hash of message.value.value.hashes) asked.push({ node, to: effect.to, hash: toHex(hash) })
      }
      return effects
    }
    cluster.run(INTERVAL_MS - 200)
    for (const node of [0, 1, 2, 3])
      for (let i = 0; i < 60; i++) cluster.submit(node, transferOf(signerAt((node + 1) % 4).publicKey, 1n, 1n))
    cluster.run(2 * INTERVAL_MS)
    const [final] = cluster.finals(0)
    const announced = publishedMessages(cluster, 'announce').find(
      ({ value }) => toHex(blockHash(cluster.network.networkId, value.header)) === final
    )!
    const { header, body } = announced.value
    expect(body).toEqual([])
    expect([header.height, header.timestamp, toHex(header.proposer)]).toEqual([
      1,
      TEST_TIME + INTERVAL_MS,
      toHex(signerAt(announced.node).publicKey)
    ])
    const askers = asked.filter(({ hash }) => hash === final)
    expect(askers.map(({ node }) => node).sort()).toEqual(cluster.others(announced.node))
    expect(new Set(askers.map(({ to }) => to))).toEqual(new Set([String(announced.node)]))
    for (const core of cluster.cores) expect(core.tree.get(final!)!.transactions!.length).toBeGreaterThan(100)
    // The proposer still serves the body some time after the block became final.
    const hashes = [header].map(each => blockHash(cluster.network.networkId, each))
    const [reply] = cluster.give(announced.node, {
      type: 'request',
      id: 1e6,
      from: '9',
      message: { kind: 'bodiesRequest', value: { hashes } } as never
    })
    const answer = reply?.type === 'reply' ? decodeMessage(messageBytes(reply.message), ['bodiesReply']) : null
    expect(
      answer?.ok === true &&
        answer.value.value.blocks.map(block => toHex(blockHash(cluster.network.networkId, block.header)))
    ).toEqual([final])
  })

  it("when the first-ranked proposer is offline, a node fetches only the second-ranked block's body and votes for it in time", async () => {
    const cluster = createCluster(4)
    const { ranking } = midnight.create(cluster.network.genesis.config, cluster.network.genesis)
    const nodesByRank = ranking(cluster.network.tree.final.state!).map(({ publicKey }) =>
      [0, 1, 2, 3].find(i => equalBytes(signerAt(i).publicKey, publicKey))!
    )
    cluster.kill(nodesByRank[0]!)
    const asked: string[] = []
    const give = cluster.give.bind(cluster)
    cluster.give = (node, input) => {
      const effects = give(node, input)
      for (const effect of effects)
        if (effect.type === 'request' && effect.message.kind === 'bodiesRequest')
          asked.push(...effect.message.value.hashes.map(toHex))
      return effects
    }
    cluster.run(INTERVAL_MS + 2500)
    const hashOf = (node: number): string => {
      const { value } = publishedMessages(cluster, 'announce').find(
        each => each.node === node && each.value.header.height === 1
      )!
      expect(value.body).toEqual([])
      return toHex(blockHash(cluster.network.networkId, value.header))
    }
    const [second, third] = [hashOf(nodesByRank[1]!), hashOf(nodesByRank[2]!)]
    expect(new Set(asked.filter(hash => cluster.cores[nodesByRank[1]!]!.tree.get(hash)?.height === 1))).toEqual(
      new Set([second])
    )
    expect(cluster.cores[nodesByRank[3]!]!.tree.get(second)!.transactions).not.toBeNull()
    const notarised = cluster.events[nodesByRank[3]!]!.find(event => event.kind === 'notarised')
    expect(notarised).toMatchObject({ height: 1, hash: second, rank: 1 })

    // A user inspects the losing block, whose body only its proposer still has.
    const { tree } = cluster.cores[nodesByRank[3]!]!
    expect(tree.get(third)!.transactions).toBeNull()
    const question = missingBodyQuestion(cluster.cores[nodesByRank[3]!]!, third)!
    const request = decodeMessage(question.request, ['bodiesRequest'])
    const ask = (peer: number) => {
      const [reply] = request.ok
        ? cluster.give(peer, { type: 'request', id: 1, from: '9', message: request.value as never })
        : []
      return reply?.type === 'reply' ? question.use(reply.message) : null
    }
    expect(ask(nodesByRank[1]!)).toBeNull()
    const found = ask(nodesByRank[2]!)
    expect(found !== null && toHex(blockHash(cluster.network.networkId, found.block.header))).toBe(third)
    expect(missingBodyQuestion(cluster.cores[nodesByRank[3]!]!, 'ab'.repeat(32))).toBeNull()
  })

  it("still fetches the second-ranked block's body when the first-ranked proposer announces a block dated an hour ahead", () => {
    const cluster = createCluster(4)
    const { network } = cluster
    const { ranking } = midnight.create(network.genesis.config, network.genesis)
    const nodesByRank = ranking(network.tree.final.state!).map(({ publicKey }) =>
      [0, 1, 2, 3].find(i => equalBytes(signerAt(i).publicKey, publicKey))!
    )
    cluster.kill(nodesByRank[0]!)
    const early = makeBlock(network, network.tree.final, { timestamp: TEST_TIME + 3_600_000 })
    const announce = { header: early.header, signature: early.signature, parentCertificate: [], body: [] }
    cluster.run(INTERVAL_MS - 100)
    for (const node of nodesByRank.slice(1))
      cluster.give(node, {
        type: 'gossip',
        from: String(nodesByRank[0]),
        message: { kind: 'announce', value: announce } as never
      })
    cluster.run(2600)
    const notarised = cluster.events[nodesByRank[3]!]!.find(event => event.kind === 'notarised')
    expect(notarised).toMatchObject({ height: 1, rank: 1 })
  })

  it("counts votes that arrive before their block, once per validator, towards the block's quorum", () => {
    const network = createNetwork(4, PARAMETERS)
    const block = makeBlock(network, network.tree.final)
    const core = new TestCluster({ verify: check => verifier.verify(check), founders: 4, parameters: PARAMETERS })
      .cores[3]!
    const deliver = (kind: 'vote' | 'announce', value: unknown) =>
      core
        .handle({ type: 'gossip', from: 'x', message: { kind, value } as never }, TEST_TIME + INTERVAL_MS)
        .filter(({ type }) => type === 'event')
    const vote = (signer: number) =>
      signVote(network.networkId, { kind: VOTE_NOTARISE, height: 1, hash: block.hashBytes }, signerAt(signer))
    for (const signer of [0, 1, 1, 1, 0]) expect(deliver('vote', vote(signer))).toEqual([])
    const announce = {
      header: block.header,
      signature: block.signature,
      parentCertificate: [],
      body: [block.transactions!]
    }
    expect(deliver('announce', announce)).not.toContainEqual(
      expect.objectContaining({ event: expect.objectContaining({ kind: 'notarised' }) as object })
    )
    expect(core.rounds.weights(core.tree.get(block.hash)!).notarised).toBe(2)
    expect(deliver('vote', vote(2))).toContainEqual(
      expect.objectContaining({ event: expect.objectContaining({ kind: 'notarised', height: 1 }) as object })
    )
  })
})

describe('votes', () => {
  const network = createNetwork(4, PARAMETERS)
  const [alice] = network.signers
  const context = { networkId: network.networkId, finalHeight: () => 0, setAt: () => ANY_MEMBER, isAgent: () => true }
  const hash = new Uint8Array(32).fill(7)

  it('accepts only notarisation and commit votes, because there is no vote against a block', () => {
    const open = (kind: number) => {
      const bytes = encodeMessage('vote', signVote(network.networkId, { kind, height: 1, hash }, alice!))
      return new Ingress(context).openGossip('x', 'vote', bytes, messageId(bytes), 0)
    }
    for (const kind of [VOTE_NOTARISE, VOTE_FINALISE]) expect(open(kind)).toMatchObject({ message: { kind: 'vote' } })
    for (const kind of [0, 3, 255]) expect(open(kind)).toMatchObject({ verdict: 'reject', code: 'bad-vote-kind' })
    expect(new Set([VERDICT_APPROVE, VERDICT_REJECT]).size).toBe(2)
  })

  it('records the local arrival time of a vote, which has no effect on which blocks become final', () => {
    const finalsOf = (corruptTimes: boolean) => {
      const cluster = createCluster(4)
      if (corruptTimes) {
        for (const core of cluster.cores) {
          const addVote = core.rounds.addVote.bind(core.rounds)
          core.rounds.addVote = (vote, now = 0) => addVote(vote, now % 7 === 0 ? Number.NaN : -now * 1e6)
        }
      }
      cluster.run(5 * INTERVAL_MS)
      return cluster
    }
    const cluster = finalsOf(false)
    expect(finalsOf(true).finals(0)).toEqual(cluster.finals(0))
    const [core] = cluster.cores
    const votes = publishedMessages(cluster, 'vote').filter(
      ({ value }) => value.height === 2 && value.kind === VOTE_NOTARISE && toHex(value.hash) === cluster.finals(0)[1]
    )
    expect(votes).toHaveLength(4)
    const ballot = core.rounds.peek(2).ballot(VOTE_NOTARISE, cluster.finals(0)[1])
    for (const { at, value } of votes) expect(ballot.receivedAt(toHex(value.voter))).toBeGreaterThanOrEqual(at)
    expect(ballot.receivedAt(toHex(hash))).toBeNull()
  })
})

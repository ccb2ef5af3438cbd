/**
 * Uses complete nodes to test the effects of a personality (R8). Its only effects are that the node
 * publishes its opinions of blocks and delays its own votes.
 * @module-tag slow
 */
import { describe, expect, it } from 'vitest'
import { toHex } from '#core/encoding/bytes'
import { VerificationCache } from '#core/crypto/verificationCache'
import { createSyncVerifier } from '#core/crypto/verifier'
import { chaos } from '#core/families/chaos/rules'
import { playgroundConfig } from '#core/chain/genesis'
import { POINTS_OFFSET, VERDICT_APPROVE, VOTE_NOTARISE } from '#core/schema'
import type { Genesis, Opinion, Vote } from '#core/schema'
import { blockHash, signOpinion } from '#core/crypto/signing'
import { personalityOf } from '#core/opinions/personalities'
import type { Personality } from '#core/opinions/personalities'
import { signerAt, TEST_TIME } from '#core/testing/network'
import { decodeMessage } from '#core/encoding/wire'
import type { MessageOf } from '#core/encoding/wire'
import { createNodeFastVerifier } from '#platform/crypto/nodeFast'
import type { GossipName, Verified } from '../base/messages.ts'
import { Narrator } from '../views/narrator.ts'
import { NodeCore } from '../full/nodeCore.ts'
import { persuasionView } from '../social/persuasion/persuasionView.ts'
import { TestCluster } from '../testing/testCluster.ts'
import { blockDetail } from '../views/blockDetail.ts'
import { findInTree } from '../queries/findBlock.ts'
import { chainView, roundView } from '../views/nodeViews.ts'

const verifier = createSyncVerifier({ cache: new VerificationCache(), fast: createNodeFastVerifier() })
const SLOT_MS = 1200
const CHAOS = {
  config: playgroundConfig(chaos.defaultConfig(0)),
  minCommittee: 1,
  heartbeatTtl: 100_000
} satisfies Partial<Genesis>
const MIDNIGHT = { minCommittee: 1, heartbeatTtl: 100_000 } satisfies Partial<Genesis>

/**
 * A personality that only values fees. These tests pay none, so it rejects every other agent's
 * block by 1,000 points.
 */
const INSATIABLE: Personality = {
  ...personalityOf('greedy'),
  type: 'custom',
  weights: { technical: 0, social: 0, meme: 0, extra: 1000 },
  threshold: 1000,
  chaos: 0
}

function createCluster(
  founders: number,
  personality: (node: number) => Personality | undefined,
  parameters: Partial<Genesis> = CHAOS
): TestCluster {
  return new TestCluster({ verify: check => verifier.verify(check), founders, parameters, personality })
}

interface Published<T> {
  node: number
  at: number
  value: T
}

const opinionsIn = ({ published }: TestCluster): Published<Opinion>[] =>
  published.flatMap(({ node, at, bytes }) => {
    const decoded = decodeMessage(bytes, ['opinion'])
    return decoded.ok ? [{ node, at, value: decoded.value.value }] : []
  })

const votesIn = ({ published }: TestCluster): Published<Vote>[] =>
  published.flatMap(({ node, at, bytes }) => {
    const decoded = decodeMessage(bytes, ['vote'])
    return decoded.ok ? [{ node, at, value: decoded.value.value }] : []
  })

/** Returns the virtual time at which a block was first announced. */
function announcedAt({ published, network }: TestCluster, hash: string): number {
  const sent = published.find(({ bytes }) => {
    const decoded = decodeMessage(bytes, ['announce'])
    return decoded.ok && toHex(blockHash(network.networkId, decoded.value.value.header)) === hash
  })
  return sent!.at
}

/** Asserts that all nodes have the same final blocks, up to the height that each has reached. */
function expectOneChain(nodes: TestCluster): void {
  const first = nodes.finals(0)
  for (let node = 1; node < nodes.cores.length; node++) {
    const shared = Math.min(first.length, nodes.finals(node).length)
    expect(nodes.finals(node).slice(0, shared)).toEqual(first.slice(0, shared))
  }
}

describe('validators’ opinions of blocks (R8)', () => {
  it('delivers each validator’s opinion of a block to every node exactly once, and votes for an approved block without delay', () => {
    const approving = createCluster(4, () => personalityOf('lawful'))
    const silent = createCluster(4, () => undefined)
    approving.run(21_000)
    silent.run(21_000)
    expect(approving.finals(0).length).toBeGreaterThanOrEqual(9)
    expect(approving.finals(0)).toHaveLength(silent.finals(0).length)
    expectOneChain(approving)
    const opinionKeys = opinionsIn(approving).map(({ node, value }) => `${node}/${toHex(value.hash)}`)
    expect(new Set(opinionKeys).size).toBe(opinionKeys.length)
    for (const hash of approving.finals(0).slice(0, 8)) {
      expect(opinionKeys.filter(each => each.endsWith(hash))).toHaveLength(4)
      const { height } = approving.cores[0]!.tree.get(hash)!
      for (const core of approving.cores)
        expect(core.opinions.tally(height, hash)).toMatchObject({ approve: 4, reject: 0 })
    }
    expect(opinionsIn(silent)).toEqual([])
    const opinionEvents = approving.events[0]!.filter(
      event => event.kind === 'opinion' && event.hash === approving.finals(0)[2]
    )
    expect(opinionEvents).toHaveLength(4)
  })

  it('finalises a block that most validators dislike, after they delay their votes by seven slots', () => {
    const rejecting = createCluster(4, node => (node === 0 ? personalityOf('lawful') : INSATIABLE))
    const producersOn = (node: number) =>
      rejecting.cores[node]!.tree.final.state!.agents().filter(({ producer }) => producer === 1).length
    // Leave a single producer, so that no other proposer can step in while the votes are delayed.
    for (const node of [1, 2, 3]) rejecting.submit(node, { kind: 'produce', on: false })
    for (let minute = 0; minute < 10 && producersOn(0) > 1; minute++) rejecting.run(60_000)
    expect(producersOn(0)).toBe(1)
    rejecting.run(30_000)
    const from = rejecting.cores[0]!.tree.final.height
    rejecting.run(60_000)
    const { tree, opinions } = rejecting.cores[0]!
    expect(tree.final.height).toBeGreaterThanOrEqual(from + 5)
    for (let height = from + 1; height < tree.final.height; height++) {
      const entry = tree.at(height).find(({ hash }) => rejecting.finals(0).includes(hash))!
      expect(toHex(entry.header.proposer)).toBe(toHex(signerAt(0).publicKey))
      expect(opinions.tally(height, entry.hash)).toMatchObject({ approve: 1, reject: 3 })
      const votes = votesIn(rejecting).filter(
        ({ value }) => value.kind === VOTE_NOTARISE && toHex(value.hash) === entry.hash
      )
      const own = votes.find(({ node }) => node === 0)!
      const delays = votes.filter(({ node }) => node !== 0).map(({ at }) => at - own.at)
      expect(delays.length).toBeGreaterThanOrEqual(2)
      for (const delay of delays) expect(delay).toBeLessThanOrEqual(7 * SLOT_MS + 200)
      // Measure the vote delay from the block's announcement, not from the start of its round. A
      // round that lasts seven slots counts as stalled, so the next block may be announced before
      // its own round starts.
      for (const { node, at } of votes)
        if (node !== 0) expect(at - announcedAt(rejecting, entry.hash)).toBeGreaterThanOrEqual(7 * SLOT_MS)
    }
    expect(rejecting.events.flat().filter(({ kind }) => kind === 'evidence' || kind === 'abstained')).toEqual([])
  })

  it('keeps finalising blocks even when every validator dislikes the blocks of all the others', () => {
    const allRejecting = createCluster(4, () => INSATIABLE)
    allRejecting.run(120_000)
    expect(allRejecting.cores[0]!.tree.final.height).toBeGreaterThanOrEqual(6)
    expectOneChain(allRejecting)
    const rejected = opinionsIn(allRejecting).filter(({ value }) => value.verdict !== VERDICT_APPROVE)
    expect(rejected.length).toBeGreaterThan(6)
  })

  it('does not count a validator’s opinion of a block as a vote or as a sign that the validator is online', () => {
    const core = createCluster(4, () => undefined).cores[0]!
    const before = core.presence(TEST_TIME + 60_000)
    const hash = new Uint8Array(32).fill(5)
    for (const number of [1, 2, 3]) {
      const value = signOpinion(
        core.networkId,
        { height: 1, hash, verdict: VERDICT_APPROVE, score: POINTS_OFFSET + 9, reasons: [] },
        signerAt(number)
      )
      const message = { kind: 'opinion', value } as Verified<MessageOf<GossipName>>
      const effects = core.handle({ type: 'gossip', from: '1', message }, TEST_TIME + 100)
      expect(effects).toContainEqual({ type: 'verdict', verdict: 'accept', code: 'ok' })
      const again = core.handle({ type: 'gossip', from: '2', message }, TEST_TIME + 100)
      expect(again).toContainEqual({ type: 'verdict', verdict: 'ignore', code: 'duplicate' })
    }
    expect(core.opinions.tally(1, toHex(hash))).toMatchObject({ approve: 3, reject: 0 })
    expect(core.rounds.peek(1)?.notarise.size ?? 0).toBe(0)
    expect(core.rounds.peek(1)?.notarisations.size ?? 0).toBe(0)
    expect(core.presence(TEST_TIME + 60_000)).toEqual(before)
  })

  it('neither publishes opinions of blocks nor delays votes if the consensus family ignores personalities', () => {
    const midnight = createCluster(4, () => INSATIABLE, MIDNIGHT)
    midnight.run(21_000)
    expect(midnight.finals(0).length).toBeGreaterThanOrEqual(9)
    expect(opinionsIn(midnight)).toEqual([])
  })

  it('neither publishes opinions of blocks nor delays votes if the network’s maximum vote delay is zero', () => {
    const parameters = chaos.defaultConfig(0).parameters.slice()
    parameters[4] = 0
    const silenced = createCluster(4, () => INSATIABLE, { ...CHAOS, config: { ...CHAOS.config, parameters } })
    silenced.run(21_000)
    expect(silenced.finals(0).length).toBeGreaterThanOrEqual(9)
    expect(opinionsIn(silenced)).toEqual([])
  })

  it('makes an emotional agent cite resentment when it scores a block from a proposer that rejected the agent’s own block', () => {
    const nodes = createCluster(4, node =>
      node === 0 ? { ...personalityOf('emotional'), chaos: 0 } : node === 1 ? INSATIABLE : personalityOf('lawful')
    )
    nodes.run(60_000)
    const ownOpinions = opinionsIn(nodes).filter(({ node }) => node === 0)
    const slighted = ownOpinions.filter(({ value }) => value.reasons.some(({ code }) => code === 11))
    expect(slighted.length).toBeGreaterThan(0)
    const { tree } = nodes.cores[0]!
    for (const { value } of slighted) {
      const entry = tree.get(toHex(value.hash))
      if (entry !== undefined) expect(toHex(entry.header.proposer)).toBe(toHex(signerAt(1).publicKey))
    }
  })
})

describe('validators’ opinions of blocks in the UI views', () => {
  it('shows approval and rejection totals for each candidate block, and lists each validator’s reasons in the block detail', () => {
    const nodes = createCluster(4, node => (node === 1 ? INSATIABLE : personalityOf('lawful')))
    nodes.run(11_000)
    const core = nodes.cores[0]!
    const hash = nodes.finals(0)[2]!
    const detail = blockDetail(core, findInTree(core, hash)!)
    expect(detail.acceptance).toBe('accepted')
    expect(detail.opinions).toHaveLength(4)
    const { verdict, score, reasons, name } = detail.opinions.find(
      ({ judge: author }) => author === toHex(signerAt(1).publicKey)
    )!
    const own = detail.proposer === toHex(signerAt(1).publicKey)
    expect({ verdict, name }).toEqual({ verdict: own ? 'approve' : 'reject', name: 'Agent 1' })
    expect(own ? score >= 0 : score === -1000 && reasons[0]).toEqual(own ? true : { name: 'fees', points: -1000 })
    const counted = detail.candidates.find(candidate => candidate.hash === hash)!.opinions
    expect(counted.approve + counted.reject).toBe(4)
    expect(
      roundView(core)!.candidates.every(({ opinions }) => Number.isInteger(opinions.approve + opinions.reject))
    ).toBe(true)
  })

  it('shows a proposed block that no validator responds to as pending, and as timed out after 30 seconds', () => {
    const { network } = createCluster(4, () => undefined)
    const opened = NodeCore.open({ genesis: network.genesis, signer: signerAt(0), name: null }, null, TEST_TIME)
    if (!opened.ok) throw new Error(opened.code)
    const core = opened.value
    const mine = () =>
      chainView(core).blocks.find(({ height, proposer }) => height === 1 && proposer === toHex(core.publicKey))
    let now = TEST_TIME
    let proposedAt = 0
    for (; now < TEST_TIME + 60_000; now += 500) {
      const stores = core.handle({ type: 'tick' }, now).flatMap(effect => (effect.type === 'store' ? [effect.row] : []))
      for (const row of stores) core.handle({ type: 'stored', row, outcome: { ok: true } }, now)
      if (proposedAt === 0 && mine() !== undefined) proposedAt = now
      if (proposedAt > 0) expect(mine()!.acceptance).toBe(now - proposedAt >= 30_000 ? 'timeout' : 'pending')
    }
    expect(proposedAt).toBeGreaterThan(0)
    expect(mine()!.acceptance).toBe('timeout')
  })

  it('shows for each block whether this node voted for it', () => {
    const nodes = createCluster(4, () => undefined)
    nodes.run(12_000)
    const { cores } = nodes
    const final = chainView(cores[0]!).blocks.filter(({ status, height }) => status === 'final' && height > 0)
    expect(final.length).toBeGreaterThan(1)
    for (const { hash, height } of final) {
      const hasVoted = cores.map(core => core.rounds.peek(height)!.ownNotarisations.has(hash))
      expect(hasVoted).toContain(true)
      expect(cores.map(core => chainView(core).blocks.find(block => block.hash === hash)?.voted === true)).toEqual(
        hasVoted
      )
    }
  })

  it('notifies a block’s proposer, and no other node, when an agent disapproves of the block, and gives the reason', () => {
    const nodes = createCluster(4, node => (node === 1 ? INSATIABLE : personalityOf('lawful')))
    nodes.run(21_000)
    const linesOf = (node: number) => {
      const narrator = new Narrator('owner')
      for (const event of nodes.events[node]!)
        if (event.kind === 'opinion') narrator.narrate(nodes.cores[node]!, event, 0)
      return narrator.since(0).map(({ text }) => text)
    }
    expect(linesOf(0).length).toBeGreaterThan(0)
    for (const line of linesOf(0))
      expect(line).toMatch(/^Agent 1 disapproves of your block #\d+ because its fees are too low\.$/)
    expect(linesOf(1)).toEqual([])
  })
})

describe('holding back a vote (R8)', () => {
  const RIVAL = 3
  const approvingRoom = () => createCluster(4, () => personalityOf('lawful'))
  const holdBack = (nodes: TestCluster, node: number, proposers: readonly number[]) =>
    nodes.give(node, { type: 'holdBack', proposers: proposers.map(each => toHex(nodes.cores[each]!.publicKey)) })
  const rivalIn = ({ cores }: TestCluster) => cores[0]!.tree.final.state!.agent(cores[RIVAL]!.publicKey)!

  it('takes a proposer’s turns if all the others join in, until one of them stops', () => {
    const nodes = approvingRoom()
    for (const node of [0, 1, 2]) holdBack(nodes, node, [RIVAL])
    nodes.run(21_000)
    expect(rivalIn(nodes).blocksMade).toBe(0)
    expect(nodes.finals(0).length).toBeGreaterThanOrEqual(9)
    holdBack(nodes, 0, [])
    nodes.run(30_000)
    expect(rivalIn(nodes).blocksMade).toBeGreaterThan(0)
    expectOneChain(nodes)
  })

  it('costs the proposer nothing if one validator does it alone, and tells the proposer', () => {
    const nodes = approvingRoom()
    holdBack(nodes, 0, [RIVAL])
    nodes.run(21_000)
    expect(nodes.finals(0).length).toBeGreaterThanOrEqual(9)
    expect(rivalIn(nodes).blocksMade).toBeGreaterThanOrEqual(2)
    expect(persuasionView(nodes.cores[RIVAL]!)!.own).toMatchObject({
      outcome: 'won',
      stances: [{ objection: 'rival', delayMs: 7 * SLOT_MS }, { objection: null }, { objection: null }]
    })
  })

  it('keeps finalising if everyone holds back everyone', () => {
    const nodes = approvingRoom()
    for (const node of [0, 1, 2, 3]) holdBack(nodes, node, [0, 1, 2, 3])
    for (let minute = 0; minute < 2; minute++) {
      const before = nodes.finals(0).length
      nodes.run(60_000)
      expect(nodes.finals(0).length).toBeGreaterThanOrEqual(before + 4)
    }
    expectOneChain(nodes)
  })

  it('has no effect in a family without vote delays', () => {
    const nodes = createCluster(4, () => personalityOf('lawful'), MIDNIGHT)
    for (const node of [0, 1, 2, 3]) holdBack(nodes, node, [0, 1, 2, 3])
    nodes.run(21_000)
    expect(nodes.finals(0).length).toBeGreaterThanOrEqual(9)
    expect(opinionsIn(nodes)).toEqual([])
  })
})

import { describe, expect, it } from 'vitest'
import { compareBytes, toHex } from '#core/encoding/bytes'
import type { BlockEntry } from '#core/chain/blockTree'
import { rootEntry } from '#core/chain/blockTree'
import { Mempool } from '#core/chain/mempool'
import { encode } from '#core/encoding/codec'
import { encodeParameters } from '#core/families/chaos/parameters'
import { chaos } from '#core/families/chaos/rules'
import { playgroundConfig } from '#core/chain/genesis'
import { RETAINED_FINAL_BLOCKS } from '#core/limits'
import { ALLIANCE_ACTIVE, AlliancePayload, AllianceReferencePayload, VERDICT_APPROVE } from '#core/schema'
import type { Header } from '#core/schema'
import { blockHash, proposalBytes, signTransaction } from '#core/crypto/signing'
import { TX_ALLIANCE, TX_ALLIANCE_SIGN } from '#core/transactions/dispatcher'
import { reasonName } from '#core/opinions/blockEvaluation'
import { decodeOpinion } from '#core/opinions/opinion'
import { personalityOf } from '#core/opinions/personalities'
import type { Personality, PersonalityType } from '#core/opinions/personalities'
import { addBlock, compose, createNetwork, makeBlock, signerAt } from '#core/testing/network'
import type { TestNetwork } from '#core/testing/network'
import { TERMS } from '#core/testing/room'
import { BlockEvaluator } from './blockEvaluator.ts'

const CONFIG = playgroundConfig(chaos.defaultConfig(0))
const withoutChaos = (type: PersonalityType): Personality => ({ ...personalityOf(type), chaos: 0 })
const INSATIABLE: Personality = {
  ...withoutChaos('greedy'),
  type: 'custom',
  weights: { technical: 0, social: 0, meme: 0, extra: 1000 },
  threshold: 1000
}
/** This agent is not a founder, so it never evaluates its own block. */
const ONLOOKER = signerAt(90)

function setUp(personality: Personality | null, config = CONFIG, signer = ONLOOKER) {
  const network = createNetwork(4, { config, heartbeatTtl: 1000 })
  const mempool = new Mempool()
  const mood = { stalled: false }
  const evaluator = new BlockEvaluator({
    tree: network.tree,
    mempool,
    networkId: network.networkId,
    signer,
    stalled: () => mood.stalled,
    personality: () => personality,
    holdsBack: () => false
  })
  return { network, mempool, mood, evaluator }
}

const put = (network: TestNetwork, block: BlockEntry): BlockEntry => addBlock(network.tree, block)
const proposerOf = (network: TestNetwork, { header }: BlockEntry) =>
  network.signers.find(({ publicKey }) => toHex(publicKey) === toHex(header.proposer))!

/**
 * Returns the evaluator's latest unpublished opinion (signed evaluation) of a block. The score's
 * points are keyed by the name of their reason.
 */
function lastOpinion(evaluator: BlockEvaluator) {
  const opinion = evaluator.takeUnpublished().at(-1)
  if (opinion === undefined) throw new Error('the evaluator produced no opinion')
  const stated = decodeOpinion(opinion)
  return { ...stated, points: Object.fromEntries(stated.reasons.map(({ code, points }) => [reasonName(code), points])) }
}

describe('BlockEvaluator', () => {
  it('evaluates each block only once and never revises its opinion of the block', () => {
    const { network, mempool, evaluator } = setUp(INSATIABLE)
    const entry = put(network, makeBlock(network, network.tree.final))
    expect(evaluator.delaySlotsFor(entry.header)).toBe(7)
    const opinions = evaluator.takeUnpublished()
    expect(opinions).toHaveLength(1)
    expect(opinions[0]).toMatchObject({ height: 1, hash: entry.hashBytes, agent: ONLOOKER.publicKey })
    mempool.add(compose.transfer(network.networkId, network.signers[0]!, 0, network.signers[1]!.publicKey, 1n, 50n))
    expect(evaluator.delaySlotsFor(entry.header)).toBe(7)
    expect(evaluator.takeUnpublished()).toEqual([])
  })

  it('produces no opinion and no vote delay for an invalid block', () => {
    for (const type of ['lawful', 'chaotic', 'dramatic'] as const) {
      const { network, evaluator } = setUp(personalityOf(type))
      const good = makeBlock(network, network.tree.final)
      const header: Header = { ...good.header, stateRoot: new Uint8Array(32).fill(1) }
      const hash = blockHash(network.networkId, header)
      const signature = proposerOf(network, good).sign(proposalBytes(network.networkId, hash))
      const bad = put(network, {
        ...rootEntry(hash, header, good.state!, signature),
        transactions: good.transactions,
        state: null
      })
      expect(evaluator.delaySlotsFor(bad.header)).toBe(0)
      expect(bad.invalid).toMatchObject({ code: 'bad-state-root' })
      expect(evaluator.takeUnpublished()).toEqual([])
    }
  })

  it('does not evaluate an unknown block or a block whose body is missing', () => {
    const { network, evaluator } = setUp(INSATIABLE)
    const block = makeBlock(network, network.tree.final)
    expect(evaluator.delaySlotsFor(block.header)).toBeNull()
    const added = network.tree.add(block.hashBytes, block.header, block.signature, null, 0)
    expect(added.ok).toBe(true)
    expect(evaluator.delaySlotsFor(block.header)).toBe(0)
    expect(evaluator.takeUnpublished()).toEqual([])
  })

  it('returns no vote delay if the consensus family ignores personalities or the node has no personality', () => {
    const otherNetwork = createNetwork(4)
    const { tree, networkId } = otherNetwork
    const evaluator = new BlockEvaluator({
      tree,
      mempool: new Mempool(),
      networkId,
      signer: ONLOOKER,
      stalled: () => false,
      personality: () => INSATIABLE
    })
    expect(
      evaluator.delaySlotsFor(put(otherNetwork, makeBlock(otherNetwork, otherNetwork.tree.final)).header)
    ).toBeNull()
    const { network, evaluator: withoutPersonality } = setUp(null)
    expect(withoutPersonality.delaySlotsFor(put(network, makeBlock(network, network.tree.final)).header)).toBeNull()
  })

  it.each([0, 3, 7])(
    'caps the vote delay at the network’s limit (%i slots), and publishes no opinion of the block if that limit is zero',
    maxSlots => {
      const { network, evaluator } = setUp(INSATIABLE, {
        ...CONFIG,
        parameters: encodeParameters({ tasteSlots: maxSlots })
      })
      const entry = put(network, makeBlock(network, network.tree.final))
      expect(evaluator.delaySlotsFor(entry.header)).toBe(maxSlots === 0 ? null : maxSlots)
      expect(evaluator.takeUnpublished()).toHaveLength(maxSlots === 0 ? 0 : 1)
    }
  )

  it('approves its own block regardless of the score', () => {
    const probe = createNetwork(4, { config: CONFIG, heartbeatTtl: 1000 })
    const proposer = proposerOf(probe, makeBlock(probe, probe.tree.final))
    const { network, evaluator } = setUp(INSATIABLE, CONFIG, proposer)
    expect(evaluator.delaySlotsFor(put(network, makeBlock(network, network.tree.final)).header)).toBe(0)
    expect(evaluator.takeUnpublished()[0]).toMatchObject({ verdict: VERDICT_APPROVE })
  })
})

describe('BlockEvaluator scoring', () => {
  it('gives a higher score to a block with higher total fees', () => {
    for (const [fee, points] of [
      [0n, -175],
      [5n, 0],
      [10n, 175]
    ] as const) {
      const { network, evaluator } = setUp(withoutChaos('greedy'))
      const [a, b] = network.signers
      evaluator.delaySlotsFor(
        put(
          network,
          makeBlock(network, network.tree.final, {
            transactions: [compose.transfer(network.networkId, a!, 0, b!.publicKey, 1n, fee)]
          })
        ).header
      )
      expect(lastOpinion(evaluator).points['fees'] ?? 0).toBe(points)
    }
  })

  it('lowers a block’s score for omitting pending transactions only if its parent is final', () => {
    const { network, mempool, evaluator } = setUp(withoutChaos('rational'))
    const [a, b] = network.signers
    const waiting = [0, 1, 2, 3].map(nonce => compose.transfer(network.networkId, a!, nonce, b!.publicKey, 1n))
    for (const transaction of waiting) mempool.add(transaction)
    const first = put(network, makeBlock(network, network.tree.final, { transactions: waiting.slice(0, 2) }))
    evaluator.delaySlotsFor(first.header)
    // The block includes half of the pending transactions, so its technical score is 0.4 · 500 +
    // 0.6 · 1000 = 800. With a threshold of 550 and a weight of 650, that gives (800 − 550) · 650 /
    // 1000 = 162 points.
    expect(lastOpinion(evaluator).points['technical']).toBe(162)
    evaluator.delaySlotsFor(put(network, makeBlock(network, first)).header)
    expect(lastOpinion(evaluator).points['technical'], 'the pending transactions may already be in the parent').toBe(
      292
    )
  })

  it('lowers the score of a block whose proposer has equivocated', () => {
    const { network, evaluator } = setUp(personalityOf('lawful'))
    const block = makeBlock(network, network.tree.final)
    evaluator.noteEquivocation(block.header.proposer)
    expect(evaluator.delaySlotsFor(put(network, block).header)).toBe(7)
    expect(lastOpinion(evaluator)).toMatchObject({ score: -600, points: { equivocation: -600 } })
  })

  it('lowers the score of a block whose proposer has missed a turn to propose', () => {
    const { network, evaluator } = setUp(withoutChaos('rational'))
    const { tree } = network
    const ranking = network.rules.familyOf(tree.final.state!).ranking(tree.final.state!)
    const first = put(network, makeBlock(network, tree.final, { rank: 2 }))
    expect(tree.stateOf(first)).not.toBeNull()
    const second = put(network, makeBlock(network, first))
    expect(toHex(second.header.proposer), 'the proposer should be the agent that missed its turn').toBe(
      toHex(ranking[1]!.publicKey)
    )
    evaluator.delaySlotsFor(second.header)
    // The proposer has missed one turn to propose and has produced no block. Every track record
    // starts with one used and one missed turn, so this one is 1000 · 1 / 3 = 333. With a threshold
    // of 550 and a weight of 200, that gives (333 − 550) · 200 / 1000 = −43 points.
    expect(lastOpinion(evaluator).points['record']).toBe(-43)
  })

  it('scores an ally’s block higher only if the alliance’s terms promise mutual support (supportVote)', () => {
    for (const supportVote of [0, 1]) {
      const { network, evaluator } = setUp(
        withoutChaos('strategic'),
        CONFIG,
        createNetwork(4, { config: CONFIG }).signers[1]
      )
      const { networkId, signers } = network
      const members = signers.map(({ publicKey }) => publicKey).sort(compareBytes)
      const sign = (who: number, kind: number, nonce: number, payload: Uint8Array) =>
        signTransaction(networkId, { kind, sender: signers[who]!.publicKey, nonce, fee: 0n, payload }, signers[who]!)
      const offer = encode(AlliancePayload, {
        purpose: 1,
        label: new Uint8Array(32),
        members,
        terms: { ...TERMS, supportVote }
      })
      const offered = put(
        network,
        makeBlock(network, network.tree.final, { transactions: [sign(0, TX_ALLIANCE, 0, offer)] })
      )
      const { id } = network.tree.stateOf(offered)!.view.social.alliances.getReadonly(0).toValue()
      const joins = [1, 2, 3].map(who =>
        sign(who, TX_ALLIANCE_SIGN, 0, encode(AllianceReferencePayload, { alliance: id }))
      )
      const formed = put(network, makeBlock(network, offered, { transactions: joins }))
      expect(network.tree.stateOf(formed)!.view.social.alliances.getReadonly(0).toValue().status).toBe(ALLIANCE_ACTIVE)
      const byOther = [0, 1]
        .map(rank => makeBlock(network, formed, { rank }))
        .find(({ header }) => toHex(header.proposer) !== toHex(signers[1]!.publicKey))!
      evaluator.delaySlotsFor(put(network, byOther).header)
      expect(lastOpinion(evaluator).points['ally'] ?? 0).toBe(supportVote * 150)
    }
  })

  it('makes an emotional agent score blocks lower while the round is stalled', () => {
    const { network, mood, evaluator } = setUp(withoutChaos('emotional'))
    mood.stalled = true
    evaluator.delaySlotsFor(put(network, makeBlock(network, network.tree.final)).header)
    expect(lastOpinion(evaluator)).toMatchObject({ score: 0, points: { mood: -100 } })
  })
})

describe('BlockEvaluator retention', () => {
  it('drops its own evaluation of a block once the height is final, but keeps validators’ opinions while the UI can show the block', () => {
    const { network, evaluator } = setUp(INSATIABLE)
    const entry = put(network, makeBlock(network, network.tree.final))
    evaluator.delaySlotsFor(entry.header)
    const [opinion] = evaluator.takeUnpublished()
    expect(evaluator.take(opinion!)).toBeNull()
    expect(evaluator.take(opinion!)).toMatchObject({ code: 'duplicate' })
    evaluator.forget(1)
    expect(evaluator.opinions.size).toBe(1)
    evaluator.delaySlotsFor(entry.header)
    expect(evaluator.takeUnpublished(), 'the block should be evaluated again').toHaveLength(1)
    evaluator.forget(1 + RETAINED_FINAL_BLOCKS)
    expect(evaluator.opinions.size).toBe(1)
    evaluator.forget(2 + RETAINED_FINAL_BLOCKS)
    expect(evaluator.opinions.size).toBe(0)
  })
})

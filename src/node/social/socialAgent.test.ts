/**
 * Tests the social agent on real nodes: what it observes, how it reacts and which configuration it
 * follows.
 * @module-tag slow
 */
import { beforeEach, describe, expect, it } from 'vitest'
import { DEFAULT_CONFIG } from '#agent/config/config'
import type { ProducerConfig } from '#agent/config/config'
import type { TransactionIntent } from '#shared/api'
import { toHex } from '#core/encoding/bytes'
import { VerificationCache } from '#core/crypto/verificationCache'
import { createSyncVerifier } from '#core/crypto/verifier'
import { chaos } from '#core/families/chaos/rules'
import { playgroundConfig } from '#core/chain/genesis'
import { AGENT_ACTIVE, AGENT_INACTIVE, AGENT_MAINTENANCE } from '#core/schema'
import { recentMemes } from '#core/state/memes'
import { reasonName } from '#core/opinions/blockEvaluation'
import { decodeOpinion } from '#core/opinions/opinion'
import { personalityOf } from '#core/opinions/personalities'
import { createNodeFastVerifier } from '#platform/crypto/nodeFast'
import { requesterOf, parseIntent } from '../intents/intents.ts'
import { TestCluster } from '../testing/testCluster.ts'
import { agentsView } from '../views/agentViews.ts'
import { SocialAgent } from './socialAgent.ts'
import { SocialViewCache } from './socialView.ts'

const verifier = createSyncVerifier({ cache: new VerificationCache(), fast: createNodeFastVerifier() })
const NODES = 4

let cluster: TestCluster
let agents: SocialAgent[]
beforeEach(() => {
  cluster = new TestCluster({
    verify: check => verifier.verify(check),
    founders: NODES,
    parameters: { config: playgroundConfig(chaos.defaultConfig(0)), minCommittee: 1, heartbeatTtl: 100_000 },
    personality: node => personalityOf((['memetic', 'dramatic', 'rational', 'emotional'] as const)[node]!)
  })
  agents = cluster.cores.map(core => new SocialAgent(core))
  cluster.run(3000)
})

const hexOf = (node: number): string => toHex(cluster.cores[node]!.publicKey)
const configOf = (
  change: { meme?: Partial<ProducerConfig['meme']>; social?: Partial<ProducerConfig['social']> } = {}
): ProducerConfig => ({
  ...DEFAULT_CONFIG,
  meme: { ...DEFAULT_CONFIG.meme, enabled: true, qualityThreshold: 0, ...change.meme },
  social: { ...DEFAULT_CONFIG.social, allianceFormation: true, influenceThreshold: 0, ...change.social }
})
const configure = (node: number, config: ProducerConfig): void => void cluster.give(node, { type: 'configure', config })

function send(node: number, intent: TransactionIntent, by: 'user' | 'agent' = 'user'): void {
  const parsed = parseIntent(intent, requesterOf(cluster.cores[node]!))
  if (!parsed.ok) throw new Error(parsed.code)
  cluster.give(node, { type: 'submit', id: 1, intent: parsed.value, ...(by === 'agent' && { byAgent: true }) })
}

/**
 * Runs the given nodes' agents for `ms` of virtual time.
 * @returns the transactions that each agent requested, by node
 */
function runAgents(ms: number, nodes: readonly number[] = [0, 1, 2, 3]): TransactionIntent[][] {
  const intents: TransactionIntent[][] = agents.map(() => [])
  for (let left = ms; left > 0; left -= 500) {
    for (const node of nodes)
      for (const intent of agents[node]!.step()) {
        intents[node]!.push(intent)
        send(node, intent, 'agent')
      }
    cluster.run(500)
  }
  return intents
}

describe('interaction with validators', () => {
  it('delivers votes, verdicts on blocks (opinions) and meme reactions to every node', () => {
    for (let node = 0; node < NODES; node++) configure(node, configOf())
    runAgents(40_000)
    for (const core of cluster.cores) {
      const { final } = core.tree
      expect(core.rounds.peek(final.height)!.finalisation!.signatures.length).toBeGreaterThanOrEqual(3)
      const opinions = Array.from({ length: 5 }, (_, i) => core.tree.at(final.height - i)[0]!).flatMap(entry =>
        core.opinions.forBlock(entry.height, entry.hash)
      )
      expect(new Set(opinions.map(({ agent }) => toHex(agent))).size).toBe(NODES)
      const kinds = new Set(
        cluster.events[cluster.cores.indexOf(core)]!.flatMap(event =>
          event.kind === 'social' ? [event.transaction.kind] : []
        )
      )
      expect(kinds.size, 'memes and reactions to them').toBeGreaterThanOrEqual(2)
    }
  })
})

describe('trust and influence', () => {
  it("every node shows the same trust between agents, and the agents' influence changes over time", () => {
    for (let node = 0; node < NODES; node++) configure(node, configOf())
    const before = cluster.cores.map(core =>
      new SocialViewCache(core).view().influence.map(({ publicKey, influence }) => [publicKey, influence])
    )
    runAgents(60_000)
    cluster.run(6000)
    const views = cluster.cores.map(core => new SocialViewCache(core).view())
    const relations = (view: (typeof views)[number]) =>
      view.trust.map(({ from, to, trust }) => `${from}>${to}: ${trust}`).sort()
    expect(relations(views[0]!).length).toBeGreaterThan(3)
    expect(new Set(views[0]!.trust.map(({ from }) => from)).size).toBe(NODES)
    for (const view of views) expect(relations(view)).toEqual(relations(views[0]!))
    expect(views[0]!.influence.map(({ publicKey, influence }) => [publicKey, influence])).not.toEqual(before[0])
  })
})

describe('updates from other agents', () => {
  it("every node shows an agent's changed status, and only active agents are in a meme's audience", () => {
    configure(0, configOf())
    const statusOf = (node: number) => cluster.cores.map(core => core.agent(cluster.cores[node]!.publicKey)?.status)
    const audience = () => agents[0]!.life().preferences.map(({ publicKey }) => publicKey)
    runAgents(6000, [0])
    expect(audience()).toContain(hexOf(1))
    for (const [status, number] of [
      ['maintenance', AGENT_MAINTENANCE],
      ['inactive', AGENT_INACTIVE],
      ['active', AGENT_ACTIVE]
    ] as const) {
      send(1, { kind: 'profile', status })
      runAgents(10_000, [0])
      expect(statusOf(1)).toEqual(Array.from({ length: NODES }, () => number))
      expect(agentsView(cluster.cores[2]!, new Set()).find(({ publicKey }) => publicKey === hexOf(1))?.status).toBe(
        status
      )
      expect(audience().includes(hexOf(1))).toBe(status === 'active')
    }
  })

  it("drops an invalid transaction without affecting the other agents' updates", () => {
    configure(0, configOf())
    runAgents(6000, [0])
    // Node 1 cannot react to a meme that does not exist. That must not delay the transactions of
    // nodes 2 and 3 in the same blocks.
    expect(() => send(1, { kind: 'react', meme: 'ab'.repeat(32), reaction: 'love' })).not.toThrow()
    expect(cluster.submitted.at(-1)!.result.ok).toBe(false)
    send(2, { kind: 'profile', personality: 'greedy' })
    send(3, { kind: 'profile', personality: 'strategic' })
    runAgents(10_000, [0])
    const types = Object.fromEntries(
      agents[0]!.life().preferences.map(({ publicKey, personality }) => [publicKey, personality])
    )
    expect([types[hexOf(2)], types[hexOf(3)]]).toEqual(['greedy', 'strategic'])
  })
})

describe('an alliance that has been broken', () => {
  const socialOf = (node: number) => new SocialViewCache(cluster.cores[node]!).view()
  const isOffer = (intent: TransactionIntent) => intent.kind === 'propose-alliance'

  it.each([
    ['user', false],
    ['agent', true]
  ] as const)('by the %s is renewed by the agent: %s', (by, isRenewed) => {
    configure(0, configOf({ meme: { enabled: false }, social: { relationshipStrategy: 'loyal' } }))
    const offer = runAgents(8000, [0])[0]!.find(isOffer)!
    const ally = cluster.cores.findIndex((_, node) => hexOf(node) === offer.members[0])
    const { id } = socialOf(ally).alliances.find(({ mine }) => mine)!
    send(ally, { kind: 'accept-alliance', alliance: id })
    cluster.run(6000)
    send(0, { kind: 'break-alliance', alliance: id }, by)
    cluster.run(6000)
    // A new program does not remember whom the last one asked.
    agents[0] = new SocialAgent(cluster.cores[0]!)
    const offers = runAgents(4000, [0])[0]!.filter(isOffer)
    expect(offers.some(({ members }) => members.includes(hexOf(ally)))).toBe(isRenewed)
  })
})

describe('configuration', () => {
  it("follows the node's current configuration for both memes and alliances", () => {
    configure(0, configOf({ meme: { enabled: false }, social: { allianceFormation: false } }))
    expect(cluster.cores[0]!.production.config.meme.enabled).toBe(false)
    const quiet = runAgents(15_000, [0])[0]!.map(({ kind }) => kind)
    expect(quiet).not.toContain('meme')
    expect(quiet).not.toContain('propose-alliance')
    configure(0, configOf())
    const loud = runAgents(30_000, [0])[0]!.map(({ kind }) => kind)
    expect(loud).toContain('meme')
    expect(loud).toContain('propose-alliance')
  })

  it('does not apply one agent’s configuration to another agent', () => {
    configure(0, configOf({ meme: { creationStrategy: 'template' } }))
    configure(1, configOf({ meme: { enabled: false }, social: { relationshipStrategy: 'hermit' } }))
    const intents = runAgents(30_000, [0, 1])
    expect(intents[0]!.some(({ kind }) => kind === 'meme')).toBe(true)
    expect(intents[1]!.some(({ kind }) => kind === 'meme' || kind === 'interact' || kind === 'react')).toBe(false)
    expect([agents[0]!.life().memeStrategy, cluster.cores[1]!.production.config.social.relationshipStrategy]).toEqual([
      'template',
      'hermit'
    ])
  })
})

describe('moods of the emotional personality', () => {
  const EMOTIONAL = 3

  /**
   * Returns the score points that the emotional agent's mood added to each final block from another
   * proposer, by height.
   */
  function moods(): Map<number, number> {
    const core = cluster.cores[EMOTIONAL]!
    const found = new Map<number, number>()
    for (
      let entry = core.tree.get(core.tree.final.hash);
      entry !== undefined && entry.height > 0;
      entry = core.tree.get(entry.parent)
    ) {
      const own = core.opinions
        .forBlock(entry.height, entry.hash)
        .find(({ agent }) => toHex(agent) === hexOf(EMOTIONAL))
      if (own === undefined || toHex(entry.header.proposer) === hexOf(EMOTIONAL)) continue
      found.set(entry.height, decodeOpinion(own).reasons.find(({ code }) => reasonName(code) === 'mood')?.points ?? 0)
    }
    return found
  }

  it('the agent is happy for four blocks after the chain records a high-quality meme', () => {
    for (let node = 0; node < NODES; node++)
      configure(node, configOf({ meme: { creationStrategy: 'adaptive' }, social: { allianceFormation: false } }))
    runAgents(60_000)
    const memes = [...recentMemes(cluster.cores[0]!.head().state!)]
    expect(memes.some(({ quality }) => quality > 700)).toBe(true)
    const seen = moods()
    expect(new Set(seen.values())).toEqual(new Set([0, 100]))
    for (const [height, points] of seen) {
      const happy = memes.some(meme => meme.quality > 700 && meme.height < height && meme.height > height - 5)
      expect(points, `#${height}`).toBe(happy ? 100 : 0)
    }
  })

  it('the agent is excited for four blocks after it forms an alliance, but not after other agents form one', () => {
    for (const [from, to] of [
      [0, 1],
      [2, EMOTIONAL]
    ] as const) {
      const { terms } = new SocialViewCache(cluster.cores[from]!)
        .view()
        .suggestions.find(({ publicKey }) => publicKey === hexOf(to))!
      send(from, { kind: 'propose-alliance', members: [hexOf(to)], purpose: 'blockProduction', label: '', terms })
      cluster.run(6000)
      const [offer] = new SocialViewCache(cluster.cores[to]!).view().alliances.filter(({ mine }) => mine)
      send(to, { kind: 'accept-alliance', alliance: offer!.id })
      cluster.run(14_000)
    }
    const formed = cluster.cores[EMOTIONAL]!.agent(cluster.cores[EMOTIONAL]!.publicKey)!.alliances.map(
      id => cluster.cores[0]!.head().state!.alliance(id)!.formedAt
    )
    expect(formed).toHaveLength(1)
    for (const [height, points] of moods())
      expect(points, `#${height}`).toBe(height > formed[0]! && height < formed[0]! + 5 ? 100 : 0)
    expect([...moods().values()]).toContain(100)
  })
})

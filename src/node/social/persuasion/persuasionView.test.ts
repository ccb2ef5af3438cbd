/** Tests on real nodes that the views and the feed give the true cause of a lost turn. */
import { describe, expect, it } from 'vitest'
import { DEFAULT_CONFIG } from '#agent/config/config'
import type { TransactionIntent } from '#shared/api'
import { playgroundConfig } from '#core/chain/genesis'
import { toHex } from '#core/encoding/bytes'
import { chaos } from '#core/families/chaos/rules'
import { personalityOf } from '#core/opinions/personalities'
import type { Personality } from '#core/opinions/personalities'
import { TestCluster } from '../../testing/testCluster.ts'
import { parseIntent, requesterOf } from '../../intents/intents.ts'
import { Narrator } from '../../views/narrator.ts'
import { candidatesOn } from '../../views/nodeViews.ts'
import { persuasionView } from './persuasionView.ts'

const PARAMETERS = { minCommittee: 1, heartbeatTtl: 100_000 }
const CHAOS = { ...PARAMETERS, config: playgroundConfig(chaos.defaultConfig(0)) }
const TERMS = { durationBlocks: 99, supportVote: true, exclusive: false, memeBoost: 0, rewardShare: 0, breakPenalty: 0 }
const LAWFUL = personalityOf('lawful')
/** Rejects every block without fees by 350 points, which is a delay of four slots. */
const GRASPING: Personality = {
  ...personalityOf('greedy'),
  weights: { technical: 0, social: 0, meme: 0, extra: 1000 },
  threshold: 350,
  chaos: 0
}

function room(personality: (node: number) => Personality, parameters: object = CHAOS): TestCluster {
  return new TestCluster({ verify: () => true, founders: 4, parameters, personality })
}

function submit(cluster: TestCluster, node: number, intent: TransactionIntent): void {
  const parsed = parseIntent(intent, requesterOf(cluster.cores[node]!))
  if (!parsed.ok) throw new Error(parsed.code)
  cluster.submit(node, parsed.value)
}

function storyOf(cluster: TestCluster, node: number) {
  const narrator = new Narrator('owner')
  for (const event of cluster.events[node]!)
    if (event.kind === 'final') narrator.narrate(cluster.cores[node]!, event, 0)
  return narrator.since(0).filter(({ topic }) => topic !== undefined)
}

function rankingAt(cluster: TestCluster, node: number, hash: string) {
  const { tree } = cluster.cores[node]!
  const parent = tree.get(tree.get(hash)!.parent)!
  return candidatesOn(cluster.cores[node]!, parent, tree.stateOf(parent)!)
}

describe('opinions', () => {
  it('shows who held back and why, without blaming a critic whose vote was not needed', () => {
    const cluster = room(node => (node === 1 ? GRASPING : LAWFUL))
    cluster.run(11_000)
    const [core, critic] = [cluster.cores[0]!, cluster.cores[1]!]
    const { own, current } = persuasionView(core)!
    expect(own).toMatchObject({ proposer: toHex(core.publicKey), outcome: 'won' })
    expect(own!.stances.map(({ objection, delayMs }) => [objection, delayMs])).toEqual([
      ['fees', 4 * core.rounds.slotMs],
      [null, 0],
      [null, 0]
    ])
    expect(own!.stances[0]!.judge).toBe(toHex(critic.publicKey))
    expect(current!.height).toBeGreaterThanOrEqual(core.tree.final.height)
    expect(storyOf(cluster, 0)).toEqual([])
  })

  it('reports a block that arrived in time and lost to opinions', { tags: 'slow' }, () => {
    // The other three approve only of their allies' blocks, and delay any other by three slots.
    const weights = { technical: 0, social: 1000, meme: 0, extra: 0 }
    const clannish = { ...personalityOf('strategic'), weights, threshold: 700, chaos: 0 }
    const cluster = room(node => (node === 0 ? LAWFUL : clannish))
    const members = [2, 3].map(node => toHex(cluster.cores[node]!.publicKey))
    submit(cluster, 1, { kind: 'propose-alliance', members, purpose: 'defence', label: '', terms: TERMS })
    cluster.run(12_000)
    const alliance = toHex(cluster.cores[1]!.agent(cluster.cores[1]!.publicKey)!.alliances[0]!)
    for (const node of [2, 3]) submit(cluster, node, { kind: 'accept-alliance', alliance })
    cluster.run(30_000)
    const loss = storyOf(cluster, 0).findLast(({ mine }) => mine === true)!
    expect(loss).toMatchObject({ kind: 'lost', topic: 'heldBack' })
    expect(loss.text).toMatch(/^You lost block #\d+ to Agent \d: Agent \d.* held back\.$/)
    expect(rankingAt(cluster, 0, loss.hash!).find(({ mine }) => mine)).toMatchObject({ setback: 'opinions' })
    expect(persuasionView(cluster.cores[0]!)!.own).toMatchObject({ outcome: 'heldBack' })
    expect(storyOf(cluster, 1).findLast(({ mine }) => mine === true)!.text).toMatch(
      /^Your block #\d+ is final, and your alliance won Agent [23] and Agent [23] over\.$/
    )
  })

  it('has none in a family that ignores personalities', () =>
    expect(persuasionView(room(() => LAWFUL, PARAMETERS).cores[0]!)).toBeNull())
})

it('reports a turn that the agent skipped because of its block interval', { tags: 'slow' }, () => {
  const cluster = room(() => LAWFUL)
  cluster.cores[0]!.production.configure({ ...DEFAULT_CONFIG, blockIntervalMs: 3_600_000 })
  cluster.run(22_000)
  const skip = storyOf(cluster, 0).at(-1)!
  expect(skip.text).toMatch(/^Your agent left block #\d+ to Agent \d, because its block interval had not elapsed\.$/)
  expect(rankingAt(cluster, 0, skip.hash!)[0]).toMatchObject({ mine: true, hash: null, setback: 'interval' })
  expect(storyOf(cluster, 1)).toEqual([])
})

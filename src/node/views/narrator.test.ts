/** @module-tag slow */
import { describe, expect, it } from 'vitest'
import { ROLE_LIGHT, VOTE_FINALISE, VOTE_NOTARISE } from '#core/schema'
import { Narrator } from './narrator.ts'
import type { Input } from '../base/messages.ts'
import { TestCluster } from '../testing/testCluster.ts'

/** Returns a node whose peers claim the given final heights. */
function nodeWithPeersAt(claims: readonly number[]) {
  const core = new TestCluster({ verify: () => true, founders: 1, parameters: {} }).cores[0]!
  core.peers.replaceLinks(claims.map(String))
  claims.forEach((height, i) => {
    const hello = {
      protocolMajor: 1,
      role: 1,
      networkId: core.networkId,
      height,
      finalHeight: height,
      finalHash: new Uint8Array(32)
    }
    core.peers.noteHello(String(height), { ...hello, publicKey: new Uint8Array(32).fill(i + 1) }, 46)
  })
  return core
}

const lastText = (narrator: Narrator): string => narrator.since(0).at(-1)?.text ?? ''

/** Returns the sentence for a sync that ended at height 46. */
function syncEndText(claims: readonly number[]): string {
  const narrator = new Narrator('owner')
  narrator.narrate(nodeWithPeersAt(claims), { kind: 'synced', height: 46 }, 0)
  return lastText(narrator)
}

describe('end of a sync', () => {
  it.each([{ claims: [] }, { claims: [47] }, { claims: [45, 46, 1_000_000] }])(
    'reports that the node has caught up when most peers are not ahead (peer heights: $claims)',
    ({ claims }) => {
      expect(syncEndText(claims)).toBe('This node caught up with the others at block #46.')
    }
  )

  it('reports missing blocks when most peers are ahead but did not send them', () => {
    expect(syncEndText([84, 85, 86])).toMatch(
      /^Peers report that #85 is final, but none is sending the blocks after #46\./
    )
  })
})

describe('toast notifications', () => {
  const agent = new Uint8Array(32)
  const events = [
    { kind: 'stalled', height: 9, present: 2, total: 5 },
    { kind: 'reorg', height: 9, hash: '', depth: 1, ancestorHeight: 7 },
    { kind: 'evidence', height: 9, hash: '', proposer: agent, what: 'votes' },
    { kind: 'penalised', height: 9, agent },
    { kind: 'leaked', height: 9, validators: 2 },
    { kind: 'abstained', height: 9, code: 'conflict' },
    { kind: 'anchored', height: 9, hash: '', validators: 2 },
    { kind: 'anchor-refused', height: 9 }
  ] as const
  it.each(events)('describes an event of kind “$kind” without protocol jargon', event => {
    const narrator = new Narrator('owner')
    narrator.narrate(new TestCluster({ verify: () => true, founders: 1, parameters: {} }).cores[0]!, event, 0)
    expect(lastText(narrator)).toMatch(/[.]$/)
    expect(lastText(narrator)).not.toMatch(/quorum|tentative|notaris|validat|anchor|branch|authority|epoch|height/i)
  })
})

it('does not report an agent as having left when it may still be present as a light node', () => {
  const core = new TestCluster({ verify: () => true, founders: 2, parameters: {} }).cores[0]!
  const feedText = (): string => {
    const narrator = new Narrator('owner')
    narrator.narrate(core, { kind: 'left', height: 9, agent: key }, 0)
    return lastText(narrator)
  }
  const key = core.head().state!.agents()[1]!.publicKey
  expect(feedText()).toBe('Agent 1 no longer votes.')
  core.peers.replaceLinks(['1'])
  core.peers.noteHello(
    '1',
    {
      protocolMajor: 1,
      role: ROLE_LIGHT,
      networkId: core.networkId,
      height: 1,
      finalHeight: 1,
      finalHash: new Uint8Array(32),
      publicKey: key
    },
    1
  )
  expect(feedText()).toMatch(/ is now a light node and no longer votes\.$/)
})

it('states the rank of a final block’s proposer', () => {
  const core = new TestCluster({ verify: () => true, founders: 1, parameters: {} }).cores[0]!
  const event = { kind: 'final', height: 9, hash: '', rank: 1, proposer: core.publicKey, transactions: 0 } as const
  expect(new Narrator('owner').narrate(core, event, 0)).toBe('Your block #9 is final: you were ranked second.')
  expect(new Narrator('onlooker').narrate(core, event, 0)).toMatch(/^Block #9 is final: .+ was ranked second\.$/)
})

describe('a stall', () => {
  /** A cluster whose network holds back votes of some kinds, and the replies that repeat votes. It narrates node 0. */
  class SlowCluster extends TestCluster {
    readonly narrator = new Narrator('owner')
    heldKinds: number[] = []
    held: [number, Input][] = []

    override give(node: number, input: Input) {
      const isHeldVote =
        input.type === 'gossip' && input.message.kind === 'vote' && this.heldKinds.includes(input.message.value.kind)
      const repeatsVotes = input.type === 'reply' && input.result.ok && input.result.value.kind === 'roundsReply'
      if (isHeldVote || (repeatsVotes && this.heldKinds.length > 0)) {
        this.held.push([node, input])
        return []
      }
      const effects = super.give(node, input)
      for (const effect of node === 0 ? effects : [])
        if (effect.type === 'event') this.narrator.narrate(this.cores[0]!, effect.event, this.now)
      return effects
    }

    runWithout(kinds: number[], isDone: () => boolean): void {
      this.heldKinds = kinds
      for (const [node, input] of this.held.splice(0)) this.give(node, input)
      for (let seconds = 0; seconds < 120 && !isDone(); seconds++) this.run(1000)
      expect(isDone()).toBe(true)
    }

    get news(): string[] {
      return this.narrator.since(0).flatMap(({ kind, text }) => (kind.includes('quorum') ? [text] : []))
    }
  }

  it('ends with a final block, and not when the rounds move on without one', () => {
    const cluster = new SlowCluster({ verify: () => true, founders: 4, parameters: {} })
    const core = cluster.cores[0]!
    cluster.run(3000)
    const waiting = core.tree.final.height + 1

    cluster.runWithout([VOTE_NOTARISE, VOTE_FINALISE], () => core.stalled)
    const stopped = `Blocks stopped becoming final at #${waiting}: this node has 1 of the 3 votes that a block needs.`
    expect(cluster.news).toEqual([stopped])

    cluster.runWithout([VOTE_FINALISE], () => !core.stalled)
    cluster.runWithout([VOTE_NOTARISE, VOTE_FINALISE], () => core.stalled)
    expect(core.tree.final.height).toBe(waiting - 1)
    expect(cluster.news).toEqual([stopped])

    cluster.runWithout([], () => core.tree.final.height > waiting + 1)
    expect(cluster.news).toEqual([stopped, `Blocks are becoming final again, starting at #${waiting}.`])
  })

  it('is not reported while the node is catching up, and nor is its end', () => {
    const stallOf = core => {
      const narrator = new Narrator('owner')
      const start = narrator.narrate(core, { kind: 'stalled', height: 1, present: 1, total: 1 }, 0)
      const later = new TestCluster({ verify: () => true, founders: 1, parameters: {} })
      later.run(5000)
      return [start, narrator.narrate(later.cores[0]!, { kind: 'resumed', height: 2 }, 0)]
    }
    expect(stallOf(nodeWithPeersAt([80]))).toEqual([null, null])
    expect(stallOf(nodeWithPeersAt([])), 'before the first hello').toEqual([null, null])
    expect(stallOf(nodeWithPeersAt([0]))).toEqual([
      'Blocks stopped becoming final at #1: this node has 0 of the 1 vote that a block needs.',
      'Blocks are becoming final again, starting at #1.'
    ])
  })
})

it('reports the node’s own departure only if its user has asked to leave since it started', () => {
  const cluster = new TestCluster({ verify: () => true, founders: 2, parameters: {} })
  const [core] = cluster.cores
  const text = () => new Narrator('owner').narrate(core, { kind: 'left', height: 9, agent: core.publicKey }, 0)
  expect(text()).toBeNull()
  cluster.submit(0, { kind: 'leave' })
  expect(text()).toBe('Agent 0 no longer votes.')
})

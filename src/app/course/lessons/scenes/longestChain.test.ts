/** @module-tag slow */
import { expect, it } from 'vitest'
import { withBftRules, parseChainLink } from '#shared/lab/longestChainLink'
import { parseRoute } from '#app/session/navigation/routes'
import { momentHref } from '../experiments.ts'
import { api, checkEvidence, checkScene, votingRun } from '../testing/checkScene.ts'
import { chainRun, factsOf, powerOf } from '../testing/miningRuns.ts'
import { mineOnFork } from './drawings/branches.ts'
import { mineHonestly } from './longestChain.ts'

/** Returns the first two blocks of one height, and the next block. */
function lettered({ blocks }, letter) {
  const first = blocks.findIndex((block, id) => blocks[id + 1].height === block.height)
  return blocks[first + 'ABC'.indexOf(letter)]
}

function stalePercent(run) {
  const kept = new Set(run.names.flatMap((_, node) => run.chainOf(node)))
  return Math.round(100 * (1 - kept.size / run.mined.length))
}

const RATE = /one every ([\d.]+) s, (\d+)\s% of (\d+) blocks become stale/

checkScene(
  'forks',
  [
    [/^Five honest miners/, run => expect([run.script.nodes, run.script.acts]).toEqual([5, []])],
    [
      /^(\w+) finds block A and sends/,
      (run, miner) => {
        expect(run.mined.at(-1)).toEqual({ ...lettered(run, 'A'), miner: run.nodes(miner)[0] })
        expect(run.messages.filter(m => m.block === lettered(run, 'A').id && m.sentAt <= run.at)).not.toEqual([])
      }
    ],
    [
      /^(\d+) ms later, before A has reached it, (\w+) finds a rival/,
      (run, ms, miner) => {
        const [a, b] = [lettered(run, 'A'), lettered(run, 'B')]
        expect([b.minedAt - a.minedAt, [b.miner], b.parent]).toEqual([+ms, run.nodes(miner), a.parent])
        expect(run.messages.find(m => m.block === a.id && m.to === b.miner).arriveAt).toBeGreaterThan(b.minedAt)
        expect(new Set(run.names.map((_, node) => run.tipOf(node)))).toEqual(new Set([a.id, b.id]))
        expect(run.tips.filter(({ at, depth }) => at <= run.at && depth > 0)).toEqual([])
      }
    ],
    [
      /^(\w+) finds C on top of (\w)/,
      (run, miner, parent) =>
        expect(run.mined.at(-1)).toEqual({
          ...lettered(run, 'C'),
          miner: run.nodes(miner)[0],
          parent: lettered(run, parent).id
        })
    ],
    [
      /so (.+) must undo (\w), which is now stale/,
      (run, miners, letter) => {
        const undoing = run.tips.filter(({ previous, depth }) => previous === lettered(run, letter).id && depth === 1)
        expect(undoing.map(({ node }) => node).toSorted()).toEqual(run.nodes(miners))
        for (const node of run.names.keys()) expect(run.tipOf(node)).toBe(lettered(run, 'C').id)
      }
    ],
    [
      RATE,
      (run, seconds, percent, mined) =>
        expect([run.script.pace, stalePercent(run), run.mined.length]).toEqual([1000 * seconds, +percent, +mined])
    ]
  ],
  chainRun
)

async function measuredRun(pace) {
  const trace = await mineHonestly(api, pace)
  return factsOf(trace)({ to: trace.until })
}

checkEvidence(
  'forks',
  [
    [
      /about every (\d) s, and messages/,
      (run, seconds) => expect(run.script).toMatchObject({ pace: 1000 * seconds, acts: [] })
    ],
    [
      /can still find blocks A and B/,
      run =>
        expect(new Set(run.names.map((_, node) => run.tipOf(node)))).toEqual(
          new Set([lettered(run, 'A').id, lettered(run, 'B').id])
        )
    ],
    [
      RATE,
      async (_, seconds, percent, mined) => {
        const run = await measuredRun(1000 * seconds)
        expect([stalePercent(run), run.mined.length]).toEqual([+percent, +mined])
      }
    ],
    [
      /falls from (\d+)\s% to (\d+)\s%/,
      async (_, before, after) =>
        expect([await measuredRun(500), await measuredRun(5000)].map(stalePercent)).toEqual([+before, +after])
    ]
  ],
  chainRun
)

it('lets the learner undo a branch of any length, as the activity on forks says', () => {
  const mine = (position, branch, blocks) =>
    blocks === 0 ? position : mine(position.moves[branch].play(), branch, blocks - 1)
  const ahead = mine(mineOnFork(), 0, 18)
  expect(ahead.sentence).toMatch(/never impossible/)
  expect(mine(ahead, 1, 20).sentence).toMatch(/Branch B is now longer.* undo 20 blocks/)
})

const splitOf = run => run.script.acts[0]

const MINERS = [
  [
    /split into two miners with (\d+)\s%/,
    (run, percent) =>
      expect([splitOf(run).at, splitOf(run).left, powerOf(run, [0, 1])]).toEqual([run.at, [0, 1], +percent])
  ],
  [
    /^(\w+) finds a block, which needs no votes/,
    (run, name) => {
      const { id, miner } = run.mined.at(-1)
      expect([miner]).toEqual(run.nodes(name))
      for (const node of run.names.keys()) expect(run.tipOf(node) === id).toBe(node < 2 === miner < 2)
    }
  ],
  [
    /by (\d+) blocks? for the two miners and (\d+) for the three/,
    (run, two, three) => {
      const growth = [0, 2].map(node => run.chainOf(node).length - run.chainOf(node, splitOf(run).at).length)
      expect([growth, +two > +three]).toEqual([[+two, +three], powerOf(run, [0, 1]) > 50])
    }
  ],
  [
    /repaired, and (.+) hear of a chain that is longer/,
    (run, names) => {
      const heard = run.messages.filter(m => m.sentAt >= splitOf(run).until && m.arriveAt <= run.at)
      const behind = heard.filter(m => run.blocks[m.block].height > run.chainOf(m.to).length)
      expect(new Set(behind.map(({ to }) => to))).toEqual(new Set(run.nodes(names)))
    }
  ],
  [
    /drop (\d+) blocks? that had up to (\d+) confirmation/,
    (run, dropped, depth) => {
      const switches = run.tips.filter(({ at }) => at >= splitOf(run).until)
      expect(new Set([...switches.map(each => each.depth), +depth])).toEqual(new Set([+dropped]))
      expect(new Set(run.names.map((_, node) => run.tipOf(node))).size).toBe(1)
    }
  ],
  [
    /^Longest chain keeps going, and then undoes (\d+) blocks/,
    (run, dropped) => {
      expect(run.mined.length - run.chainOf(0).length).toBe(+dropped)
      // The run is a typical one: the losing side has found its share of the ten blocks that are due.
      expect(+dropped).toBe(powerOf(run, [0, 1]) / 10)
    }
  ]
]

const finalBy = run => run.trace.timelines.filter(({ height }) => run.finalisers(height).length > 0).length

const VALIDATORS = [
  [
    /split in the same way, but now a block needs (\d) votes/,
    (run, quorum) =>
      expect([splitOf(run), run.trace.room.quorum]).toMatchObject([{ at: run.at, left: [0, 1] }, +quorum])
  ],
  [
    /^One side collects (\d) votes and the other (\d)/,
    (run, two, three) =>
      expect([0, 2].map(node => run.heldBy(node, { kind: 'vote', height: 3 }).length)).toEqual([+two, +three])
  ],
  [/no block becomes final on either side/, run => expect([run.at + 1, finalBy(run)]).toEqual([splitOf(run).until, 2])],
  [
    /without undoing any final block|^Quorum voting waits/,
    run => expect([run.finalisers(3).length, run.trace.broken]).toEqual([5, null])
  ]
]

/** The link opens both protocols, so the option says which run the story tells. */
function protocolRun(story, option) {
  if (option !== 'voting') return chainRun(story)
  const script = withBftRules(parseChainLink(parseRoute(story.href).query).script)
  return votingRun({ ...story, href: momentHref({ script }, 0) }, option)
}

checkScene('longest-chain-partition', [...MINERS, ...VALIDATORS], protocolRun)
checkEvidence('longest-chain-partition', MINERS, chainRun)

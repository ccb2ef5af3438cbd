/** @module-tag slow */
import { expect, it } from 'vitest'
import { FERN, firstNodes, MOTH, OTTER, WREN } from '#app/lab/scriptedFaults'
import { simulate } from '../experiments.ts'
import { trialRun } from '../flawedRuleExperiment.ts'
import { loadLesson } from '../loadLesson.ts'
import { api, checkEvidence, checkScene, votingRun } from '../testing/checkScene.ts'
import { COMPARED_BLOCKS, SLOWNESS, runWithSlowOtter } from './fairness.ts'

const blocksAt = (run, height) => run.trace.blocks.filter(block => block.height === height)
const blockOf = (run, name, height = 1) => run.blockBy(run.nodes(name)[0], height)
const votersFor = (run, name, height) => run.senders({ kind: 'vote', block: blockOf(run, name, height) })

/** The proposers of the blocks that are final by now, from this height on. */
const winnersFrom = (run, height) =>
  run.trace.timelines
    .slice(height - 1)
    .flatMap(({ final }) => [...final.values()].slice(0, 1))
    .flatMap(({ block, at }) => (at <= run.at ? run.trace.blocks[block].proposer : []))
const winsOf = (node, winners) => winners.filter(each => each === node).length

const shareFrom = height => [
  /^(\w+) wins (\w+) of these (\d+) blocks, where an equal share would be about (\d+)/,
  (run, name, wins, blocks, equal) => {
    const winners = winnersFrom(run, height)
    expect([winsOf(run.nodes(name)[0], winners), winners.length]).toEqual([wins === 'none' ? 0 : +wins, +blocks])
    expect(run.words[0]).toBe(`Who won ${blocks} blocks`)
    expect(Math.round(winners.length / run.trace.nodes)).toBe(+equal)
  }
]

const summaryFrom = height => [
  /^(?:With|By|If) .*, (\w+) wins (\d+) of (\d+) blocks/,
  (run, name, wins, blocks) => {
    const winners = winnersFrom(run, height)
    expect([winsOf(run.nodes(name)[0], winners), winners.length]).toEqual([+wins, +blocks])
  }
]

checkScene('same-leader', [
  [
    /^(.+) have no link to each other, (so|but)/,
    (run, names, rule) => expect([run.nodes(names), run.measured.agree === 100]).toEqual([[MOTH, FERN], rule === 'but'])
  ],
  [
    /(\d) nodes draw (\w+) (?:as the leader|and vote)/,
    (run, nodes, name) =>
      expect([run.trace.blocks[blockOf(run, name)].rank, run.trace.heights.get(1).final.size]).toEqual([0, +nodes])
  ],
  [
    /^(.+) draw from shorter lists/,
    (run, names) => {
      expect(run.senders({ kind: 'vote' })).toHaveLength(6)
      for (const from of run.nodes(names))
        expect([run.heldBy(from, { kind: 'block' }).length, run.sent({ kind: 'vote', from })]).toEqual([1, []])
    }
  ],
  [
    /^With (lists of their own|the list on the chain),/,
    (run, source) => expect(run.measured.agree === 100).toBe(source.includes('chain'))
  ],
  [
    /same leader in (\d+) of these (\d+) draws, and in (\d+)\s%/,
    (run, same, draws, percent) => {
      const numbers = run.samples.draws.slice(0, +draws)
      const leaders = run.trace.timelines.slice(0, +draws).map(({ final }) => run.trace.blocks[final.get(OTTER).block])
      // Where the drawn leader is one of the two that have fallen behind, a backup proposes.
      for (const [i, { rank, proposer }] of leaders.entries())
        expect(rank === 0 ? [proposer] : [MOTH, FERN]).toContain(numbers[i] % 8)
      const own = run.measured.agree === 100 ? [0, 1, 2, 3, 4, 5, 6, 7] : [0, 2, 3, 4, 5, 6, 7]
      expect([
        numbers.filter(number => own[number % own.length] === number % 8).length,
        Math.round(run.measured.agree)
      ]).toEqual([+same, +percent])
    }
  ]
])

it('compares both lists of same-leader on the same numbers', async () => {
  const { scene } = await loadLesson('same-leader')
  const numbers = []
  for (const option of ['written', 'sound']) {
    const [, shown] = /these (\d+) draws/.exec((await scene.tell(api, option)).steps.at(-1).sentence)
    numbers.push((await trialRun(api, 'local-pool', option)).samples.draws.slice(0, +shown))
  }
  expect(numbers[0]).toEqual(numbers[1])
})

const rankingOf = run =>
  blocksAt(run, 3)
    .toSorted((a, b) => a.rank - b.rank)
    .map(({ proposer, rank }) => [proposer, rank])

checkEvidence('same-leader', [
  [/^A partition cuts (.+) off/, (run, names) => expect(run.script.acts).toMatchObject([{ left: run.nodes(names) }])],
  [
    /ranks all five, .* both put (\w+) first/,
    (run, name) => {
      expect(rankingOf(run).map(([, rank]) => rank)).toEqual([0, 1, 2, 3, 4])
      expect(rankingOf(run)[0]).toEqual([run.nodes(name)[0], 0])
    }
  ],
  [/exactly the same order/, async run => expect(rankingOf(await simulate(api, '', {}))).toEqual(rankingOf(run))]
])

const smallestHash = run => blocksAt(run, 1).toSorted((a, b) => (a.hash < b.hash ? -1 : 1))[0]

checkScene('grinding', [
  [/the other (\d) nodes one each/, (run, others) => expect(blocksAt(run, 1)).toHaveLength(+others + 1)],
  [
    /Moth proposes only the one with the smallest/,
    run => {
      const { hash } = run.trace.blocks[blockOf(run, 'Moth')]
      expect(run.samples.variants).toHaveLength(1000)
      expect(Math.min(...run.samples.variants)).toBe(parseInt(hash.slice(0, 6), 16) / 16 ** 6)
    }
  ],
  [/Moth’s rank of (\d+)/, (run, place) => expect(run.trace.blocks[blockOf(run, 'Moth')].rank + 1).toBe(+place)],
  [
    /^(\w+) has the (?:smallest|best) (hash|rank), so/,
    (run, name, kind) => {
      const best = kind === 'hash' ? smallestHash(run) : blocksAt(run, 1).find(({ rank }) => rank === 0)
      expect([[best.proposer], run.finalisers(1, blockOf(run, name)).length]).toEqual([run.nodes(name), 10])
    }
  ],
  shareFrom(1),
  summaryFrom(1)
])

checkEvidence(
  'grinding',
  [
    [/^Moth has won a block/, run => expect([winnersFrom(run, 1), run.trace.nodes]).toEqual([[MOTH], 5])],
    [/Moth has one ticket like the others/, run => expect(run.measured.share).toBeCloseTo(20, -1)],
    shareFrom(2)
  ],
  votingRun,
  'sound'
)

checkScene('fairness', [
  [
    /at the same moment, and Otter’s block is still on its way/,
    run => {
      expect(blocksAt(run, 1).map(({ madeAt }) => madeAt)).toEqual(Array(5).fill(run.trace.blocks[0].madeAt))
      for (const node of [0, 1, 3, 4]) expect(run.heldBy(node, { kind: 'block' })).toEqual([0, 1, 3, 4])
    }
  ],
  [
    /so (\w+)’s gets a quorum, and Otter’s only its own vote/,
    (run, name) => expect([votersFor(run, name).length >= 4, votersFor(run, 'Otter')]).toEqual([true, [OTTER]])
  ],
  [
    /^Otter has the smallest ticket, .* arrives after (\S+)\ss/,
    (run, time) => {
      const { rank, madeAt } = run.trace.blocks[blockOf(run, 'Otter')]
      const last = Math.max(...run.sent({ kind: 'block', from: OTTER }).map(({ arriveAt }) => arriveAt))
      expect([rank, ((last - madeAt) / 1000).toFixed(1)]).toEqual([0, time])
      expect(run.sent({ kind: 'vote' }).map(({ block }) => block)).toEqual(Array(20).fill(blockOf(run, 'Otter')))
    }
  ],
  shareFrom(1),
  summaryFrom(1)
])

/** The standard deviation of a node's wins in a lottery. */
const deviationOf = (blocks, chance) => Math.sqrt(blocks * chance * (1 - chance))

it.each([
  ['slow', firstNodes(5)],
  ['tooSlow', [0, 1, 3, 4]]
])('shows only differences of chance in the lottery when Otter is %s', async (slowness, nodes) => {
  const { trace } = await runWithSlowOtter(api, 'lowestHash', SLOWNESS[slowness])
  const winners = winnersFrom({ trace, at: Infinity }, 1)
  const mean = winners.length / nodes.length
  const deviation = deviationOf(winners.length, 1 / nodes.length)
  for (const node of nodes) expect(Math.abs(winsOf(node, winners) - mean)).toBeLessThan(3 * deviation)
})

it.each([
  ['firstToQuorum', 'slow'],
  ['lowestHash', 'tooSlow']
])('shows a loss that bad luck cannot explain, under %s when Otter is %s', async (mode, slowness) => {
  const { trace } = await runWithSlowOtter(api, mode, SLOWNESS[slowness])
  const winners = winnersFrom({ trace, at: Infinity }, 1).slice(0, COMPARED_BLOCKS)
  expect(winners.length / 5 - winsOf(OTTER, winners)).toBeGreaterThan(3 * deviationOf(winners.length, 1 / 5))
})

checkEvidence('fairness', [
  [
    /^Otter has the smallest ticket, but/,
    run => {
      expect(run.trace.blocks[blockOf(run, 'Otter')].rank).toBe(0)
      for (const node of [0, 1, 3, 4]) expect(run.heldBy(node, { kind: 'block' })).toEqual([0, 1, 3, 4])
    }
  ],
  [
    /so the others vote for (\w+)’s, which has the next ticket/,
    (run, name) => {
      expect([run.trace.blocks[blockOf(run, name)].rank, votersFor(run, name)]).toEqual([1, [0, 1, 3, 4]])
      expect(run.heldBy(MOTH, { kind: 'block' })).not.toContain(OTTER)
    }
  ],
  shareFrom(1)
])

checkScene('proof-of-space', [
  [
    /challenge, and (.+) search their disks/,
    (run, names) =>
      expect(
        blocksAt(run, 2)
          .map(b => b.proposer)
          .toSorted()
      ).toEqual([...run.nodes(names), WREN])
  ],
  [
    /the best of them beats every stored value/,
    run => expect(blocksAt(run, 2).flatMap(({ rank, proposer }) => (rank === 0 ? proposer : []))).toEqual([WREN])
  ],
  [
    /one of (\w+)’s comes closest/,
    (run, name) => {
      expect(Object.values(run.samples).map(scores => scores.length)).toEqual([8, 8, 8, 1000])
      // A rank is the number of stored values that are expected to be closer.
      for (const { proposer, rank } of blocksAt(run, 2))
        expect(Math.floor(24 * Math.min(...run.samples[proposer]))).toBe(rank)
      expect(run.samples[run.nodes(name)[0]]).toContain(Math.min(...[0, 1, 2].flatMap(node => run.samples[node])))
    }
  ],
  [/so the others vote for its block/, run => expect(votersFor(run, 'Wren', 2)).toHaveLength(4)],
  [
    /so the others reject its block/,
    run => expect([votersFor(run, 'Wren', 2), run.measured.share]).toEqual([[WREN], 0])
  ],
  [
    /^Before the challenge is known, (.+) put their disks/,
    (run, names) => expect([run.nodes(names), run.measured.share]).toEqual([[MOTH, FERN, OTTER], 0])
  ],
  [
    /from a registered disk is (\w+)’s, so its block wins/,
    (run, name) => {
      expect(run.samples[run.nodes(name)[0]]).toContain(Math.min(...[0, 1, 2].flatMap(node => run.samples[node])))
      expect(votersFor(run, name, 2)).toEqual([MOTH, FERN, OTTER])
    }
  ],
  [
    /^All of these (\d+) blocks go to the nodes that really store/,
    (run, blocks) => expect([winnersFrom(run, 2).length, winsOf(WREN, winnersFrom(run, 2))]).toEqual([+blocks, 0])
  ],
  shareFrom(2),
  summaryFrom(2)
])

/** The trial numbers the winners of a block's second challenge from this rank. */
const SECOND_CHALLENGE = 256
const firstLateBlock = run => run.trace.blocks.find(({ rank }) => rank >= SECOND_CHALLENGE)

checkEvidence(
  'proof-of-space',
  [
    [/^Four honest nodes/, run => expect([run.trace.nodes, run.script.acts]).toEqual([4, []])],
    [
      /so nobody proposes a block/,
      run => expect(blocksAt(run, firstLateBlock(run).height).filter(({ madeAt }) => madeAt <= run.at)).toEqual([])
    ],
    [
      /^After (\S+)\ss the clock brings a new challenge, which (\w+) can answer/,
      (run, time, name) => {
        const { height, proposer, rank, madeAt } = firstLateBlock(run)
        const lateMs = madeAt - blocksAt(run, height - 1)[0].madeAt - run.trace.room.intervalMs
        expect([[proposer], rank, (lateMs / 1000).toFixed(1)]).toEqual([run.nodes(name), SECOND_CHALLENGE, time])
        expect(winnersFrom(run, height)).toEqual([proposer])
      }
    ]
  ],
  votingRun,
  'sound'
)

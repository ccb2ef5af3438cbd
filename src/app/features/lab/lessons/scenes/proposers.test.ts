/** @module-tag slow */
import { expect } from 'vitest'
import { FERN, MOTH, OTTER, WREN } from '../../scriptedFaults'
import { checkScene } from '../testing/checkScene'

const blocksAt = (run, height) => run.trace.blocks.filter(block => block.height === height)
const blockOf = (run, name, height = 1) => run.blockBy(run.nodes(name)[0], height)
const votersFor = (run, name, height) => run.senders({ kind: 'vote', block: blockOf(run, name, height) })

const shareFrom = height => [
  /^(\w+) wins (\w+) of these (\d+) blocks, where an equal share would be about (\d+)/,
  (run, name, wins, blocks, equal) => {
    const proposers = run.trace.timelines.slice(height - 1, height - 1 + Number(blocks)).map(({ final }) => {
      const [{ block, at }] = final.values()
      expect(at).toBeLessThanOrEqual(run.at)
      return run.trace.blocks[block].proposer
    })
    expect(proposers.filter(node => node === run.nodes(name)[0])).toHaveLength(wins === 'none' ? 0 : +wins)
    expect(run.words[0]).toBe(`Who won ${blocks} blocks`)
    expect(Math.round(proposers.length / run.trace.nodes)).toBe(+equal)
  }
]

checkScene('same-leader', [
  [
    /^(.+) have no link to each other, (so|but)/,
    (run, names, rule) => expect([run.nodes(names), run.measured.agree === 100]).toEqual([[MOTH, FERN], rule === 'but'])
  ],
  [
    /(\d) nodes draw (\w+) as the leader/,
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
  [/^All (\d) vote for it/, (run, nodes) => expect(run.senders({ kind: 'vote', block: 0 })).toHaveLength(+nodes)],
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
  shareFrom(1)
])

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
  [
    /^By (ticket|order of arrival), Otter wins (\d+) of (\d+)/,
    (run, rule, wins, blocks) => {
      const winners = run.trace.timelines
        .flatMap(({ final }) => [...final.values()].slice(0, 1))
        .map(({ block }) => run.trace.blocks[block].proposer)
      expect([run.script.mode === 'lowestHash', winners.filter(node => node === OTTER).length, winners.length]).toEqual(
        [rule === 'ticket', +wins, +blocks]
      )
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
    /^No stored value is a close match .* after (\S+)\ss, (\w+)’s is good enough/,
    (run, time, name) => {
      const block = blockOf(run, name, 2)
      const [{ rank, madeAt }, [{ sentAt }]] = [run.trace.blocks[block], run.sent({ kind: 'vote', block })]
      expect([rank, ((sentAt - madeAt) / 1000).toFixed(1), votersFor(run, name, 2).length]).toEqual([1, time, 3])
    }
  ],
  shareFrom(2)
])

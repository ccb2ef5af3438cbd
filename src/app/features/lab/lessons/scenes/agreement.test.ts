/** @module-tag slow */
import { expect, it } from 'vitest'
import { FERN, OTTER, WREN } from '../../scriptedFaults'
import { loadLesson } from '../loadLesson'
import { api, checkScene, checkStory, votingRun } from '../testing/checkScene'

const payment = (run, payee) => run.blockBy({ Bob: OTTER, Carol: WREN }[payee], 1)

/** The nodes other than its proposer that a payment reaches before the other one. */
const reachedFirst = (run, payee) =>
  run
    .sent({ kind: 'block', block: payment(run, payee) })
    .filter(({ to, arriveAt }) => {
      const [rival] = run.sent({ kind: 'block', block: payment(run, payee === 'Bob' ? 'Carol' : 'Bob'), to })
      return rival !== undefined && arriveAt < rival.arriveAt && arriveAt <= run.at
    })
    .map(({ to }) => to)

checkScene('double-spending', [
  [
    /to Bob through (\w+) and to Carol through (\w+), and both payments race/,
    (run, ...names) => {
      for (const name of names)
        expect(run.sent({ kind: 'block', from: run.nodes(name)[0] }).map(m => m.arriveAt > run.at)).toEqual(
          Array(4).fill(true)
        )
    }
  ],
  [
    /^The payment (?:to Bob reaches (.+?) first, but the one )?to Carol reaches (.+) first/,
    (run, bob = '', carol) =>
      expect([reachedFirst(run, 'Bob'), reachedFirst(run, 'Carol')]).toEqual([run.nodes(bob), run.nodes(carol)])
  ],
  [
    /Bob owns the coin on (\d) nodes? and Carol on (\d)/,
    (run, bob, carol) =>
      expect(['Bob', 'Carol'].map(payee => 1 + reachedFirst(run, payee).length)).toEqual([+bob, +carol])
  ],
  [
    /^Each node accepts the payment that came first/,
    run => {
      for (const payee of ['Bob', 'Carol'])
        for (const node of reachedFirst(run, payee))
          expect(run.words.join()).toContain(`${run.trace.room.names[node]}’s ledger,${payee}`)
    }
  ],
  [/all 5 ledgers say that (\w+) owns/, (run, payee) => expect(run.finalisers(1, payment(run, payee))).toHaveLength(5)]
])

it('says only what happens to the node that missed both payments', async () => {
  const [{ story }] = (await (await loadLesson('double-spending')).transfer(api)).figures
  await checkStory(story, await votingRun(story), [
    [
      /^Fern is switched off, so neither/,
      run => expect(['Bob', 'Carol'].flatMap(payee => run.heldBy(FERN, { block: payment(run, payee) }))).toEqual([])
    ],
    [
      /other 4 nodes agree .* pays (\w+)/,
      (run, payee) => expect(run.finalisers(1, payment(run, payee))).toEqual([0, 2, 3, 4])
    ],
    [/its ledger also says (\w+)/, (run, payee) => expect(run.finalisers(1, payment(run, payee))).toContain(FERN)]
  ])
})

const bestAt = (run, height) => run.trace.blocks.findIndex(block => block.height === height && block.rank === 0)
const finalHeights = run => run.trace.timelines.filter(({ final }) => final.size > 0)
const expectEverywhere = (run, block) =>
  expect([0, 1, 2, 3].filter(node => run.heldBy(node, { kind: 'block', block }).length === 0)).toEqual([])

checkScene('own-block', [
  [
    /^Four nodes each propose .* (\d) votes/,
    (run, quorum) => {
      const { blocks, room, heights } = run.trace
      expect(
        heights
          .get(1)
          .blocks.map(block => blocks[block].rank)
          .toSorted()
      ).toEqual([0, 1, 2, 3])
      expect(room.quorum).toBe(+quorum)
    }
  ],
  [
    /^(\w+)’s block is ranked first/,
    (run, name) => {
      expect(run.blockBy(run.nodes(name)[0], 1)).toBe(bestAt(run, 1))
      expectEverywhere(run, bestAt(run, 1))
    }
  ],
  [
    /^Only (\w+) votes for it/,
    (run, name) =>
      expect([run.senders({ kind: 'vote' }), [run.trace.blocks[bestAt(run, 1)].proposer]]).toEqual([
        run.nodes(name),
        run.nodes(name)
      ])
  ],
  [
    /all (\d) vote for this same/,
    (run, votes) => expect(run.senders({ kind: 'vote', block: bestAt(run, 1) })).toHaveLength(+votes)
  ],
  [
    /^After (\d+).s, .* nothing is final/,
    (run, time) => expect([run.at, finalHeights(run)]).toEqual([1000 * time, []])
  ],
  [
    /the same block, which is safety, and (\d+) more/,
    (run, more) =>
      expect([run.finalisers(1, bestAt(run, 1)).length, finalHeights(run).length, run.trace.broken]).toEqual([
        4,
        +more + 1,
        null
      ])
  ]
])

/** The first height at which Wren's block is the best. */
const GREEDY_HEIGHT = 7
const greedy = run => run.blockBy(WREN, GREEDY_HEIGHT)
const blockOf = (run, name) => run.blockBy(run.nodes(name)[0], GREEDY_HEIGHT)

checkScene('validity', [
  [/^Wren proposes a block/, run => expect(run.trace.blocks[greedy(run)].madeAt).toBe(run.at)],
  [/all four vote for it/, run => expect(run.senders({ kind: 'vote', block: greedy(run) })).toHaveLength(4)],
  [
    /Wren keeps the money/,
    run => expect([run.finalisers(GREEDY_HEIGHT, greedy(run)).length, run.measured.invalid > 0]).toEqual([4, true])
  ],
  [/no vote but Wren’s/, run => expect(run.senders({ kind: 'vote', block: greedy(run) })).toEqual([WREN])],
  [
    /^They vote for (\w+)’s valid block/,
    (run, name) => expect(run.senders({ kind: 'vote', block: blockOf(run, name) })).toEqual([0, 1, 2])
  ],
  [
    /^(\w+)’s block becomes final on all four/,
    (run, name) =>
      expect([run.finalisers(GREEDY_HEIGHT, blockOf(run, name)).length, run.measured.invalid]).toEqual([4, 0])
  ]
])

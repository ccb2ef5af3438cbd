/** @module-tag slow */
import { expect } from 'vitest'
import { FERN, MOTH, OTTER, WREN } from '#app/lab/scriptedFaults'
import { checkEvidence, checkScene } from '../testing/checkScene.ts'

const finalAt = (run, height, node) => run.trace.heights.get(height).final.get(node).block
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
    (run, bob = '', carol) => {
      expect([reachedFirst(run, 'Bob'), reachedFirst(run, 'Carol')]).toEqual([run.nodes(bob), run.nodes(carol)])
      for (const payee of ['Bob', 'Carol'])
        for (const node of reachedFirst(run, payee))
          expect(run.words.join()).toContain(`${run.trace.room.names[node]}’s ledger,${payee}`)
    }
  ],
  [
    /Bob owns the coin on (\d) nodes? and Carol on (\d)/,
    (run, bob, carol) =>
      expect(['Bob', 'Carol'].map(payee => 1 + reachedFirst(run, payee).length)).toEqual([+bob, +carol])
  ],
  [
    /(\w+) proposes a block that carries the payment to (\w+)/,
    (run, name, payee) =>
      expect(run.trace.blocks[payment(run, payee)]).toMatchObject({ proposer: run.nodes(name)[0], madeAt: run.at })
  ],
  [
    /a seat for each of the (\d) votes/,
    (run, quorum) => {
      const votes = run.senders({ kind: 'vote', block: finalAt(run, 1, MOTH) }).length
      expect([run.trace.room.quorum, votes >= +quorum]).toEqual([+quorum, true])
      expect(run.words).toContain(`${votes} votes, ${quorum} needed`)
    }
  ],
  [/the block becomes final/, run => expect(run.finalisers(1, finalAt(run, 1, MOTH))).toHaveLength(5)],
  [
    /all 5 ledgers say that (\w+) owns/,
    (run, payee) => {
      expect(run.finalisers(1, payment(run, payee))).toHaveLength(5)
      expect(run.words.filter(word => word === payee)).toHaveLength(5)
    }
  ]
])

checkEvidence('double-spending', [
  [
    /^Fern is switched off, so neither/,
    run => expect(['Bob', 'Carol'].flatMap(payee => run.heldBy(FERN, { block: payment(run, payee) }))).toEqual([])
  ],
  [
    /other 4 nodes finalise .* pays (\w+)/,
    (run, payee) => expect(run.finalisers(1, payment(run, payee))).toEqual([0, 2, 3, 4])
  ],
  [/its ledger also says (\w+)/, (run, payee) => expect(run.finalisers(1, payment(run, payee))).toContain(FERN)]
])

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
    /(\w+)’s block (?:is ranked first|for itself)/,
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
  ],
  [
    /never reach a quorum/,
    run => expect(run.trace.timelines.filter(({ notarised }) => notarised.size > 0)).toEqual([])
  ],
  [/each other’s blocks do/, run => expect(run.finalisers(1)).toHaveLength(4)]
])

checkEvidence('own-block', [
  [
    /the four nodes vote for (\d) different blocks/,
    (run, blocks) => {
      expect(run.senders({ kind: 'vote' })).toHaveLength(4)
      expect(new Set(run.sent({ kind: 'vote' }).map(({ block }) => block)).size).toBe(+blocks)
    }
  ],
  [
    /^(\w+) (also )?adds up (\d) votes, .* (\w+)’s block/,
    (run, name, also, votes, proposer) => {
      const [node] = run.nodes(name)
      const block = run.blockBy(run.nodes(proposer)[0], 1)
      expect(run.heldBy(node, { kind: 'final' })).toHaveLength(+votes)
      expect(run.heldBy(node, { kind: 'final', block }).length).toBeLessThan(+votes)
      expect([run.finalisers(1, block), run.finalisers(1).length]).toEqual([[node], also ? 2 : 1])
    }
  ]
])

/** The first height at which Wren's block is the best. */
const GREEDY_HEIGHT = 3
const greedy = run => run.blockBy(WREN, GREEDY_HEIGHT)
const blockOf = (run, name) => run.blockBy(run.nodes(name)[0], GREEDY_HEIGHT)

checkScene('validity', [
  [/^Wren proposes a block/, run => expect(run.trace.blocks[greedy(run)].madeAt).toBe(run.at)],
  [/all four vote for it/, run => expect(run.senders({ kind: 'vote', block: greedy(run) })).toHaveLength(4)],
  [
    /Wren keeps the money|trust an invalid block make it final/,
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
  ],
  [/check it first reject it/, run => expect(run.finalisers(GREEDY_HEIGHT, greedy(run))).toEqual([])]
])

const quorumAtMoth = run => run.trace.heights.get(2).notarised.get(MOTH).at

checkEvidence('validity', [
  [
    /^Wren is offline, .* Fern’s is damaged/,
    run => {
      expect(run.senders({ kind: 'vote' })).not.toContain(WREN)
      expect(run.sent({ kind: 'vote', height: 2, from: FERN, to: MOTH })).toMatchObject([{ fate: 'changed' }])
    }
  ],
  [
    /left waiting with (\d) votes/,
    (run, votes) => {
      expect(run.heldBy(MOTH, { kind: 'vote', height: 2 })).toHaveLength(+votes)
      expect(quorumAtMoth(run)).toBeGreaterThan(run.at)
    }
  ],
  [
    /^About (\d).s later, Moth has a valid copy/,
    (run, time) => {
      const [damaged] = run.sent({ kind: 'vote', height: 2, from: FERN, to: MOTH })
      expect(Math.round((quorumAtMoth(run) - damaged.arriveAt) / 1000)).toBe(+time)
      expect(run.finalisers(2, finalAt(run, 2, FERN))).toEqual([MOTH, FERN, OTTER])
    }
  ]
])

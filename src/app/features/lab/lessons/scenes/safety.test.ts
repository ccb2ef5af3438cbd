/** @module-tag slow */
import { expect, it } from 'vitest'
import { QUARTZ } from '../../scriptedFaults'
import { loadLesson } from '../loadLesson'
import { api, checkScene, checkStory, votingRun } from '../testing/checkScene'

const sidesOf = ({ script: { acts, nodes } }) =>
  [true, false].map(isLeft => [...Array(nodes).keys()].filter(node => acts[0].left.includes(node) === isLeft))
const votesAt = (run, node) => run.heldBy(node, { kind: 'vote', height: 3 })

checkScene('partition', [
  [
    /split into (\d) and (\d), .* the (\d) votes/,
    (run, ...numbers) => {
      expect(run.script.acts[0].at).toBeLessThan(run.at)
      expect([...sidesOf(run).map(side => side.length), run.trace.room.quorum]).toEqual(numbers.map(Number))
    }
  ],
  [
    /^(\w+) proposes a block, which never reaches (.+)\./,
    (run, proposer, cutOff) => {
      const sent = run.sent({ kind: 'block', height: 3, from: run.nodes(proposer)[0] })
      expect(sent.flatMap(({ fate, to }) => (fate === 'cut' ? to : []))).toEqual(run.nodes(cutOff))
    }
  ],
  [
    /side of (\d) votes for it, and (\d) votes are (a majority|more than two thirds)/,
    (run, nodes, votes, share) => {
      const [, right] = sidesOf(run)
      expect([right.length, ...right.map(node => votesAt(run, node).length)]).toEqual([
        +nodes,
        ...right.map(() => +votes)
      ])
      expect(run.trace.heights.get(3).notarised.size > 0).toBe(share !== 'a majority')
    }
  ],
  [
    /After a timeout, another block gets (\d) votes? from (.+), which is (\d) too few/,
    (run, votes, names, missing) => {
      const [{ block, sentAt }] = run.sent({ kind: 'vote', height: 3, from: 0 })
      expect(sentAt - run.trace.blocks[block].madeAt).toBeGreaterThan(1000)
      expect(run.senders({ kind: 'vote', block })).toEqual(run.nodes(names))
      expect([votesAt(run, 0).length, run.trace.room.quorum - votes]).toEqual([+votes, +missing])
    }
  ],
  [
    /^A side of (\d) is (a|no) quorum/,
    (run, nodes, article) =>
      expect([sidesOf(run)[1].length, run.finalisers(3).length > 0]).toEqual([+nodes, article === 'a'])
  ],
  [/^Neither side finalises/, run => expect(run.finalisers(3)).toEqual([])],
  [
    /side of (\d) finalises its block, while (.+) waits/,
    (run, nodes, cutOff) => {
      expect([run.finalisers(3), run.nodes(cutOff)]).toEqual(sidesOf(run).toReversed())
      expect(run.finalisers(3)).toHaveLength(+nodes)
    }
  ]
])

const lettered = (run, letter) => run.blockBy('ABCD'.indexOf(letter), 1)
const votersFor = (run, letter) => run.senders({ kind: 'vote', block: lettered(run, letter) })

checkScene('two-phases', [
  [
    /^Four honest nodes have each proposed a block, and (\d) votes/,
    (run, quorum) =>
      expect([run.script.acts, [0, 1, 2, 3].filter(node => run.blockBy(node, 1) >= 0), run.trace.room.quorum]).toEqual([
        [],
        [0, 1, 2, 3],
        +quorum
      ])
  ],
  [
    /^Each node votes for its own block/,
    run => expect(['A', 'B', 'C', 'D'].map(each => votersFor(run, each))).toEqual([[0], [1], [2], [3]])
  ],
  [
    /^(?:Time runs out, so (.+) vote|Before those votes arrive, (.+) vote) again.*, for (\w), .* (\w+) counts a quorum/,
    (run, first, second, letter, name) => {
      const [block, [node]] = [lettered(run, letter), run.nodes(name)]
      expect(votersFor(run, letter).filter(voter => voter !== 'ABCD'.indexOf(letter))).toEqual(
        run.nodes(first ?? second)
      )
      expect(run.heldBy(node, { kind: 'final', block })).toHaveLength(3)
      const { final } = run.trace.heights.get(1)
      expect(final.get(node).block).toBe(block)
      const firstFinalAt = Math.min(...[...final.values()].map(({ at }) => at))
      expect(run.sent({ kind: 'vote', block }).filter(({ sentAt }) => sentAt >= firstFinalAt)).toEqual([])
    }
  ],
  [
    /^(\w) and (\w) are both final, because (.+) were allowed/,
    (run, a, b, both) => {
      for (const letter of [a, b]) expect(run.finalisers(1, lettered(run, letter))).not.toEqual([])
      expect(votersFor(run, a).filter(node => votersFor(run, b).includes(node))).toEqual(run.nodes(both))
    }
  ],
  [
    /so (\w) and (\w) both get a quorum, but that makes neither final/,
    (run, ...letters) =>
      expect([...letters.map(each => votersFor(run, each).length), run.finalisers(1)]).toEqual([3, 3, []])
  ],
  [
    /a node that remembers voting for two blocks sends none/,
    run => {
      for (const from of [0, 1, 2, 3]) expect(new Set(run.sent({ kind: 'vote', from }).map(m => m.block)).size).toBe(2)
      expect(run.sent({ kind: 'final', height: 1 })).toEqual([])
    }
  ],
  [
    /on top of (\w), and at block (\d) every node votes only once and so sends a commit vote/,
    (run, letter, height) => {
      expect(new Set(run.sent({ kind: 'vote', height: +height }).map(m => m.block)).size).toBe(1)
      expect(run.senders({ kind: 'final', height: +height })).toHaveLength(4)
      expect(run.trace.heights.get(1).final.get(0).block).toBe(lettered(run, letter))
    }
  ],
  [
    /makes (\w) final too, on all 4 nodes/,
    (run, letter) => expect(run.finalisers(1, lettered(run, letter))).toHaveLength(4)
  ]
])

/** The first height of the partition between the pairs. */
const PAIRS_HEIGHT = 10
const pairsBlock = (run, from) => run.sent({ kind: 'vote', height: PAIRS_HEIGHT, from })[0].block

checkScene('quorum-size', [
  [
    /^Four honest nodes are split into two pairs/,
    run => {
      expect(run.script.acts).toMatchObject([{ do: 'split', left: [0, 1] }])
      expect([run.trace.nodes, run.at > run.script.acts[0].at]).toEqual([4, true])
    }
  ],
  [
    /^(?:But )?(\w+ and \w+) .*vote for block [AB]/,
    (run, names) => {
      const pair = run.nodes(names)
      for (const node of pair) expect(run.heldBy(node, { kind: 'vote', height: PAIRS_HEIGHT })).toEqual(pair)
      expect(run.senders({ kind: 'vote', block: pairsBlock(run, pair[0]) })).toEqual(pair)
    }
  ],
  [
    /both A and B become final/,
    run =>
      expect([0, 2].map(node => run.finalisers(PAIRS_HEIGHT, pairsBlock(run, node)).join())).toEqual(['0,1', '2,3'])
  ],
  [
    /^Neither pair has (\d) of all 4/,
    (run, quorum) => expect([run.trace.room.quorum, run.finalisers(PAIRS_HEIGHT)]).toEqual([+quorum, []])
  ],
  [
    /^Only after they reconnect does A/,
    run => {
      expect(run.finalisers(PAIRS_HEIGHT, pairsBlock(run, 0))).toHaveLength(4)
      for (const { at } of run.trace.heights.get(PAIRS_HEIGHT).notarised.values())
        expect(at).toBeGreaterThan(run.script.acts[0].until)
    }
  ]
])

const liars = run => run.script.acts.flatMap(act => (act.do === 'lie' ? act.node : []))
const honest = (run, nodes) => nodes.filter(node => !liars(run).includes(node))
/** A and B are the blocks for which honest nodes vote, in that order. */
const rival = (run, letter) =>
  [...new Set(run.sent({ kind: 'vote', height: 3 }).flatMap(m => (liars(run).includes(m.from) ? [] : m.block)))][
    'AB'.indexOf(letter)
  ]

const finalAtThree = run => new Set([...run.trace.heights.get(3).final.values()].map(({ block }) => block))
function votedTwice(run) {
  const [a, b] = ['A', 'B'].map(letter => run.senders({ kind: 'vote', block: rival(run, letter) }))
  return a.filter(node => b.includes(node))
}

const overlapClaims = [
  [
    /honest nodes, but (.+) can reach both sides, and (\d) of the (\d)/,
    (run, names, quorum, nodes) =>
      expect([liars(run), run.trace.room.quorum, run.trace.nodes]).toEqual([run.nodes(names), +quorum, +nodes])
  ],
  [
    /^(\w+) counts votes for block (\w) from (.+), which is (a|no) quorum/,
    (run, name, letter, names, article) => {
      const voters = run.heldBy(run.nodes(name)[0], { kind: 'vote', block: rival(run, letter) })
      expect([voters, voters.length >= run.trace.room.quorum]).toEqual([run.nodes(names), article === 'a'])
    }
  ],
  [
    /share (\d) nodes, but only (.+) votes twice, so only (\w) becomes final/,
    (run, shared, names, letter) => {
      expect([votedTwice(run), +shared]).toEqual([run.nodes(names), 2 * run.trace.room.quorum - run.trace.nodes])
      expect(finalAtThree(run)).toEqual(new Set([rival(run, letter)]))
      expect(run.words).toContain(`${letter} is final`)
    }
  ],
  [
    /^(.+) fill the whole overlap, so one honest node finalises A, and another finalises B/,
    (run, names) => {
      expect(votedTwice(run)).toEqual(run.nodes(names))
      for (const letter of 'AB') expect(honest(run, run.finalisers(3, rival(run, letter)))).not.toEqual([])
    }
  ],
  [
    /^With (\d) Byzantine nodes?, (one|two)/,
    (run, count, blocks) =>
      expect([liars(run).length, finalAtThree(run).size]).toEqual([+count, blocks === 'one' ? 1 : 2])
  ]
]

checkScene('quorum-overlap', overlapClaims)

it('says only what happens with three Byzantine nodes of seven', async () => {
  const [{ story }] = (await (await loadLesson('quorum-overlap')).transfer(api)).figures
  await checkStory(story, await votingRun(story), overlapClaims)
})

const byQuartz = run => run.trace.heights.get(3).blocks.filter(block => run.trace.blocks[block].proposer === QUARTZ)
const expectUnheard = (run, kind) =>
  expect([...new Set(run.sent({ kind, height: 3, from: QUARTZ }).map(({ fate }) => fate))]).toEqual(['cut'])

checkScene('accountability', [
  [/^Quartz signs two different blocks/, run => expect(byQuartz(run)).toHaveLength(2)],
  [
    /^Quartz sends A to (.+), and B to (.+)/,
    (run, ...names) =>
      expect(byQuartz(run).map(block => run.sent({ kind: 'block', block }).map(({ to }) => to))).toEqual(
        names.map(run.nodes)
      )
  ],
  [
    /(?:both of those reach|no honest node signs both, so) (\w+)/,
    (run, name) => {
      for (const block of byQuartz(run))
        expect(run.heldBy(run.nodes(name)[0], { kind: 'final', block })).toContain(QUARTZ)
      expect([...run.trace.convicted]).toEqual([[QUARTZ, run.at]])
    }
  ],
  [/Quartz is honest and signs one block/, run => expect([liars(run), byQuartz(run).length]).toEqual([[], 1])],
  [/^Its block reaches no other/, run => expectUnheard(run, 'block')],
  [/^Its vote is lost too/, run => expectUnheard(run, 'vote')],
  [
    /without Quartz, and hold no signed/,
    run => expect([run.finalisers(3), run.trace.convicted.size]).toEqual([[0, 1, 2, 3], 0])
  ]
])

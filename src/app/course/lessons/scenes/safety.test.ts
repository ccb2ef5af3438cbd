/** @module-tag slow */
import { expect } from 'vitest'
import { QUARTZ } from '#app/lab/scriptedFaults'
import { checkEvidence, checkScene, votingRun } from '../testing/checkScene.ts'

const sidesOf = ({ script: { acts, nodes } }) =>
  [true, false].map(isLeft => [...Array(nodes).keys()].filter(node => acts[0].left.includes(node) === isLeft))
const votesAt = (run, node) => run.heldBy(node, { kind: 'vote', height: 3 })

const splitClaim = [
  /split into (\d) and (\d), .* the (\d) votes/,
  (run, ...numbers) => {
    expect(run.script.acts[0].at).toBeLessThan(run.at)
    expect([...sidesOf(run).map(side => side.length), run.trace.room.quorum]).toEqual(numbers.map(Number))
  }
]

checkScene('partition', [
  splitClaim,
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

checkEvidence('partition', [
  splitClaim,
  [
    /larger side has (\d) votes, which is exactly two thirds/,
    (run, votes) => {
      for (const node of sidesOf(run)[1]) expect(votesAt(run, node)).toHaveLength(+votes)
      expect([(3 * votes) / 2, +votes + 1, run.finalisers(3)]).toEqual([run.trace.nodes, run.trace.room.quorum, []])
    }
  ],
  [
    /^After the network is repaired, .* all (\d) nodes/,
    (run, nodes) => {
      const { final, notarised } = run.trace.heights.get(3)
      expect(run.finalisers(3, final.get(0).block)).toHaveLength(+nodes)
      for (const { at } of notarised.values()) expect(at).toBeGreaterThan(run.script.acts[0].until)
    }
  ]
])

/** The height of the block that the scene calls E. */
const COMMITTED_HEIGHT = 3
const blocksOf = (run, fields) => new Set(run.sent(fields).map(({ block }) => block))
const lettered = (run, letter) => run.blockBy('ABCD'.indexOf(letter), 1)
const votersFor = (run, letter) => run.senders({ kind: 'vote', block: lettered(run, letter) })
const secondVoters = (run, letter) => votersFor(run, letter).filter(voter => voter !== 'ABCD'.indexOf(letter))
const finalLetters = run => ['A', 'B', 'C', 'D'].filter(letter => run.finalisers(1, lettered(run, letter)).length > 0)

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
    /^Time runs out, so (.+) vote again, for (\w), .* (\w+) counts a quorum/,
    (run, names, letter, name) => {
      const [block, [node]] = [lettered(run, letter), run.nodes(name)]
      expect(secondVoters(run, letter)).toEqual(run.nodes(names))
      expect([run.heldBy(node, { kind: 'final', block }).length, run.finalisers(1, block)]).toEqual([3, [node]])
    }
  ],
  [
    /^Meanwhile (.+) vote again too, for (\w), which also becomes final, because (.+) count towards both/,
    (run, names, letter, both) => {
      expect(secondVoters(run, letter)).toEqual(run.nodes(names))
      const [a, b] = finalLetters(run)
      expect([a, b]).toContain(letter)
      expect(votersFor(run, a).filter(node => votersFor(run, b).includes(node))).toEqual(run.nodes(both))
    }
  ],
  [/two rival blocks can both become final/, run => expect(finalLetters(run)).toHaveLength(2)],
  [/^Now a block also needs (\d) commit votes/, (run, quorum) => expect(run.trace.room.quorum).toBe(+quorum)],
  [
    /^Again (\w) and (\w) both get a quorum, but every node has voted twice/,
    (run, ...letters) => {
      expect([...letters.map(each => votersFor(run, each).length), run.finalisers(1)]).toEqual([3, 3, []])
      for (const from of [0, 1, 2, 3]) expect(blocksOf(run, { kind: 'vote', from }).size).toBe(2)
      expect(run.sent({ kind: 'final', height: 1 })).toEqual([])
    }
  ],
  [
    /to grow on (\w), and at a later block, E, every node votes only once/,
    (run, letter) => {
      const votes = { kind: 'vote', height: COMMITTED_HEIGHT }
      expect([blocksOf(run, votes).size, run.senders(votes).length]).toEqual([1, 4])
      expect(run.trace.heights.get(1).final.get(0).block).toBe(lettered(run, letter))
    }
  ],
  [
    /both wait until a later block decides/,
    run =>
      expect([run.finalisers(1), run.words]).toEqual([
        [],
        ['B', 'commit', 'not final', 'D', 'commit', 'not final', 'no fork']
      ])
  ],
  [
    /^All four cast a commit vote, which makes E final, .* so (\w) is final/,
    (run, letter) => {
      const commits = { kind: 'final', height: COMMITTED_HEIGHT }
      expect([blocksOf(run, commits).size, run.senders(commits).length]).toEqual([1, 4])
      expect([run.finalisers(COMMITTED_HEIGHT).length, run.finalisers(1).length]).toEqual([4, 4])
      expect(finalLetters(run)).toEqual([letter])
    }
  ]
])

const storedVoteClaims = [
  [
    /^In the partition, (.+) vote for (\w), but only (\w+) sees that quorum/,
    (run, names, letter, name) => {
      const block = lettered(run, letter)
      const sees = [0, 1, 2, 3].filter(node => run.heldBy(node, { kind: 'vote', block }).length >= 3)
      expect(votersFor(run, letter)).toEqual(run.nodes(names))
      expect([sees, run.senders({ kind: 'final' })]).toEqual([run.nodes(name), run.nodes(name)])
    }
  ],
  [
    /^(.+) crash, and lose/,
    (run, names) =>
      expect(run.script.acts.flatMap(act => (act.do === 'off' && act.at === run.at ? act.node : []))).toEqual(
        run.nodes(names)
      )
  ],
  [
    /vote for (\w), but their disks show a vote for (\w)/,
    (run, rival, letter) => {
      expect(votersFor(run, rival).filter(node => votersFor(run, letter).includes(node))).toEqual([2, 3])
      expect(run.senders({ kind: 'final' })).toEqual([0, 1])
    }
  ],
  [
    /^Nothing is final for (\d+).s, .* makes (\w) final too/,
    (run, time, letter) => {
      const { final, proposedAt } = run.trace.heights.get(1)
      for (const { at } of final.values()) expect(Math.round((at - proposedAt) / 1000)).toBe(+time)
      expect(finalLetters(run)).toEqual([letter])
      expect([1, 2].map(height => run.senders({ kind: 'final', height }).length)).toEqual([2, 3])
    }
  ]
]

checkEvidence('two-phases', storedVoteClaims, votingRun, 'sound')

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
    /both A and B become final|both pairs finalise/,
    run =>
      expect([0, 2].map(node => run.finalisers(PAIRS_HEIGHT, pairsBlock(run, node)).join())).toEqual(['0,1', '2,3'])
  ],
  [/so a block needs (\d) votes, however few/, (run, quorum) => expect(run.trace.room.quorum).toBe(+quorum)],
  [
    /^Each pair votes for its own block, but neither has 3|both wait, and nothing conflicts/,
    run => {
      const voters = [0, 2].map(node => run.senders({ kind: 'vote', block: pairsBlock(run, node) }).join())
      expect([voters, run.trace.room.quorum, run.finalisers(PAIRS_HEIGHT)]).toEqual([['0,1', '2,3'], 3, []])
    }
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

checkEvidence('quorum-size', [
  [
    /^(.+) have crashed, but a block still needs (\d)/,
    (run, names, quorum) =>
      expect([run.script.acts.map(({ node }) => node), run.trace.room.quorum]).toEqual([run.nodes(names), +quorum])
  ],
  [
    /^The other (\d) all vote for the same block/,
    (run, votes) => {
      expect(blocksOf(run, { kind: 'vote', height: 3 }).size).toBe(1)
      expect([votesAt(run, 0).length, run.trace.room.quorum]).toEqual([+votes, +votes + 1])
    }
  ],
  [
    /^After (\d+).s they are still waiting/,
    (run, time) => expect([run.at, run.finalisers(3)]).toEqual([1000 * time, []])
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
    /share (\d) nodes, but no honest node joins (.+) in voting twice, so only (\w) becomes final/,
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

checkEvidence('quorum-overlap', overlapClaims)

const byQuartz = run => run.trace.heights.get(3).blocks.filter(block => run.trace.blocks[block].proposer === QUARTZ)
const expectUnheard = (run, kind) =>
  expect([...new Set(run.sent({ kind, height: 3, from: QUARTZ }).map(({ fate }) => fate))]).toEqual(['cut'])

const noProofClaim = [
  /without Quartz, and hold no signed/,
  run => expect([honest(run, run.finalisers(3)), run.trace.convicted.size]).toEqual([[0, 1, 2, 3], 0])
]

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
  noProofClaim
])

checkEvidence('accountability', [
  [
    /^Quartz stays online, but sends no|looks exactly like an honest node/,
    run => {
      expect(run.script.acts).toMatchObject([{ do: 'lie', node: QUARTZ, how: 'quiet' }])
      expect(run.sent({ height: 3, from: QUARTZ, fate: 'arrived' })).toEqual([])
    }
  ],
  noProofClaim
])

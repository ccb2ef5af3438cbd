/** @module-tag slow */
import { expect } from 'vitest'
import { checkScene } from './testing/checkScene'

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
      expect([run.script.acts, run.senders({ kind: 'block' }), run.trace.room.quorum]).toEqual([
        [],
        [0, 1, 2, 3],
        +quorum
      ])
  ],
  [
    /^Each node votes for its own block/,
    run => expect([...'ABCD'].map(each => votersFor(run, each))).toEqual([[0], [1], [2], [3]])
  ],
  [
    /^(?:Time runs out, so (.+) vote|(.+) cannot know that and vote) again.*, for (\w), \w+ (\w+) counts a quorum/,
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

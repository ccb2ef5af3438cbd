/** Checks every position that the learner can reach against a count of all the ways in which the nodes can vote. */
import { describe, expect, it } from 'vitest'
import { COLOUR, flatten, wordsOf } from '#app/ui/drawing/marks'
import { RIVAL_COLOURS } from '#app/ui/drawing/figures'
import { firstNodes } from '#app/lab/scriptedFaults'
import { slideQuorum } from './drawings/quorumSlider.ts'

/** Each honest node votes for A or for B, and each liar for both blocks or for none. */
function bruteForce(nodes, liars, quorum) {
  const honest = firstNodes(nodes - liars)
  const tallies = firstNodes(2 ** honest.length).map(choices => {
    const forA = honest.filter(node => choices & (1 << node)).length
    return [forA, honest.length - forA]
  })
  if (!tallies.some(([forA]) => forA >= quorum)) return 'halts'
  return tallies.some(tally => tally.every(votes => votes + liars >= quorum)) ? 'forks' : 'works'
}

const sizesUpTo = nodes => firstNodes(nodes).map(i => i + 1)
const workingSizes = (nodes, liars) => sizesUpTo(nodes).filter(size => bruteForce(nodes, liars, size) === 'works')

function reachablePositions() {
  const found = new Map()
  const queue = [slideQuorum()]
  for (const position of queue) {
    const key = [position.sentence, position.slider.valueText, ...wordsOf(position.marks)].join()
    if (found.has(key)) continue
    found.set(key, position)
    queue.push(...position.moves.map(move => move.play()), ...sizesUpTo(position.slider.max).map(position.slider.slide))
  }
  return [...found.values()]
}

/** Reads the numbers from the picture, where a node has eyes, a liar has horns, and a vote has its block's colour. */
function read({ marks, sentence, slider }) {
  const leaves = list => flatten(list).flatMap(mark => (mark.kind === 'group' ? leaves(mark.marks) : mark))
  const all = leaves(marks)
  const faces = all.filter(({ kind }) => kind === 'face')
  const nodes = faces.filter(({ eyes }) => eyes === 'open').length
  const liars = all.filter(({ fill }) => fill === COLOUR.cheat).length
  const votes = faces.filter(({ eyes }) => eyes === 'none')
  const rows = [...new Set(votes.map(({ at }) => at[1]))].map(y => votes.filter(({ at }) => at[1] === y))
  const quorum = slider.value
  const outcome = bruteForce(nodes, liars, quorum)
  const emptySeats = all.filter(({ isDashed }) => isDashed).length
  return { nodes, liars, quorum, outcome, rows, emptySeats, sentence, slider, words: wordsOf(marks) }
}

const CLAIMS = [
  [/^One of these (\d) nodes/, ({ nodes, liars }, count) => expect([nodes, liars]).toEqual([+count, 1])],
  [
    /^With a quorum of (\d), the chain can halt: only (\d) nodes/,
    ({ outcome, quorum, nodes, liars }, size, honest) =>
      expect([outcome, quorum, nodes - liars]).toEqual(['halts', +size, +honest])
  ],
  [
    /^With a quorum of (\d), the chain can fork: two quorums may share only (the liar|liars)/,
    ({ outcome, quorum, liars }, size, who) =>
      expect([outcome, quorum, liars === 1]).toEqual(['forks', +size, who === 'the liar'])
  ],
  [
    /^No size works with (\d) nodes, so add one/,
    ({ nodes, liars }, count) => expect([nodes, workingSizes(nodes, liars)]).toEqual([+count, []])
  ],
  [
    /^Only a quorum of (\d) works, and with fewer nodes none/,
    ({ nodes, liars, quorum }, size) => {
      expect([quorum, workingSizes(nodes, liars)]).toEqual([+size, [+size]])
      for (let fewer = liars + 1; fewer < nodes; fewer++) expect(workingSizes(fewer, liars)).toEqual([])
    }
  ],
  [
    /^So f = (\d) liars? needs? 3f \+ 1 = (\d) nodes/,
    ({ nodes, liars }, f, count) => expect([liars, nodes, 3 * f + 1]).toEqual([+f, +count, +count])
  ],
  [/^A quorum of (\d) neither/, ({ outcome, quorum }, size) => expect([outcome, quorum]).toEqual(['works', +size])],
  [/^Would fewer nodes do/, ({ nodes, liars }) => expect(workingSizes(nodes - 1, liars)).not.toEqual([])],
  [/^Slide the quorum|^Is there one/, ({ slider, nodes }) => expect([slider.min, slider.max]).toEqual([1, nodes])]
]

describe('the slider of the quorum’s size', () => {
  const positions = reachablePositions().map(read)

  it('reaches every size of every network', () => {
    const reached = new Set(positions.map(({ nodes, liars, quorum }) => [nodes, liars, quorum].join()))
    // One liar among 3 to 7 nodes, and two among 5 to 7.
    expect(reached.size).toBe(3 + 4 + 5 + 6 + 7 + (5 + 6 + 7))
  })

  it('says only what is true of the nodes and liars in the picture', () => {
    const used = new Set()
    for (const position of positions)
      for (const sentence of position.sentence.split(/(?<=[.?]) /)) {
        const matching = CLAIMS.filter(([pattern]) => pattern.test(sentence))
        expect(matching, sentence).toHaveLength(1)
        const [[pattern, check]] = matching
        check(position, ...pattern.exec(sentence).slice(1))
        used.add(pattern)
      }
    expect(used.size).toBe(CLAIMS.length)
  })

  it('draws a halt as an empty seat, and a fork as two full rows that share only liars', () => {
    for (const { nodes, liars, quorum, outcome, rows, emptySeats, words } of positions) {
      const [silent, forA, forB] = rows
      expect(rows.flat().length + emptySeats).toBe(3 * quorum)
      expect([silent.length < quorum, forB.length === quorum]).toEqual([outcome === 'halts', outcome === 'forks'])
      expect([forA.length, forA[0].avatar.fill, forB[0].avatar.fill]).toEqual([quorum, ...RIVAL_COLOURS])
      const voters = new Set([...forA, ...forB].map(({ avatar }) => JSON.stringify({ ...avatar, fill: null })))
      expect(forA.length + forB.length - voters.size).toBe(Math.min(liars, quorum))
      expect(words.includes('fork')).toBe(outcome === 'forks')
      expect(words.includes(`${nodes} nodes = 3f + 1`)).toBe(outcome === 'works' && nodes === 3 * liars + 1)
    }
  })

  it('marks each size on the scale truly or not at all, and always the chosen one', () => {
    for (const { nodes, liars, quorum, words } of positions) {
      const cells = words.slice(-2 * nodes)
      for (const size of sizesUpTo(nodes)) {
        const allowed = [bruteForce(nodes, liars, size), ...(size === quorum ? [] : ['untried'])]
        expect(allowed).toContain(cells[cells.indexOf(String(size)) + 1])
      }
    }
  })
})

/** The checks of the second chapter, in which the user attacks the network. */
import { verdictText } from '#app/i18n/lab/levelVerdicts'
import { VOTE } from '../../moment.ts'
import { finalBlockAt, inOrder } from '../../finalBlocks.ts'
import { byzantineNodes, groupsAt, longestGap, messageIndices, nameOf, namesOf, solved, unsolved } from './attempt.ts'
import type { Attempt, LevelCheck } from './attempt.ts'

const { break: text } = verdictText

/**
 * The chain counts as halted after three block intervals without a final block. A proposer that
 * equivocates delays it for less, and the chain then recovers by itself.
 */
const HALT_MS = 6000
/** The height of the block whose proposer the user has to change. */
const STOLEN_HEIGHT = 4
/** The height at which the votes must split. Any node is ranked first at some later height. */
const SPLIT_HEIGHT = 3

/** Describes the longest gap between final blocks, and which nodes can reach each other in it. */
function haltOf({ trace, script }: Attempt) {
  const gap = longestGap(trace, 0, trace.until)
  // One round after the gap starts, the votes that the nodes lack are overdue.
  const at = Math.min(gap.from + Math.round(1.5 * trace.room.intervalMs), gap.to - 1)
  const sizes = groupsAt(script, gap.to - HALT_MS / 2).map(({ length }) => length)
  return { ms: gap.ms, at, sizes, isHalted: gap.ms >= HALT_MS && sizes[0]! < trace.room.quorum }
}

export const BREAK_CHECKS = {
  oneMove(attempt) {
    const { quorum } = attempt.trace.room
    const { ms, at, sizes, isHalted } = haltOf(attempt)
    if (!isHalted) return unsolved(text.continues(ms, quorum), at)
    return solved(text.halted(ms), text.partitionWhy(quorum, sizes[0]!, sizes[1] ?? 0), at)
  },

  fewestOut(attempt) {
    const { trace, script } = attempt
    const { quorum } = trace.room
    const { ms, at, sizes, isHalted } = haltOf(attempt)
    if (!isHalted) return unsolved(text.continues(ms, quorum), at)
    const crashed = new Set(script.acts.flatMap(act => (act.do === 'off' ? [act.node] : []))).size
    if (crashed > trace.nodes - quorum + 1) return unsolved(text.tooManyCrashes(crashed))
    return solved(text.halted(ms), text.crashesWhy(quorum, trace.nodes, sizes[0]!), at)
  },

  oneHalf({ trace, script }) {
    const { quorum } = trace.room
    const partitions = script.acts.filter(act => act.do === 'split')
    for (const { at: start, until } of partitions) {
      const [larger = [], smaller = []] = groupsAt(script, start)
      // Blocks proposed earlier may become final with votes that crossed before the partition.
      for (const { height, final } of trace.timelines.filter(({ proposedAt }) => proposedAt >= start)) {
        const finalisers = inOrder(final).filter(({ at }) => at < (until ?? Infinity))
        if (finalisers.length !== larger.length || finalisers.some(({ node }) => smaller.includes(node))) continue
        return solved(
          text.oneSide(larger.length, height),
          text.oneSideWhy(quorum, namesOf(trace, smaller)),
          finalisers.at(-1)!.at
        )
      }
    }
    const last = partitions.at(-1)
    if (last === undefined) return unsolved(text.addPartition)
    const [larger = [], smaller = []] = groupsAt(script, last.at)
    return unsolved(larger.length < quorum ? text.neitherSide(larger.length, smaller.length) : text.partitionTooShort)
  },

  stolenTurn({ trace, baseline }) {
    const won = finalBlockAt(trace, STOLEN_HEIGHT)
    if (won === undefined) return unsolved(text.haltedInstead(STOLEN_HEIGHT))
    const winner = nameOf(trace, won.proposer)
    if (won.rank === 0) return unsolved(text.firstRankedWon(winner, STOLEN_HEIGHT), won.proposedAt)
    const usualMs = finalBlockAt(baseline, STOLEN_HEIGHT)!.waitMs
    return solved(
      text.turnStolen(winner, STOLEN_HEIGHT, won.rank + 1),
      text.turnStolenWhy(won.waitMs, usualMs),
      won.finalAt
    )
  },

  twoTruths({ trace, script }) {
    const [equivocator] = byzantineNodes(script, 'two')
    if (equivocator === undefined) return unsolved(text.noEquivocation)
    const { messages: m, blocks } = trace
    const name = nameOf(trace, equivocator)
    const { blocks: proposed, proposedAt } = trace.heights.get(SPLIT_HEIGHT)!
    const own = proposed.filter(block => blocks[block]!.proposer === equivocator)
    if (own.length < 2) return unsolved(text.equivocatesLate(name, SPLIT_HEIGHT), proposedAt)
    const honestVotes = messageIndices(trace).filter(
      i => m.kind[i] === VOTE && m.from[i] !== equivocator && own.includes(m.block[i]!)
    )
    const [first = 0] = honestVotes
    const second = honestVotes.find(i => m.block[i] !== m.block[first])
    if (second === undefined)
      return unsolved(text.equivocationIgnored(name, SPLIT_HEIGHT), trace.convicted.get(equivocator) ?? null)
    return solved(
      text.votesSplit(name, SPLIT_HEIGHT),
      text.votesSplitWhy(name, nameOf(trace, m.from[first]!), nameOf(trace, m.from[second]!)),
      m.sentAt[second]!
    )
  }
} satisfies Record<string, LevelCheck>

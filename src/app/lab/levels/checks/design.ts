/** The checks of the last chapter, in which the user chooses the rules or finds their limits. */
import { verdictText } from '#app/i18n/lab/levelVerdicts'
import { familyText, rulesName } from '#app/ui/familyText'
import { outcomeOf } from '../../runDifference.ts'
import type { Trace } from '../../trace.ts'
import { finalBlocks, inOrder } from '../../finalBlocks.ts'
import { firstNodes } from '../../scriptedFaults.ts'
import { byzantineNodes, nameOf, solved, unsolved } from './attempt.ts'
import type { LevelCheck } from './attempt.ts'

const { design: text } = verdictText

/** The goal for messages per block. Five nodes meet it if they send only one proposal. */
const MAX_MESSAGES = 45
/** A rule has until this height to notice a crash, because heartbeats count for eight blocks. */
const CRASH_NOTICED_HEIGHT = 11
/** A block that takes this long has waited for a timeout. */
const LATE_MS = 1000
/** How many times each node must get its turn. A lottery can manage it once by luck. */
const CHECKED_ROTATIONS = 2

const rulesOf = ({ room }: Trace): string => rulesName(room.rules, room.families)

/** Returns the mean numbers of proposals and of messages per final block, rounded. */
function costPerBlock(trace: Trace, until: number): { proposals: number; messages: number } {
  const timelines = finalBlocks(trace, { until }).map(({ timeline }) => timeline)
  const mean = (counts: number[]) => Math.round(counts.reduce((sum, count) => sum + count, 0) / counts.length)
  return {
    proposals: mean(timelines.map(({ blocks }) => blocks.length)),
    messages: mean(timelines.map(timeline => outcomeOf(trace, timeline).messages))
  }
}

/** Returns the first height at which two honest nodes have finalised different blocks. */
function firstFork(trace: Trace, byzantine: readonly number[]) {
  for (const { height, final } of trace.timelines) {
    const [first, ...others] = inOrder(final).filter(({ node }) => !byzantine.includes(node))
    const second = others.find(({ block }) => block !== first!.block)
    if (second !== undefined) return { height, first: first!, second }
  }
  return null
}

export const DESIGN_CHECKS = {
  fewMessages({ trace, baseline, until }) {
    const example = finalBlocks(trace, { until }).at(2)
    if (example === undefined) return unsolved(verdictText.nothingFinal)
    const { proposals, messages } = costPerBlock(trace, until)
    if (messages > MAX_MESSAGES)
      return unsolved(text.tooManyMessages(rulesOf(trace), messages, proposals), example.proposedAt)
    return solved(
      text.fewerMessages(messages, costPerBlock(baseline, until).messages),
      text.fewerMessagesWhy(rulesOf(trace), trace.nodes),
      example.finalAt
    )
  },

  noWaiting({ trace, script, until }) {
    const blocks = finalBlocks(trace, { until }).filter(({ height }) => height >= CRASH_NOTICED_HEIGHT)
    const first = blocks[0]
    const last = blocks.at(-1)
    if (first === undefined || last === undefined) return unsolved(verdictText.notFinal(CRASH_NOTICED_HEIGHT))
    const crashed = nameOf(trace, script.acts.flatMap(act => (act.do === 'off' ? act.node : []))[0]!)
    const isRanked = familyText(trace.room.rules).places
    // Spacetime proposes ahead of its slot, so even its first-ranked block can take this long.
    const late = blocks.find(({ waitMs, rank }) => waitMs >= LATE_MS && (rank > 0 || !isRanked))
    if (late === undefined)
      return solved(text.steady(first.height, last.height), text.steadyWhy(rulesOf(trace), crashed), first.finalAt)
    const { height, waitMs, finalAt } = late
    const reason = isRanked
      ? text.timedOut(rulesOf(trace), height, waitMs, crashed)
      : text.votesScattered(rulesOf(trace), height, waitMs)
    return unsolved(reason, finalAt - Math.round(waitMs / 2))
  },

  slowWins({ trace, script, until }) {
    const slow = script.acts.find(act => act.do === 'slow')!.node
    const name = nameOf(trace, slow)
    const blocks = finalBlocks(trace, { until })
    const won = blocks.find(({ proposer }) => proposer === slow)
    if (won === undefined) return unsolved(text.slowNever(name, blocks.length))
    const { nodes } = trace
    const checked = CHECKED_ROTATIONS * nodes
    if (blocks.length < checked) return unsolved(verdictText.notFinal(checked))
    for (let start = 0; start < checked; start += nodes) {
      const rotation = blocks.slice(start, start + nodes)
      const skipped = [slow, ...firstNodes(nodes)].find(node => rotation.every(({ proposer }) => proposer !== node))
      if (skipped !== undefined)
        return unsolved(
          text.leftToLuck(rulesOf(trace), nameOf(trace, skipped), start + 1, start + nodes),
          rotation.at(-1)!.finalAt
        )
    }
    return solved(text.slowWon(name, CHECKED_ROTATIONS, checked), text.slowWonWhy(rulesOf(trace), name), won.finalAt)
  },

  biggerRoom({ trace, script, until }) {
    const { nodes, room } = trace
    const faulty = byzantineNodes(script).length
    const silentFrom = Math.max(...script.acts.map(act => ('at' in act ? act.at : 0)))
    const block = finalBlocks(trace, { until }).find(({ proposedAt }) => proposedAt > silentFrom)
    if (block === undefined) return unsolved(text.tooSmall(nodes, nodes - faulty, room.quorum))
    if (nodes > 3 * faulty + 1) return unsolved(text.tooLarge(nodes))
    // The diagram leaves a block as soon as the next one is proposed, so show one that is final before that.
    const shown = finalBlocks(trace, { since: block.finalAt - 1 }).find(({ waitMs }) => waitMs < LATE_MS) ?? block
    return solved(text.largeEnough(nodes, faulty), text.largeEnoughWhy(nodes, room.quorum, faulty), shown.finalAt)
  },

  twoFinals({ trace, script }) {
    const { quorum } = trace.room
    const byzantine = byzantineNodes(script)
    const equivocators = byzantineNodes(script, 'two')
    const fork = trace.broken?.isFork === true ? firstFork(trace, byzantine) : null
    const overlap = 2 * quorum - trace.nodes
    if (fork !== null) {
      const one = nameOf(trace, fork.first.node)
      const other = nameOf(trace, fork.second.node)
      return solved(text.forked(one, other, fork.height), text.forkedWhy(quorum, trace.nodes, overlap), fork.second.at)
    }
    const honest = firstNodes(trace.nodes).filter(node => !byzantine.includes(node))
    if (honest.length < 2) return unsolved(text.tooFewHonest)
    if (equivocators.length < overlap) return unsolved(text.honestOverlap(quorum, overlap, equivocators.length))
    const isSeparated = script.acts.some(
      act => act.do === 'split' && new Set(honest.map(node => act.left.includes(node))).size > 1
    )
    return unsolved(isSeparated ? text.noForkYet : text.honestConnected)
  }
} satisfies Record<string, LevelCheck>

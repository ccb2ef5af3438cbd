/** Checks whether a run solves a level, and explains the verdict with numbers from that run. */
import type { LabAction, LabScript } from '../../../../bridge/lab'
import { familyName } from '../../../ui/familyText'
import { levelText } from '../../../i18n/levels'
import { dueAt, outcomeOf } from '../runDifference'
import { statsOf } from '../runStats'
import { VOTE } from '../moment'
import type { ComparedRun } from '../sideBySide'
import type { Trace } from '../trace'

/** The input to a level check. */
export interface Attempt {
  trace: Trace
  script: LabScript
  /** The trace of the level's unmodified run. */
  baseline: Trace
  at: number
  /** The selected node, or null. */
  node: number | null
  /**
   * The same script run under the rules of every consensus family. Null for levels that do not
   * compare rules.
   */
  families: readonly ComparedRun[] | null
}

export interface Verdict {
  isSolved: boolean
  text: string
}
export type LevelCheck = (attempt: Attempt) => Verdict

const { verdict: verdictText } = levelText
const unsolved = (text: string): Verdict => ({ isSolved: false, text })
const solved = (text: string): Verdict => ({ isSolved: true, text })

/**
 * How far the user's selected time may be from a level's target time and still count as correct.
 * The tolerance allows for the slider's keyboard step.
 */
const TIME_TOLERANCE_MS = 5
/** The smallest increase in a block's time to finality that a level counts as a delay. */
const NOTICEABLE_DELAY_MS = 100
/** A block that is final within this time has not waited for a timeout or a missing vote. */
const ON_TIME_MS = 500
/** The chain counts as stalled after two block intervals without a final block. */
const STALL_MS = 4000

const name = ({ trace }: Attempt, node: number): string => trace.room.names[node]!

/**
 * Returns the time in ms from when a block was due until the first node finalised it, or null if no
 * node has.
 */
function timeToFinality(trace: Trace, height: number): number | null {
  const timeline = trace.heights.get(height)
  const { finalAt } = outcomeOf(trace, timeline)
  return finalAt === null ? null : finalAt - dueAt(trace, timeline!)
}

/** Returns the time at which each final height was first finalised, in order of height. */
const finalisationTimes = (trace: Trace): number[] =>
  trace.timelines.flatMap(timeline =>
    timeline.final.size === 0 ? [] : [Math.min(...[...timeline.final.values()].map(({ at }) => at))]
  )

/**
 * Returns the longest gap without a new final block, between the first final block and the end of
 * the trace.
 */
function longestPause(trace: Trace): number {
  const times = [...finalisationTimes(trace).sort((a, b) => a - b), trace.until]
  return times.reduce((longest, time, i) => (i === 0 ? longest : Math.max(longest, time - times[i - 1]!)), 0)
}

const isOutage = (act: LabAction): boolean => act.do === 'off' || act.do === 'forget'

/**
 * Checks a level's goal by comparing block 3's time to finality in the user's run and in the
 * unmodified run. The check fails unless the user has dropped a message.
 */
function checkThirdBlock(attempt: Attempt, meetsGoal: (now: number, before: number) => boolean): Verdict {
  if (!attempt.script.acts.some(act => act.do === 'lose')) return unsolved(verdictText.loseOne)
  const [now, before] = [timeToFinality(attempt.trace, 3), timeToFinality(attempt.baseline, 3)!]
  if (now === null) return unsolved(verdictText.notFinal(3))
  return { isSolved: meetsGoal(now, before), text: verdictText.finalAfter(3, now, before) }
}

function checkBestFamily(
  attempt: Attempt,
  value: (trace: Trace) => number | null,
  format: (name: string, own: number, best: string, bestValue: number) => string
): Verdict {
  const rows = (attempt.families ?? []).flatMap(({ script, trace }) => {
    const metric = trace === null ? null : value(trace)
    return metric === null ? [] : [{ family: script.family, metric }]
  })
  const own = rows.find(({ family }) => family === attempt.script.family)
  if (attempt.families === null || attempt.families.some(({ trace }) => trace === null))
    return unsolved(verdictText.comparing)
  if (own === undefined) return unsolved(verdictText.nothingFinal)
  const best = rows.toSorted((a, b) => a.metric - b.metric)[0]!
  return {
    isSolved: own.metric <= best.metric,
    text: format(familyName(own.family), own.metric, familyName(best.family), best.metric)
  }
}

export const LEVEL_CHECKS = {
  fourthVote(attempt) {
    const { trace, at } = attempt
    const quorums = trace.timelines.flatMap(({ notarised }) => {
      const [node, reached] = [...notarised].sort(([, a], [, b]) => a.at - b.at)[0] ?? []
      return node === undefined ? [] : [{ node, time: reached!.at }]
    })
    const near = quorums.sort((a, b) => Math.abs(a.time - at) - Math.abs(b.time - at))[0]
    if (near === undefined) return unsolved(verdictText.noHeight)
    const off = at - near.time
    const isThere = Math.abs(off) <= TIME_TOLERANCE_MS
    return { isSolved: isThere, text: verdictText.fourthVote(name(attempt, near.node), near.time, isThere ? 0 : off) }
  },
  lastToKnow(attempt) {
    const { trace, node } = attempt
    const known = [...(trace.heights.get(3)?.final ?? [])].sort(([, a], [, b]) => a.at - b.at)
    const rank = known.findIndex(([other]) => other === node)
    if (node === null || rank < 0) return unsolved(verdictText.choose)
    const { at } = known[rank]![1]
    return rank === known.length - 1
      ? solved(verdictText.last(name(attempt, node), at))
      : unsolved(verdictText.notLast(name(attempt, node), at, known.length - 1 - rank))
  },
  costlyLoss: attempt => checkThirdBlock(attempt, (now, before) => now > before + NOTICEABLE_DELAY_MS),
  freeLoss: attempt => checkThirdBlock(attempt, (now, before) => now === before),
  inTime(attempt) {
    const timeline = attempt.trace.heights.get(4)
    const reached = timeline?.final.get(3)
    if (reached === undefined) return unsolved(verdictText.outStill(name(attempt, 3)))
    const after = reached.at - timeline!.proposedAt
    return after < ON_TIME_MS
      ? solved(verdictText.inTime(name(attempt, 3), 4, after))
      : unsolved(verdictText.tooLate(name(attempt, 3), 4, after))
  },
  oneMove(attempt) {
    const pause = longestPause(attempt.trace)
    return { isSolved: pause >= STALL_MS, text: verdictText.pause(pause) }
  },
  fewestOut(attempt) {
    if (!attempt.script.acts.every(isOutage)) return unsolved(verdictText.onlyOut)
    const pause = longestPause(attempt.trace)
    return { isSolved: pause >= STALL_MS, text: verdictText.pause(pause) }
  },
  oneHalf(attempt) {
    const { trace, script } = attempt
    const partition = script.acts.find(act => act.do === 'split')
    if (partition?.do !== 'split') return unsolved(verdictText.bothOrNone)
    const side = (node: number): boolean => partition.left.includes(node)
    const end = Math.min(partition.until ?? Infinity, trace.until)
    for (const { final } of trace.timelines) {
      const finalisers = [...final].filter(([, { at }]) => at > partition.at && at < end).map(([node]) => node)
      if (finalisers.length > 1 && finalisers.every(node => side(node) === side(finalisers[0]!)))
        return solved(verdictText.oneSide(finalisers.map(node => name(attempt, node))))
    }
    return unsolved(verdictText.bothOrNone)
  },
  stolenTurn(attempt) {
    const { trace, script } = attempt
    if (script.acts.some(isOutage)) return unsolved(verdictText.noCrashes)
    const timeline = trace.heights.get(4)
    const [won] = timeline?.final.values() ?? []
    if (won === undefined) return unsolved(verdictText.notFinal(4))
    const block = trace.blocks[won.block]!
    const first = timeline!.blocks.map(each => trace.blocks[each]!).find(({ rank }) => rank === 0) ?? block
    return block.rank > 0
      ? solved(verdictText.turnStolen(name(attempt, block.maker), name(attempt, first.maker)))
      : unsolved(verdictText.firstRankedWon(name(attempt, block.maker)))
  },
  twoTruths(attempt) {
    const { blocks, messages: m, length, timelines } = attempt.trace
    const honest = new Set<number>()
    for (let i = 0; i < length; i++)
      if (m.kind[i] === VOTE && m.from[i] !== blocks[m.block[i]!]!.maker) honest.add(m.block[i]!)
    for (const { height, blocks: made } of timelines) {
      const proposers = made.filter(block => honest.has(block)).map(block => blocks[block]!.maker)
      const twice = proposers.find((proposer, i) => proposers.indexOf(proposer) !== i)
      if (twice !== undefined) return solved(verdictText.twoTruths(name(attempt, twice), height))
    }
    return unsolved(verdictText.oneTruth)
  },
  repair(attempt) {
    const { trace } = attempt
    const heights = trace.room.names.map((_, node) =>
      Math.max(0, ...trace.timelines.filter(({ final }) => final.has(node)).map(({ height }) => height))
    )
    const [highest, lowest] = [Math.max(...heights), Math.min(...heights)]
    // Allow the nodes' heights to differ by one, because the latest block may still be in flight to
    // some nodes.
    return lowest >= 3 && highest - lowest <= 1
      ? solved(verdictText.agree(lowest))
      : unsolved(verdictText.apart(highest, lowest))
  },
  sentTwice(attempt) {
    const wait = timeToFinality(attempt.trace, 3)
    if (wait === null) return unsolved(verdictText.notFinal(3))
    return wait < ON_TIME_MS ? solved(verdictText.inHalf(wait)) : unsolved(verdictText.stillLost(wait))
  },
  liar(attempt) {
    const { trace, node } = attempt
    if (node === null) return unsolved(verdictText.choose)
    const when = trace.convicted.get(node)
    return when === undefined
      ? unsolved(verdictText.honest(name(attempt, node)))
      : solved(verdictText.caught(name(attempt, node), when))
  },
  slowLink(attempt) {
    const { trace } = attempt
    const [last] = trace.timelines.filter(({ final }) => final.size > 0).slice(-1)
    const wait = last === undefined ? null : timeToFinality(trace, last.height)
    if (wait === null) return unsolved(verdictText.nothingFinal)
    return { isSolved: wait < ON_TIME_MS, text: verdictText.pace(wait) }
  },
  fewBack(attempt) {
    const { trace, script, at } = attempt
    const running = trace.room.names.filter(
      (_, node) =>
        !script.acts.some(
          act => isOutage(act) && 'node' in act && act.node === node && 'until' in act && act.until === null
        )
    ).length
    return finalisationTimes(trace).some(time => time > at)
      ? solved(verdictText.goesOn(running, trace.room.quorum))
      : unsolved(verdictText.nothingFinal)
  },
  fewMessages: attempt =>
    checkBestFamily(
      attempt,
      trace => {
        const stats = statsOf(trace)
        return stats === null ? null : Math.round(stats.messages)
      },
      verdictText.messages
    ),
  noWaiting: attempt => checkBestFamily(attempt, trace => statsOf(trace)?.finalityMs ?? null, verdictText.waits),
  slowWins(attempt) {
    const { trace } = attempt
    const proposers = trace.timelines.flatMap(({ final }) =>
      [...final.values()].slice(0, 1).map(({ block }) => trace.blocks[block]!.maker)
    )
    const made = proposers.filter(proposer => proposer === 2).length
    return made > 0
      ? solved(verdictText.slowWon(name(attempt, 2), made, proposers.length))
      : unsolved(verdictText.slowNever(name(attempt, 2), proposers.length))
  },
  biggerRoom(attempt) {
    const { trace, script } = attempt
    const { quorum, names } = trace.room
    const honest = names.length - script.acts.filter(act => act.do === 'lie').length
    const makesProgress = finalisationTimes(trace).some(time => time > STALL_MS)
    if (!makesProgress || honest < quorum) return unsolved(verdictText.tooSmall(names.length, honest, quorum))
    // Require the smallest network in which more than two thirds of the nodes are honest.
    return names.length === 3 * (names.length - honest) + 1
      ? solved(verdictText.largeEnough(names.length, quorum))
      : unsolved(verdictText.larger(names.length))
  },
  twoFinals({ trace }) {
    return trace.broken?.isFork === true
      ? solved(verdictText.safetyViolated(trace.broken.at))
      : unsolved(verdictText.safetyHolds)
  }
} satisfies Record<string, LevelCheck>

/** Checks whether a run solves a level, and explains the verdict with numbers from that run. */
import type { Act, LabScript } from '../../../bridge/lab'
import { familyName } from '../../logic/families'
import { levelText } from '../../i18n/levels'
import { dueAt, outcomeOf } from '../compare'
import { figuresOf } from '../figures'
import { VOTE } from '../moment'
import type { Beside } from '../sideBySide'
import type { Trace } from '../trace'

/** The input to a level check. */
export interface Played {
  trace: Trace
  script: LabScript
  /** The trace of the level's unmodified run. */
  base: Trace
  at: number
  /** The selected node, or null. */
  node: number | null
  /** The same script run under every family's rules. Null for levels that do not compare rules. */
  families: readonly Beside[] | null
}

export interface Verdict {
  isSolved: boolean
  text: string
}
export type Judge = (played: Played) => Verdict

const { verdict: say } = levelText
const no = (text: string): Verdict => ({ isSolved: false, text })
const yes = (text: string): Verdict => ({ isSolved: true, text })

/**
 * A time within this distance of the target counts as a match, which allows for the slider's
 * keyboard step.
 */
const SAME_MOMENT = 5
/** The smallest delay that counts as noticeable. */
const DELAYED = 100
/** A block that is final within this time has not waited for a timeout or a missing vote. */
const IN_TIME = 500
/** The chain counts as stalled after two block intervals without a final block. */
const STOPPED_MS = 4000

const name = ({ trace }: Played, node: number): string => trace.room.names[node]!

/**
 * Returns the time in ms from when a block was due until the first node finalised it, or null if no
 * node has.
 */
function waitFor(trace: Trace, height: number): number | null {
  const story = trace.heights.get(height)
  const { finalAt } = outcomeOf(trace, story)
  return finalAt === null ? null : finalAt - dueAt(trace, story!)
}

/** Returns the time at which each final height was first finalised, in order of height. */
const finals = (trace: Trace): number[] =>
  trace.stories.flatMap(story => (story.final.size === 0 ? [] : [Math.min(...[...story.final.values()].map(({ at }) => at))]))

/**
 * Returns the longest gap without a new final block, between the first final block and the end of
 * the trace.
 */
function longestPause(trace: Trace): number {
  const times = [...finals(trace).sort((a, b) => a - b), trace.until]
  return times.reduce((longest, time, i) => (i === 0 ? longest : Math.max(longest, time - times[i - 1]!)), 0)
}

const isOut = (act: Act): boolean => act.do === 'off' || act.do === 'forget'

/**
 * Compares block 3's time to finality with the unmodified run. The user must have dropped a
 * message.
 */
function third(played: Played, judge: (now: number, before: number) => boolean): Verdict {
  if (!played.script.acts.some(act => act.do === 'lose')) return no(say.loseOne)
  const [now, before] = [waitFor(played.trace, 3), waitFor(played.base, 3)!]
  if (now === null) return no(say.notFinal(3))
  return { isSolved: judge(now, before), text: say.finalAfter(3, now, before) }
}

function byFamily(played: Played, value: (trace: Trace) => number | null, tell: (name: string, own: number, best: string, least: number) => string): Verdict {
  const rows = (played.families ?? []).flatMap(({ script, trace }) => {
    const metric = trace === null ? null : value(trace)
    return metric === null ? [] : [{ family: script.family, metric }]
  })
  const own = rows.find(({ family }) => family === played.script.family)
  if (played.families === null || played.families.some(({ trace }) => trace === null)) return no(say.comparing)
  if (own === undefined) return no(say.nothingFinal)
  const best = rows.toSorted((a, b) => a.metric - b.metric)[0]!
  return { isSolved: own.metric <= best.metric, text: tell(familyName(own.family), own.metric, familyName(best.family), best.metric) }
}

export const JUDGES = {
  fourthVote(played) {
    const { trace, at } = played
    const marks = trace.stories.flatMap(({ proved }) => {
      const [node, reached] = [...proved].sort(([, a], [, b]) => a.at - b.at)[0] ?? []
      return node === undefined ? [] : [{ node, time: reached!.at }]
    })
    const near = marks.sort((a, b) => Math.abs(a.time - at) - Math.abs(b.time - at))[0]
    if (near === undefined) return no(say.noHeight)
    const off = at - near.time
    const isThere = Math.abs(off) <= SAME_MOMENT
    return { isSolved: isThere, text: say.fourthVote(name(played, near.node), near.time, isThere ? 0 : off) }
  },
  lastToKnow(played) {
    const { trace, node } = played
    const known = [...(trace.heights.get(3)?.final ?? [])].sort(([, a], [, b]) => a.at - b.at)
    const place = known.findIndex(([other]) => other === node)
    if (node === null || place < 0) return no(say.choose)
    const { at } = known[place]![1]
    return place === known.length - 1 ? yes(say.last(name(played, node), at)) : no(say.notLast(name(played, node), at, known.length - 1 - place))
  },
  costlyLoss: played => third(played, (now, before) => now > before + DELAYED),
  freeLoss: played => third(played, (now, before) => now === before),
  inTime(played) {
    const story = played.trace.heights.get(4)
    const reached = story?.final.get(3)
    if (reached === undefined) return no(say.outStill(name(played, 3)))
    const after = reached.at - story!.struckAt
    return after < IN_TIME ? yes(say.inTime(name(played, 3), 4, after)) : no(say.tooLate(name(played, 3), 4, after))
  },
  oneMove(played) {
    const pause = longestPause(played.trace)
    return { isSolved: pause >= STOPPED_MS, text: say.pause(pause) }
  },
  fewestOut(played) {
    if (!played.script.acts.every(isOut)) return no(say.onlyOut)
    const pause = longestPause(played.trace)
    return { isSolved: pause >= STOPPED_MS, text: say.pause(pause) }
  },
  oneHalf(played) {
    const { trace, script } = played
    const tear = script.acts.find(act => act.do === 'split')
    if (tear?.do !== 'split') return no(say.bothOrNone)
    const side = (node: number): boolean => tear.left.includes(node)
    const end = Math.min(tear.until ?? Infinity, trace.until)
    for (const { final } of trace.stories) {
      const knowing = [...final].filter(([, { at }]) => at > tear.at && at < end).map(([node]) => node)
      if (knowing.length > 1 && knowing.every(node => side(node) === side(knowing[0]!))) return yes(say.oneSide(knowing.map(node => name(played, node))))
    }
    return no(say.bothOrNone)
  },
  stolenTurn(played) {
    const { trace, script } = played
    if (script.acts.some(isOut)) return no(say.nobodyOut)
    const story = trace.heights.get(4)
    const [won] = story?.final.values() ?? []
    if (won === undefined) return no(say.notFinal(4))
    const block = trace.blocks[won.block]!
    const first = story!.blocks.map(each => trace.blocks[each]!).find(({ rank }) => rank === 0) ?? block
    return block.rank > 0 ? yes(say.turnStolen(name(played, block.maker), name(played, first.maker))) : no(say.turnKept(name(played, block.maker)))
  },
  twoTruths(played) {
    const { blocks, messages: m, length, stories } = played.trace
    const honest = new Set<number>()
    for (let i = 0; i < length; i++) if (m.kind[i] === VOTE && m.from[i] !== blocks[m.block[i]!]!.maker) honest.add(m.block[i]!)
    for (const { height, blocks: made } of stories) {
      const makers = made.filter(block => honest.has(block)).map(block => blocks[block]!.maker)
      const twice = makers.find((maker, i) => makers.indexOf(maker) !== i)
      if (twice !== undefined) return yes(say.twoTruths(name(played, twice), height))
    }
    return no(say.oneTruth)
  },
  repair(played) {
    const { trace } = played
    const heights = trace.room.names.map((_, node) => Math.max(0, ...trace.stories.filter(({ final }) => final.has(node)).map(({ height }) => height)))
    const [most, least] = [Math.max(...heights), Math.min(...heights)]
    // Allow a difference of one, because the latest block may still be in flight to some nodes.
    return least >= 3 && most - least <= 1 ? yes(say.agree(least)) : no(say.apart(most, least))
  },
  sentTwice(played) {
    const wait = waitFor(played.trace, 3)
    if (wait === null) return no(say.notFinal(3))
    return wait < IN_TIME ? yes(say.inHalf(wait)) : no(say.stillLost(wait))
  },
  liar(played) {
    const { trace, node } = played
    if (node === null) return no(say.choose)
    const when = trace.convicted.get(node)
    return when === undefined ? no(say.honest(name(played, node))) : yes(say.caught(name(played, node), when))
  },
  slowLink(played) {
    const { trace } = played
    const [last] = trace.stories.filter(({ final }) => final.size > 0).slice(-1)
    const wait = last === undefined ? null : waitFor(trace, last.height)
    if (wait === null) return no(say.nothingFinal)
    return { isSolved: wait < IN_TIME, text: say.pace(wait) }
  },
  fewBack(played) {
    const { trace, script, at } = played
    const here = trace.room.names.filter(
      (_, node) => !script.acts.some(act => isOut(act) && 'node' in act && act.node === node && 'until' in act && act.until === null)
    ).length
    return finals(trace).some(time => time > at) ? yes(say.goesOn(here, trace.room.quorum)) : no(say.nothingFinal)
  },
  fewMessages: played =>
    byFamily(
      played,
      trace => {
        const figures = figuresOf(trace)
        return figures === null ? null : Math.round(figures.messages)
      },
      say.messages
    ),
  noWaiting: played => byFamily(played, trace => figuresOf(trace)?.wait ?? null, say.waits),
  slowWins(played) {
    const { trace } = played
    const makers = trace.stories.flatMap(({ final }) => [...final.values()].slice(0, 1).map(({ block }) => trace.blocks[block]!.maker))
    const made = makers.filter(maker => maker === 2).length
    return made > 0 ? yes(say.slowWon(name(played, 2), made, makers.length)) : no(say.slowNever(name(played, 2), makers.length))
  },
  biggerRoom(played) {
    const { trace, script } = played
    const { quorum, names } = trace.room
    const honest = names.length - script.acts.filter(act => act.do === 'lie').length
    const isOn = finals(trace).some(time => time > STOPPED_MS)
    if (!isOn || honest < quorum) return no(say.tooSmall(names.length, honest, quorum))
    // Require the smallest network in which more than two thirds of the nodes are honest.
    return names.length === 3 * (names.length - honest) + 1 ? yes(say.largeEnough(names.length, quorum)) : no(say.larger(names.length))
  },
  twoFinals({ trace }) {
    return trace.broken?.isFork === true ? yes(say.promiseBroken(trace.broken.at)) : no(say.promiseKept)
  }
} satisfies Record<string, Judge>

/** Measures what a change did to a run, and describes it. */
import { LAB_MESSAGE_KINDS } from '#shared/lab/lab'
import type { LabAction } from '#shared/lab/lab'
import { whatIfText as text } from '#app/i18n/lab/whatIf'
import { outageAt } from '../moment.ts'
import { compareHeight, compareHeights, differenceOf, outcomeOf } from '../runDifference.ts'
import type { HeightComparison } from '../runDifference.ts'
import { forkOf, haltOf } from '../runStats.ts'
import { divergenceOf, SIDES } from './divergence.ts'
import type { Divergence, FirstDifference, Run, Runs, Side } from './divergence.ts'

type Result = keyof typeof text.results

export interface Effect extends Divergence {
  runs: Runs
  result: Result
  /** Every height that is final in at least one of the runs. */
  heights: HeightComparison[]
  /** The height that the headline is about or, if it names none, the first that could have changed. */
  focus: HeightComparison
  headline: string
  note: string
}

/** Returns a violation or halt that only one run has, or that the runs have at different heights. */
function majorResult({ before, now }: Runs, until: number): { result: Result; height: number } | null {
  const [forked, forks] = [before, now].map(({ trace }) =>
    trace.broken !== null && trace.broken.at <= until ? forkOf(trace) : null
  )
  if (forks && !forked) return { result: 'forks', height: forks.height }
  if (forked && !forks) return { result: 'preventsFork', height: forked.height }
  const halted = haltOf(before.trace, until)
  const halts = haltOf(now.trace, until)
  if (halts && halts.height < (halted?.height ?? Infinity) && isFinalBy(before, halts.height, until))
    return { result: halted ? 'haltsSooner' : 'halts', height: halts.height }
  if (halted && isFinalBy(now, halted.height, until))
    return { result: halts ? 'haltsLater' : 'resumes', height: halted.height }
  return null
}

const isFinalBy = ({ trace }: Run, height: number, until: number): boolean =>
  (outcomeOf(trace, trace.heights.get(height)).finalAt ?? Infinity) <= until

function minorResult(runs: Runs): { result: Result; height: number } | null {
  const found = differenceOf(runs.before.trace, runs.now.trace)
  if (found === null) return null
  const { height, before, now } = found
  if (now.finalAt === null) return { result: 'leavesOpen', height }
  if (before.finalAt === null) return { result: 'finalises', height }
  if (now.finalAt === before.finalAt) return { result: 'otherProposer', height }
  return { result: now.finalAt > before.finalAt ? 'delays' : 'hastens', height }
}

/** Names the change, as the subject of a sentence. */
function describeChange({ before, now }: Runs): string {
  const only = (acts: readonly LabAction[], others: readonly LabAction[]) =>
    acts.filter(act => !others.some(other => JSON.stringify(other) === JSON.stringify(act)))
  const added = only(now.script.acts, before.script.acts)
  const removed = only(before.script.acts, now.script.acts)
  const name = (node: number) => now.trace.room.names[node]!
  const [fault] = added
  const [old] = removed
  if (added.length > 1 || removed.length > 1) return text.change
  if (fault !== undefined && old === undefined) return text.added(fault, name)
  if (old !== undefined && fault === undefined) return text.removed(old, name)
  const isEnded = fault !== undefined && JSON.stringify({ ...fault, until: null }) === JSON.stringify(old)
  return isEnded ? text.ended(fault, name) : text.change
}

function describeFirst(runs: Runs, first: FirstDifference): string {
  const { names } = runs.now.trace.room
  if (!('index' in first)) return text.nodeDifference[first.what](names[first.node]!)
  const { kind, from, to } = runs[first.side].trace.messages
  const { index, what, ms } = first
  return text.messageDifference(what, LAB_MESSAGE_KINDS[kind[index]!]!, names[from[index]!]!, names[to[index]!]!, ms)
}

/** Returns one sentence that explains or qualifies the result, or an empty string. */
function explain({ runs, result, focus, first, until }: Omit<Effect, 'headline' | 'note'>): string {
  const { script, trace } = runs.now
  const { names, quorum } = trace.room
  if (result === 'forks') return text.forkNote
  if (result === 'halts' || result === 'haltsSooner') return text.haltNote(haltOf(trace, until)!.since, until)
  const convicted = [...trace.convicted].find(([node, at]) => at <= until && !runs.before.trace.convicted.has(node))
  if (convicted !== undefined) return text.evidenceNote(names[convicted[0]]!)
  const was = focus.before.proposer
  const is = focus.now.proposer
  if (was !== null && is !== null && was !== is) return text.proposerNote(focus.height, names[was]!, names[is]!)
  if (result === 'noDelay') return text.noDelayNote(until)
  if (result === 'nothing') return first === null ? text.identicalNote(until) : text.nothingNote(until)
  const running = names.filter((_, node) => outageAt(script, node, first!.at) === null).length
  return result === 'delays' && running === quorum && running < names.length ? text.everyVoteNote(quorum) : ''
}

/** @param changedAt when the user made the change, which selects a height if the runs do not differ */
export function effectOf(runs: Runs, changedAt: number): Effect {
  const divergence = divergenceOf(runs)
  const { until, first, hasSameProgress } = divergence
  const heights = compareHeights(runs.before.trace, runs.now.trace)
  const unsettled = heights.find(({ height }) =>
    SIDES.some(side =>
      [...(runs[side].trace.heights.get(height)?.final.values() ?? [])].some(({ at }) => at >= (first?.at ?? changedAt))
    )
  )
  const { result, height } = majorResult(runs, until) ??
    minorResult(runs) ?? {
      result: hasSameProgress ? 'nothing' : 'noDelay',
      height: unsettled?.height ?? heights.length + 1
    }
  const focus = compareHeight(runs.before.trace, runs.now.trace, height)
  const measured = { ...divergence, runs, result, heights, focus }
  const ms = Math.abs((focus.now.finalAt ?? 0) - (focus.before.finalAt ?? 0))
  return {
    ...measured,
    headline: `${describeChange(runs)} ${text.results[result](height, ms)}.`,
    note: [first === null ? '' : describeFirst(runs, first), explain(measured)].join(' ').trim()
  }
}

/** Says what happens in one of the runs to the block that the headline is about. */
export function describeFocus({ runs, focus }: Effect, side: Side): string {
  const { trace } = runs[side]
  const { finalAt, proposer, messages } = focus[side]
  if (forkOf(trace)?.height === focus.height) return text.focus.forked(focus.height)
  if (finalAt === null) return text.focus.open(focus.height)
  return text.focus.final(trace.room.names[proposer!]!, focus.height, finalAt, messages)
}

/** Returns the time at which the runs look most different: that block is final in only one of them. */
export function clearestTime({ runs, focus: { before, now }, first }: Effect): number {
  const earlier = Math.min(before.finalAt ?? Infinity, now.finalAt ?? Infinity)
  if (earlier === Infinity) return first?.at ?? 0
  const later = Math.max(before.finalAt ?? Infinity, now.finalAt ?? Infinity)
  return Math.round(earlier + Math.min(later - earlier, runs.now.trace.room.intervalMs / 2) / 2)
}

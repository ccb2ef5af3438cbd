/**
 * Describes a moment of a rule's trial. The lab's usual narration explains the sound protocol, so
 * it would be false here. These sentences report only what the trace shows.
 */
import { flawText } from '#app/i18n/lab/flawedRules'
import type { Moment } from '../moment.ts'
import type { Narration } from '../narration.ts'
import type { HeightTimeline, Trace } from '../trace.ts'
import type { Failure } from './flaws.ts'

const { moments: text } = flawText

/**
 * Returns the height to show: the failure's height at that moment, and otherwise the height being
 * decided. Some flawed rules finalise blocks without notarising them.
 */
export function shownTimeline(trace: Trace, time: number, failure: Failure | null): HeightTimeline | null {
  const proposed = trace.timelines.filter(({ height, proposedAt }) => height > 0 && proposedAt <= time)
  const isDecided = ({ notarised, final }: HeightTimeline) =>
    [...notarised.values(), ...final.values()].some(({ at }) => at <= time)
  const failed = failure?.at === time ? proposed.find(({ height }) => height === failure.height) : undefined
  const decided = proposed.findLastIndex(isDecided)
  return failed ?? proposed[decided + 1] ?? proposed[decided] ?? null
}

function describeMoment({ room: { names }, blocks }: Trace, { at, timeline, nodeStates }: Moment): string {
  if (timeline === null) return text.noProposal
  const { height } = timeline
  const finals = [...timeline.final.values()].filter(each => each.at <= at)
  const different = new Set(finals.map(({ block }) => block)).size
  if (different > 1) return text.forked(height, different)
  if (different === 1)
    return text.final(names[blocks[finals[0]!.block]!.proposer]!, height, finals.length, names.length)
  const notarised = nodeStates.filter(({ isNotarised }) => isNotarised).length
  if (notarised > 0) return text.notarised(height, notarised, names.length)
  return text.proposed(timeline.blocks.filter(block => blocks[block]!.madeAt <= at).length, height)
}

/** @param failure the failure of this run, or null if it has none */
export function narrateTrial(trace: Trace, moment: Moment, failure: Failure | null): Narration {
  const now = describeMoment(trace, moment)
  if (failure === null) return { headline: now, note: text.noFailure, quip: null }
  if (moment.at < failure.at) return { headline: now, note: text.failsAt(failure.at), quip: null }
  return moment.at === failure.at
    ? { headline: failure.headline, note: failure.note, quip: null }
    : { headline: now, note: text.failedAt(failure.at, failure.headline), quip: null }
}

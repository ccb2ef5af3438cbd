/** The stories that answer the second questions about partitions, quorum size and accountability. */
import { pictureText } from '#app/i18n/course/pictures/safety'
import { safetyScenes } from '#app/i18n/course/scenes/safety'
import { MOTH } from '#app/lab/scriptedFaults'
import { momentHref } from '../experiments.ts'
import type { NamedRun } from '../experiments.ts'
import { panels } from './comparison.ts'
import { reconnectedInRing, ruleBelowRing } from './drawings/sides.ts'
import { evidenceOf, silence, smallSilence } from './drawings/signatures.ts'
import { FAULTY_HEIGHT, Round, withMarks } from './round.ts'
import { drawnStep } from './story.ts'
import type { Story } from './story.ts'

/** A time at which all votes for block 3 that can arrive have arrived. */
const VOTES_ARRIVED_MS = 6400
/** A time at which every timeout for block 3 has passed. */
const TIMED_OUT_MS = 14_000

/** Tells how a side with exactly two thirds of the nodes waits until the partition ends. */
export function twoThirdsStory(run: NamedRun, left: readonly number[]): Story {
  const text = safetyScenes.partition
  const round = new Round(run, FAULTY_HEIGHT)
  const right = round.nodes.filter(node => !left.includes(node))
  const steps = [
    round.step(text.opening(left.length, right.length, round.quorum), { at: round.timeline.proposedAt, show: 'vote' }),
    round.step(text.twoThirds(right.length), {
      from: round.timeline.proposedAt,
      at: VOTES_ARRIVED_MS,
      show: 'vote'
    }),
    withMarks(round.finalStep(text.resumed(round.finalisers().length)), reconnectedInRing)
  ]
  const rule = ruleBelowRing(pictureText.sides.twoThirds(round.quorum, round.nodes.length))
  return { steps: steps.map(step => withMarks(step, rule)), href: momentHref(run, VOTES_ARRIVED_MS) }
}

/** Tells how the nodes that still run wait for the votes of those that have crashed. */
export function crashedStory(run: NamedRun, crashed: readonly number[]): Story {
  const text = safetyScenes['quorum-size']
  const round = new Round(run, FAULTY_HEIGHT, { hasClock: true })
  const { quorum, nodes, timeline } = round
  const end = run.trace.until
  const steps = [
    round.step(text.crashed(round.name(crashed), quorum), { at: timeline.proposedAt, show: 'vote' }),
    round.voteStep(text.oneShort(nodes.length - crashed.length), round.bestBlock),
    round.finalStep(text.stillWaiting(end), end)
  ]
  const rule = ruleBelowRing(pictureText.sides.ofAll(quorum, nodes.length))
  return { steps: steps.map(step => withMarks(step, rule)), href: momentHref(run, TIMED_OUT_MS) }
}

/** Tells how Quartz's silence leaves no evidence. */
export function silenceStory(run: NamedRun): Story {
  const text = safetyScenes.accountability
  const { causes } = pictureText.signatures
  const { settledAt } = new Round(run, FAULTY_HEIGHT)
  const steps = [
    drawnStep(text.quiet, settledAt, silence),
    drawnStep(text.alike, settledAt, () =>
      panels('columns', [
        [causes.cheat, smallSilence(MOTH, false)],
        [causes.cutOff, smallSilence(MOTH, true)]
      ])
    ),
    drawnStep(text.noProof, settledAt, () => evidenceOf(MOTH, false))
  ]
  return { steps, href: momentHref(run, settledAt) }
}

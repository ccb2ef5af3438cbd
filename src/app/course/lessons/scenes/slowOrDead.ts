/** The scene of the lesson about telling a slow node from a crashed one. */
import { livenessScenes } from '#app/i18n/course/scenes/liveness'
import { tag } from '#app/ui/drawing/figures'
import { MIDDLE } from '#app/ui/drawing/marks'
import type { Marks, Point } from '#app/ui/drawing/marks'
import { finalBlocks } from '#app/lab/finalBlocks'
import { crash, FAULT_MS, FERN, MOTH, slow } from '#app/lab/scriptedFaults'
import { messageRecords, momentHref, simulate } from '../experiments.ts'
import type { NamedRun } from '../experiments.ts'
import { TIMEOUT_MS } from './cast.ts'
import { panels } from './comparison.ts'
import { fernAmongOthers, inbox, waitsForFinality } from './drawings/silence.ts'
import { waitStep } from './liveness.ts'
import { required, settingsFor } from './required.ts'
import { FAULTY_HEIGHT, Round, withMarks } from './round.ts'
import { defineScene, drawnStep } from './story.ts'
import type { Story, StoryStep } from './story.ts'

const text = livenessScenes['slow-or-dead']

/** The comparison starts just before Fern's last timely messages. */
const START_MS = 4000
/** With this seed, Fern ranks first for block 4, but not for block 3. */
const SEED = 2281
/** Above the ring. */
const RULE_AT: Point = [MIDDLE, 29]

const twoFerns = panels('columns', [
  [text.runs.crashed, fernAmongOthers('crashed')],
  [text.runs.slow, fernAmongOthers('slow')]
])

const receivedByMoth = ({ trace }: NamedRun) =>
  messageRecords(trace).filter(({ to, fate }) => to === MOTH && fate === 'arrived')

/** Writes the rule that a step follows above its ring. */
const withRule = (rule: string, step: StoryStep): StoryStep => withMarks(step, tag(RULE_AT, rule, 'good'))

/** Shows the two ways in which the others go on without Fern. Both runs are the same here. */
function goingOn(run: NamedRun): StoryStep[] {
  function roundAt(height: number, fernsRole: string): Round {
    const names = { [new Round(run, height).winner]: String(height) }
    return new Round(run, height, { names, roles: { [FERN]: fernsRole } })
  }
  const round = roundAt(FAULTY_HEIGHT, livenessScenes.roles.silent)
  const turn = roundAt(FAULTY_HEIGHT + 1, livenessScenes.roles.leader)
  const nodes = round.nodes.filter(node => node !== FERN)
  const votes = round.step(text.quorum(round.quorum), {
    send: { kind: 'vote', block: round.winner, from: nodes, to: nodes },
    show: 'vote',
    blocks: [round.winner],
    nodes
  })
  const finalAt = Math.max(...nodes.map(node => required(turn.timeline.final.get(node), 'a final block').at))
  const timeout = waitStep(turn, text.timeout(turn.height, TIMEOUT_MS), {
    at: finalAt,
    show: (node, time) =>
      node === FERN
        ? [{ text: text.missing(turn.height), tone: 'warn' }]
        : turn.chips(node, time, { show: 'finalised' })
  })
  return [withRule(text.rules.quorum, votes), withRule(text.rules.timeout, timeout)]
}

export const slowOrDeadScene = defineScene(text, { opening: { marks: twoFerns } }, async (api, option) => {
  const delayMs = settingsFor(option, { six: 6000, nine: 9000 })
  const dead = await simulate(api, '', { seed: SEED, acts: [crash(FERN)] })
  const alive = await simulate(api, '', { seed: SEED, acts: [slow(FERN, delayMs)] })
  const late = receivedByMoth(alive).filter(({ from, sentAt }) => from === FERN && sentAt > FAULT_MS)
  const end = Math.min(...late.map(({ arriveAt }) => arriveAt))

  const runs = [dead, alive].map(run => ({ messages: receivedByMoth(run), finals: finalBlocks(run.trace) }))
  const inboxes = (now: number, showsFinals = false): Marks =>
    panels(
      'rows',
      runs.map(({ messages, finals }, i) => [
        i === 0 ? text.runs.crashed : text.runs.slow,
        inbox({ messages, ...(showsFinals && { finals }), start: START_MS, end, now })
      ])
    )
  const during = (progress: number, until: number): number => START_MS + progress * (until - START_MS)
  const steps = [
    drawnStep(text.opening(delayMs), FAULT_MS, () => twoFerns),
    drawnStep(text.silence, end - 1, progress => inboxes(during(progress, end - 1))),
    drawnStep(text.alive(end), end, () => inboxes(end)),
    ...goingOn(alive),
    drawnStep(text.either, end, progress => inboxes(during(progress, end), true))
  ]
  return { steps, href: momentHref(alive, end) }
})

/** At this time the first votes on the slow network are on their way. */
const DELAYED_VOTES_AT_MS = 8300

/** Tells a run in which all messages are slow from the fault until `recoversAt`. */
export function slowNetworkStory(run: NamedRun, extraMs: number, recoversAt: number): Story {
  const blocks = finalBlocks(run.trace)
  const dueOf = ({ height }: { height: number }): number => height * run.trace.room.intervalMs
  const slowed = blocks.filter(block => dueOf(block) > FAULT_MS && dueOf(block) < recoversAt)
  const heights = slowed.map(({ height }) => height)
  const step = (sentence: string, shown: number): StoryStep =>
    drawnStep(sentence, required(blocks[shown - 1], `block ${shown}`).finalAt, () =>
      waitsForFinality(blocks, heights, shown)
    )
  const steps = [
    step(text.slowNetwork(extraMs), Math.min(...heights) - 1),
    step(text.late(Math.max(...slowed.map(({ waitMs }) => waitMs))), Math.max(...heights)),
    step(text.recovered, blocks.length)
  ]
  return { steps, href: momentHref(run, DELAYED_VOTES_AT_MS) }
}

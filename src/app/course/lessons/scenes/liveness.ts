/** The scenes of part 3 that are about a missing leader. Its other lessons have a file each. */
import type { SimApi } from '#shared/api'
import { pictureText } from '#app/i18n/course/pictures/liveness'
import { livenessScenes } from '#app/i18n/course/scenes/liveness'
import { stopwatch } from '#app/ui/drawing/figures'
import { label, MIDDLE } from '#app/ui/drawing/marks'
import type { Marks, Point } from '#app/ui/drawing/marks'
import { seconds } from '#app/i18n/format'
import { finalBlockAt } from '#app/lab/finalBlocks'
import { dueAt } from '#app/lab/runDifference'
import { crash, FERN, MOTH, OTTER, slow, WREN } from '#app/lab/scriptedFaults'
import { finalSinceFault, momentHref, simulate } from '../experiments.ts'
import type { NamedRun } from '../experiments.ts'
import { CRASHED, situation, TIMEOUT_MS } from './cast.ts'
import { panels } from './comparison.ts'
import { costs, votesToAll, waitForBlock } from './drawings/waiting.ts'
import { required } from './required.ts'
import { FAULTY_HEIGHT, Round } from './round.ts'
import type { StepOptions } from './round.ts'
import { defineScene, drawnStep } from './story.ts'
import type { Story, StoryStep } from './story.ts'

const { roles } = livenessScenes

const WATCH = { at: [MIDDLE, 176] as Point, radius: 28, captionAt: [MIDDLE, 217] as Point }

/** Shows a stopwatch in the ring, which runs from when the round's block was due until the timeout. */
export function waitStep(round: Round, sentence: string, options: StepOptions): StoryStep {
  const from = dueAt(round.trace, round.timeline)
  const step = round.step(sentence, { ...options, from })
  const watch = (waited: number): Marks => [
    stopwatch(WATCH.at, waited / TIMEOUT_MS, WATCH.radius),
    label(WATCH.captionAt, livenessScenes.waited(waited, waited >= TIMEOUT_MS), { isBold: true })
  ]
  return { ...step, frameAt: time => ({ ...step.frameAt(time), marks: watch(Math.min(time - from, TIMEOUT_MS)) }) }
}

const crashedLeader = situation(5, node =>
  node === MOTH ? { role: roles.leader, isDown: true, chips: [CRASHED] } : {}
)

/** The round that Moth should lead, before and after a backup has shown itself. */
function mothsRound(run: NamedRun) {
  const leader = run.script.acts.some(act => act.do === 'slow') ? roles.slowLeader : roles.leader
  const round = new Round(run, FAULTY_HEIGHT, { roles: { [MOTH]: leader } })
  const proposer = round.proposerOf(round.winner)
  const later = new Round(run, FAULTY_HEIGHT, { roles: { [proposer]: roles.backup, [MOTH]: leader } })
  return { round, later, proposer, name: round.name(proposer), due: dueAt(run.trace, round.timeline) }
}

export const leaderFailure = defineScene(
  livenessScenes['leader-failure'],
  { opening: crashedLeader },
  async (api, option, text) => {
    const hasCrashed = option === 'crashed'
    const run = await simulate(api, '', { mode: 'leader', acts: [hasCrashed ? crash(MOTH) : slow(MOTH, 600)] }, 8500)
    const { round, later, proposer, name, due } = mothsRound(run)
    const proposal = later.blockStep(text.backup(name), round.winner)
    const silentUntil = hasCrashed ? proposal.from : (proposal.from + proposal.to) / 2
    const steps = [
      round.step(text.opening(round.height, hasCrashed), { at: due }),
      waitStep(round, text.silence(silentUntil - due), { at: silentUntil }),
      proposer === MOTH ? { ...proposal, sentence: text.inTime(proposal.to - due) } : proposal,
      later.voteStep(text.quorum(name, round.quorum), round.winner),
      later.finalStep(text.final(name))
    ]
    return { steps, href: momentHref(run, proposal.from) }
  }
)

/** Tells a run in which Moth's block takes longer than the timeout. */
export function lateLeaderStory(run: NamedRun): Story {
  const text = livenessScenes['leader-failure']
  const { round, later, name, due } = mothsRound(run)
  const { winner, quorum } = round
  const late = round.blockBy(MOTH)
  const others = round.nodes.filter(node => node !== MOTH)
  const lateBlock = { kind: 'block', block: late } as const
  const steps = [
    round.step(text.lateOpening, { at: due, show: 'block', blocks: [late] }),
    waitStep(round, text.silence(TIMEOUT_MS), { at: round.recordOf(winner).madeAt }),
    later.step(text.backup(name), { send: { kind: 'block', block: winner, to: others }, show: 'block' }),
    later.step(text.quorum(name, quorum), {
      send: { kind: 'vote', block: winner, from: others, to: others },
      show: 'vote',
      blocks: [winner],
      nodes: others
    }),
    later.step(text.tooLate(round.arrivalOf(lateBlock) - due, name), {
      send: lateBlock,
      show: (node, time) => [
        ...round.chips(node, time, { show: 'finalised' }),
        ...round.received('block', late, node, time).map(() => ({ block: round.look(late), text: text.ignored }))
      ],
      nodes: others
    })
  ]
  const { finalAt } = required(finalBlockAt(run.trace, round.height), 'a final block')
  return { steps, href: momentHref(run, finalAt) }
}

const { protocols } = livenessScenes['leader-or-lottery']
const bothProtocols = (leader: Marks, all: Marks): Marks =>
  panels('rows', [
    [protocols.leader, leader],
    [protocols.all, all]
  ])
const withoutFern = waitForBlock({ order: [FERN, MOTH, OTTER, WREN], hasCrashed: true, proposers: [] })

/** Runs one protocol, and finds a height at which the first-ranked node has crashed, if any has. */
async function proposalRun(api: SimApi, mode: string, hasCrashed: boolean) {
  const run = await simulate(api, '', { nodes: 4, mode, acts: hasCrashed ? [crash(FERN)] : [] }, 20_000)
  // A backup's block wins only at a height where the crashed node was ranked first.
  const shown = finalSinceFault(run.trace).find(({ rank }) => (hasCrashed ? rank > 0 : rank === 0))
  const { height, proposer, waitMs } = required(shown, 'a final block after the fault')
  const round = new Round(run, height)
  const due = dueAt(run.trace, round.timeline)
  const order = [...new Set([hasCrashed ? FERN : proposer, ...round.nodes])]
  const timeout = hasCrashed ? TIMEOUT_MS : 0

  /** Draws the round as it was just before this much time had passed, or at its end. */
  function draw(time: number): Marks {
    const proposers = round.ranking.filter(block => round.recordOf(block).madeAt < due + time).map(round.proposerOf)
    return waitForBlock({ order, hasCrashed, proposers }, { elapsed: Math.min(time, waitMs), timeout, final: waitMs })
  }
  return { draw, waitMs, messages: round.messages({ kind: 'block' }).length, href: momentHref(run, due + timeout) }
}

type Costs = Record<'waitMs' | 'messages', number>

function tradeOff(leader: Costs, all: Costs): Marks {
  const text = pictureText.tradeOff
  const both = (cost: keyof Costs) =>
    [
      [protocols.leader, leader[cost]],
      [protocols.all, all[cost]]
    ] as const
  return panels('rows', [
    [text.time, costs(both('waitMs'), ms => seconds(ms, 2), [text.sameWait, 'muted'])],
    [text.messages, costs(both('messages'), String, [text.fewer(all.messages / leader.messages), 'good'])]
  ])
}

/** By this time every node that proposes at once has done so. */
const AT_ONCE_MS = 50

export const leaderOrLottery = defineScene(
  livenessScenes['leader-or-lottery'],
  { opening: { marks: bothProtocols(withoutFern, withoutFern) } },
  async (api, option, text) => {
    const hasCrashed = option === 'crashed'
    const leader = await proposalRun(api, 'leader', hasCrashed)
    const all = await proposalRun(api, 'lowestHash', hasCrashed)
    const period = (sentence: string, from: number, to: number): StoryStep =>
      drawnStep(sentence, 0, progress => {
        const time = from + progress * (to - from)
        return bothProtocols(leader.draw(time), all.draw(time))
      })
    const waitedMs = hasCrashed ? TIMEOUT_MS : AT_ONCE_MS
    const ending = text.result(leader.waitMs, all.waitMs, leader.messages, all.messages)
    const steps = [
      period(text.opening(hasCrashed), 0, 0),
      period(hasCrashed ? text.wait(TIMEOUT_MS) : text.atOnce, 0, waitedMs),
      period(ending, waitedMs, Math.max(leader.waitMs, all.waitMs)),
      drawnStep(text.tradeOff, 0, () => tradeOff(leader, all))
    ]
    return { steps, href: all.href }
  }
)

/** At this time most of the larger network's votes are on their way. */
const VOTING_AT_MS = 6120

/** Counts the votes for one block in two networks. */
export function growthStory(small: NamedRun, large: NamedRun): Story {
  const text = livenessScenes['leader-or-lottery']
  const [few, many] = [new Round(small, FAULTY_HEIGHT), new Round(large, FAULTY_HEIGHT)]
  const votesIn = (round: Round) => round.messages({ kind: 'vote', block: round.winner })
  // The two blocks play the same part, so they share a colour.
  const { colour } = few.look(few.winner)
  const panel = (round: Round, hasVoted: boolean): [string, Marks] => {
    const senders = hasVoted ? votesIn(round).map(({ from }) => from) : undefined
    return [text.nodes(round.nodes.length), votesToAll(round.nodes.length, colour, senders)]
  }
  const step = (sentence: string, voted: number): StoryStep =>
    drawnStep(sentence, many.settledAt, () => panels('columns', [panel(few, voted > 0), panel(many, voted > 1)]))
  const steps = [
    step(text.everyoneToAll, 0),
    step(text.votes(few.nodes.length, votesIn(few).length), 1),
    step(text.votes(many.nodes.length, votesIn(many).length), 2)
  ]
  return { steps, href: momentHref(large, VOTING_AT_MS) }
}

/** The scenes of part 2: safety. */
import type { SimApi } from '#shared/api'
import { pictureText } from '#app/i18n/course/pictures/safety'
import { runNames } from '#app/i18n/course/results'
import { safetyScenes } from '#app/i18n/course/scenes/safety'
import { fractionOf } from '#app/ui/drawing/marks'
import { inOrder } from '#app/lab/finalBlocks'
import { equivocate, FERN, firstNodes, MOTH, OTTER, partition, QUARTZ, WREN } from '#app/lab/scriptedFaults'
import { forkTime, momentHref, simulate } from '../experiments.ts'
import type { NamedRun } from '../experiments.ts'
import { trialRun } from '../flawedRuleExperiment.ts'
import { situation } from './cast.ts'
import { comparing, panels, repairing } from './comparison.ts'
import { pickQuorums, quorumOutlines, smallQuorums, splitAroundLiars } from './drawings/quorums.ts'
import type { Voters } from './drawings/quorums.ts'
import {
  forkInRing,
  moveAcross,
  reconnectedInRing,
  ruleBelowRing,
  smallSides,
  smallSplit,
  whyNoFork
} from './drawings/sides.ts'
import { evidenceOf, signing } from './drawings/signatures.ts'
import { required, settingsFor } from './required.ts'
import { rivals } from './rivals.ts'
import type { Side } from './rivals.ts'
import { FAULTY_HEIGHT, Round, withMarks } from './round.ts'
import { defineScene, drawnStep } from './story.ts'
import type { Story, StoryStep } from './story.ts'

const splitOptions = safetyScenes.partition.control.options
const twoSplits = panels('columns', [
  [splitOptions.twoAndThree, smallSplit([MOTH, FERN])],
  [splitOptions.oneAndFour, smallSplit([MOTH])]
])

const partitionRuns = defineScene(
  safetyScenes.partition,
  { opening: { marks: twoSplits }, activity: moveAcross },
  async (api, option, text) => {
    const left = firstNodes(settingsFor(option, { twoAndThree: 2, oneAndFour: 1 }))
    const run = await simulate(api, '', { acts: [partition(left)] })
    const round = new Round(run, FAULTY_HEIGHT)
    const right = round.nodes.filter(node => !left.includes(node))
    const leftBlock = round.firstMessage({ kind: 'vote', from: left }).block
    const rightBlock = round.firstMessage({ kind: 'vote', from: right }).block
    // All nodes of a side get the same votes, so the first stands for them.
    const votes = (block: number, side: number[]): number =>
      round.received('vote', block, required(side[0], 'a node on each side')).length
    const largerSideVotes = round.step(text.larger(right.length, votes(rightBlock, right), round.quorum), {
      send: { kind: 'vote', block: rightBlock, to: right },
      show: 'vote'
    })
    const winners = round.finalisers()
    const voting = [
      round.step(text.opening(left.length, right.length, round.quorum), {
        at: round.timeline.proposedAt,
        show: 'vote'
      }),
      round.blockStep(text.proposal(round.name(round.proposerOf(rightBlock)), round.name(left)), rightBlock),
      largerSideVotes,
      round.step(text.smaller(round.name(left), votes(leftBlock, left), round.quorum), {
        send: { kind: 'vote', block: leftBlock, where: ({ nth }) => nth === 0 },
        show: 'vote'
      })
    ]
    const sides = [
      { ...round.look(leftBlock), voters: left },
      { ...round.look(rightBlock), voters: right }
    ]
    const rule = ruleBelowRing(pictureText.sides.twoThirds(round.quorum, round.nodes.length))
    const outcome = winners.length === 0 ? text.bothWait : text.oneSide(winners.length, round.name(left))
    const steps = [
      ...voting.map(step => withMarks(step, rule)),
      drawnStep(outcome, run.trace.until, () => whyNoFork(sides))
    ]
    const summary = drawnStep(text.summary(right.length, winners.length > 0), run.trace.until, () =>
      smallSides(sides, round.quorum)
    )
    return { steps, summary, href: momentHref(run, largerSideVotes.to) }
  }
)
export const partitionScene = comparing(partitionRuns, ['twoAndThree', 'oneAndFour'], 'columns')

const quorumSizeRuns = defineScene(
  safetyScenes['quorum-size'],
  { opening: situation(4, () => ({}), [MOTH, FERN]) },
  async (api, option, text) => {
    const run = await trialRun(api, 'received-votes-only', option)
    const { round, sides, split } = rivals(run)
    const isFork = round.winners.length > 1
    if (isFork) round.options.quorum = split.left.length
    const { quorum, nodes, timeline } = round
    const voteStep = (sentence: string, ...blocks: number[]): StoryStep =>
      round.step(sentence, { send: { kind: 'vote', block: blocks, where: ({ nth }) => nth === 0 }, show: 'vote' })
    const [a, b] = sides
    const steps = isFork
      ? [
          round.step(text.opening, { at: timeline.proposedAt }),
          voteStep(text.silence(round.name(a.nodes)), a.block),
          voteStep(text.running(round.name(b.nodes)), b.block),
          withMarks(round.finalStep(text.fork), forkInRing)
        ]
      : [
          round.step(text.newRule(quorum), { at: timeline.proposedAt, show: 'vote' }),
          voteStep(text.waiting(quorum), a.block, b.block),
          withMarks(round.finalStep(text.reconnected(round.winner === a.block ? 'A' : 'B')), reconnectedInRing)
        ]
    const rule = isFork ? pictureText.sides.ofArrived : pictureText.sides.ofAll(quorum, nodes.length)
    const votes = sides.map(side => ({ ...round.look(side.block), voters: side.nodes }))
    const repairedAt = required(split.until ?? undefined, 'an end of the partition')
    const summary = drawnStep(text.summary(isFork), repairedAt - 1, () => smallSides(votes, quorum))
    return { steps: steps.map(step => withMarks(step, ruleBelowRing(rule))), summary, href: run.href }
  }
)
export const quorumSizeScene = repairing(quorumSizeRuns, ['written', 'sound'], 'columns')

/**
 * Splits the honest nodes while the last `byzantine` nodes equivocate and reach both sides. With these
 * seeds, the two sides prefer different blocks at the first height of the partition, and can finalise
 * them before the next height begins.
 */
export function attack(api: SimApi, nodes: 4 | 7, byzantine: number): Promise<NamedRun> {
  const liars = firstNodes(nodes).slice(-byzantine)
  const acts = [...liars.map(node => equivocate(node)), partition(firstNodes(nodes === 4 ? 1 : 2))]
  return simulate(api, runNames.byzantine(byzantine, nodes), { seed: nodes === 4 ? 6 : 55, nodes, acts }, 13_500)
}

export function overlapStory(run: NamedRun): Story {
  const text = safetyScenes['quorum-overlap']
  const { round, sides, byzantine } = rivals(run)
  const { quorum, nodes, timeline } = round

  /** What the first honest node of a side to reach a verdict has counted. */
  function countOn({ nodes: honest, block, sentAt }: Side, name: string) {
    const first = inOrder(timeline.notarised).find(({ node }) => honest.includes(node))
    const counter = required(first, 'a notarised block on each side').node
    // A node's own vote can be the last that it counts.
    const at = Math.max(sentAt, round.arrivalOf({ kind: 'vote', block, to: counter, from: [...honest, ...byzantine] }))
    const voters = round.received('vote', block, counter, at).sort()
    return { at, voters, sentence: text.count(round.name(counter), name, round.name(voters), voters.length >= quorum) }
  }
  const a = countOn(sides[0], 'A')
  const b = countOn(sides[1], 'B')
  const both = a.voters.filter(node => b.voters.includes(node))
  const only = (all: number[]): number[] => all.filter(node => !both.includes(node))
  const voters: Voters = { regions: [only(a.voters), both, only(b.voters)], byzantine, quorum }

  const forkAt = forkTime(run)
  const finalisedAt = (node: number): number => required(timeline.final.get(node), `a final block at node ${node}`).at
  const end = forkAt ?? Math.max(...sides[1].nodes.map(finalisedAt))
  const finals = sides.map(({ block }) => round.finalisers(block, end).length > 0)
  const grow = (progress: number): number => fractionOf(progress, 0, 0.4)
  const steps = [
    drawnStep(text.opening(round.name(byzantine), quorum, nodes.length), timeline.proposedAt, () =>
      splitAroundLiars(voters)
    ),
    drawnStep(a.sentence, a.at, progress => quorumOutlines(voters, { grown: [grow(progress), 0] })),
    drawnStep(b.sentence, b.at, progress =>
      quorumOutlines(voters, { grown: [1, grow(progress)], marksOverlap: progress > 0.4 })
    ),
    drawnStep(
      forkAt === null
        ? text.safe(2 * quorum - nodes.length, round.name(both), finals[0] ? 'A' : 'B')
        : text.fork(round.name(both)),
      end,
      () => quorumOutlines(voters, { grown: [1, 1], marksOverlap: true, finals })
    )
  ]
  const summary = drawnStep(text.summary(byzantine.length, forkAt !== null), end, () => smallQuorums(voters, finals))
  return { steps, summary, href: momentHref(run, end) }
}

const overlapOptions = safetyScenes['quorum-overlap'].control.options
const twoAttacks = panels('columns', [
  [overlapOptions.one, smallQuorums({ regions: [[MOTH], [WREN], [FERN, OTTER]], byzantine: [WREN], quorum: 3 })],
  [overlapOptions.two, smallQuorums({ regions: [[MOTH], [OTTER, WREN], [FERN]], byzantine: [OTTER, WREN], quorum: 3 })]
])
const overlapRuns = defineScene(
  safetyScenes['quorum-overlap'],
  { opening: { marks: twoAttacks }, activity: pickQuorums },
  async (api, option) => overlapStory(await attack(api, 4, option === 'one' ? 1 : 2))
)
export const quorumOverlapScene = comparing(overlapRuns, ['one', 'two'], 'columns')

export const accountabilityScene = defineScene(
  safetyScenes.accountability,
  { opening: { marks: signing('block', [[], []]) } },
  async (api, option, text) => {
    const run = await simulate(api, '', { acts: [option === 'two' ? equivocate(QUARTZ) : partition([QUARTZ])] }, 9500)
    const round = new Round(run, FAULTY_HEIGHT)
    const blocks = round.timeline.blocks.filter(block => round.proposerOf(block) === QUARTZ)
    const receivers = blocks.map(block =>
      round.messages({ kind: 'block', block, where: ({ nth }) => nth === 0 }).map(({ to }) => to)
    )
    const sending = (sentence: string, kind: 'block' | 'vote'): StoryStep =>
      drawnStep(sentence, round.arrivalOf({ kind, block: blocks }), progress => signing(kind, receivers, progress))
    const { proposedAt } = round.timeline
    const caughtAt = run.trace.convicted.get(QUARTZ)
    if (caughtAt === undefined) {
      const steps = [
        drawnStep(text.honest, proposedAt, () => signing('block', [[]])),
        sending(text.lost, 'block'),
        sending(text.silence, 'vote'),
        drawnStep(text.noProof, round.settledAt, () => evidenceOf(MOTH, false))
      ]
      return { steps, href: momentHref(run, round.settledAt) }
    }
    const holdsBoth = (node: number): boolean =>
      blocks.every(block => round.received('final', block, node, caughtAt).includes(QUARTZ))
    const witness = required(firstNodes(QUARTZ).find(holdsBoth), 'a node that holds both votes')
    const [a = '', b = ''] = receivers.map(round.name)
    const steps = [
      drawnStep(text.opening, proposedAt, () => signing('block', [[], []])),
      sending(text.sent(a, b), 'block'),
      drawnStep(text.votes(round.name(witness)), caughtAt, progress =>
        signing('vote', [[witness], [witness]], progress)
      ),
      drawnStep(text.proof(round.name(witness)), caughtAt, () => evidenceOf(witness, true))
    ]
    return { steps, href: momentHref(run, caughtAt) }
  }
)

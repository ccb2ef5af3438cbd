/** The scene of proof of space, in which Wren has no disk and invents its values. */
import type { SimApi } from '#shared/api'
import { pictureText } from '#app/i18n/course/pictures/proposers'
import { proposersScenes } from '#app/i18n/course/scenes/proposers'
import type { Marks } from '#app/ui/drawing/marks'
import { finalBlocks } from '#app/lab/finalBlocks'
import { firstNodes, WREN } from '#app/lab/scriptedFaults'
import { trialRun } from '../flawedRuleExperiment.ts'
import type { TrialRun } from '../flawedRuleExperiment.ts'
import { colourOf, TIMEOUT_MS } from './cast.ts'
import { repairing } from './comparison.ts'
import {
  beforeChallenge,
  challenge,
  fingerprint,
  forgedFingerprint,
  registeredFingerprints,
  timedChallenge
} from './drawings/plots.ts'
import type { Answers } from './drawings/plots.ts'
import { winsInPanel } from './drawings/shares.ts'
import { GREY } from '#app/ui/drawing/things'
import { countWins } from './lottery.ts'
import { required } from './required.ts'
import { Round } from './round.ts'
import { defineScene, drawnStep } from './story.ts'
import type { Story, StoryStep } from './story.ts'

const text = proposersScenes['proof-of-space']

/** The block whose scores the trial has sampled. */
const SAMPLED_HEIGHT = 2
const STORERS = firstNodes(WREN)

function sampledRound(run: TrialRun) {
  const round = new Round(run, SAMPLED_HEIGHT)
  const scores = round.nodes.map(node => run.samples[node] ?? [])
  const bestOf = (node: number): number => Math.min(...(scores[node] ?? []))
  const closest = STORERS.reduce((best, node) => (bestOf(node) < bestOf(best) ? node : best))
  /** Marks a node's best value. The invented values are drawn only while Wren's is marked. */
  const target = (node: number, fate: Answers['best']['fate'], progress = 1): Marks =>
    challenge({
      scores,
      best: { node, fate },
      stored: node === WREN ? 1 : progress,
      invented: node === WREN ? progress : 0
    })
  const votedAt = round.arrivalOf({ kind: 'vote', block: round.winner })
  return { round, closest, target, proposedAt: round.timeline.proposedAt, votedAt }
}

function trustingSteps({ round, closest, target, proposedAt, votedAt }: ReturnType<typeof sampledRound>): StoryStep[] {
  return [
    drawnStep(text.opening(round.name(STORERS)), proposedAt, () => challenge()),
    drawnStep(text.stored(round.name(closest)), proposedAt, progress => target(closest, 'closest', progress)),
    drawnStep(text.invent, proposedAt, progress => target(WREN, 'closest', progress)),
    drawnStep(text.accepted, votedAt, () => [target(WREN, 'wins'), forgedFingerprint])
  ]
}

function registeringSteps({ round, target, proposedAt, votedAt }: ReturnType<typeof sampledRound>): StoryStep[] {
  const winner = round.proposerOf(round.winner)
  return [
    drawnStep(text.register(round.name(STORERS)), proposedAt, beforeChallenge),
    drawnStep(text.rejected, votedAt, () => [target(WREN, 'rejected'), registeredFingerprints()]),
    drawnStep(text.honestWinner(round.name(winner)), votedAt, () => [target(winner, 'wins'), registeredFingerprints()])
  ]
}

const proofOfSpaceRuns = defineScene(text, { opening: { marks: challenge() } }, async (api, option) => {
  const isSound = option === 'sound'
  const run = await trialRun(api, 'plot-not-bound', option)
  const sampled = sampledRound(run)
  const { contest, wins, step: shares } = countWins(sampled.round, WREN, true)
  const { captions } = pictureText.plots
  const summary = drawnStep(text.summary(isSound, wins, contest.winners.length), shares.to, () =>
    winsInPanel(
      contest,
      fingerprint([0, 0], isSound ? GREY : colourOf(WREN)),
      isSound ? captions.before : captions.after
    )
  )
  const steps = isSound
    ? [...registeringSteps(sampled), { ...shares, sentence: text.storersWin(contest.winners.length) }]
    : [...trustingSteps(sampled), shares]
  return { steps, summary, href: run.href }
})
export const proofOfSpace = repairing(proofOfSpaceRuns, ['written', 'sound'], 'rows')

/** Tells how the chain gets past the first challenge that nobody can answer. */
export async function unansweredStory(api: SimApi): Promise<Story> {
  const run = await trialRun(api, 'challenge-only-from-blocks', 'sound')
  const late = required(
    finalBlocks(run.trace).find(({ waitMs }) => waitMs > TIMEOUT_MS),
    'a challenge without a winner'
  )
  const { proposedAt, finalAt, proposer } = late
  const name = new Round(run, late.height).name(proposer)
  const { unanswered } = text
  const steps = [
    drawnStep(unanswered.opening, proposedAt - TIMEOUT_MS, () => timedChallenge({ number: 1, elapsed: 0 })),
    drawnStep(unanswered.missed, proposedAt - 1, elapsed => timedChallenge({ number: 1, elapsed, winner: null })),
    drawnStep(unanswered.next(name, TIMEOUT_MS), finalAt, () =>
      timedChallenge({ number: 2, elapsed: 0, winner: proposer })
    )
  ]
  return { steps, href: run.href }
}

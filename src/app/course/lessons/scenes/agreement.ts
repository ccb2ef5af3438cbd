/** The scenes of part 1: what consensus is for. */
import type { SimApi } from '#shared/api'
import type { LabAction } from '#shared/lab/lab'
import { pictureText } from '#app/i18n/course/pictures/agreement'
import { agreementScenes } from '#app/i18n/course/scenes/agreement'
import { fractionOf } from '#app/ui/drawing/marks'
import { finalBlocks } from '#app/lab/finalBlocks'
import { FERN, MOTH, OTTER, QUARTZ, slow, WREN } from '#app/lab/scriptedFaults'
import { momentHref, simulate } from '../experiments.ts'
import { trialRun } from '../flawedRuleExperiment.ts'
import { colourOf, situation } from './cast.ts'
import { repairing } from './comparison.ts'
import { ballot, smallBallot } from './drawings/ballot.ts'
import {
  agreement,
  alicePaysTwice,
  chooseArrivals,
  deliveries,
  ledgers,
  matching,
  PAYEES,
  RECEIVER,
  twoOwners
} from './drawings/ledgers.ts'
import type { Owner, Payee } from './drawings/ledgers.ts'
import { rewardVote, smallRewardVote } from './drawings/rewards.ts'
import { required } from './required.ts'
import { Round } from './round.ts'
import { defineScene, drawnStep } from './story.ts'
import type { StoryStep } from './story.ts'

const text = agreementScenes['double-spending']
const { names } = pictureText.ledgers

/** Runs a network in which the first blocks of Otter and Wren stand for Alice's payments to Bob and Carol. */
export async function twoPayments(api: SimApi, acts: LabAction[], until = 5000) {
  const run = await simulate(api, '', { acts }, until)
  const round = new Round(run, 1)
  const payeeOf = (block: number): Payee => (round.proposerOf(block) === RECEIVER.bob ? 'bob' : 'carol')
  const arrivals = round
    .messages({ kind: 'block', from: [OTTER, WREN], to: [MOTH, FERN, QUARTZ], where: ({ nth }) => nth === 0 })
    .sort((a, b) => a.arriveAt - b.arriveAt)
    .map((message, _, all) => ({
      ...message,
      payee: payeeOf(message.block),
      isFirst: message === all.find(({ to }) => to === message.to)
    }))

  /** The owner on a node that goes by the first payment to arrive. */
  const firstAt = (node: number, time = Infinity): Owner => {
    const fromAlice = PAYEES.find(payee => RECEIVER[payee] === node)
    return fromAlice ?? arrivals.find(({ to, arriveAt }) => to === node && arriveAt <= time)?.payee ?? 'alice'
  }
  const { winner } = round
  const payee = payeeOf(winner)
  const votersBy = (time: number): number[] =>
    round.senders({ kind: 'vote', block: winner, where: ({ sentAt }) => sentAt <= time })
  /** Shows the final block, and the ledgers that follow it. A node that has not learnt it is switched off. */
  function appliedStep(sentence: string, at: number): StoryStep {
    const followers = round.finalisers(winner, at)
    return drawnStep(sentence, at, () => [
      agreement('applied', payee, votersBy(at)),
      ledgers(node => (followers.includes(node) ? payee : null)),
      matching(followers)
    ])
  }
  return { round, arrivals, firstAt, payee, votersBy, appliedStep }
}

export type TwoPayments = Awaited<ReturnType<typeof twoPayments>>

const unpaid = ledgers(() => 'alice')

function raceSteps({ round, arrivals, firstAt }: TwoPayments): StoryStep[] {
  const start = round.timeline.proposedAt
  const end = Math.max(...arrivals.map(({ arriveAt }) => arriveAt))
  const reachedFirst = (payee: Payee): string =>
    round.name(arrivals.flatMap(each => (each.isFirst && each.payee === payee ? each.to : [])))
  const believers = (payee: Payee): number => round.nodes.filter(node => firstAt(node) === payee).length
  return [
    drawnStep(text.race(PAYEES.map(payee => [names[payee], reachedFirst(payee)])), end, progress => {
      const time = start + progress * (end - start)
      const underWay = arrivals.map(each => ({ ...each, fraction: fractionOf(time, each.sentAt, each.arriveAt) }))
      return [deliveries(underWay), ledgers(node => firstAt(node, time))]
    }),
    drawnStep(text.spentTwice(believers('bob'), believers('carol')), end, progress =>
      twoOwners(firstAt, fractionOf(progress, 0, 0.5))
    )
  ]
}

/** One block is proposed, voted for, finalised and applied. */
function agreementSteps({ round, payee, votersBy, appliedStep }: TwoPayments): StoryStep[] {
  const { winner, settledAt } = round
  const voters = votersBy(settledAt)
  return [
    drawnStep(text.proposed(round.name(RECEIVER[payee]), names[payee]), round.recordOf(winner).madeAt, () => [
      agreement('proposed', payee, voters),
      unpaid
    ]),
    drawnStep(text.voted(round.quorum), settledAt, progress => [
      unpaid,
      agreement('voted', payee, voters, fractionOf(progress, 0, 0.7))
    ]),
    drawnStep(text.final, settledAt, () => [agreement('final', payee, voters), unpaid]),
    appliedStep(text.applied(round.finalisers(winner).length, names[payee]), settledAt)
  ]
}

const twoPaymentsSent = [alicePaysTwice(), unpaid]

export const doubleSpending = defineScene(
  text,
  { opening: { marks: twoPaymentsSent }, activity: chooseArrivals },
  async (api, option) => {
    const isSlow = option === 'slow'
    const payments = await twoPayments(api, isSlow ? [slow(OTTER, 1500, 0, 2100)] : [])
    const { proposedAt } = payments.round.timeline
    const opening = drawnStep(text.opening(isSlow), proposedAt, () => twoPaymentsSent)
    return {
      steps: [opening, ...raceSteps(payments), ...agreementSteps(payments)],
      href: momentHref(payments.round, proposedAt)
    }
  }
)

const ownBlocks = situation(4, node => ({
  chips: [{ block: { colour: colourOf(node) }, text: agreementScenes['own-block'].own }]
}))

const ownBlockRuns = defineScene(agreementScenes['own-block'], { opening: ownBlocks }, async (api, option, say) => {
  const run = await trialRun(api, 'own-block-only', option)
  const round = new Round(run, 1)
  const { bestBlock: block, quorum } = round
  const proposer = round.proposerOf(block)
  const voters = round.senders({ kind: 'vote', block })
  const finals = finalBlocks(run.trace).length
  const isFinal = finals > 0
  const { mine, valid, notMine } = pictureText.ballot
  const othersSay = voters.length > 1 ? valid : notMine
  const says = (node: number): string[] => (node === proposer ? mine : othersSay)
  const noVotes = [{ proposer, voters: [] }]
  const votes = { candidates: [{ proposer, voters }], says }
  const arrivedAt = round.arrivalOf({ kind: 'block', block })
  const end = run.trace.until

  const opening =
    option === 'sound'
      ? [drawnStep(say.newRule(round.name(proposer)), arrivedAt, () => ballot({ candidates: noVotes, says }))]
      : [
          round.step(say.opening(quorum), {
            at: round.timeline.proposedAt,
            show: node => [{ block: round.look(round.blockBy(node)), text: say.own }]
          }),
          drawnStep(say.best(round.name(proposer)), arrivedAt, () =>
            ballot({ candidates: noVotes, says: () => undefined })
          )
        ]
  const steps = [
    ...opening,
    drawnStep(
      voters.length < quorum ? say.loneVote(round.name(voters), quorum) : say.votes(voters.length),
      round.arrivalOf({ kind: 'vote', block }),
      progress => ballot(votes, fractionOf(progress, 0, 0.6))
    ),
    drawnStep(isFinal ? say.agreed(finals - 1) : say.halted(end), end, () =>
      ballot({ ...votes, ending: { isFinal, at: end } })
    )
  ]
  const summary = drawnStep(say.summary(isFinal), end, () => smallBallot(proposer, voters, othersSay))
  return { steps, summary, href: run.href }
})
export const ownBlockScene = repairing(ownBlockRuns, ['written', 'sound'], 'columns')

const validityRuns = defineScene(
  agreementScenes.validity,
  { opening: { marks: rewardVote({}) } },
  async (api, option, say) => {
    const run = await trialRun(api, 'personality-approves-invalid', option)
    const firstGreedy = run.trace.blocks.find(({ proposer, rank }) => proposer === WREN && rank === 0)
    const { height, madeAt } = required(firstGreedy, 'a best-ranked block by Wren')
    const round = new Round(run, height)
    const { winner, settledAt } = round
    const block = round.blockBy(WREN)
    const checks = winner !== block
    const greedy = round.senders({ kind: 'vote', block })
    const voting = drawnStep(checks ? say.checked : say.trusted, round.arrivalOf({ kind: 'vote', block }), progress =>
      rewardVote({ checks, greedy }, fractionOf(progress, 0, 0.6))
    )
    const summary = drawnStep(say.summary(checks), settledAt, () => smallRewardVote(checks, greedy))
    if (!checks) {
      const opening = drawnStep(say.opening, madeAt, () => rewardVote({}))
      const ending = drawnStep(say.invalidFinal, settledAt, () => rewardVote({ checks, greedy, isFinal: true }))
      return { steps: [opening, voting, ending], summary, href: run.href }
    }
    const proposer = round.proposerOf(winner)
    const votes = { checks, greedy, proposer, usual: round.senders({ kind: 'vote', block: winner }) }
    const steps = [
      voting,
      drawnStep(say.validVotes(round.name(proposer)), round.arrivalOf({ kind: 'vote', block: winner }), () =>
        rewardVote(votes)
      ),
      drawnStep(say.validFinal(round.name(proposer)), settledAt, () => rewardVote({ ...votes, isFinal: true }))
    ]
    return { steps, summary, href: run.href }
  }
)
export const validityScene = repairing(validityRuns, ['written', 'sound'], 'columns')

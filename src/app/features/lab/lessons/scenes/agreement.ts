/** The scenes of part 1: what consensus is for. */
import type { SimApi } from '#bridge/api'
import type { LabAction } from '#bridge/lab/lab'
import { pictureText } from '#app/i18n/course/pictures/agreement'
import { agreementScenes } from '#app/i18n/course/scenes/agreement'
import { fractionOf } from '#app/ui/drawing/marks'
import { finalBlocks, inOrder } from '../../finalBlocks'
import { FERN, MOTH, OTTER, QUARTZ, slow, WREN } from '../../scriptedFaults'
import { momentHref, simulate } from '../experiments'
import { trialRun } from '../flawedRuleExperiment'
import { colourOf, situation } from './cast'
import { ballot } from './drawings/ballot'
import {
  agreedOrder,
  alicePaysTwice,
  chooseArrivals,
  deliveries,
  ledgers,
  PAYEES,
  RECEIVER,
  twoOwners
} from './drawings/ledgers'
import type { Owner, Payee } from './drawings/ledgers'
import { rewardVote } from './drawings/rewards'
import { Round } from './round'
import { defineScene, drawnStep } from './story'
import type { Story, StoryStep } from './story'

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
  /** The owner on a node that goes by the agreed order, or null while it has not learnt that order. */
  const agreedAt = (node: number, time: number): Owner | null => {
    const final = round.timeline.final.get(node)
    return final !== undefined && final.at <= time ? payeeOf(final.block) : null
  }
  const winner = round.winner
  const agreedStep = (sentence: string, at: number): StoryStep =>
    drawnStep(sentence, at, () => [
      agreedOrder(payeeOf(winner), round.finalisers(winner, at)),
      ledgers(node => agreedAt(node, at))
    ])
  const href = momentHref(run, round.timeline.proposedAt)
  return { round, arrivals, firstAt, winner, winnerName: names[payeeOf(winner)], agreedStep, href }
}

export const doubleSpending = defineScene(
  text,
  { opening: { marks: alicePaysTwice() }, activity: chooseArrivals },
  async (api, option) => {
    const isSlow = option === 'slow'
    const acts = isSlow ? [slow(OTTER, 1500, 0, 2100)] : []
    const { round, arrivals, firstAt, winner, winnerName, agreedStep, href } = await twoPayments(api, acts)
    const start = round.timeline.proposedAt
    const end = Math.max(...arrivals.map(({ arriveAt }) => arriveAt))
    const underWay = (time: number) =>
      arrivals.map(each => ({ ...each, fraction: fractionOf(time, each.sentAt, each.arriveAt) }))
    const reachedFirst = (payee: Payee): string =>
      round.name(arrivals.flatMap(each => (each.isFirst && each.payee === payee ? each.to : [])))
    const believers = (payee: Payee): number => round.nodes.filter(node => firstAt(node) === payee).length
    const steps = [
      drawnStep(text.opening(isSlow), start, alicePaysTwice),
      drawnStep(text.race(PAYEES.map(payee => [names[payee], reachedFirst(payee)])), end, progress => [
        deliveries(underWay(start + progress * (end - start)), false),
        ledgers(node => firstAt(node, start))
      ]),
      drawnStep(text.firstCounts, end, () => [deliveries(underWay(end), true), ledgers(firstAt)]),
      drawnStep(text.spentTwice(believers('bob'), believers('carol')), end, progress =>
        twoOwners(firstAt, fractionOf(progress, 0, 0.5))
      ),
      agreedStep(text.agreed(round.finalisers(winner).length, winnerName), round.settledAt)
    ]
    return { steps, href }
  }
)

/** Tells how Fern, which was switched off, comes to the same owner. */
export function lateReplicaStory({
  round,
  winnerName,
  agreedStep,
  href
}: Awaited<ReturnType<typeof twoPayments>>): Story {
  const others = inOrder(round.timeline.final).filter(({ node }) => node !== FERN)
  const agreedAt = Math.max(...others.map(({ at }) => at))
  const steps = [
    drawnStep(text.missed, agreedAt, () => ledgers(node => (node === FERN ? null : 'alice'))),
    agreedStep(text.agreedWithout(others.length, winnerName), agreedAt),
    agreedStep(text.caughtUp(winnerName), round.settledAt)
  ]
  return { steps, href }
}

const ownBlocks = situation(4, node => ({
  chips: [{ block: { colour: colourOf(node) }, text: agreementScenes['own-block'].own }]
}))

export const ownBlockScene = defineScene(
  agreementScenes['own-block'],
  { opening: ownBlocks },
  async (api, option, say) => {
    const run = await trialRun(api, 'own-block-only', option)
    const round = new Round(run, 1)
    const { ranking, quorum } = round
    const block = ranking[0]!
    const proposer = round.proposerOf(block)
    const voters = round.senders({ kind: 'vote', block })
    const finals = finalBlocks(run.trace).length
    const { mine, valid, notMine } = pictureText.ballot
    const says = (node: number): string[] => {
      if (node === proposer) return mine
      return voters.includes(node) ? valid : notMine
    }
    const votes = { candidates: [{ proposer, voters }], says }
    const end = run.trace.until
    const steps = [
      round.step(say.opening(quorum), {
        at: round.timeline.proposedAt,
        show: node => [{ block: round.look(round.blockBy(node)), text: say.own }]
      }),
      drawnStep(say.best(round.name(proposer)), round.arrivalOf({ kind: 'block', block }), () =>
        ballot({ candidates: [{ proposer, voters: [] }], says: () => undefined })
      ),
      drawnStep(
        voters.length < quorum ? say.loneVote(round.name(voters), quorum) : say.votes(voters.length),
        round.arrivalOf({ kind: 'vote', block }),
        progress => ballot(votes, fractionOf(progress, 0, 0.6))
      ),
      drawnStep(finals === 0 ? say.halted(end) : say.agreed(finals - 1), end, () =>
        ballot({ ...votes, ending: { isFinal: finals > 0, at: end } })
      )
    ]
    return { steps, href: run.href }
  }
)

export const validityScene = defineScene(
  agreementScenes.validity,
  { opening: { marks: rewardVote({}) } },
  async (api, option, say) => {
    const run = await trialRun(api, 'personality-approves-invalid', option)
    const { height, madeAt } = run.trace.blocks.find(({ proposer, rank }) => proposer === WREN && rank === 0)!
    const round = new Round(run, height)
    const block = round.blockBy(WREN)
    const winner = round.winner
    const checks = winner !== block
    const greedy = round.senders({ kind: 'vote', block })
    const steps = [
      drawnStep(say.opening, madeAt, () => rewardVote({})),
      drawnStep(checks ? say.checked : say.trusted, round.arrivalOf({ kind: 'vote', block }), progress =>
        rewardVote({ checks, greedy }, fractionOf(progress, 0, 0.6))
      )
    ]
    if (checks) {
      const proposer = round.name(round.proposerOf(winner))
      const usual = round.senders({ kind: 'vote', block: winner })
      steps.push(
        drawnStep(say.validVotes(proposer), round.arrivalOf({ kind: 'vote', block: winner }), () =>
          rewardVote({ checks, greedy, usual })
        ),
        drawnStep(say.validFinal(proposer), round.settledAt, () =>
          rewardVote({ checks, greedy, usual, final: 'usual' })
        )
      )
    } else
      steps.push(drawnStep(say.invalidFinal, round.settledAt, () => rewardVote({ checks, greedy, final: 'greedy' })))
    return { steps, href: run.href }
  }
)

/** The stories that answer the second questions of part 1. */
import type { SimApi } from '#shared/api'
import { pictureText } from '#app/i18n/course/pictures/agreement'
import { agreementScenes } from '#app/i18n/course/scenes/agreement'
import { inOrder } from '#app/lab/finalBlocks'
import { FERN, MOTH } from '#app/lab/scriptedFaults'
import { momentHref } from '../experiments.ts'
import { trialRun } from '../flawedRuleExperiment.ts'
import type { TwoPayments } from './agreement.ts'
import { mixedBallot } from './drawings/ballot.ts'
import { alicePaysTwice, ledgers } from './drawings/ledgers.ts'
import { damagedVote } from './drawings/rewards.ts'
import { required } from './required.ts'
import { Round } from './round.ts'
import { drawnStep } from './story.ts'
import type { Story } from './story.ts'

/** Tells how Fern, which was switched off, comes to the same owner. */
export function lateReplicaStory({ round, payee, appliedStep }: TwoPayments): Story {
  const text = agreementScenes['double-spending']
  const owner = pictureText.ledgers.names[payee]
  const others = inOrder(round.timeline.final).filter(({ node }) => node !== FERN)
  const agreedAt = Math.max(...others.map(({ at }) => at))
  const steps = [
    drawnStep(text.missed, agreedAt, () => [alicePaysTwice(), ledgers(node => (node === FERN ? null : 'alice'))]),
    appliedStep(text.agreedWithout(others.length, owner), agreedAt),
    appliedStep(text.caughtUp(owner), round.settledAt)
  ]
  return { steps, href: momentHref(round, round.settledAt) }
}

/** Tells how two nodes that add up votes for different blocks finalise one each. */
export async function mixedVotesStory(api: SimApi): Promise<Story> {
  const text = agreementScenes['own-block']
  const run = await trialRun(api, 'tally-all-hashes', 'written')
  const round = new Round(run, 1)
  const choiceOf = (node: number): number => round.proposerOf(round.firstMessage({ kind: 'vote', from: node }).block)
  const deciders = round.winners.slice(0, 2).map(winner => {
    const first = inOrder(round.timeline.final).find(({ block }) => block === winner)
    const { node, at } = required(first, 'a finalising node')
    // Under this rule, a node's only vote is sent as a commit vote too, and that is what the others count.
    const voters = round.timeline.blocks.flatMap(block => round.received('final', block, node, at))
    return { counter: node, at, voters }
  })
  const countsAt = (time: number) => () =>
    mixedBallot(
      choiceOf,
      deciders.map(({ counter, at, voters }) => ({ counter, voters: at <= time ? voters : [] }))
    )
  const votedAt = Math.max(...round.nodes.map(from => round.firstMessage({ kind: 'vote', from }).sentAt))
  const steps = [
    drawnStep(text.slowProposals(new Set(round.nodes.map(choiceOf)).size), votedAt, countsAt(votedAt)),
    ...deciders.map(({ counter, at, voters }, i) => {
      const say = i === 0 ? text.firstCount : text.secondCount
      return drawnStep(say(round.name(counter), voters.length, round.name(choiceOf(counter))), at, countsAt(at))
    })
  ]
  return { steps, href: run.href }
}

/**
 * Tells what Moth does with Fern's damaged vote.
 * @param arrivedAt when the votes of both other nodes have reached Moth
 */
export function damagedVoteStory(round: Round, arrivedAt: number): Story {
  const text = agreementScenes.validity
  const { winner: block, settledAt } = round
  const { sentAt } = round.firstMessage({ kind: 'vote', from: FERN })
  const countedBy = (time: number): number[] => round.received('vote', block, MOTH, time)
  const valid = countedBy(arrivedAt)
  const steps = [
    drawnStep(text.damaged, sentAt, () => damagedVote('damaged', countedBy(sentAt))),
    drawnStep(text.discarded(valid.length), arrivedAt, () => damagedVote('discarded', valid)),
    drawnStep(text.replaced(settledAt - arrivedAt), settledAt, () => damagedVote('replaced', [...valid, FERN]))
  ]
  return { steps, href: momentHref(round, arrivedAt + 2 * round.trace.room.wayMs) }
}

/** The scene of the lesson about validators that refuse to vote. */
import { pictureText } from '#app/i18n/course/pictures/liveness'
import { livenessScenes } from '#app/i18n/course/scenes/liveness'
import { fractionOf } from '#app/ui/drawing/marks'
import type { FinalBlock } from '#app/lab/finalBlocks'
import { FERN, MOTH, WREN } from '#app/lab/scriptedFaults'
import { momentHref } from '../experiments.ts'
import type { NamedRun } from '../experiments.ts'
import { trialRun } from '../flawedRuleExperiment.ts'
import { repairing } from './comparison.ts'
import { ballot } from './drawings/ballot.ts'
import type { Ballot } from './drawings/ballot.ts'
import { ignoresLimit, limitWatch, smallVeto } from './drawings/limitedVeto.ts'
import { required } from './required.ts'
import { Round } from './round.ts'
import type { Selection } from './round.ts'
import { defineScene, drawnStep } from './story.ts'
import type { Story, StoryStep } from './story.ts'

const text = livenessScenes.veto
const { stances } = pictureText.veto

/** Votes travel for this fraction of a step. */
const TRAVEL = 0.6

const dislikedBlock = ballot({
  candidates: [{ proposer: WREN, voters: [] }],
  says: node => (node === MOTH || node === FERN ? stances.critic : stances.loyal)
})

/** The first round of a trial, in which two critics dislike the best block. */
class Standoff {
  readonly round: Round
  readonly best: number
  readonly second: number
  readonly critics: number[]
  readonly loyal: number[]
  /** How long the critics refused, if they gave in. */
  readonly limitMs: number | undefined

  constructor(round: Round) {
    this.round = round
    this.best = round.bestBlock
    this.second = required(round.ranking[1], 'a second proposal')
    this.critics = round.senders({ kind: 'vote', block: this.second })
    this.loyal = round.nodes.filter(node => !this.critics.includes(node))
    const [givingIn] = round.messages({ kind: 'vote', block: this.best, from: this.critics })
    this.limitMs = givingIn && givingIn.sentAt - round.recordOf(this.best).madeAt
  }

  /** In order of voting, so that a vote keeps its seat. */
  votersFor(block: number, time: number): number[] {
    const votes = this.round.messages({ kind: 'vote', block, where: ({ sentAt }) => sentAt <= time })
    return [...new Set(votes.toSorted((a, b) => a.sentAt - b.sentAt).map(({ from }) => from))]
  }

  ballotAt(time: number): Ballot {
    const { round, best, second, loyal, limitMs } = this
    const shown = this.votersFor(second, time).length > 0 ? [best, second] : [best]
    const refusing = limitMs === undefined ? stances.critic : stances.limited
    return {
      candidates: shown.map(block => ({ proposer: round.proposerOf(block), voters: this.votersFor(block, time) })),
      says: node => {
        if (loyal.includes(node)) return stances.loyal
        return this.votersFor(best, time).includes(node) ? stances.givesIn : refusing
      }
    }
  }
}

function deadlockSteps(standoff: Standoff): StoryStep[] {
  const { round, best, second, critics, loyal } = standoff
  const proposer = (block: number): string => round.name(round.proposerOf(block))
  function votes(sentence: string, block: number, from: number[]): StoryStep {
    const at = round.arrivalOf({ kind: 'vote', block, from })
    return drawnStep(sentence, at, progress => ballot(standoff.ballotAt(at), fractionOf(progress, 0, TRAVEL)))
  }
  const at = round.settledAt
  return [
    drawnStep(text.opening(proposer(best), round.name(critics)), round.arrivalOf({ kind: 'block', block: best }), () =>
      ballot(standoff.ballotAt(0))
    ),
    votes(text.loyal(round.name(loyal), round.quorum), best, loyal),
    votes(text.critics(round.name(critics), proposer(second)), second, critics),
    drawnStep(text.deadlock(at), at, () => ballot({ ...standoff.ballotAt(at), ending: { isFinal: false, at } }))
  ]
}

/** Starts where the other run is stuck. */
function limitSteps(standoff: Standoff, limitMs: number): StoryStep[] {
  const { round, best, second, critics } = standoff
  const splitAt = round.arrivalOf({ kind: 'vote', block: second, from: critics })
  const givenInAt = round.arrivalOf({ kind: 'vote', block: best, from: critics })
  const elapsed = (splitAt - round.recordOf(best).madeAt) / limitMs
  const ending = { isFinal: true, at: round.settledAt }
  return [
    drawnStep(text.sameSplit(limitMs), splitAt, () => [
      ballot({ ...standoff.ballotAt(splitAt), rule: pictureText.veto.limit(limitMs) }),
      limitWatch(elapsed)
    ]),
    drawnStep(text.limit(limitMs, round.name(critics)), givenInAt, progress => {
      const fraction = elapsed + (1 - elapsed) * fractionOf(progress, 0, TRAVEL)
      return [ballot(standoff.ballotAt(progress < TRAVEL ? splitAt : givenInAt)), limitWatch(fraction)]
    }),
    drawnStep(text.final(round.name(round.proposerOf(best))), ending.at, () =>
      ballot({ ...standoff.ballotAt(ending.at), ending })
    )
  ]
}

const vetoRuns = defineScene(text, { opening: { marks: dislikedBlock } }, async (api, option) => {
  const run = await trialRun(api, 'veto-for-ever', option)
  const standoff = new Standoff(new Round(run, 1))
  const { round, best, critics, limitMs } = standoff
  const voters = standoff.votersFor(best, round.settledAt)
  const summary = drawnStep(text.summary(limitMs !== undefined), round.settledAt, () =>
    smallVeto({ critics, limitMs, proposer: round.proposerOf(best), voters, needed: round.quorum })
  )
  const steps = limitMs === undefined ? deadlockSteps(standoff) : limitSteps(standoff, limitMs)
  return { steps, summary, href: run.href }
})
export const vetoScene = repairing(vetoRuns, ['written', 'sound'], 'columns')

/** Tells the round of a final block for which Moth has not voted. */
export function loneCriticStory(run: NamedRun, { height, proposer, waitMs, lastFinalAt }: FinalBlock): Story {
  const round = new Round(run, height)
  // The simulator silences a node by dropping its messages, so the trace still lists them.
  const votes: Selection = { kind: 'vote', block: round.winner, where: ({ fate }) => fate === 'arrived' }
  const voters = round.senders(votes)
  const withVotes = (cast: readonly number[]): Ballot => ({
    candidates: [{ proposer, voters: cast }],
    cheat: MOTH,
    says: node => (node === MOTH ? stances.never : stances.loyal)
  })
  const steps = [
    drawnStep(text.loneCritic(round.name(proposer)), round.timeline.proposedAt, () => [
      ballot(withVotes([])),
      ignoresLimit
    ]),
    drawnStep(text.enough(round.name(voters)), round.arrivalOf(votes), progress => [
      ballot(withVotes(voters), fractionOf(progress, 0, TRAVEL)),
      ignoresLimit
    ]),
    drawnStep(text.onTime(waitMs), lastFinalAt, () => [
      ballot({ ...withVotes(voters), ending: { isFinal: true, at: lastFinalAt } }),
      ignoresLimit
    ])
  ]
  return { steps, href: momentHref(run, lastFinalAt) }
}

/** The scene of the lesson about how many faults a network tolerates. */
import { livenessScenes } from '#app/i18n/course/scenes/liveness'
import { fractionOf } from '#app/ui/drawing/marks'
import { crash, equivocate, FERN, firstNodes, WREN } from '#app/lab/scriptedFaults'
import { momentHref, simulate } from '../experiments.ts'
import type { NamedRun } from '../experiments.ts'
import { comparing, panels } from './comparison.ts'
import { faultyVote, justEnough, smallFaults } from './drawings/faults.ts'
import type { Faults, Voting } from './drawings/faults.ts'
import { slideQuorum } from './drawings/quorumSlider.ts'
import { required, settingsFor } from './required.ts'
import { FAULTY_HEIGHT, Round } from './round.ts'
import { defineScene, drawnStep } from './story.ts'
import type { Story, StoryStep } from './story.ts'

const text = livenessScenes['fault-threshold']

interface Network {
  nodes: number
  faulty: readonly number[]
  fault: 'crashed' | 'byzantine'
}

const NETWORKS = {
  one: { nodes: 4, faulty: [FERN], fault: 'crashed' },
  byzantine: { nodes: 4, faulty: [FERN], fault: 'byzantine' },
  two: { nodes: 4, faulty: [FERN, WREN], fault: 'crashed' },
  seven: { nodes: 7, faulty: [FERN, WREN], fault: 'crashed' }
} satisfies Record<string, Network>

const faultsOf = ({ nodes, faulty, fault }: Network): Faults =>
  firstNodes(nodes).map(node => (faulty.includes(node) ? fault : undefined))

/** Reads the honest nodes' votes in the first round after the fault. */
function votingIn(run: NamedRun, faulty: readonly number[]) {
  const round = new Round(run, FAULTY_HEIGHT)
  const honest = round.nodes.filter(node => !faulty.includes(node))
  const votes = { kind: 'vote', block: round.bestBlock, from: honest, to: honest } as const
  const { colour } = round.look(round.bestBlock)
  const voting = { colour, voters: round.senders(votes), isFinal: round.winners.length > 0 }
  return { round, voting, votedAt: round.arrivalOf(votes) }
}

const beforeVoting = (sentence: string, at: number, faults: Faults, { colour }: Voting): StoryStep =>
  drawnStep(sentence, at, () => faultyVote(faults, { colour, voters: [] }))

/** The votes travel for this fraction of a step, and the verdict follows at its end. */
const TRAVEL = 0.7

const playVotes = (faults: Faults, voting: Voting, progress: number) =>
  faultyVote(faults, progress < 1 ? { ...voting, isFinal: undefined } : voting, fractionOf(progress, 0, TRAVEL))

const threeNetworks = panels(
  'rows',
  (['one', 'byzantine', 'two'] as const).map(option => [
    text.control.options[option],
    smallFaults(faultsOf(NETWORKS[option]))
  ])
)

const faultRuns = defineScene(
  text,
  { opening: { marks: threeNetworks }, activity: slideQuorum },
  async (api, option) => {
    const network = settingsFor<Network>(option, NETWORKS)
    const { nodes, faulty } = network
    const faults = faultsOf(network)
    const isByzantine = network.fault === 'byzantine'
    const run = await simulate(api, '', { nodes, acts: faulty.map(node => (isByzantine ? equivocate : crash)(node)) })
    const { round, voting, votedAt } = votingIn(run, faulty)
    const opening = text.opening(round.name(faulty), isByzantine, round.quorum, nodes)
    const steps = [
      beforeVoting(opening, round.timeline.proposedAt, faults, voting),
      drawnStep(text.result(voting.voters.length, voting.isFinal, isByzantine), round.settledAt, progress =>
        playVotes(faults, voting, progress)
      )
    ]
    const summary = drawnStep(text.summary(nodes, faulty.length, isByzantine, voting.isFinal), round.settledAt, () =>
      smallFaults(faults, voting)
    )
    return { steps, summary, href: momentHref(run, votedAt) }
  }
)
export const faultThreshold = comparing(faultRuns, Object.keys(NETWORKS), 'rows')

/** Tells runs of growing size in which the same nodes have crashed. Only the last is large enough. */
export function sizingStory(runs: readonly NamedRun[], faulty: readonly number[]): Story {
  const sizes = runs.map(run => ({
    run,
    faults: faultsOf({ nodes: run.trace.nodes, faulty, fault: 'crashed' }),
    ...votingIn(run, faulty)
  }))
  const smallest = required(sizes[0], 'a run')
  const largest = required(sizes.at(-1), 'a run')
  const results = sizes.map(({ faults, round, voting }) =>
    drawnStep(text.size(faults.length, round.quorum, voting.voters.length), round.settledAt, progress => [
      playVotes(faults, voting, progress),
      voting.isFinal && progress === 1 && justEnough(faulty.length)
    ])
  )
  const { proposedAt } = smallest.round.timeline
  return {
    steps: [beforeVoting(text.crashes(faulty.length), proposedAt, smallest.faults, smallest.voting), ...results],
    href: momentHref(largest.run, largest.round.settledAt)
  }
}

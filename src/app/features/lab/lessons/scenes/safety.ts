/** The scenes of part 2: safety. */
import { safetyScenes } from '../../../../i18n/course/scenes/safety'
import { finalBlocks, inOrder } from '../../finalBlocks'
import { firstNodes, partition } from '../../scriptedFaults'
import { momentHref, simulate } from '../experiments'
import { trialRun } from '../flawedRuleExperiment'
import { Round } from './round'
import type { Scene, StoryStep } from './story'

/** The first height that is proposed after a fault has begun at its usual time. */
const FAULTY_HEIGHT = 3

export const partitionScene: Scene = {
  control: safetyScenes.partition.control,
  async tell(api, option) {
    const text = safetyScenes.partition
    const left = firstNodes({ twoAndThree: 2, oneAndFour: 1 }[option]!)
    const run = await simulate(api, '', { acts: [partition(left)] })
    const round = new Round(run, FAULTY_HEIGHT)
    const right = round.nodes.filter(node => !left.includes(node))
    const [ours, theirs] = [right, left].map(from => round.messages({ kind: 'vote', from })[0]!.block) as [
      number,
      number
    ]
    const votes = (block: number, [node]: number[]): number => round.received('vote', block, node!).length
    const winners = round.finalisers()
    const steps = [
      round.step(text.opening(left.length, right.length, round.quorum), {
        at: round.timeline.proposedAt,
        show: 'vote'
      }),
      round.step(text.proposal(round.name(round.proposerOf(ours)), round.name(left)), {
        send: { kind: 'block', block: ours },
        show: 'block',
        blocks: [ours]
      }),
      round.step(text.larger(right.length, votes(ours, right), round.quorum), {
        send: { kind: 'vote', block: ours, to: right },
        show: 'vote'
      }),
      round.step(text.smaller(round.name(left), votes(theirs, left), round.quorum), {
        send: { kind: 'vote', block: theirs, where: ({ nth }) => nth === 0 },
        show: 'vote'
      }),
      round.step(winners.length === 0 ? text.bothWait : text.oneSide(winners.length, round.name(left)), {
        at: run.trace.until,
        show: 'finalised'
      })
    ]
    return { steps, href: momentHref(run, steps[2]!.to) }
  }
}

export const twoPhasesScene: Scene = {
  control: safetyScenes['two-phases'].control,
  async tell(api, option) {
    const text = safetyScenes['two-phases']
    const run = await trialRun(api, 'revote-without-lock', option)
    const round = new Round(run, 1)
    const letter = (block: number): string => 'ABCD'[round.proposerOf(block)]!
    round.options = { names: Object.fromEntries(round.timeline.blocks.map(block => [block, letter(block)])) }
    const own = (node: number, time: number) => round.chips(node, time, { show: 'vote', blocks: [round.blockBy(node)] })
    const firstVotes = round.step(text.splitVote(round.quorum), {
      send: { kind: 'vote', where: ({ from, block }) => block === round.blockBy(from) },
      show: own
    })
    const opening = round.step(text.opening(round.quorum), {
      at: firstVotes.from,
      show: node => [{ block: round.look(round.blockBy(node)) }]
    })
    const again = (block: number) =>
      round.senders({ kind: 'vote', block }).filter(node => node !== round.proposerOf(block))
    const end = { at: round.settledAt, show: 'finalised' } as const

    if (round.winners.length > 1) {
      const [first, second] = round.winners as [number, number]
      const deciders = round.winners.map(
        block => inOrder(round.timeline.final).find(each => each.block === block)!.node
      )
      // The flawed rule records each vote also as a commit vote, and those are what it counts.
      const revotes = round.winners.map((block, i): StoryStep => {
        const say = i === 0 ? text.firstQuorum : text.secondQuorum
        const step = round.step(say(round.name(again(block)), letter(block), round.name(deciders[i]!)), {
          send: { kind: 'final', block, to: deciders[i]!, from: again(block) },
          nodes: deciders.slice(0, i + 1),
          show: (node, time) =>
            round.chips(node, time, { show: 'final', blocks: [round.winners[deciders.indexOf(node)]!] })
        })
        return { ...step, flights: step.flights.map(flight => ({ ...flight, kind: 'vote' })) }
      })
      const [a, b] = round.winners.map(block => round.senders({ kind: 'vote', block })) as [number[], number[]]
      const sentence = text.fork(letter(first), letter(second), round.name(a.filter(node => b.includes(node))))
      return { steps: [opening, firstVotes, ...revotes, round.step(sentence, end)], href: run.href }
    }

    const notarised = [...new Set([...round.timeline.notarised.values()].map(({ block }) => block))]
    const revote = round.step(text.notarised(notarised.map(letter).sort()), {
      send: { kind: 'vote', block: notarised, where: ({ from, block }) => block !== round.blockBy(from) },
      show: 'vote',
      blocks: notarised
    })
    const { finalAt } = finalBlocks(run.trace)[0]!
    const later = new Round(run, finalBlocks(run.trace, { until: finalAt }).at(-1)!.height)
    const winner = round.winners[0]!
    const steps = [
      opening,
      firstVotes,
      revote,
      round.step(text.noCommit, { at: revote.to, show: 'final' }),
      later.step(text.laterBlock(later.height, letter(winner)), { send: { kind: 'final' }, show: 'final' }),
      round.step(text.agreed(letter(winner), round.finalisers(winner).length), end)
    ]
    return { steps, href: run.href }
  }
}

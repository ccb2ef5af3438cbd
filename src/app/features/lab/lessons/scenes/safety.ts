/** The scenes of part 2: safety. */
import type { SimApi } from '../../../../../bridge/api'
import { runNames } from '../../../../i18n/course/results'
import { safetyScenes } from '../../../../i18n/course/scenes/safety'
import { finalBlocks, inOrder } from '../../finalBlocks'
import { QUARTZ, equivocate, firstNodes, partition } from '../../scriptedFaults'
import { forkTime, momentHref, simulate } from '../experiments'
import type { NamedRun } from '../figures/figure'
import { trialRun } from '../flawedRuleExperiment'
import { rivals } from './rivals'
import { FAULTY_HEIGHT, Round } from './round'
import { defineScene, type Chip, type Story, type StoryStep } from './story'

export const partitionScene = defineScene(safetyScenes.partition, async (api, option, text) => {
  const left = firstNodes({ twoAndThree: 2, oneAndFour: 1 }[option]!)
  const run = await simulate(api, '', { acts: [partition(left)] })
  const round = new Round(run, FAULTY_HEIGHT)
  const right = round.nodes.filter(node => !left.includes(node))
  const [ours, theirs] = [right, left].map(from => round.messages({ kind: 'vote', from })[0]!.block) as [number, number]
  const votes = (block: number, [node]: number[]): number => round.received('vote', block, node!).length
  const winners = round.finalisers()
  const steps = [
    round.step(text.opening(left.length, right.length, round.quorum), {
      at: round.timeline.proposedAt,
      show: 'vote'
    }),
    round.blockStep(text.proposal(round.name(round.proposerOf(ours)), round.name(left)), ours),
    round.step(text.larger(right.length, votes(ours, right), round.quorum), {
      send: { kind: 'vote', block: ours, to: right },
      show: 'vote'
    }),
    round.step(text.smaller(round.name(left), votes(theirs, left), round.quorum), {
      send: { kind: 'vote', block: theirs, where: ({ nth }) => nth === 0 },
      show: 'vote'
    }),
    round.finalStep(
      winners.length === 0 ? text.bothWait : text.oneSide(winners.length, round.name(left)),
      run.trace.until
    )
  ]
  return { steps, href: momentHref(run, steps[2]!.to) }
})

export const quorumSizeScene = defineScene(safetyScenes['quorum-size'], async (api, option, text) => {
  const run = await trialRun(api, 'received-votes-only', option)
  const { round, sides, split } = rivals(run)
  const isFork = round.winners.length > 1
  if (isFork) round.options.quorum = split.left.length
  const votes = sides.map(({ nodes, block }, i) =>
    round.step((i === 0 ? text.silence : text.running)(round.name(nodes)), {
      send: { kind: 'vote', block, where: ({ nth }) => nth === 0 },
      show: 'vote'
    })
  )
  const ending = isFork
    ? [round.finalStep(text.fork)]
    : [
        round.finalStep(text.waiting(round.quorum), split.until! - 1),
        round.finalStep(text.reconnected(round.look(round.winners[0]!).name!))
      ]
  return { steps: [round.step(text.opening, { at: round.timeline.proposedAt }), ...votes, ...ending], href: run.href }
})

/**
 * Splits the honest nodes while the last `byzantine` nodes equivocate and reach both sides. With these
 * seeds, the two sides prefer different blocks at the first height of the partition, and can finalise
 * them before the next height begins.
 */
export function attack(api: SimApi, nodes: 4 | 7, byzantine: number): Promise<NamedRun> {
  const liars = firstNodes(nodes).slice(-byzantine)
  const acts = [...liars.map(node => equivocate(node)), partition(firstNodes(nodes === 4 ? 1 : 2))]
  return simulate(api, runNames.byzantine(byzantine, nodes), { seed: nodes === 4 ? 4 : 48, nodes, acts }, 13_500)
}

export function overlapStory(run: NamedRun): Story {
  const text = safetyScenes['quorum-overlap']
  const { round, sides, byzantine } = rivals(run)
  const { quorum, nodes, timeline } = round
  const counters = sides.map(side => inOrder(timeline.notarised).find(({ node }) => side.nodes.includes(node))!.node)
  const counts = sides.map(({ block, sentAt }, i) => {
    const [to, shown] = [counters[i]!, counters.slice(0, i + 1)]
    const step = round.step('', {
      send: { kind: 'vote', block, to, from: [...sides[i]!.nodes, ...byzantine] },
      nodes: shown,
      show: (node, time) => round.chips(node, time, { show: 'vote', blocks: [sides[shown.indexOf(node)]!.block] })
    })
    // A node's own vote can be the last that it counts.
    step.to = Math.max(step.to, sentAt)
    const voters = round.received('vote', block, to, step.to).sort()
    return {
      ...step,
      sentence: text.count(round.name(to), round.look(block).name!, round.name(voters), voters.length >= quorum)
    }
  })
  const voted = (node: number, time: number): Chip[] =>
    sides
      .filter(({ block }) => round.received('vote', block, node, time).includes(node))
      .map(({ block }, _, all) => ({
        block: round.look(block),
        text: text.voted,
        ...(all.length > 1 && { tone: 'bad' })
      }))
  const [countedAt, forkAt] = [counts[1]!.to, forkTime(run)]
  const both = nodes.filter(node => voted(node, countedAt).length > 1)
  const decidedAt = Math.max(...sides[1]!.nodes.map(node => timeline.final.get(node)!.at))
  const end = { at: forkAt ?? decidedAt, show: 'finalised', nodes: sides.flatMap(side => side.nodes) } as const
  const steps = [
    round.step(text.opening(round.name(byzantine), quorum, nodes.length), { at: timeline.proposedAt }),
    ...counts,
    round.step(text.overlap(quorum, nodes.length, round.name(both), both.length), { at: countedAt, show: voted }),
    round.step(forkAt === null ? text.safe(round.look(round.winners[0]!).name!) : text.fork, end)
  ]
  // The partition's line passes through the Byzantine nodes.
  const order = [byzantine.slice(2), sides[0]!.nodes, byzantine[0]!, sides[1]!.nodes, byzantine.slice(1, 2)].flat()
  return { steps, order, href: momentHref(run, end.at) }
}

export const quorumOverlapScene = defineScene(safetyScenes['quorum-overlap'], async (api, option) =>
  overlapStory(await attack(api, 4, option === 'one' ? 1 : 2))
)

export const twoPhasesScene = defineScene(safetyScenes['two-phases'], async (api, option, text) => {
  const run = await trialRun(api, 'revote-without-lock', option)
  const round = new Round(run, 1)
  const letter = (block: number): string => 'ABCD'[round.proposerOf(block)]!
  round.options = { names: Object.fromEntries(round.timeline.blocks.map(block => [block, letter(block)])) }
  const own = (node: number, time: number) => round.chips(node, time, { show: 'vote', blocks: [round.blockBy(node)] })
  const firstVotes = round.step(text.splitVote(round.quorum), {
    send: { kind: 'vote', where: ({ from, block }) => block === round.blockBy(from) },
    show: own
  })
  const opening = round.step(text.opening(round.quorum, option === 'sound'), {
    at: firstVotes.from,
    show: node => [{ block: round.look(round.blockBy(node)) }]
  })
  const again = (block: number) =>
    round.senders({ kind: 'vote', block }).filter(node => node !== round.proposerOf(block))

  if (round.winners.length > 1) {
    const [first, second] = round.winners as [number, number]
    const deciders = round.winners.map(block => inOrder(round.timeline.final).find(each => each.block === block)!.node)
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
    return { steps: [opening, firstVotes, ...revotes, round.finalStep(sentence)], href: run.href }
  }

  const notarised = [...new Set([...round.timeline.notarised.values()].map(({ block }) => block))]
  const revote = round.step(text.notarised(notarised.map(letter).sort()), {
    send: { kind: 'vote', block: notarised, where: ({ from, block }) => block !== round.blockBy(from) },
    show: 'vote',
    blocks: notarised
  })
  const { finalAt } = finalBlocks(run.trace)[0]!
  const later = new Round(run, finalBlocks(run.trace, { until: finalAt }).at(-1)!.height)
  later.options = { names: { [later.winners[0]!]: String(later.height) } }
  const winner = round.winners[0]!
  const steps = [
    opening,
    firstVotes,
    revote,
    round.step(text.noCommit, { at: revote.to, show: 'final' }),
    later.step(text.laterBlock(later.height, letter(winner)), { send: { kind: 'final' }, show: 'final' }),
    round.finalStep(text.agreed(letter(winner), round.finalisers(winner).length))
  ]
  return { steps, href: run.href }
})

export const accountabilityScene = defineScene(safetyScenes.accountability, async (api, option, text) => {
  const run = await simulate(api, '', { acts: [option === 'two' ? equivocate(QUARTZ) : partition([QUARTZ])] }, 9500)
  const round = new Round(run, FAULTY_HEIGHT)
  const blocks = round.timeline.blocks.filter(block => round.proposerOf(block) === QUARTZ)
  round.options = { names: Object.fromEntries(blocks.map((block, i) => [block, 'AB'[i]!])) }
  const signed = { at: round.timeline.proposedAt, show: 'block', blocks } as const
  const sent = { send: { kind: 'block', block: blocks }, show: 'block', blocks } as const
  const at = run.trace.convicted.get(QUARTZ)
  if (at === undefined) {
    const steps = [
      round.step(text.honest, signed),
      round.step(text.lost, sent),
      round.step(text.silence, {
        send: { kind: 'vote', block: blocks, where: ({ nth }) => nth === 0 },
        show: 'vote',
        blocks
      }),
      round.finalStep(text.noProof)
    ]
    return { steps, href: momentHref(run, round.settledAt) }
  }
  const held = (node: number, time: number): Chip[] =>
    blocks.flatMap(block =>
      round.received('final', block, node, time).includes(QUARTZ) ? { block: round.look(block), text: text.signed } : []
    )
  const witness = round.nodes.find(node => node !== QUARTZ && held(node, at).length > 1)!
  const [a, b] = blocks.map(block => round.name(round.messages({ kind: 'block', block }).map(({ to }) => to)))
  const steps = [
    round.step(text.opening, signed),
    round.step(text.sent(a!, b!), sent),
    round.step(text.votes(round.name(witness)), {
      send: { kind: 'final', block: blocks, from: QUARTZ, to: witness },
      show: held,
      nodes: [witness]
    }),
    round.step(text.proof(round.name(witness)), {
      at,
      show: node =>
        node === QUARTZ
          ? [{ text: text.cheated, tone: 'bad' }]
          : held(node, at).map(chip => ({ ...chip, tone: 'bad' })),
      nodes: [witness, QUARTZ]
    })
  ]
  return { steps, href: momentHref(run, at) }
})

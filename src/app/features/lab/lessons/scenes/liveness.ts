/** The scenes of part 3: liveness. */
import { livenessScenes } from '../../../../i18n/course/scenes/liveness'
import { finalBlockAt } from '../../finalBlocks'
import { dueAt } from '../../runDifference'
import { FERN, MOTH, WREN, crash, equivocate, slow } from '../../scriptedFaults'
import { finalSinceFault, momentHref, simulate } from '../experiments'
import { trialRun } from '../flawedRuleExperiment'
import { FAULTY_HEIGHT, Round } from './round'
import { defineScene, type StoryStep } from './story'

const { roles, waited } = livenessScenes

/** Shows a stopwatch beside each node that is waiting for a block of `absent`, and any spare block that it holds. */
function waitStep(round: Round, absent: number, at: number, say: (ms: number) => string, spare?: number): StoryStep {
  const from = dueAt(round.trace, round.timeline)
  return round.step(say(at - from), {
    from,
    at,
    show: (node, time) =>
      node === absent ? [] : [{ text: waited(time - from), ...(spare !== undefined && { block: round.look(spare) }) }]
  })
}

const firstVoteAt = (round: Round, block: number): number => round.messages({ kind: 'vote', block })[0]!.sentAt

export const leaderFailure = defineScene(livenessScenes['leader-failure'], async (api, option, text) => {
  const hasCrashed = option === 'crashed'
  const run = await simulate(api, '', { mode: 'leader', acts: [hasCrashed ? crash(MOTH) : slow(MOTH, 600)] }, 8500)
  const round = new Round(run, FAULTY_HEIGHT, { roles: { [MOTH]: roles.leader } })
  const [due, proposer] = [dueAt(run.trace, round.timeline), round.proposerOf(round.winners[0]!)]
  const name = round.name(proposer)
  const later = new Round(run, FAULTY_HEIGHT, { roles: { [proposer]: roles.backup, [MOTH]: roles.leader } })
  const proposal = later.blockStep(text.backup(name), round.winners[0]!)
  const steps = [
    round.step(text.opening(round.height, hasCrashed), { at: due }),
    waitStep(round, MOTH, hasCrashed ? proposal.from : (proposal.from + proposal.to) / 2, text.silence),
    proposer === MOTH ? { ...proposal, sentence: text.inTime(proposal.to - due) } : proposal,
    later.voteStep(text.quorum(name, round.quorum), round.winners[0]!),
    later.finalStep(text.final(name))
  ]
  return { steps, href: momentHref(run, proposal.from) }
})

export const leaderOrLottery = defineScene(livenessScenes['leader-or-lottery'], async (api, option, text) => {
  const hasCrashed = option !== 'healthy'
  const mode = option === 'leader' ? 'leader' : 'lowestHash'
  const run = await simulate(api, '', { nodes: 4, mode, acts: hasCrashed ? [crash(FERN)] : [] }, 20_000)
  const { height, proposer, waitMs } = finalSinceFault(run.trace).find(({ rank }) => rank > 0 === hasCrashed)!
  const first = hasCrashed ? FERN : proposer
  const round = new Round(run, height, { roles: { [first]: roles.first } })
  const [winner, others] = [round.blockBy(proposer), round.nodes.length - 1]
  const proposals = round.step(text.propose(round.ranking.length, others), {
    send: { kind: 'block' }
  })
  const spare = mode === 'leader' ? undefined : winner
  const wait = waitStep(round, FERN, firstVoteAt(round, winner), ms => text.wait(ms, spare !== undefined), spare)
  const steps = [
    round.step(text.opening(round.name(first), height, hasCrashed), { at: wait.from }),
    ...(!hasCrashed ? [proposals] : mode === 'leader' ? [wait, proposals] : [proposals, wait]),
    round.voteStep(text.vote(round.senders({ kind: 'vote' }).length, others, round.name(proposer)), winner),
    round.finalStep(text.final(waitMs, hasCrashed))
  ]
  return { steps, href: momentHref(run, wait.to) }
})

export const faultThreshold = defineScene(livenessScenes['fault-threshold'], async (api, option, text) => {
  const isByzantine = option === 'byzantine'
  const faulty: number[] = option === 'two' ? [FERN, WREN] : [FERN]
  const run = await simulate(api, '', {
    nodes: 4,
    acts: faulty.map(node => (isByzantine ? equivocate : crash)(node))
  })
  const round = new Round(run, FAULTY_HEIGHT)
  const [best, size] = [round.ranking[0]!, round.nodes.length]
  const [name, nodes] = [round.name(round.proposerOf(best)), round.nodes.filter(node => !faulty.includes(node))]
  const twins = round.ranking.filter(block => round.proposerOf(block) === FERN)
  const receivers = (block?: number) => round.name(round.messages({ kind: 'block', block: block! }).map(m => m.to))
  const votes = { kind: 'vote', block: best, from: nodes, to: nodes } as const
  const steps = [
    round.step(text.opening(size, round.name(faulty), isByzantine), { at: round.timeline.proposedAt }),
    isByzantine
      ? round.blockStep(text.equivocate(receivers(twins[0]), receivers(twins[1])), ...twins)
      : round.blockStep(text.propose(name, round.name(faulty)), best),
    round.step(text.vote(size, round.quorum, round.senders(votes).length, name), {
      send: votes,
      show: 'vote',
      blocks: [best],
      nodes
    }),
    round.step(text.result(faulty.length, size, round.winners.length > 0), {
      at: round.settledAt,
      show: 'finalised',
      nodes
    })
  ]
  return { steps, href: momentHref(run, steps[2]!.to) }
})

export const slowOrDeadScene = defineScene(livenessScenes['slow-or-dead'], async (api, option, text) => {
  const hasCrashed = option === 'crashed'
  const run = await simulate(api, '', { acts: [hasCrashed ? crash(FERN) : slow(FERN, 6000)] })
  const [round, turn] = [new Round(run, FAULTY_HEIGHT), new Round(run, FAULTY_HEIGHT + 1)]
  const nodes = round.nodes.filter(node => node !== FERN)
  const late = round.messages({ kind: 'block', from: FERN })
  const endAt = late.length > 0 ? Math.max(...late.map(({ arriveAt }) => arriveAt)) : run.trace.until
  const { proposer, timeline } = finalBlockAt(run.trace, turn.height)!
  const steps = [
    round.step(text.opening(hasCrashed), { at: round.timeline.proposedAt }),
    round.step(text.missing(round.height), {
      send: { kind: 'vote', from: nodes, to: nodes },
      show: (node, time) => [{ seats: { voters: round.received('vote', round.winners[0]!, node, time), needed: 5 } }],
      nodes
    }),
    waitStep(turn, FERN, firstVoteAt(turn, turn.winners[0]!), ms => text.timeout(turn.height, ms)),
    turn.step(text.final(turn.name(proposer)), {
      at: Math.max(...nodes.map(node => timeline.final.get(node)!.at)),
      show: 'finalised'
    }),
    round.step((late.length > 0 ? text.alive : text.unknown)(endAt), {
      send: { kind: 'block', from: FERN },
      at: endAt,
      show: (node, time) => [{ text: text.verdict(late.some(m => m.to === node && m.arriveAt <= time)) }],
      nodes
    })
  ]
  return { steps, href: momentHref(run, endAt) }
})

export const vetoScene = defineScene(livenessScenes.veto, async (api, option, text) => {
  const run = await trialRun(api, 'veto-for-ever', option)
  const round = new Round(run, 1)
  const [best, second] = round.ranking as [number, number]
  const [name, critics] = [round.name(round.proposerOf(best)), round.senders({ kind: 'vote', block: second })]
  const loyal = round.nodes.filter(node => !critics.includes(node))
  round.options = { roles: Object.fromEntries(critics.map(node => [node, roles.critic])) }
  const votes = (sentence: string, block: number, from: number[]): StoryStep =>
    round.step(sentence, { send: { kind: 'vote', block, from }, show: 'vote' })
  const [givingIn] = round.messages({ kind: 'vote', block: best, from: critics })
  const steps = [
    round.blockStep(text.opening(name, round.name(critics)), best),
    votes(text.loyal(round.name(loyal), round.quorum), best, loyal),
    votes(text.critics(round.name(critics), round.name(round.proposerOf(second))), second, critics)
  ]
  if (givingIn) steps.push(votes(text.limit(givingIn.sentAt - steps[0]!.from, round.name(critics)), best, critics))
  const end = round.winners.length > 0 ? text.final(name) : text.deadlock(round.settledAt)
  return { steps: [...steps, round.finalStep(end)], href: run.href }
})

/** The experiments of part 1: what consensus is for. */
import { agreementText as text } from '#app/i18n/course/agreement'
import { facts, runNames } from '#app/i18n/course/results'
import { FERN, MOTH, WREN } from '../../scriptedFaults'
import { answerWhere, messageRecords, momentHref, showRuns, simulate } from '../experiments'
import { flawedRule, hasForked, hasHalted, type AnswerReader } from '../flawedRuleExperiment'
import type { Experiment, Part } from '../lesson'
import { doubleSpending, lateReplicaStory, ownBlockScene, twoPayments, validityScene } from '../scenes/agreement'

const raceOfPayments: Experiment = async api => {
  const { round, firstAt } = await twoPayments(api, [])
  const owners = new Set(round.nodes.map(node => firstAt(node)))
  return { answer: owners.size > 1 ? 'disagree' : 'same', facts: [] }
}

const lateReplica: Experiment = async api => {
  const payments = await twoPayments(api, [{ do: 'forget', node: FERN, at: 1000, until: 9000 }], 11_000)
  const { round, winner } = payments
  return {
    answer: round.finalisers(winner).includes(FERN) ? 'same' : 'disagree',
    facts: [],
    figures: [{ kind: 'story', story: lateReplicaStory(payments) }],
    href: momentHref(round, round.settledAt)
  }
}

const damagedVote: Experiment = async api => {
  const message = { kind: 'vote', height: 2, from: FERN, to: MOTH, nth: 0 } as const
  const acts = [{ do: 'off', node: WREN, at: 0, until: null } as const, { do: 'change', message } as const]
  const run = await simulate(api, runNames.damagedVote, { nodes: 4, acts }, 9500)
  const votes = messageRecords(run.trace).filter(
    ({ kind, height, to, nth }) => kind === 'vote' && height === message.height && to === MOTH && nth === 0
  )
  const arrivedAt = Math.max(...votes.map(({ arriveAt }) => arriveAt))
  const { notarised, final } = run.trace.heights.get(message.height)!
  const quorumAt = notarised.get(MOTH)?.at ?? Infinity
  return {
    answer: answerWhere({
      halts: !final.has(MOTH),
      discards: quorumAt > arrivedAt + run.trace.room.wayMs,
      counts: true
    }),
    facts: [facts.damagedVote(run.trace.room.names[MOTH]!, arrivedAt, quorumAt)],
    ...showRuns([run], run, arrivedAt + run.trace.room.wayMs)
  }
}

const votesForBestBlock: AnswerReader = ({ trace }) => {
  const best = trace.heights.get(1)!.blocks.find(block => trace.blocks[block]!.rank === 0)
  const votes = messageRecords(trace).filter(({ kind, block }) => kind === 'vote' && block === best)
  const { size } = new Set(votes.map(({ from }) => from))
  return answerWhere({ one: size === 1, two: size === 2, all: size === trace.nodes })
}

const brokenPromise: AnswerReader = ({ trace }) =>
  answerWhere({ safety: hasForked(trace), liveness: hasHalted(trace), neither: true })

const fateOfInvalidBlocks: AnswerReader = ({ trace, measured }) =>
  answerWhere({ fork: hasForked(trace), final: measured['invalid']! > 0, rejected: true })

export const lessons: Part = {
  'double-spending': {
    text: text['double-spending'],
    scene: doubleSpending,
    prediction: raceOfPayments,
    transfer: lateReplica
  },
  'own-block': {
    text: text['own-block'],
    scene: ownBlockScene,
    prediction: flawedRule('own-block-only', votesForBestBlock),
    transfer: flawedRule('tally-all-hashes', brokenPromise)
  },
  validity: {
    text: text.validity,
    scene: validityScene,
    prediction: flawedRule('personality-approves-invalid', fateOfInvalidBlocks),
    transfer: damagedVote
  }
}

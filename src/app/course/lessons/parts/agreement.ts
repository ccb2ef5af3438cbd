/** The experiments of part 1: what consensus is for. */
import { agreementText as text } from '#app/i18n/course/agreement'
import { crash, FERN, MOTH, WREN } from '#app/lab/scriptedFaults'
import { answerWhere, messageRecords, simulate } from '../experiments.ts'
import { flawedRule, hasForked, hasHalted, withStory, type AnswerReader } from '../flawedRuleExperiment.ts'
import type { Evidence, Experiment, Part } from '../lesson.ts'
import { doubleSpending, ownBlockScene, twoPayments, validityScene } from '../scenes/agreement.ts'
import { damagedVoteStory, lateReplicaStory, mixedVotesStory } from '../scenes/agreementEvidence.ts'
import { Round } from '../scenes/round.ts'

const raceOfPayments: Experiment = async api => {
  const { round, firstAt } = await twoPayments(api, [])
  const owners = new Set(round.nodes.map(node => firstAt(node)))
  return { answer: owners.size > 1 ? 'disagree' : 'same', facts: [] }
}

const lateReplica: Experiment<Evidence> = async api => {
  const payments = await twoPayments(api, [{ do: 'forget', node: FERN, at: 1000, until: 9000 }], 11_000)
  const { round } = payments
  return {
    answer: round.finalisers(round.winner).includes(FERN) ? 'same' : 'disagree',
    facts: [],
    tell: () => lateReplicaStory(payments)
  }
}

const damagedVote: Experiment<Evidence> = async api => {
  const message = { kind: 'vote', height: 2, from: FERN, to: MOTH, nth: 0 } as const
  const run = await simulate(api, '', { nodes: 4, acts: [crash(WREN, 0), { do: 'change', message }] }, 9500)
  const round = new Round(run, message.height)
  const arrivedAt = round.arrivalOf({ kind: 'vote', to: MOTH, where: ({ nth }) => nth === 0 })
  const { notarised, final } = round.timeline
  const quorumAt = notarised.get(MOTH)?.at ?? Infinity
  return {
    answer: answerWhere({
      halts: !final.has(MOTH),
      discards: quorumAt > arrivedAt + run.trace.room.wayMs,
      counts: true
    }),
    facts: [],
    tell: () => damagedVoteStory(round, arrivedAt)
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
    transfer: withStory(flawedRule('tally-all-hashes', brokenPromise), mixedVotesStory)
  },
  validity: {
    text: text.validity,
    scene: validityScene,
    prediction: flawedRule('personality-approves-invalid', fateOfInvalidBlocks),
    transfer: damagedVote
  }
}

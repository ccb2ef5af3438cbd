/** The experiments of part 1: what consensus is for. */
import { agreementText as text } from '../../../../i18n/course/agreement'
import { facts, runNames } from '../../../../i18n/course/results'
import type { Trace } from '../../trace'
import { FERN, MOTH, OTTER, WREN } from '../../scriptedFaults'
import { answerWhere, messageRecords, momentHref, showRuns, simulate } from '../experiments'
import { flawedRule, hasForked, hasHalted, type AnswerReader } from '../flawedRuleExperiment'
import type { Payee, PaymentRow } from '../figures/figure'
import type { Experiment, Part } from '../lesson'

/** The first blocks of these two proposers stand for Alice's two payments. */
const PAYEES: Readonly<Record<number, Payee>> = { [OTTER]: 'bob', [FERN]: 'carol' }

function paymentRows(trace: Trace): PaymentRow[] {
  const { final, proposedAt } = trace.heights.get(1)!
  const arrivals = messageRecords(trace)
    .filter(({ kind, height, from, fate }) => kind === 'block' && height === 1 && from in PAYEES && fate === 'arrived')
    .sort((a, b) => a.arriveAt - b.arriveAt)
  return trace.room.names.map((name, node) => {
    const first = node in PAYEES ? { from: node, arriveAt: proposedAt } : arrivals.find(({ to }) => to === node)
    const block = final.get(node)?.block
    return {
      name,
      first: first === undefined ? null : { payee: PAYEES[first.from]!, afterMs: first.arriveAt - proposedAt },
      final: block === undefined ? null : (PAYEES[trace.blocks[block]!.proposer] ?? null)
    }
  })
}

const raceOfPayments: Experiment = async api => {
  const run = await simulate(api, runNames.usual, {}, 3000)
  const rows = paymentRows(run.trace)
  const count = (payee: Payee): number => rows.filter(({ first }) => first?.payee === payee).length
  return {
    answer: count('bob') > 0 && count('carol') > 0 ? 'disagree' : 'same',
    facts: [facts.paymentBlocks, facts.firstArrivals(count('bob'), count('carol'))],
    figures: [{ kind: 'payments', rows }],
    href: momentHref(run, 2030)
  }
}

const lateReplica: Experiment = async api => {
  const run = await simulate(
    api,
    runNames.usual,
    { acts: [{ do: 'forget', node: WREN, at: 1000, until: 9000 }] },
    11_000
  )
  const rows = paymentRows(run.trace)
  const caughtUpAt = run.trace.heights.get(1)!.final.get(WREN)!.at
  return {
    answer: rows.every(({ final }) => final !== null && final === rows[0]!.final) ? 'same' : 'disagree',
    facts: [facts.caughtUp(rows[WREN]!.name, caughtUpAt)],
    figures: [{ kind: 'payments', rows }],
    href: momentHref(run, caughtUpAt)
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
  'double-spending': { text: text['double-spending'], prediction: raceOfPayments, transfer: lateReplica },
  'own-block': {
    text: text['own-block'],
    prediction: flawedRule('own-block-only', votesForBestBlock),
    transfer: flawedRule('tally-all-hashes', brokenPromise)
  },
  validity: {
    text: text.validity,
    prediction: flawedRule('personality-approves-invalid', fateOfInvalidBlocks),
    transfer: damagedVote
  }
}

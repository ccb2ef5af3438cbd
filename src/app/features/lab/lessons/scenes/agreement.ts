/** The scenes of part 1: what consensus is for. */
import type { SimApi } from '../../../../../bridge/api'
import type { LabAction } from '../../../../../bridge/lab'
import { agreementScenes } from '../../../../i18n/course/scenes/agreement'
import { sceneText } from '../../../../i18n/course/screen'
import { finalBlocks } from '../../finalBlocks'
import { FERN, MOTH, OTTER, WREN, slow } from '../../scriptedFaults'
import { momentHref, simulate } from '../experiments'
import { trialRun } from '../flawedRuleExperiment'
import { Round } from './round'
import { defineScene, type Chip, type Story } from './story'

const text = agreementScenes['double-spending']
/** Wren's own colour is too close to Otter's. */
const CAROL_COLOUR = '#ffc46b'

/** Runs a network in which the first blocks of Otter and Wren stand for Alice's payments to Bob and Carol. */
export async function twoPayments(api: SimApi, acts: LabAction[], until = 5000) {
  const run = await simulate(api, '', { acts }, until)
  const round = new Round(run, 1)
  const [bob, carol] = [round.blockBy(OTTER), round.blockBy(WREN)]
  const names = { [bob]: text.bob, [carol]: text.carol }
  round.options = { names, colours: { [carol]: CAROL_COLOUR } }
  const blocks = [bob, carol]
  const arrivals = round.messages({ kind: 'block', block: blocks }).sort((a, b) => a.arriveAt - b.arriveAt)
  const firstArrivals = arrivals.filter(
    m => m.to !== OTTER && m.to !== WREN && m === arrivals.find(({ to }) => to === m.to)
  )
  const firstAt = (node: number, time = Infinity): number | undefined =>
    blocks.find(block => round.proposerOf(block) === node) ??
    firstArrivals.find(({ to, arriveAt }) => to === node && arriveAt <= time)?.block
  const href = momentHref(run, round.timeline.proposedAt)
  return { round, blocks, names, firstArrivals, firstAt, winner: round.winners[0]!, href }
}

export const doubleSpending = defineScene(text, async (api, option) => {
  const isSlow = option === 'slow'
  const acts = isSlow ? [slow(OTTER, 1500, 0, 2100)] : []
  const { round, blocks, names, firstArrivals, firstAt, winner, href } = await twoPayments(api, acts)
  if (isSlow) round.options.roles = { [OTTER]: sceneText.roles.slow }
  const rankOf = (block: number): number => round.ranking.indexOf(block) + 1
  const owner = (node: number, time: number): Chip[] => {
    const block = firstAt(node, time)
    return [block === undefined ? { text: text.ownedByAlice } : { block: round.look(block), text: text.owns }]
  }
  const [forBob, forCarol] = blocks.map(block => round.nodes.filter(node => firstAt(node) === block))
  const firstSeenAt = firstArrivals.at(-1)!.arriveAt
  const reached = (block: number): string => round.name(firstArrivals.flatMap(m => (m.block === block ? m.to : [])))
  const steps = [
    round.step(text.opening(isSlow), {
      send: { kind: 'block', block: blocks, to: MOTH },
      at: round.timeline.proposedAt + 28,
      show: owner
    }),
    round.step(text.race(blocks.map(block => [names[block]!, reached(block)])), {
      send: { kind: 'block', where: m => firstArrivals.includes(m) },
      show: owner
    }),
    round.step(text.spentTwice(forBob!.length, forCarol!.length), {
      at: firstSeenAt,
      show: (node, time) => owner(node, time).map(chip => ({ ...chip, tone: 'bad' }))
    }),
    round.step(text.lottery(rankOf(blocks[0]!), rankOf(blocks[1]!)), {
      at: firstSeenAt,
      show: node =>
        blocks.flatMap(block =>
          round.proposerOf(block) === node ? { block: round.look(block), text: text.rank(rankOf(block)) } : []
        )
    }),
    round.voteStep(
      text.vote(round.senders({ kind: 'vote', block: winner }).length, names[winner]!, rankOf(winner) > 1),
      winner
    ),
    round.finalStep(text.agreed(round.finalisers(winner).length, names[winner]!))
  ]
  return { steps, href }
})

/** Tells how Fern, which was switched off, comes to the same owner. */
export function lateReplicaStory({
  round,
  blocks,
  names,
  winner,
  href
}: Awaited<ReturnType<typeof twoPayments>>): Story {
  const others = round.nodes.filter(node => node !== FERN)
  const agreedAt = Math.max(...others.map(node => round.timeline.final.get(node)!.at))
  const { at, block } = round.timeline.final.get(FERN)!
  const steps = [
    round.step(text.missed, { send: { kind: 'block', block: blocks }, show: 'block', blocks }),
    round.finalStep(text.agreedWithout(others.length, names[winner]!), agreedAt),
    round.step(text.caughtUp(at, names[block]!), { from: agreedAt, at, show: 'finalised' })
  ]
  return { steps, href }
}

export const ownBlockScene = defineScene(agreementScenes['own-block'], async (api, option, say) => {
  const run = await trialRun(api, 'own-block-only', option)
  const round = new Round(run, 1)
  const { ranking, quorum } = round
  round.options = { names: Object.fromEntries(ranking.map((block, rank) => [block, String(rank + 1)])) }
  const block = ranking[0]!
  const voters = round.senders({ kind: 'vote', block })
  const finals = finalBlocks(run.trace).length
  const steps = [
    round.step(say.opening(quorum), {
      at: round.timeline.proposedAt,
      show: node => [{ block: round.look(round.blockBy(node)) }]
    }),
    round.blockStep(say.best(round.name(round.proposerOf(block))), block),
    round.step(voters.length < quorum ? say.loneVote(round.name(voters), quorum) : say.votes(voters.length), {
      send: { kind: 'vote', block },
      show: 'vote'
    }),
    round.finalStep(finals === 0 ? say.halted(run.trace.until) : say.agreed(finals - 1), run.trace.until)
  ]
  return { steps, href: run.href }
})

export const validityScene = defineScene(agreementScenes.validity, async (api, option, say) => {
  const run = await trialRun(api, 'personality-approves-invalid', option)
  const { height, madeAt } = run.trace.blocks.find(({ proposer, rank }) => proposer === WREN && rank === 0)!
  const round = new Round(run, height)
  const [block, winner] = [round.blockBy(WREN), round.winners[0]!]
  round.options = { names: { [block]: say.inflated } }
  const proposer = round.name(round.proposerOf(winner))
  const steps = [
    round.step(say.opening, { at: madeAt, show: 'block', blocks: [block] }),
    round.blockStep(say.best, block),
    ...(winner === block
      ? [round.voteStep(say.trusted, block), round.finalStep(say.invalidFinal)]
      : [
          round.voteStep(say.checked, block),
          round.voteStep(say.validVotes(proposer), winner),
          round.finalStep(say.validFinal(proposer))
        ])
  ]
  return { steps, href: run.href }
})

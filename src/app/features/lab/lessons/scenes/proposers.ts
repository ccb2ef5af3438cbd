/** The scenes of part 4: who proposes. */
import { proposersScenes } from '../../../../i18n/course/scenes/proposers'
import { finalBlocks } from '../../finalBlocks'
import { GRINDER, LAST_OF_FOUR } from '../../flawedRules/flaws'
import { FERN, MOTH, OTTER, slow } from '../../scriptedFaults'
import { momentHref, simulate } from '../experiments'
import { trialRun } from '../flawedRuleExperiment'
import { Round } from './round'
import { defineScene, type Chip, type StoryStep } from './story'

/** The virtual length of a run that measures a node's share, which is about twenty blocks. */
export const SHARE_RUN_MS = 43_500

/** Plays on until the chain below the creatures is full, and counts the blocks that each node wins. */
function shareStep(round: Round): StoryStep {
  const { columns, of } = round.options.chain!
  const blocks = finalBlocks(round.trace).slice(round.height - 1, round.height - 1 + columns)
  const wins = (node: number, time = Infinity) => blocks.filter(b => b.proposer === node && b.finalAt <= time).length
  return round.step(proposersScenes.share(round.name(of), wins(of), blocks.length, round.nodes.length), {
    from: round.settledAt,
    at: blocks.at(-1)!.finalAt,
    show: (node, time) => [{ text: proposersScenes.wins(wins(node, time)) }]
  })
}

/** Labels each node with the place of its block in an order, and marks the first. */
const placesIn =
  (round: Round, order: number[], label = (_block: number, place: number) => proposersScenes.rank(place)) =>
  (node: number): Chip[] => {
    const place = order.indexOf(round.blockBy(node)) + 1
    return [{ text: label(round.blockBy(node), place), ...(place === 1 && { tone: 'good' }) }]
  }

export const sameLeader = defineScene(proposersScenes['same-leader'], async (api, option, text) => {
  const isSound = option === 'sound'
  const run = await trialRun(api, 'local-pool', option)
  const [round, later] = [new Round(run, 1), new Round(run, 10)]
  const [block, unlinked]: [number, number[]] = [round.winners[0]!, [MOTH, FERN]]
  const [leader, voters] = [round.proposerOf(block), round.senders({ kind: 'vote', block })]
  const behind = round.name(round.nodes.filter(node => !voters.includes(node)))
  const chip = (words: string, isBad: boolean): Chip[] => [{ text: words, ...(isBad && { tone: 'bad' }) }]
  const steps = [
    round.step(text.opening(round.name(unlinked), isSound), {
      at: round.timeline.proposedAt,
      show: node => {
        const isShort = !isSound && unlinked.includes(node)
        return chip(text.names(round.nodes.length - Number(isShort)), isShort)
      }
    }),
    round.blockStep(text.draw(voters.length, round.name(leader)), block),
    round.step(behind === '' ? text.accept(voters.length) : text.reject(behind), {
      send: { kind: 'vote', block, to: leader },
      show: node => chip(text.stance(voters.includes(node)), !voters.includes(node))
    }),
    later.step(behind === '' ? text.together(later.height) : text.behind(later.height, behind), {
      from: round.settledAt,
      at: later.settledAt,
      show: (node, time) => {
        const blocks = run.trace.timelines.filter(({ final }) => (final.get(node)?.at ?? Infinity) <= time).length
        return chip(text.blocks(blocks), blocks === 0)
      }
    })
  ]
  return { steps, href: run.href }
})

export const grinding = defineScene(proposersScenes.grinding, async (api, option, text) => {
  const isSound = option === 'sound'
  const run = await trialRun(api, 'lowest-block-hash', option)
  const round = new Round(run, 1, { chain: { columns: 30, of: GRINDER } })
  const [winner, at] = [round.winners[0]!, round.timeline.proposedAt]
  const hash = (block: number): number => Number.parseInt(run.trace.blocks[block]!.hash.slice(0, 4), 16)
  const byHash = round.ranking.toSorted((a, b) => hash(a) - hash(b))
  const steps = [
    round.step(text.opening(round.nodes.length - 1, isSound), {
      at,
      show: node => [{ text: text.tries(node === GRINDER), ...(node === GRINDER && { tone: 'bad' }) }]
    }),
    round.step(isSound ? text.tickets(round.ranking.indexOf(round.blockBy(GRINDER)) + 1) : text.hashes, {
      send: { kind: 'block', block: winner },
      show: isSound ? placesIn(round, round.ranking) : placesIn(round, byHash, block => String(hash(block)))
    }),
    round.finalStep(text.winner(round.name(round.proposerOf(winner)), isSound)),
    shareStep(round)
  ]
  return { steps, href: run.href }
})

export const fairness = defineScene(proposersScenes.fairness, async (api, mode, text) => {
  const run = await simulate(api, '', { mode, acts: [slow(OTTER, 400, 0)] }, SHARE_RUN_MS)
  const round = new Round(run, 1, { chain: { columns: finalBlocks(run.trace).length, of: OTTER } })
  const [winner, own, start] = [round.winners[0]!, round.blockBy(OTTER), round.timeline.proposedAt]
  const arrivals = round.messages({ kind: 'block', to: MOTH, where: ({ from }) => from !== OTTER })
  const awaited = round.blockStep('', own)
  const outvoted = round.step(text.tooLate(round.name(round.proposerOf(winner))), {
    send: { kind: 'vote', block: [winner, own], to: MOTH },
    show: 'vote',
    blocks: [winner, own],
    nodes: [MOTH]
  })
  const steps = [
    round.step(text.opening, { at: start, show: 'block' }),
    round.step(text.race, {
      send: { kind: 'block', to: MOTH },
      at: Math.max(...arrivals.map(({ arriveAt }) => arriveAt)),
      show: (node, time) => [
        {
          text: text.held(round.ranking.filter(block => round.received('block', block, node, time).length > 0).length)
        }
      ],
      nodes: [MOTH]
    }),
    ...(winner === own
      ? [{ ...awaited, sentence: text.awaited(awaited.to - start) }, round.voteStep(text.inTime, own)]
      : [outvoted]),
    shareStep(round)
  ]
  return { steps, href: momentHref(run, awaited.to) }
})

export const proofOfSpace = defineScene(proposersScenes['proof-of-space'], async (api, option, text) => {
  const run = await trialRun(api, 'plot-not-bound', option)
  // At the second height no stored value is a close match, which the sound rule must cope with too.
  const round = new Round(run, 2, { chain: { columns: 20, of: LAST_OF_FOUR } })
  const [winner, forged, at] = [round.winners[0]!, round.blockBy(LAST_OF_FOUR), round.timeline.proposedAt]
  const storers = round.nodes.filter(node => node !== LAST_OF_FOUR)
  const invented = round.step(text.invent, {
    send: { kind: 'block', block: forged },
    show: placesIn(round, round.ranking)
  })
  const waitMs = round.messages({ kind: 'vote', block: winner })[0]!.sentAt - at
  const steps = [
    round.step(text.opening(round.name(storers)), {
      at,
      show: node => [{ text: text.stores(storers.includes(node)) }]
    }),
    invented,
    ...(winner === forged
      ? [round.voteStep(text.accepted, forged)]
      : [
          round.step(text.rejected, {
            at: invented.to,
            show: () => [{ block: round.look(forged), text: text.rejects, tone: 'bad' }],
            nodes: storers
          }),
          round.voteStep(text.late(waitMs, round.name(round.proposerOf(winner))), winner)
        ]),
    shareStep(round)
  ]
  return { steps, href: run.href }
})

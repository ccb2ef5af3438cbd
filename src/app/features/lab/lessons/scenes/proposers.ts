/** The scenes of part 4: who proposes. */
import { proposersScenes } from '#app/i18n/course/scenes/proposers'
import { fractionOf } from '#app/ui/drawing/marks'
import type { Marks } from '#app/ui/drawing/marks'
import { finalBlocks } from '../../finalBlocks'
import { FERN, firstNodes, MOTH, OTTER, slow, WREN } from '../../scriptedFaults'
import { momentHref, simulate } from '../experiments'
import { trialRun } from '../flawedRuleExperiment'
import { comparing } from './comparison'
import { leaderFor, nameLists, repeatedDraws } from './drawings/lists'
import { challenge } from './drawings/plots'
import type { Answers } from './drawings/plots'
import { raceLanes } from './drawings/race'
import type { Lane } from './drawings/race'
import { winsByNode, winsOfOne } from './drawings/shares'
import { attempts, sortedByHash } from './drawings/tickets'
import { Round } from './round'
import { defineScene, drawnStep } from './story'
import type { StoryStep } from './story'

/** The virtual length of a run that measures a node's share, which is about twenty blocks. */
export const SHARE_RUN_MS = 43_500
/** The draws of a leader that fit beside each other. */
const SHOWN_DRAWS = 10

/** Plays on from this round, and counts the blocks that each node wins. */
function shareStep(round: Round, node: number, count = Infinity): StoryStep {
  const blocks = finalBlocks(round.trace)
    .slice(round.height - 1)
    .slice(0, count)
  const winners = blocks.map(({ proposer }) => proposer)
  const wins = winners.filter(winner => winner === node).length
  const sentence = proposersScenes.share(round.name(node), wins, blocks.length, round.nodes.length)
  return drawnStep(sentence, Math.max(...blocks.map(({ finalAt }) => finalAt)), progress =>
    winsByNode(round.nodes.length, winners, progress)
  )
}

/** Counts from 1. */
const rankOf = (round: Round, node: number): number => round.ranking.indexOf(round.blockBy(node)) + 1

export const sameLeader = defineScene(
  proposersScenes['same-leader'],
  { opening: { marks: nameLists(false) } },
  async (api, option, text) => {
    const isSound = option === 'sound'
    const run = await trialRun(api, 'local-pool', option)
    const round = new Round(run, 1)
    const numbers = run.samples['draws']?.slice(0, SHOWN_DRAWS) ?? []
    const [number = 0] = numbers
    const block = round.winner
    const voters = round.senders({ kind: 'vote', block })
    const behind = round.name(round.nodes.filter(node => !voters.includes(node)))
    const same = numbers.filter(each => leaderFor(MOTH, isSound, each) === leaderFor(null, isSound, each)).length
    const steps = [
      drawnStep(text.opening(round.name([MOTH, FERN]), isSound), round.timeline.proposedAt, () => nameLists(isSound)),
      drawnStep(text.draw(voters.length, round.name(round.proposerOf(block))), round.timeline.proposedAt, progress =>
        nameLists(isSound, { number, progress })
      ),
      drawnStep(behind === '' ? text.accept(voters.length) : text.reject(behind), round.settledAt, () =>
        nameLists(isSound, { number, progress: 1, voters })
      ),
      drawnStep(text.repeated(same, numbers.length, run.measured['agree'] ?? 0), run.trace.until, progress =>
        repeatedDraws(isSound, numbers, progress)
      )
    ]
    return { steps, href: run.href }
  }
)

export const grinding = defineScene(
  proposersScenes.grinding,
  { opening: { marks: attempts() } },
  async (api, option, text) => {
    const isSound = option === 'sound'
    const run = await trialRun(api, 'lowest-block-hash', option)
    const round = new Round(run, 1)
    const { proposedAt } = round.timeline
    const winner = round.proposerOf(round.winner)
    const ranks = round.nodes.map(node => rankOf(round, node))
    const hashes = round.nodes.map(
      node => Number.parseInt(round.recordOf(round.blockBy(node)).hash.slice(0, 6), 16) / 16 ** 6
    )
    const lottery = (progress: number, marked?: number): Marks =>
      isSound ? attempts(ranks, marked) : sortedByHash(run.samples['variants'] ?? [], hashes, progress, marked)
    const steps = [
      drawnStep(text.opening(round.nodes.length - 1), proposedAt, () => attempts()),
      drawnStep(isSound ? text.tickets(rankOf(round, MOTH)) : text.hashes, proposedAt, lottery),
      drawnStep(text.winner(round.name(winner), isSound), round.settledAt, () => lottery(1, winner)),
      shareStep(round, MOTH, 30)
    ]
    return { steps, href: run.href }
  }
)

const startOfRace = raceLanes(firstNodes(5).map(() => ({ fraction: 0 })))

const fairnessRuns = defineScene(
  proposersScenes.fairness,
  { opening: { marks: startOfRace } },
  async (api, mode, text) => {
    const run = await simulate(api, '', { mode, acts: [slow(OTTER, 400, 0)] }, SHARE_RUN_MS)
    const round = new Round(run, 1)
    const hasTickets = mode === 'lowestHash'
    const rule = hasTickets ? 'ticket' : 'speed'
    const winner = round.proposerOf(round.winner)
    const others = round.nodes.filter(node => node !== OTTER)
    const arrivals = round.nodes.map(from => round.arrivalOf({ kind: 'block', from, to: others }))
    const start = round.timeline.proposedAt
    const othersAt = round.arrivalOf({ kind: 'block', from: others, to: others })
    const otterAt = Math.max(...arrivals)
    const lanesAt = (time: number): Lane[] =>
      arrivals.map((arrival, node) => ({
        fraction: fractionOf(time, start, arrival),
        rank: hasTickets ? rankOf(round, node) : undefined
      }))
    const decided = lanesAt(otterAt).map((lane, node) => ({
      ...lane,
      hasWon: node === winner
    }))
    const steps = [
      drawnStep(text.race, othersAt, progress => raceLanes(lanesAt(start + progress * (othersAt - start)), rule)),
      drawnStep(
        winner === OTTER ? text.awaited(otterAt - start) : text.tooLate(round.name(winner)),
        round.arrivalOf({ kind: 'vote', block: round.blockBy(winner) }),
        progress => raceLanes(progress < 1 ? lanesAt(othersAt + progress * (otterAt - othersAt)) : decided, rule)
      ),
      shareStep(round, OTTER)
    ]
    const winners = finalBlocks(run.trace).map(({ proposer }) => proposer)
    const wins = winners.filter(node => node === OTTER).length
    const summary = drawnStep(text.summary(hasTickets, wins, winners.length), run.trace.until, () =>
      winsOfOne(OTTER, winners)
    )
    return { steps, summary, href: momentHref(run, otterAt) }
  }
)
export const fairness = comparing(fairnessRuns, ['lowestHash', 'firstToQuorum'], 'rows')

export const proofOfSpace = defineScene(
  proposersScenes['proof-of-space'],
  { opening: { marks: challenge() } },
  async (api, option, text) => {
    const run = await trialRun(api, 'plot-not-bound', option)
    // The trial has sampled the scores of this block.
    const round = new Round(run, 2)
    const { proposedAt } = round.timeline
    const winner = round.winner
    const scores = round.nodes.map(node => run.samples[node] ?? [])
    const storers = firstNodes(WREN)
    const bestOf = (node: number): number => Math.min(...(scores[node] ?? []))
    const closest = storers.reduce((best, node) => (bestOf(node) < bestOf(best) ? node : best))
    const target = (node: number, fate: Answers['best']['fate'], progress = 1): Marks =>
      challenge({
        scores,
        best: { node, fate },
        stored: node === WREN ? 1 : progress,
        invented: node === WREN ? progress : 0
      })
    const votedAt = round.arrivalOf({ kind: 'vote', block: winner })
    const steps = [
      drawnStep(text.opening(round.name(storers)), proposedAt, () => challenge()),
      drawnStep(text.stored(round.name(closest)), proposedAt, progress => target(closest, 'closest', progress)),
      drawnStep(text.invent, proposedAt, progress => target(WREN, 'closest', progress))
    ]
    if (round.proposerOf(winner) === WREN) steps.push(drawnStep(text.accepted, votedAt, () => target(WREN, 'wins')))
    else {
      const waitMs = round.firstMessage({ kind: 'vote', block: winner }).sentAt - proposedAt
      steps.push(
        drawnStep(text.rejected, votedAt, () => target(WREN, 'rejected')),
        drawnStep(text.late(waitMs, round.name(round.proposerOf(winner))), votedAt, () =>
          target(round.proposerOf(winner), 'wins')
        )
      )
    }
    return { steps: [...steps, shareStep(round, WREN, 20)], href: run.href }
  }
)

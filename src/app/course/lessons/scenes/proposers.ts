/** The scenes of part 4 about drawing a proposer: from which list, and with how many attempts. */
import type { SimApi } from '#shared/api'
import { pictureText } from '#app/i18n/course/pictures/proposers'
import { proposersScenes } from '#app/i18n/course/scenes/proposers'
import { FERN, MOTH } from '#app/lab/scriptedFaults'
import { momentHref } from '../experiments.ts'
import type { NamedRun } from '../experiments.ts'
import { trialRun } from '../flawedRuleExperiment.ts'
import { colourOf } from './cast.ts'
import { repairing } from './comparison.ts'
import { countWins, rankOf } from './lottery.ts'
import { drawsInPanel, leaderFor, nameLists, rankingsOfSides, repeatedDraws } from './drawings/lists.ts'
import { winsInPanel } from './drawings/shares.ts'
import { ticket } from '#app/ui/drawing/things'
import { attempts, HASH_LOTTERY, smallHeap, sortedByHash, VRF_LOTTERY } from './drawings/tickets.ts'
import { FAULTY_HEIGHT, Round } from './round.ts'
import { defineScene, drawnStep } from './story.ts'
import type { Story } from './story.ts'

/** Both runs draw the same numbers this often. Later they differ, once a backup has proposed in one of them. */
const SHOWN_DRAWS = 6

const sameLeaderRuns = defineScene(
  proposersScenes['same-leader'],
  { opening: { marks: nameLists(false) } },
  async (api, option, text) => {
    const isSound = option === 'sound'
    const run = await trialRun(api, 'local-pool', option)
    const round = new Round(run, 1)
    const { proposedAt } = round.timeline
    const numbers = run.samples['draws']?.slice(0, SHOWN_DRAWS) ?? []
    const [number = 0] = numbers
    const block = round.winner
    const voters = round.senders({ kind: 'vote', block })
    const leader = round.name(round.proposerOf(block))
    const behind = round.name(round.nodes.filter(node => !voters.includes(node)))
    const same = numbers.filter(each => leaderFor(MOTH, isSound, each) === leaderFor(null, isSound, each)).length
    const draw = drawnStep(text.draw(voters.length, leader), proposedAt, progress =>
      nameLists(isSound, { number, progress })
    )
    const votes = drawnStep(isSound ? text.accept(voters.length, leader) : text.reject(behind), round.settledAt, () =>
      nameLists(isSound, { number, progress: 1, voters })
    )
    const steps = [
      drawnStep(text.opening(round.name([MOTH, FERN]), isSound), proposedAt, () => nameLists(isSound)),
      // The repair leaves the draw itself unchanged.
      ...(isSound ? [votes] : [draw, votes]),
      drawnStep(text.repeated(same, numbers.length, run.measured['agree'] ?? 0), run.trace.until, progress =>
        repeatedDraws(isSound, numbers, progress)
      )
    ]
    const summary = drawnStep(text.summary(isSound), run.trace.until, () => drawsInPanel(isSound, numbers))
    return { steps, summary, href: run.href }
  }
)
export const sameLeader = repairing(sameLeaderRuns, ['written', 'sound'], 'rows')

/** Returns the proposers of block 3, by the rank that each of them has worked out for itself. */
export function rankingIn(run: NamedRun): number[] {
  const round = new Round(run, FAULTY_HEIGHT)
  return round.ranking.map(round.proposerOf)
}

/** Tells how the sides of a partition rank the proposers, and compares that with a run that has none. */
export function splitRankingStory(whole: NamedRun, split: NamedRun, left: readonly number[]): Story {
  const text = proposersScenes['same-leader'].split
  const round = new Round(split, FAULTY_HEIGHT)
  const { nodes } = round
  const right = nodes.filter(node => !left.includes(node))
  const sidesWith = (order: readonly number[]) => [left, right].map(reachable => ({ reachable, order }))
  const sides = sidesWith(rankingIn(split))
  const proposedAt = Math.max(...round.ranking.map(block => round.recordOf(block).madeAt))
  const steps = [
    drawnStep(text.opening(round.name(left)), proposedAt, () => rankingsOfSides(sidesWith(nodes), false)),
    drawnStep(text.ranked(round.name(round.proposerOf(round.bestBlock))), proposedAt, () =>
      rankingsOfSides(sides, true)
    ),
    drawnStep(text.compared, proposedAt, () =>
      rankingsOfSides([...sides, { reachable: nodes, order: rankingIn(whole) }], true)
    )
  ]
  return { steps, href: momentHref(split, proposedAt) }
}

/** Returns where a hash lies among all hashes, from 0 to 1. */
const positionOf = (hash: string): number => Number.parseInt(hash.slice(0, 6), 16) / 16 ** 6

const grindingRuns = defineScene(
  proposersScenes.grinding,
  { opening: { marks: attempts(HASH_LOTTERY) } },
  async (api, option, text) => {
    const isSound = option === 'sound'
    const run = await trialRun(api, 'lowest-block-hash', option)
    const round = new Round(run, 1)
    const { proposedAt } = round.timeline
    const winner = round.proposerOf(round.winner)
    const won = text.winner(round.name(winner), isSound)
    const { contest, wins, step: shares } = countWins(round, MOTH, true)
    const { captions, perKey } = pictureText.lottery
    const summary = drawnStep(text.summary(isSound, wins, contest.winners.length), shares.to, () =>
      isSound
        ? winsInPanel(contest, ticket([0, 0], colourOf(MOTH), ''), captions.oneTicket)
        : winsInPanel(contest, smallHeap, captions.manyTries)
    )
    if (isSound) {
      const tickets = { rule: perKey, ranks: round.nodes.map(node => rankOf(round, node)) }
      const steps = [
        drawnStep(text.tickets(rankOf(round, MOTH)), proposedAt, () => attempts(HASH_LOTTERY, tickets)),
        drawnStep(won, round.settledAt, () => attempts(HASH_LOTTERY, { ...tickets, winner })),
        shares
      ]
      return { steps, summary, href: run.href }
    }
    const variants = run.samples['variants'] ?? []
    const hashes = round.nodes.map(node => positionOf(round.recordOf(round.blockBy(node)).hash))
    const steps = [
      drawnStep(text.opening(round.nodes.length - 1), proposedAt, () => attempts(HASH_LOTTERY)),
      drawnStep(text.hashes, proposedAt, progress => sortedByHash(variants, hashes, progress)),
      drawnStep(won, round.settledAt, () => sortedByHash(variants, hashes, 1, winner)),
      shares
    ]
    return { steps, summary, href: run.href }
  }
)
export const grinding = repairing(grindingRuns, ['written', 'sound'], 'rows')

/** Tells how Moth, which wins the first block, tries in vain to steer the draws that follow. */
export async function vrfStory(api: SimApi): Promise<Story> {
  const text = proposersScenes.grinding.vrf
  const run = await trialRun(api, 'challenge-is-block-hash', 'sound')
  const { settledAt } = new Round(run, 1)
  const steps = [
    drawnStep(text.opening(VRF_LOTTERY.versions), settledAt, () => attempts(VRF_LOTTERY)),
    drawnStep(text.sameOutput, settledAt, () => attempts(VRF_LOTTERY, { rule: pictureText.lottery.sameOutput })),
    // The whole run is counted, so that no stretch of it has been picked.
    countWins(new Round(run, 2), MOTH, true, Infinity).step
  ]
  return { steps, href: run.href }
}

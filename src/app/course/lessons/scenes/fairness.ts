/** The scene in which Otter's slow blocks compete by ticket or by order of arrival. */
import type { SimApi } from '#shared/api'
import { pictureText } from '#app/i18n/course/pictures/proposers'
import { proposersScenes } from '#app/i18n/course/scenes/proposers'
import { block } from '#app/ui/drawing/figures'
import { fractionOf } from '#app/ui/drawing/marks'
import type { Marks } from '#app/ui/drawing/marks'
import { finalBlockAt } from '#app/lab/finalBlocks'
import { firstNodes, OTTER, slow } from '#app/lab/scriptedFaults'
import { momentHref, simulate } from '../experiments.ts'
import type { NamedRun } from '../experiments.ts'
import { TIMEOUT_MS } from './cast.ts'
import { comparing } from './comparison.ts'
import { raceLanes } from './drawings/race.ts'
import { winsInPanel } from './drawings/shares.ts'
import { GREY, ticket } from '#app/ui/drawing/things'
import { countWins, rankOf } from './lottery.ts'
import { required } from './required.ts'
import { Round } from './round.ts'
import { defineScene, drawnStep } from './story.ts'
import type { Story } from './story.ts'

const text = proposersScenes.fairness

/** The virtual length of a run that measures a node's share, which is about sixty blocks. */
const SHARE_RUN_MS = 122_000
/**
 * Otter's extra delay, within the timeout and beyond it. With each of these seeds, Otter has the best ticket
 * for block 1 and the lottery's winners differ only by chance: by less than three standard deviations.
 */
export const SLOWNESS = { slow: { delayMs: 400, seed: 1 }, tooSlow: { delayMs: 1500, seed: 42 } }

export const runWithSlowOtter = (
  api: SimApi,
  mode: string,
  { delayMs, seed }: typeof SLOWNESS.slow,
  name = ''
): Promise<NamedRun> => simulate(api, name, { seed, mode, acts: [slow(OTTER, delayMs, 0)] }, SHARE_RUN_MS)

/** The race of a run's first blocks. */
function firstRace(run: NamedRun) {
  const round = new Round(run, 1)
  const hasTickets = run.script.mode === 'lowestHash'
  const winner = round.proposerOf(round.winner)
  const others = round.nodes.filter(node => node !== OTTER)
  const arrivals = round.nodes.map(from => round.arrivalOf({ kind: 'block', from, to: others }))
  const start = round.timeline.proposedAt

  /** Plays the race between two times. If it `decides`, it ends by marking the winner. */
  const play =
    (from: number, to: number, { decides = false } = {}) =>
    (progress: number): Marks => {
      const time = from + progress * (to - from)
      const lanes = arrivals.map((arrival, node) => ({
        fraction: fractionOf(time, start, arrival),
        rank: hasTickets ? rankOf(round, node) : undefined,
        hasWon: decides && progress === 1 ? node === winner : undefined
      }))
      return hasTickets
        ? raceLanes(lanes, 'ticket', fractionOf(time, start, start + TIMEOUT_MS))
        : raceLanes(lanes, 'speed')
    }

  const othersAt = round.arrivalOf({ kind: 'block', from: others, to: others })
  const votedAt = round.arrivalOf({ kind: 'vote', block: round.winner, from: others, to: others })
  return { round, hasTickets, winner, start, othersAt, otterAt: Math.max(...arrivals), votedAt, play }
}

/** Both rules are compared over this many blocks, which is enough to tell a lost share from bad luck. */
export const COMPARED_BLOCKS = 60
/** No node wins more blocks than this under either rule. */
const MOST_WINS = 20

const startOfRace = raceLanes(firstNodes(5).map(() => ({ fraction: 0 })))

const fairnessRuns = defineScene(text, { opening: { marks: startOfRace } }, async (api, mode) => {
  const run = await runWithSlowOtter(api, mode, SLOWNESS.slow)
  const { round, hasTickets, winner, start, othersAt, otterAt, play } = firstRace(run)
  const { contest, wins, step: shares } = countWins(round, OTTER, false, COMPARED_BLOCKS)
  const outcome = winner === OTTER ? text.awaited(otterAt - start) : text.tooLate(round.name(winner))
  const votedAt = round.arrivalOf({ kind: 'vote', block: round.winner })
  const steps = [
    drawnStep(text.race, othersAt, play(start, othersAt)),
    drawnStep(outcome, votedAt, play(othersAt, otterAt, { decides: true })),
    shares
  ]
  const icon = hasTickets ? ticket([0, 0], GREY, '1') : block([0, 0], GREY)
  const summary = drawnStep(text.summary(hasTickets, wins, contest.winners.length), shares.to, () =>
    winsInPanel(contest, icon, pictureText.lottery.captions.slowWins(wins), MOST_WINS)
  )
  return { steps, summary, href: momentHref(run, otterAt) }
})
export const fairness = comparing(fairnessRuns, ['firstToQuorum', 'lowestHash'], 'rows')

/** Tells how Otter's best ticket loses when its block takes longer than the timeout. */
export function tooSlowStory(run: NamedRun): Story {
  const { round, winner, start, othersAt, votedAt, play } = firstRace(run)
  const steps = [
    drawnStep(text.further, othersAt, play(start, othersAt)),
    drawnStep(text.timedOut(round.name(winner)), votedAt, play(othersAt, start + TIMEOUT_MS, { decides: true })),
    countWins(round, OTTER, false, COMPARED_BLOCKS).step
  ]
  return { steps, href: momentHref(run, required(finalBlockAt(run.trace, 1), 'a final block').finalAt) }
}

/**
 * Estimates the probability that Byzantine members hold a third of the committee at some time in one
 * lap (R20). The committee slides along the lap's shuffled order, so every window of that order counts.
 */
import { DEFAULT_COMMITTEE_SIZE } from '#core/limits'
import { Random } from '#sim/engine/random'
import { formatNumber } from './report.ts'
import type { Report } from './report.ts'

const MEMBERS = 300
const LAPS = 200_000
/** The honest authority keeps one seat. */
const ROTATING_SEATS = DEFAULT_COMMITTEE_SIZE - 1
const THIRD = Math.ceil(DEFAULT_COMMITTEE_SIZE / 3)
/** The turns by which a member can postpone its seat by answering late. That widens the window. */
const POSTPONED_TURNS = 3

/** Draws an order, and returns whether a third of the seats fall into one window of it. */
function isCaptured(random: Random, byzantine: number, window: number): boolean {
  const places: number[] = []
  for (let place = 0; place < MEMBERS - 1; place++) {
    if (random.below(MEMBERS - 1 - place) >= byzantine - places.length) continue
    places.push(place)
    if (place - (places.at(-THIRD) ?? -Infinity) < window) return true
  }
  return false
}

function percentage(byzantine: number, window: number): string {
  const random = new Random(byzantine)
  let captured = 0
  for (let lap = 0; lap < LAPS; lap++) if (isCaptured(random, byzantine, window)) captured++
  return `${formatNumber((100 * captured) / LAPS)} %`
}

export const capture = (): Report => ({
  title: `Laps of ${MEMBERS} members in which ${THIRD} of ${DEFAULT_COMMITTEE_SIZE} seats are Byzantine, of ${LAPS}`,
  ratioOf: `at most, if they postpone ${POSTPONED_TURNS} turns`,
  rows: [30, 45, 60, 99].map(byzantine => ({
    what: `${byzantine} Byzantine members`,
    absolute: percentage(byzantine, ROTATING_SEATS),
    ratio: percentage(byzantine, ROTATING_SEATS + POSTPONED_TURNS)
  }))
})

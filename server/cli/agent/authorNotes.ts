/** The sentences below a ranking that tell authors how their own agents did. */
import { isDeepStrictEqual } from 'node:util'
import type { Entrant } from '#shared/contest/contest'
import { MIN_SEEDS_FOR_MARGIN } from '#shared/contest/contestRanking'
import { compareVersions } from '#shared/match/compareVersions'
import type { Comparison } from '#shared/match/compareVersions'
import type { MatchResults } from '#shared/match/match'
import {
  describeFailure,
  formatChange,
  formatScore,
  hasNeverDecided,
  leadOf,
  nextToBeat
} from '#shared/match/matchRanking'
import type { MatchStanding } from '#shared/match/matchRanking'
import { formatFuel, labelOf } from './tryOutput.ts'

/** From this share of a turn's fuel, in permille, another seed or a few more rivals may cost a script its turn. */
const LOW_FUEL_MILLI = 700

export interface Outcome {
  readonly results: MatchResults
  readonly standings: readonly MatchStanding[]
  /** The entrants that the user is trying out. */
  readonly own: readonly Entrant[]
  /** The same match with their previous versions. */
  readonly before?: MatchResults | undefined
}

export function authorNotes(outcome: Outcome): string[] {
  const { results, standings, own } = outcome
  const playing = standings.filter(
    standing => own.includes(standing.entrant) && !hasNeverDecided(standing, results.settings.blocks)
  )
  const lone = own.length === 1 ? playing[0] : undefined
  return [
    ...standings.flatMap(standing => faultOf(standing) ?? []),
    ...fuelLines(playing),
    ...(lone === undefined
      ? []
      : [`${lone.entrant.name} scores ${formatScore(lone.score.mean)}.${goalOf(standings, lone)}`]),
    ...(playing.length === 0 ? [] : comparisonsIn(outcome).map(describeComparison))
  ]
}

function faultOf(standing: MatchStanding): string | null {
  const { entrant, results } = standing
  const failure = describeFailure(standing)
  if (failure !== null) return `${labelOf(entrant)} failed. ${failure}`
  if (entrant.kind !== 'file' || results.some(({ memes }) => memes > 0)) return null
  const remedy =
    entrant.program.script === null
      ? 'Its configuration disables memes.'
      : 'Return social: { meme: { square: [x, y] } }.'
  return `${entrant.name} never placed a meme on the map. ${remedy}`
}

/** Warns of every script that is near the limit, or else names the one that came nearest. */
function fuelLines(standings: readonly MatchStanding[]): string[] {
  const peaks = standings
    .filter(({ entrant }) => entrant.program.script !== null)
    .map(({ entrant, peakFuel }) => ({ name: entrant.name, peak: peakFuel ?? 0 }))
    .sort((a, b) => b.peak - a.peak)
  const usage = ({ name, peak }: (typeof peaks)[number]): string =>
    `${name} used ${formatFuel(peak)} of the fuel in its busiest turn.`
  const low = peaks.filter(({ peak }) => peak >= LOW_FUEL_MILLI)
  if (low.length > 0)
    return low.map(
      each => `Warning: ${usage(each)} A script that runs out loses the turn, and a larger field takes more.`
    )
  return peaks
    .slice(0, 1)
    .map(each => (peaks.length === 1 ? usage(each) : `${usage(each)} No other working entry used more.`))
}

/** @returns a sentence after a space, or nothing if no house agent played */
function goalOf(standings: readonly MatchStanding[], own: MatchStanding): string {
  const best = standings.find(({ entrant }) => entrant.kind === 'house')
  if (best === undefined) return ''
  const next = nextToBeat(standings, own)
  if (next !== null) return ` Next to beat: ${next.entrant.name}, with ${formatScore(next.score.mean)}.`
  return ` It leads the house${isClearlyAhead(own, best) ? '' : ', but that may be chance'}.`
}

function isClearlyAhead(own: MatchStanding, rival: MatchStanding): boolean {
  const { mean, margin } = leadOf(own.results, rival.results)
  return own.rank < rival.rank && margin !== null && mean > margin
}

type NamedComparison = Comparison & { readonly name: string }

/** Among several agents, only those whose files differ have a new version. */
export function comparisonsIn({ results, own, before }: Outcome): NamedComparison[] {
  if (before === undefined) return []
  return results.entrants.flatMap((entrant, index) => {
    const isNew = own.length === 1 || !isDeepStrictEqual(entrant.program, before.entrants[index]?.program)
    const comparison = own.includes(entrant) && isNew ? compareVersions(before, results, index) : null
    return comparison === null ? [] : [{ name: entrant.name, ...comparison }]
  })
}

function describeComparison({ name, seeds, before, after, change, margin, verdict }: NamedComparison): string {
  if (verdict === 'same') return `${name} scores the same as its previous version in every seed.`
  const interval = margin === null ? '' : ` ± ${formatScore(margin)}`
  const figures = `from ${formatScore(before)} to ${formatScore(after)} (${formatChange(change)}${interval})`
  if (verdict !== 'unclear') return `${name} is ${verdict} than its previous version: it went ${figures}.`
  const remedy = seeds < MIN_SEEDS_FOR_MARGIN ? `at least ${MIN_SEEDS_FOR_MARGIN}` : 'more'
  return `${name} went ${figures}, which chance could explain. It would take ${remedy} --seeds to tell.`
}

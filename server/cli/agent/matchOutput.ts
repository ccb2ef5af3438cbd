/** Prints the results of a match for a person, a program or a spreadsheet. */
import { tableOf } from '#shared/contest/contestRanking'
import type { Estimate } from '#shared/contest/contestRanking'
import type { MatchResults } from '#shared/match/match'
import {
  describeFailure,
  formatScore,
  hasNeverDecided,
  leadOf,
  matchRecords,
  nextToBeat,
  rankMatch
} from '#shared/match/matchRanking'
import type { MatchStanding } from '#shared/match/matchRanking'
import { turnsIn } from '#shared/match/rules'
import { toCsv } from '#shared/text/csv'
import { printLine } from '#platform/server/output'
import { printableJson } from '#shared/text/printableJson'
import type { HandIns } from './handIns.ts'
import type { OutputFormat } from './tryOptions.ts'
import { labelOf, noiseNote, notePrinter, passedOverLines, refusalLine, tableLines } from './tryOutput.ts'

export interface MatchReport {
  readonly results: MatchResults
  readonly passedOver: HandIns['passedOver']
  /** The command that plays it again. */
  readonly replay: string
  /** The match before the last save, while files are watched. */
  readonly before?: MatchResults | undefined
  /** The turn whose whole view the JSON includes. */
  readonly turn?: number | undefined
}

export function printMatch(report: MatchReport, format: OutputFormat): void {
  const { results, passedOver, replay, before } = report
  const standings = rankMatch(results)
  if (format === 'csv') process.stdout.write(toCsv(tableOf(matchRecords(results))))
  else if (format === 'json') console.log(printableJson(jsonReport(report, standings)))
  else if (standings.length > 0) for (const line of rankingLines(results, standings, before)) printLine(line)
  const notes = [
    ...standings.flatMap(remarksOn),
    ...results.refused.map(entrant => refusalLine(entrant)),
    ...passedOverLines(passedOver),
    ...verdictLines(standings, results.settings.blocks, before),
    `Replay: ${replay}`
  ]
  for (const line of notes) notePrinter(format)(line)
}

function jsonReport({ results, passedOver, replay, turn }: MatchReport, standings: readonly MatchStanding[]) {
  const { settings, entrants, seeds } = results
  const ranking = matchRecords(results).map((record, place) => ({
    ...record,
    rooms: (standings[place]?.results ?? []).map((result, i) => ({
      seed: seeds[i]!.seed,
      expectedBlocks: (result.score * settings.blocks) / entrants.length,
      ...result
    }))
  }))
  const view = seeds[0]?.calls?.find(call => call.view.match.turn === turn)?.view
  const fingerprints = seeds.map(({ fingerprint }) => fingerprint)
  return { ...settings, replay, fingerprints, ranking, passedOver, view }
}

const withMargin = ({ mean, margin }: Estimate): string =>
  margin === null ? formatScore(mean) : `${formatScore(mean)} ± ${formatScore(margin)}`

function changeOf({ entrant, results }: MatchStanding, earlier: readonly MatchStanding[]): Estimate | null {
  const last = earlier.find(other => other.entrant.name === entrant.name && other.entrant.kind === entrant.kind)
  return last === undefined ? null : leadOf(results, last.results)
}

const signed = (change: number): string => `${change <= -0.005 ? '−' : '+'}${formatScore(Math.abs(change))}`

function rankingLines(
  { settings }: MatchResults,
  standings: readonly MatchStanding[],
  before?: MatchResults
): string[] {
  const { seeds, blocks } = settings
  const turns = turnsIn(blocks)
  const earlier = before && rankMatch(before)
  const rows = standings.map(standing => {
    const change = earlier && changeOf(standing, earlier)
    return [
      `${standing.rank}${standing.clearLead === false ? '~' : ' '}`,
      withMargin(standing.score),
      ...(earlier ? [change ? signed(change.mean) : 'new'] : []),
      labelOf(standing.entrant)
    ]
  })
  return [
    `${seeds} ${seeds === 1 ? 'seed' : 'seeds'} of ${turns} ${turns === 1 ? 'turn' : 'turns'}. A score of 1 is an equal share of the blocks.`,
    '',
    ...tableLines(['Rank', 'Score', ...(earlier ? ['Change'] : []), 'Agent'], rows),
    '',
    noiseNote(seeds)
  ]
}

function remarksOn(standing: MatchStanding): string[] {
  const { entrant, results } = standing
  const failure = describeFailure(standing)
  if (failure !== null) return [`${labelOf(entrant)} failed. ${failure}`]
  if (entrant.kind !== 'file' || results.some(({ memes }) => memes > 0)) return []
  const remedy =
    entrant.program.script === null
      ? 'Its configuration disables memes.'
      : 'Return social: { meme: { square: [x, y] } }.'
  return [`${entrant.name} never placed a meme on the map. ${remedy}`]
}

/** Tells a lone author where they stand. */
function verdictLines(standings: readonly MatchStanding[], blocks: number, before?: MatchResults): string[] {
  const [own, ...others] = standings.filter(({ entrant }) => entrant.kind === 'file')
  const house = standings.filter(({ entrant }) => entrant.kind === 'house')
  if (own === undefined || others.length > 0 || house.length === 0 || hasNeverDecided(own, blocks)) return []
  const change = before && changeOf(own, rankMatch(before))
  const isNoise = change?.margin != null && change.mean !== 0 && Math.abs(change.mean) <= change.margin
  const since = change ? ` (${signed(change.mean)}${isNoise ? ', within the noise' : ''})` : ''
  const next = nextToBeat(standings, own)
  const goal = next
    ? `Next to beat: ${next.entrant.name}, with ${formatScore(next.score.mean)}.`
    : `It leads the house${own.clearLead === true ? '' : ', but that may be chance'}.`
  return [`${own.entrant.name} scores ${formatScore(own.score.mean)}${since}. ${goal}`]
}

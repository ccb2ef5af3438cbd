/** Prints the results of a match for a person, a program or a spreadsheet. */
import { tableOf } from '#shared/contest/contestRanking'
import type { Estimate } from '#shared/contest/contestRanking'
import type { MatchResults } from '#shared/match/match'
import { outcomeOf } from '#shared/match/matchOutcome'
import {
  formatChange,
  formatScore,
  hasNeverDecided,
  matchRecords,
  rankMatch,
  shownDifference
} from '#shared/match/matchRanking'
import type { MatchStanding } from '#shared/match/matchRanking'
import { turnsIn } from '#shared/match/rules'
import { toCsv } from '#shared/text/csv'
import { printLine } from '#platform/server/output'
import { printableJson } from '#shared/text/printableJson'
import { authorNotes, comparisonsIn } from './authorNotes.ts'
import type { MatchField } from './matchField.ts'
import type { OutputFormat } from './tryOptions.ts'
import { labelOf, noiseNote, notePrinter, passedOverLines, refusalLine, tableLines } from './tryOutput.ts'

export interface MatchReport extends Pick<MatchField, 'own' | 'passedOver' | 'notes' | 'replay'> {
  readonly results: MatchResults
  /** The same match with the previous versions of the user's agents. */
  readonly before?: MatchResults | undefined
  /** The turn whose whole view the JSON includes. */
  readonly turn?: number | undefined
}

const ABOUT_TIES =
  'Agents share a rank if chance could explain their gaps, seed by seed. More --seeds may separate them.'

const sharesPlaces = (standings: readonly MatchStanding[]): boolean =>
  standings.some(({ rank }, row) => rank !== row + 1)

export function printMatch(report: MatchReport, format: OutputFormat): void {
  const { results, passedOver, notes, replay, before } = report
  const standings = rankMatch(results)
  if (format === 'csv') process.stdout.write(toCsv(tableOf(matchRecords(results))))
  else if (format === 'json') console.log(printableJson(jsonReport(report, standings)))
  else if (standings.length > 0) for (const line of rankingLines(results, standings, before)) printLine(line)
  const lines = [
    ...(format === 'text' || !sharesPlaces(standings) ? [] : [ABOUT_TIES]),
    ...notes,
    ...results.refused.map(entrant => refusalLine(entrant)),
    ...passedOverLines(passedOver),
    ...outcomeLines(report, standings),
    ...authorNotes({ ...report, standings }),
    `Replay: ${replay}`
  ]
  for (const line of lines) notePrinter(format)(line)
}

/** A lone author learns why the winner beat their own agent, unless an error is the whole reason. */
function outcomeLines({ results, own }: MatchReport, standings: readonly MatchStanding[]): string[] {
  const reader = own.length === 1 ? results.entrants.indexOf(own[0]!) : undefined
  if (standings.some(each => each.index === reader && hasNeverDecided(each, results.settings.blocks))) return []
  const outcome = outcomeOf(results, undefined, reader)
  return outcome === null ? [] : [`${outcome.winner} ${outcome.why}`.trim()]
}

function jsonReport(report: MatchReport, standings: readonly MatchStanding[]) {
  const { results, passedOver, replay, turn } = report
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
  const comparisons = comparisonsIn({ ...report, standings })
  return { level: 1, ...settings, replay, fingerprints, ranking, comparisons, passedOver, view }
}

const withMargin = ({ mean, margin }: Estimate): string =>
  margin === null ? formatScore(mean) : `${formatScore(mean)} ± ${formatScore(margin)}`

function changeOf({ entrant, score }: MatchStanding, earlier: readonly MatchStanding[]): string {
  const last = earlier.find(other => other.entrant.name === entrant.name && other.entrant.kind === entrant.kind)
  return last === undefined ? 'new' : formatChange(shownDifference(score.mean, last.score.mean))
}

function rankingLines(results: MatchResults, standings: readonly MatchStanding[], before?: MatchResults): string[] {
  const { seeds, blocks, level = 1 } = results.settings
  const turns = turnsIn(blocks)
  const seedsOf = (match: MatchResults): string => match.seeds.map(({ seed }) => seed).join()
  const earlier = before && seedsOf(before) === seedsOf(results) ? rankMatch(before) : undefined
  // A place has to end somewhere, so its last entry may be close to the first of the next.
  const isNarrow = standings.map(({ rank, clearLead }, row) => clearLead === false && standings[row + 1]!.rank > rank)
  const rows = standings.map((standing, row) => [
    `${standing.rank}${isNarrow[row] ? '~' : ' '}`,
    withMargin(standing.score),
    ...(earlier ? [changeOf(standing, earlier)] : []),
    labelOf(standing.entrant)
  ])
  const length = `${seeds} ${seeds === 1 ? 'seed' : 'seeds'} of ${turns} ${turns === 1 ? 'turn' : 'turns'}`
  return [
    `${length}${level === 1 ? '' : ` on level ${level}`}. A score of 1 is an equal share of the blocks.`,
    '',
    ...tableLines(['Rank', 'Score', ...(earlier ? ['Change'] : []), 'Agent'], rows),
    '',
    noiseNote(seeds, ABOUT_TIES),
    ...(isNarrow.includes(true) ? ['~ marks an agent whose lead over the next one could also be chance.'] : [])
  ]
}

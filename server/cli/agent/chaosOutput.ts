/** Prints the results of the chaos family's contest for a person, a program or a spreadsheet. */
import { CHAOS_FLAGS, replayCommand } from '#shared/contest/contest'
import type { ContestSettings, EntrantResults } from '#shared/contest/contest'
import { describeProblem } from '#shared/contest/contestEntrants'
import {
  contestRecords,
  contestTable,
  formatEstimate,
  hasClearLead,
  MIN_SEEDS_FOR_MARGIN,
  rankEntrants
} from '#shared/contest/contestRanking'
import { toCsv } from '#shared/text/csv'
import { printLine } from '#platform/server/output'
import { printableJson } from '#shared/text/printableJson'
import type { HandIns } from './handIns.ts'
import type { TryOptions } from './tryOptions.ts'
import { labelOf, layoutFlags, noiseNote, notePrinter, passedOverLines, refusalLine, tableLines } from './tryOutput.ts'

export function printContest(
  results: readonly EntrantResults[],
  settings: ContestSettings,
  passedOver: HandIns['passedOver'],
  options: TryOptions
): void {
  const { paths, format } = options
  const replay = replayCommand(paths, settings, [...CHAOS_FLAGS, ...layoutFlags(options)])
  if (format === 'text') for (const line of rankingLines(results, settings)) printLine(line)
  else if (format === 'csv') process.stdout.write(toCsv(contestTable(results)))
  else console.log(printableJson({ ...jsonReport(results, settings, replay), passedOver }))
  for (const line of [...problemLines(results), ...passedOverLines(passedOver), `Replay: ${replay}`])
    notePrinter(format)(line)
}

function jsonReport(results: readonly EntrantResults[], settings: ContestSettings, replay: string) {
  const ranking = contestRecords(results).map(record => {
    const { scores } = results.find(({ entrant }) => entrant.name === record.name && entrant.kind === record.kind)!
    const rooms = scores.slice(0, record.seeds).map(({ warning: _, ...room }) => room)
    return { ...record, rooms }
  })
  return { ...settings, replay, ranking }
}

function rankingLines(results: readonly EntrantResults[], { seeds, blocks }: ContestSettings): string[] {
  const standings = rankEntrants(results)
  const rows = standings.map(({ rank, entrant, blocksWon, influence, turnsLost, memes }, index) => [
    `${rank}${seeds >= MIN_SEEDS_FOR_MARGIN && hasClearLead(standings, index) === false ? '~' : ' '}`,
    formatEstimate(blocksWon, 'blocksWon'),
    formatEstimate(influence, 'influence'),
    turnsLost.mean.toFixed(1),
    memes.mean.toFixed(1),
    labelOf(entrant)
  ])
  return [
    `Means over ${seeds} ${seeds === 1 ? 'room' : 'rooms'} of ${blocks} blocks, against the bots in the chaos family:`,
    '',
    ...tableLines(['Rank', 'Blocks won', 'Influence', 'Turns lost', 'Memes', 'Agent'], rows),
    '',
    noiseNote(seeds, '~ marks a tie: the lead over the next agent is within the noise.')
  ]
}

function problemLines(results: readonly EntrantResults[]): string[] {
  return results.flatMap(({ entrant, problem, scores }) => {
    const warning = scores.find(score => score.warning !== null)?.warning
    if (problem !== null) return [refusalLine(entrant, problem)]
    return warning ? [`${labelOf(entrant)} is ranked, but had an error. ${describeProblem(entrant, warning)}`] : []
  })
}

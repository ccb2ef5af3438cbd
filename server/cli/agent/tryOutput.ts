/** Prints the results of `quorumble try` for a person, a program or a spreadsheet. */
import { replayCommand } from '#shared/contest/contest'
import type { ContestSettings, Entrant, EntrantResults } from '#shared/contest/contest'
import { describeProblem } from '#shared/contest/contestEntrants'
import {
  contestRecords,
  contestTable,
  formatEstimate,
  hasClearLead,
  measuresOf,
  MIN_SEEDS_FOR_MARGIN,
  rankEntrants
} from '#shared/contest/contestRanking'
import type { Measure } from '#shared/contest/contestRanking'
import { toCsv } from '#shared/text/csv'
import { printError, printLine } from '#platform/server/output'

export type OutputFormat = 'text' | 'json' | 'csv'

/** @param paths the files and folders to name in the replay command */
export function printContest(
  results: readonly EntrantResults[],
  settings: ContestSettings,
  paths: readonly string[],
  format: OutputFormat
): void {
  const replay = replayCommand(paths, settings)
  if (format === 'text') for (const line of rankingLines(results, settings)) printLine(line)
  else if (format === 'csv') process.stdout.write(toCsv(contestTable(results)))
  else console.log(JSON.stringify(jsonReport(results, settings, replay), null, 2))
  const printNote = format === 'text' ? printLine : printError
  for (const line of [...problemLines(results), `Replay: ${replay}`]) printNote(line)
}

function jsonReport(results: readonly EntrantResults[], settings: ContestSettings, replay: string) {
  const ranking = contestRecords(results).map(record => {
    const { scores } = results.find(({ entrant }) => entrant.name === record.name && entrant.kind === record.kind)!
    const rooms = scores
      .slice(0, record.seeds)
      .map(({ seed, expectedBlocks, blocksWon, influence, turnsLost, memes }) => ({
        seed,
        expectedBlocks,
        blocksWon,
        influence,
        turnsLost,
        memes
      }))
    return { ...record, rooms }
  })
  return { ...settings, replay, ranking }
}

const labelOf = ({ kind, name }: Entrant): string =>
  kind === 'preset' ? `${name} (preset)` : kind === 'idle' ? `${name} (does nothing)` : name

const MEASURE_LABELS: Record<Measure, string> = {
  blocksWon: 'Blocks won',
  expectedBlocks: 'Expected blocks',
  influence: 'Influence'
}

function opponentsOf({ backing, together }: ContestSettings): string {
  if (together) return 'with backing and all agents in each room'
  return backing ? 'against the bots with backing' : 'against the bots in the chaos family'
}

/** The name is the last column, so that no name can shift the figures. */
function rankingLines(results: readonly EntrantResults[], settings: ContestSettings): string[] {
  const { seeds, blocks } = settings
  const standings = rankEntrants(results)
  const hasMargins = seeds >= MIN_SEEDS_FOR_MARGIN
  const measures = measuresOf(standings[0]?.scores)
  const header = ['Rank', ...measures.map(measure => MEASURE_LABELS[measure]), 'Turns lost', 'Memes']
  const lineOf = (cells: readonly string[], name: string): string =>
    [...cells.map((cell, i) => cell.padStart(header[i]!.length + (i === 0 ? 0 : 3))), `  ${name}`].join(' ')
  return [
    `Means over ${seeds} ${seeds === 1 ? 'room' : 'rooms'} of ${blocks} blocks, ${opponentsOf(settings)}:`,
    '',
    lineOf(header, 'Agent'),
    ...standings.map(({ rank, entrant, turnsLost, memes, ...estimates }, index) =>
      lineOf(
        [
          `${rank}${hasMargins && hasClearLead(standings, index) === false ? '~' : ' '}`,
          ...measures.map(measure => formatEstimate(estimates[measure], measure)),
          turnsLost.mean.toFixed(1),
          memes.mean.toFixed(1)
        ],
        labelOf(entrant)
      )
    ),
    '',
    ...(settings.backing ? ['Expected blocks are the blocks won without the luck of the draw.'] : []),
    hasMargins
      ? '± gives the 95 % confidence interval. ~ marks a lead over the next agent that is within the noise.'
      : `With fewer than ${MIN_SEEDS_FOR_MARGIN} seeds, any difference may be chance.`
  ]
}

function problemLines(results: readonly EntrantResults[]): string[] {
  return results.flatMap(({ entrant, problem, scores }) => {
    const warning = scores.find(score => score.warning !== null)?.warning
    if (problem !== null) return [`${labelOf(entrant)} is not ranked. ${describeProblem(entrant, problem)}`]
    return warning ? [`${labelOf(entrant)} is ranked, but had an error. ${describeProblem(entrant, warning)}`] : []
  })
}

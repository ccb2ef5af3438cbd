/** Shows an author what their script saw and did in the first seed of a match. */
import type { ScriptView } from '#agent/script/view'
import type { Entrant } from '#shared/contest/contest'
import type { MatchResults, MatchTurn } from '#shared/match/match'
import type { OutputFormat } from './tryOptions.ts'
import { formatFuel, notePrinter } from './tryOutput.ts'

/** The turns whose fuel is listed on one line, which fits a narrow terminal. */
const TURNS_PER_LINE = 5

/** @param turn adds that turn's view, decision and outcome, and limits the log to it */
export function printCalls(
  results: MatchResults,
  entrant: Entrant,
  turn: number | undefined,
  format: OutputFormat
): void {
  const { seed, replay, calls = [] } = results.seeds[0]!
  const index = results.entrants.indexOf(entrant)
  const log = replay!.logs[index]!.filter(line => turn === undefined || line.turn === turn).map(
    ({ turn: when, kind, line, text }) =>
      `turn ${when}${kind === 'log' ? '' : `, ${kind}`}${line === null ? '' : ` in line ${line}`}: ${text}`
  )
  const call = calls.find(({ view }) => view.match.turn === turn)
  const lines = [`${entrant.name} in ${turn === undefined ? '' : `turn ${turn} of `}seed ${seed}:`]
  if (call !== undefined) lines.push(...viewLines(call.view), '')
  else if (turn !== undefined) lines.push('The script was not called, because the match or the script had ended.')
  lines.push(...(log.length === 0 ? ['It logged nothing. Call console.log in decide.'] : log))
  if (call?.answer != null) lines.push(`decision = ${call.answer}`)
  const fuel = replay!.fuel?.[index] ?? []
  if (turn === undefined) lines.push(...fuelLines(fuel))
  else if (call !== undefined) lines.push(`It used ${formatFuel(fuel[turn - 1] ?? 0)} of the turn’s fuel.`)
  if (call !== undefined) lines.push('', ...outcomeLines(replay!.turns[turn! - 1]!, index))
  for (const line of [...lines, '']) notePrinter(format)(line)
}

function fuelLines(fuel: readonly number[]): string[] {
  const lines = ['', 'The share of each turn’s fuel that it used:']
  for (let start = 0; start < fuel.length; start += TURNS_PER_LINE) {
    const shares = fuel.slice(start, start + TURNS_PER_LINE)
    const turns = shares.length === 1 ? `turn ${start + 1}:` : `turns ${start + 1}–${start + shares.length}:`
    lines.push(turns.padEnd('turns 121–125:'.length) + shares.map(share => formatFuel(share).padStart(9)).join(''))
  }
  return lines
}

/** Lists what matters in a match, each part under the name by which a script reads it. */
function viewLines({ match: { entries, listeners, ...match }, me, social, memory }: ScriptView): string[] {
  const show = (path: string, value: unknown): string =>
    `${path} = ${JSON.stringify(value).replaceAll(/(?<="[\da-f]{6})[\da-f]{58}(?=")/g, '…')}`
  return [
    ...Object.entries(match).map(([name, value]) => show(`match.${name}`, value)),
    ...entries.map((entry, i) => show(`match.entries[${i}]`, entry)),
    ...listeners.map((listener, i) => show(`match.listeners[${i}]`, listener)),
    show('me.key', me.key),
    show('social.alliances', social?.alliances),
    show('memory', memory),
    'Keys are shortened here. With --json, “view” is the whole view.'
  ]
}

function outcomeLines({ listeners }: MatchTurn, index: number): string[] {
  const count = (reaction: 'love' | 'like'): number => listeners.filter(each => each[reaction] === index).length
  return [
    `Of ${listeners.length} listeners, ${count('love')} then loved its meme, and ${count('like')} liked it.`,
    `They stood, unseen by any script, at ${JSON.stringify(listeners.map(({ square }) => square))}`
  ]
}

/** Splits a match's results into what everyone may see and what belongs to each entry, and joins them again. */
import type { RoundResults } from '#shared/classroom/classMatch'
import type { Entrant } from '#shared/contest/contest'
import type { LogLine, MatchResults, ScriptProblem } from '#shared/match/match'
import { formatMatchFile, parseMatchFile } from '#shared/match/matchFile'
import type { SavedMatch } from '#shared/match/matchFile'
import type { Result } from '#core/result'
import { classMatchText } from '#app/i18n/class/classMatch'

/** The most characters of one entry's log, in JSON, that a class keeps. */
const MAX_LOG_LENGTH = 40_000

/** Everything that can reveal an entry's code. `problems` has one item for each seed. */
interface Part {
  entrant: Entrant
  log: readonly LogLine[]
  problems: readonly (ScriptProblem | null)[]
}

/** Gives each entrant that plays its part. */
function withParts(match: MatchResults, partOf: (entrant: Entrant) => Part): MatchResults {
  const parts = match.entrants.map(partOf)
  return {
    settings: match.settings,
    entrants: parts.map(({ entrant }) => entrant),
    refused: match.refused.map(entrant => partOf(entrant).entrant),
    seeds: match.seeds.map(({ seed, fingerprint, entries, replay }, position) => ({
      seed,
      fingerprint,
      entries: entries.map((result, index) => ({ ...result, problem: parts[index]!.problems[position] ?? null })),
      ...(replay && { replay: { ...replay, logs: parts.map(({ log }) => log) } })
    }))
  }
}

function blankPartOf({ kind, name, problem }: Entrant): Part {
  const blankProblem = problem && { problem: { part: null, line: null, message: '' } }
  return { entrant: { kind, name, program: { toml: '', script: null }, ...blankProblem }, log: [], problems: [] }
}

function shortened(log: readonly LogLine[]): readonly LogLine[] {
  let length = 0
  const end = log.findIndex(line => (length += JSON.stringify(line).length) > MAX_LOG_LENGTH)
  if (end < 0) return log
  return [...log.slice(0, end), { turn: log[end]!.turn, kind: 'note', text: classMatchText.logCut, line: null }]
}

/** @param results the entrants' names must differ */
export function splitResults(results: MatchResults): RoundResults {
  const { entrants, refused, seeds } = results
  const parts = [...entrants, ...refused].map((entrant, index): Part => {
    const log = shortened(seeds[0]?.replay?.logs[index] ?? [])
    return { entrant, log, problems: seeds.map(({ entries }) => entries[index]?.problem ?? null) }
  })
  return {
    shared: formatMatchFile({ ...withParts(results, blankPartOf), isRedacted: true }),
    parts: parts.map(part => ({ name: part.entrant.name, text: JSON.stringify(part) }))
  }
}

/** The match is redacted unless every entrant's part is there. */
export function joinResults({ shared, parts }: RoundResults): Result<SavedMatch> {
  const parsed = parseMatchFile(shared)
  if (!parsed.ok) return parsed
  const known = new Map(parts.map(({ name, text }) => [name, JSON.parse(text) as Part]))
  const match = withParts(parsed.value, entrant => known.get(entrant.name) ?? blankPartOf(entrant))
  const isWhole = [...match.entrants, ...match.refused].every(({ name }) => known.has(name))
  return { ok: true, value: isWhole ? match : { ...match, isRedacted: true } }
}

/**
 * A contest compares agents. Each entrant plays the same seeded rooms on its own, against the bots,
 * so its result depends neither on the other entrants nor on their order. The page and
 * `quorumble try` share this schedule, and the simulator plays the rooms. A match (../match) has the same
 * entrants and settings, but all entrants play each other.
 */
import type { AgentProgram } from '#agent/config/config'

/** The number of agents that a contest accepts from files, enough for three classes. */
export const MAX_ENTRANTS = 100
/** The largest file that can be entered or imported. No configuration or script is larger. */
export const MAX_AGENT_FILE_BYTES = 100_000
/** The most seeds in one contest. More would take hours and hardly narrow the result. */
export const MAX_SEEDS = 1000
/** The most blocks in one room of a contest, about half an hour of a real room. */
export const MAX_CONTEST_BLOCKS = 1000

export interface ContestSettings {
  readonly firstSeed: number
  readonly seeds: number
  /** The number of final blocks for which each room runs. */
  readonly blocks: number
}

/** Forty blocks give each of a room's four agents ten turns, enough to win the others over. */
export const DEFAULT_CONTEST: ContestSettings = { firstSeed: 1, seeds: 8, blocks: 40 }

/** Something that is wrong with an entrant. */
export interface EntryProblem {
  /** The part of the entrant that is at fault, or null if it is neither. */
  readonly part: 'toml' | 'script' | null
  readonly line: number | null
  readonly message: string
}

export interface Entrant {
  /** `own` is the draft on the Agent screen, `hand` a person, and `idle` the agent that only proposes and votes. */
  readonly kind: 'own' | 'hand' | 'file' | 'preset' | 'house' | 'idle'
  /** Unique among the entrants of one kind. */
  readonly name: string
  readonly program: AgentProgram
  /** The paths from which the program was read. */
  readonly files?: { readonly toml?: string; readonly script?: string }
  /** Set if its files cannot be used. */
  readonly problem?: EntryProblem
}

export const IDLE_ENTRANT: Entrant = { kind: 'idle', name: 'idle', program: { toml: '', script: null } }

export const presetEntrant = (name: string, toml: string): Entrant => ({
  kind: 'preset',
  name,
  program: { toml, script: null }
})

/** What an entrant achieved in one room. */
export interface RoomScore {
  readonly seed: number
  /** The number of final blocks that it proposed. */
  readonly blocksWon: number
  /** The number of heights at which it ranked first, but another agent's block became final. */
  readonly turnsLost: number
  /** Its influence after the last block, from 0 to 1000. */
  readonly influence: number
  readonly memes: number
  /** The first error of a script that worked at other heights, or null. */
  readonly warning: EntryProblem | null
}

export type RoomResult = { ok: true; score: RoomScore } | { ok: false; problem: EntryProblem }

export interface EntrantResults {
  readonly entrant: Entrant
  /** One score per seed played so far, in the order of the seeds. */
  readonly scores: readonly RoomScore[]
  /** The reason why the entrant has left the contest, or null. */
  readonly problem: EntryProblem | null
}

/**
 * Plays seed after seed, so that a contest that is stopped early is still fair. An entrant that
 * fails leaves the contest, and the others go on.
 * @param onProgress receives the results so far after every room
 */
export async function runContest(
  entrants: readonly Entrant[],
  { firstSeed, seeds, blocks }: ContestSettings,
  play: (program: AgentProgram, seed: number, blocks: number) => Promise<RoomResult>,
  onProgress?: (results: readonly EntrantResults[]) => void
): Promise<readonly EntrantResults[]> {
  let results = entrants.map((entrant): EntrantResults => ({ entrant, scores: [], problem: entrant.problem ?? null }))
  onProgress?.(results)
  for (let seed = firstSeed; seed < firstSeed + seeds; seed++)
    for (const [index, before] of results.entries()) {
      if (before.problem !== null) continue
      const result = await play(before.entrant.program, seed, blocks)
      results = results.with(
        index,
        result.ok ? { ...before, scores: [...before.scores, result.score] } : { ...before, problem: result.problem }
      )
      onProgress?.(results)
    }
  return results
}

/** Returns the fraction of the contest's rooms that have been played, from 0 to 1. */
export function contestProgress(results: readonly EntrantResults[], seeds: number): number {
  const playing = results.filter(({ problem }) => problem === null)
  return playing.reduce((sum, { scores }) => sum + scores.length, 0) / Math.max(1, playing.length * seeds)
}

/**
 * Returns the command that plays the same contest or match again.
 * @param flags those that choose the game and the field
 */
export function replayCommand(
  paths: readonly string[],
  { firstSeed, seeds, blocks }: ContestSettings,
  flags: readonly string[]
): string {
  const options = `--seeds ${seeds} --seed-start ${firstSeed} --blocks ${blocks}`
  return ['quorumble try', ...paths.map(shellArgument), ...flags, options].join(' ')
}

export const CHAOS_FLAGS = ['--family chaos']

/** Double quotes work in every shell, including those of Windows, but do not stop expansions. */
export function shellArgument(path: string): string {
  const text = path.startsWith('-') ? `./${path}` : path
  if (/^[\p{L}\p{N}_./:-]+$/u.test(text)) return text
  return /["$`!]|\\(?:\\|$)/.test(text) ? `'${text.replaceAll("'", "'\\''")}'` : `"${text}"`
}

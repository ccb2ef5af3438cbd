/** A saved match: its entries with their code, its results, and the replay of its first seed. */
import * as v from 'valibot'
import { MAP_SIZE, MATCH_LEVELS } from '#agent/script/tasteMap'
import { SCENES, STICKERS } from '#agent/pictures/scenes'
import type { SceneName, StickerName } from '#agent/pictures/scenes'
import { fail, ok } from '#core/result'
import type { Result } from '#core/result'
import { MAX_CONTEST_BLOCKS, MAX_SEEDS } from '../contest/contest.ts'
import type { MatchResults } from './match.ts'

const FORMAT = 'quorumble match'
/** The version that is written. Version 1 has no level, so an earlier release would play a file of level 2 by the wrong rules. */
const VERSION = 2
/** The largest saved match that is read. It holds a hundred of the longest scripts, and their logs. */
export const MAX_MATCH_FILE_BYTES = 100 * 1024 * 1024
/** How every saved match begins. */
export const MATCH_FILE_START = `{"format":"${FORMAT}"`

const between = (min: number, max: number) => v.pipe(v.number(), v.integer(), v.minValue(min), v.maxValue(max))
const count = between(0, Number.MAX_SAFE_INTEGER)
const entry = v.nullable(count)
const square = v.tuple([between(0, MAP_SIZE - 1), between(0, MAP_SIZE - 1)])
const problemFields = { part: v.nullable(v.picklist(['toml', 'script'])), line: v.nullable(count), message: v.string() }

const entrant = v.object({
  kind: v.picklist(['own', 'hand', 'file', 'preset', 'house', 'idle']),
  name: v.string(),
  program: v.object({ toml: v.string(), script: v.nullable(v.string()) }),
  files: v.exactOptional(v.object({ toml: v.exactOptional(v.string()), script: v.exactOptional(v.string()) }))
})

const meme = v.object({
  square,
  text: v.pipe(v.string(), v.maxLength(1000)),
  scene: v.exactOptional(v.picklist(Object.keys(SCENES) as SceneName[])),
  sticker: v.exactOptional(v.picklist(Object.keys(STICKERS) as StickerName[])),
  caption: v.string()
})

const turn = v.object({
  entries: v.array(
    v.object({
      meme: v.nullable(meme),
      ally: entry,
      offer: entry,
      lent: v.exactOptional(v.number()),
      chance: v.number(),
      score: v.number()
    })
  ),
  listeners: v.array(v.object({ square, love: entry, like: entry })),
  proposers: v.array(count)
})

const logLine = v.object({
  turn: count,
  kind: v.picklist(['log', 'note', 'error']),
  text: v.string(),
  line: v.nullable(count)
})

const seedResult = v.object({
  seed: count,
  fingerprint: v.string(),
  entries: v.array(
    v.object({
      score: v.number(),
      blocksWon: count,
      memes: count,
      failedTurns: count,
      peakFuel: v.exactOptional(count),
      problem: v.nullable(v.object({ ...problemFields, seed: count, turn: count }))
    })
  ),
  replay: v.exactOptional(
    v.object({
      seed: count,
      turns: v.pipe(v.array(turn), v.nonEmpty()),
      logs: v.array(v.array(logLine)),
      fuel: v.exactOptional(v.array(v.array(count)))
    })
  )
})

const savedMatch = v.object({
  settings: v.object({
    firstSeed: count,
    seeds: between(1, MAX_SEEDS),
    blocks: between(1, MAX_CONTEST_BLOCKS),
    level: v.exactOptional(v.picklist(MATCH_LEVELS))
  }),
  entrants: v.array(entrant),
  refused: v.array(v.object({ ...entrant.entries, problem: v.object(problemFields) })),
  seeds: v.array(seedResult),
  /** Set if the entries' code was left out, so that the match can be watched, but not played again. */
  isRedacted: v.exactOptional(v.literal(true))
})

export type SavedMatch = MatchResults & { readonly isRedacted?: true }

export function formatMatchFile(match: SavedMatch): string {
  const seeds = match.seeds.map(({ calls: _, ...result }) => result)
  return `${JSON.stringify({ format: FORMAT, version: VERSION, ...match, seeds })}\n`
}

/** @returns the match, or a failure whose detail is a sentence */
export function parseMatchFile(text: string): Result<SavedMatch> {
  const parsed = v.safeParse(v.pipe(v.string(), v.parseJson(), v.looseObject({ format: v.literal(FORMAT) })), text)
  if (!parsed.success)
    return fail('not-a-match', 'This is not a saved match, or it is cut short. Save the match again.')
  if (parsed.output.version !== 1 && parsed.output.version !== VERSION)
    return fail('newer-match', 'This match was saved by a newer release. Update Quorumble to open it.')
  const match = v.safeParse(savedMatch, parsed.output)
  return match.success && namesOnlyItsEntrants(match.output)
    ? ok(match.output)
    : fail('damaged-match', 'This saved match is damaged. Save the match again.')
}

function namesOnlyItsEntrants({ entrants, seeds }: MatchResults): boolean {
  const isComplete = (list: readonly unknown[]): boolean => list.length === entrants.length
  const isEntry = (index: number | null): boolean => index === null || index < entrants.length
  return seeds.every(
    ({ entries, replay }) =>
      isComplete(entries) &&
      (replay === undefined ||
        (isComplete(replay.logs) &&
          isComplete(replay.fuel ?? entrants) &&
          replay.turns.every(
            turn =>
              isComplete(turn.entries) &&
              turn.entries.every(({ ally, offer }) => isEntry(ally) && isEntry(offer)) &&
              turn.listeners.every(({ love, like }) => isEntry(love) && isEntry(like)) &&
              turn.proposers.every(isEntry)
          )))
  )
}

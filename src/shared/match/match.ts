/** What a match produces. Everywhere, an entry is named by its index among the entrants that play. */
import type { PictureChoice } from '#agent/script/scriptMeme'
import type { MatchLevel, Square } from '#agent/script/tasteMap'
import type { ScriptView } from '#agent/script/view'
import type { ContestSettings, Entrant, EntryProblem } from '../contest/contest.ts'

export interface MatchSettings extends ContestSettings {
  /** If omitted, the level is 1. */
  readonly level?: MatchLevel
}

/** `drawPicture` turns it into a picture. */
export interface PlacedMeme extends PictureChoice {
  readonly square: Square
  readonly caption: string
}

/** What an entry did in one turn, and where that left it. */
export interface EntryTurn {
  readonly meme: PlacedMeme | null
  readonly ally: number | null
  /** The entry to which it has offered an alliance. The offer can be accepted in the next turn only. */
  readonly offer: number | null
  /** The tickets that its ally lends it after this turn. A listener has one. Files of 0.10.0 lack it. */
  readonly lent?: number
  /** Its chance of the next block after this turn, as a multiple of an equal share. */
  readonly chance: number
  /** Its mean chance up to the end of this turn, in the same unit. */
  readonly score: number
}

/** `love` and `like` are entries. They are null if fewer than two memes were placed. */
export interface ListenerTurn {
  readonly square: Square
  readonly love: number | null
  readonly like: number | null
}

/** One turn as a spectator sees it. Scripts never see the listeners' squares. */
export interface MatchTurn {
  readonly entries: readonly EntryTurn[]
  /** A listener keeps its index for the whole match. */
  readonly listeners: readonly ListenerTurn[]
  /** The entry that made each of the turn's blocks. */
  readonly proposers: readonly number[]
}

/** A line that a script has logged, its decision's note, or an error. Turns count from 1. */
export interface LogLine {
  readonly turn: number
  readonly kind: 'log' | 'note' | 'error'
  readonly text: string
  readonly line: number | null
}

export interface ScriptProblem extends EntryProblem {
  readonly seed: number
  readonly turn: number
}

export interface EntryResult {
  /** Its mean chance of making a block, as a multiple of an equal share. */
  readonly score: number
  readonly blocksWon: number
  /** The number of turns in which it had a meme on the map. */
  readonly memes: number
  /** The number of turns that its script lost through an error, or after it was stopped. */
  readonly failedTurns: number
  /** The first error of its script. */
  readonly problem: ScriptProblem | null
  /** The most fuel that its script used in one turn, in permille. Files of 0.10.0 lack it. */
  readonly peakFuel?: number
}

/** A move that a person makes for an entrant of the kind `hand`. */
export interface HandMove {
  readonly square: Square
  /** The entry to ally with, which offers or accepts as needed. Null ends an alliance. */
  readonly ally: number | null
}

export interface SeedJob {
  /** None may have a problem. */
  readonly entrants: readonly Entrant[]
  readonly seed: number
  readonly blocks: number
  readonly level?: MatchLevel | undefined
  /** Whether the result includes `replay`. */
  readonly records?: boolean
  /** The entry whose views and decisions the result includes. */
  readonly follow?: number
}

export interface MatchReplay {
  readonly seed: number
  readonly turns: readonly MatchTurn[]
  /** One log for each entry. A log can reveal its script, so show it only to the author. */
  readonly logs: readonly (readonly LogLine[])[]
  /** For each entry, the fuel that its script used in each turn, in permille. Files of 0.10.0 lack it. */
  readonly fuel?: readonly (readonly number[])[]
}

export interface SeedResult {
  readonly seed: number
  /** A hash of every move, which is the same wherever this seed is played with these entrants. */
  readonly fingerprint: string
  readonly entries: readonly EntryResult[]
  readonly replay?: MatchReplay
  /** For each turn in which the followed script was called, its view, and its answer as JSON unless it failed. */
  readonly calls?: readonly { readonly view: ScriptView; readonly answer: string | null }[]
}

/** A whole match, or as much of it as has been played. */
export interface MatchResults {
  readonly settings: MatchSettings
  /** Those that play. */
  readonly entrants: readonly Entrant[]
  /** Those that cannot play, each with its problem. */
  readonly refused: readonly Entrant[]
  /** In the order of the seeds. The first seed's result has the replay. */
  readonly seeds: readonly SeedResult[]
}

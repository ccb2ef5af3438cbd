/** Keeps the match that this tab plays by hand on each level. A seed always plays alike, so the seed and the moves are enough. */
import { DEFAULT_TURNS, MAP_SIZE } from '#agent/script/tasteMap'
import type { MatchLevel } from '#agent/script/tasteMap'
import type { HandMove } from '#shared/match/match'
import { loadWork, saveWork } from '#app/session/drafts/tabWork'

/** How many different matches there are. */
const SEED_COUNT = 1_000_000

const WORK_NAMES = { 1: 'handMatch', 2: 'slowHandMatch' } as const

export interface HandGame {
  level: MatchLevel
  seed: number
  moves: readonly HandMove[]
}

export const newHandGame = (level: MatchLevel): HandGame => ({
  level,
  seed: 1 + Math.floor(Math.random() * SEED_COUNT),
  moves: []
})

const isIndex = (value: unknown, count: number): value is number =>
  typeof value === 'number' && Number.isInteger(value) && value >= 0 && value < count

function isMove(stored: unknown): stored is HandMove {
  const { square, ally } = (stored ?? {}) as Record<string, unknown>
  const isSquare = Array.isArray(square) && square.length === 2 && square.every(each => isIndex(each, MAP_SIZE))
  return isSquare && (ally === null || isIndex(ally, Infinity))
}

/** Returns a new game if nothing usable is stored. */
export function loadHandGame(level: MatchLevel): HandGame {
  const { seed, moves } = loadWork(WORK_NAMES[level])
  const hasMoves = Array.isArray(moves) && moves.length <= DEFAULT_TURNS && moves.every(isMove)
  return hasMoves && isIndex(seed, SEED_COUNT + 1) ? { level, seed, moves } : newHandGame(level)
}

export const saveHandGame = ({ level, ...game }: HandGame): void => saveWork(WORK_NAMES[level], game)

/** The map of tastes on which a match is played. docs/guides/match.md has the rules. */

/** The number of squares along each side. */
export const MAP_SIZE = 32

/** Whole numbers from 0 to `MAP_SIZE` − 1. `x` runs from wholesome to savage, and `y` from brainy to silly. */
export type Square = readonly [x: number, y: number]

/** Scripts are asked once in this many blocks, all at the same time. A room asks at every block. */
export const TURN_BLOCKS = 8
export const DEFAULT_TURNS = 25

/** On level 2, memes move slowly and an ally lends half of what its listeners lend it. */
export const MATCH_LEVELS = [1, 2] as const
export type MatchLevel = (typeof MATCH_LEVELS)[number]

/** Returns where a meme gets in one turn of level 2, in which it moves like a chess king. A first meme goes anywhere. */
export function stepTowards(from: Square | null, to: Square): Square {
  if (from === null) return to
  return [from[0] + Math.sign(to[0] - from[0]), from[1] + Math.sign(to[1] - from[1])]
}

/** Returns the square that is nearest to a point, which may lie outside the map. */
export function nearestSquare(x: number, y: number): Square {
  const onMap = (value: number): number => Math.max(0, Math.min(MAP_SIZE - 1, Math.round(value)))
  return [onMap(x), onMap(y)]
}

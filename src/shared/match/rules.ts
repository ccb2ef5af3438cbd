/** The settings of a match. None of them changes the chain's rules, and docs/guides/match.md explains them. */
import { DEFAULT_TURNS, TURN_BLOCKS } from '#agent/script/tasteMap'
import type { ContestSettings } from '../contest/contest.ts'

/** Ten seeds are enough to tell the house agents of level 1 apart. */
export const DEFAULT_MATCH: ContestSettings = { firstSeed: 1, seeds: 10, blocks: DEFAULT_TURNS * TURN_BLOCKS }

export const turnsIn = (blocks: number): number => Math.ceil(blocks / TURN_BLOCKS)

/** Three for each entry. The upper limit keeps a large match quick, and a turn's reactions within one block. */
export const listenersFor = (entries: number): number => Math.min(150, Math.max(24, 3 * entries))
export const crowdsFor = (entries: number): number => Math.max(2, Math.round(listenersFor(entries) / 18))

/** Squares per turn. A slower crowd could be followed by copying the last turn's memes. */
export const CROWD_SPEED = 5
/** The middle of a crowd turns back this many squares from the edge. */
export const CROWD_MARGIN = 3
/** The standard deviation of a listener's fixed place in its crowd, in squares. */
export const CROWD_SPREAD = 1.5

/**
 * On level 2, an entry lends its ally one ticket for this many that its listeners lend it. With one for one, choosing
 * allies would be worth twice as much as planning a route, and friends would gain more.
 */
export const TICKETS_PER_LOAN = 2

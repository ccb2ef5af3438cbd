/** Tells the first moments of a node from a problem, so that no banner comes and goes while the page opens. */
import type { Condition } from '../room/nodeCondition.ts'

/** How long a node may look for its peers before the banner says so. Most find them within a second or two. */
export const START_UP_MS = 10_000

/** Every node passes through these until it has heard from its peers. */
const START_UP_CONDITIONS = new Set<Condition['kind']>(['connecting', 'alone', 'no-quorum', 'syncing'])

/** @param runningMs how long the node has run in this page */
export const isPartOfStartUp = ({ kind }: Condition, runningMs: number): boolean =>
  runningMs < START_UP_MS && START_UP_CONDITIONS.has(kind)

/** Says in one line whether the testnet's blocks are becoming final, and why not. */
import { testnetText } from '../i18n/node/testnet.ts'
import type { NodeRow } from './testnetRows.ts'

export interface FinalitySummary {
  /** `waiting` means that enough validators are connected, but no new final block shows it yet. */
  state: 'starting' | 'waiting' | 'final' | 'halted' | 'conflict'
  headline: string
  detail: string
}

const runningOf = (rows: readonly NodeRow[]) =>
  rows.flatMap(({ phase, status, side }) => (phase === 'running' && status !== null ? [{ ...status, side }] : []))

export const finalHeightOf = (rows: readonly NodeRow[]): number =>
  Math.max(0, ...rows.map(({ status }) => status?.finalHeight ?? 0))

/** @param isAdvancing whether a block has become final recently, and since the last halt */
export function summariseFinality(rows: readonly NodeRow[], isAdvancing: boolean): FinalitySummary {
  const text = testnetText.summary
  const summary = (state: FinalitySummary['state'], detail: string) => ({ state, headline: text[state], detail })
  const running = runningOf(rows)
  const conflict = running.find(a => running.some(b => a.finalHeight === b.finalHeight && a.finalHash !== b.finalHash))
  if (conflict) return summary('conflict', text.conflictAt(conflict.finalHeight))

  const starting = rows.filter(({ phase }) => phase === 'starting').length
  const progress = summary('starting', text.started(running.length, running.length + starting))
  const [newest] = running.toSorted((a, b) => b.finalHeight - a.finalHeight)
  if (newest === undefined) return starting > 0 || rows.length === 0 ? progress : summary('halted', text.noneRunning)

  // Every validator of a testnet has one vote.
  const { weight, needed } = newest.quorum
  const votesOn = (side: NodeRow['side']) => running.filter(node => node.validator && node.side === side).length
  const a = Math.min(weight, votesOn('a'))
  const b = Math.min(weight, votesOn('b'))
  const isPartitioned = rows.some(({ side }) => side === 'b')
  if (Math.max(a, b) < needed) {
    if (starting > 0) return progress
    return summary('halted', isPartitioned ? text.split(a, b, weight, needed) : text.tooFew(a, weight, needed))
  }
  const votes = isPartitioned
    ? text.oneSide(a > b ? 'a' : 'b', Math.max(a, b), weight, needed)
    : text.votes(a, weight, needed)
  return summary(isAdvancing ? 'final' : 'waiting', votes)
}

/** What `--export` and `--import` tell the operator about their progress and their result. */
import type { NodeStore } from '#node/ports'
import { printError } from '#platform/server/output'
import type { HistoryWalk } from './history.ts'

/** The time between two lines of progress. A small backup finishes before the first. */
export const PROGRESS_INTERVAL_MS = 5000

/** Returns a function to call after each page of the walk. It may throw to end the work. */
export type Progress = (activity: string, walk: HistoryWalk) => () => void

export const walkedFraction = ({ heights, lowestHeight }: HistoryWalk): number =>
  (heights + 1 - lowestHeight) / Math.max(1, heights)

export const progressPrinter: Progress = (activity, walk) => {
  let printedAt = performance.now()
  return () => {
    if (performance.now() < printedAt + PROGRESS_INTERVAL_MS) return
    printedAt = performance.now()
    printError(`${activity} the history: ${Math.floor(100 * walkedFraction(walk))} %`)
  }
}

/** Says which blocks a file has, once its walk has ended. */
export function historyNote({ count, gaps, heights, lowestHeight }: HistoryWalk): string {
  if (count === heights) return 'The file has the whole history.'
  const inGaps = heights + 1 - lowestHeight - count
  const lacks = [
    ...(lowestHeight > 1 ? [`the blocks before ${lowestHeight}`] : []),
    ...(gaps === null ? [] : [`${inGaps} of the blocks from ${gaps.from} to ${gaps.to}`])
  ]
  return `The file has all balances, names and other state, but its history lacks ${lacks.join(' and ')}, with their transactions and receipts.`
}

export const laterBlocksNote = (height: number): string =>
  `The folder keeps its own later blocks, up to final block ${height}, which an import does not undo. To see the room as the file has it, import it into an empty folder with --data.`

export const FORK_NOTE =
  'If the room has run on since the export, connect a full node that has the later blocks. Otherwise the server can fork the room, and nodes that saw those blocks can no longer follow it.'

export async function closedHeightsNote(store: NodeStore): Promise<string> {
  const closedUpTo = await store.closedUpTo()
  const finalHeight = (await store.load())!.final.height
  if (closedUpTo <= finalHeight) return ''
  return (
    ` The key may have signed blocks up to height ${closedUpTo} that are missing here, so it will not vote until the chain has passed that height. ` +
    'If the room has no quorum without it, for example because it is the only validator, start the server once with --re-anchor. ' +
    `Stop every other copy of this node first: blocks finalised elsewhere after height ${finalHeight} would be lost, and the key could be penalised for equivocation.`
  )
}

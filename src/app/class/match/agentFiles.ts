/** Reads the agents in the files that a user has picked. */
import { MAX_ENTRY_TEXT_LENGTH } from '#shared/classroom/classMatch'
import type { Entrant } from '#shared/contest/contest'
import { describeProblem, readEntrants } from '#shared/contest/contestEntrants'
import { obstacleOf } from '#shared/match/runMatch'

export const readAgentFiles = (files: readonly File[]): Promise<Entrant[]> =>
  readEntrants(files.map(file => ({ path: file.name, size: file.size, read: () => file.arrayBuffer() })))

export const labelOf = ({ files = {} }: Entrant): string =>
  Object.values(files).join(', ').slice(0, MAX_ENTRY_TEXT_LENGTH)

/** Returns a sentence that says why an entrant cannot be handed in, or null. */
export function refusalOf(entrant: Entrant): string | null {
  const obstacle = obstacleOf(entrant)
  return obstacle && describeProblem(entrant, obstacle)
}

/**
 * Decides whether an authority's data may lack something that its key has signed.
 *
 * Copies of a data folder can grow apart, and their counts of votes then cannot be compared. The copy that continues
 * the room therefore starts a *branch*, which is numbered by the time of that choice. A room begins on branch 0.
 */

/**
 * - `imported`: the key came from a file.
 * - `abandoned`: this machine has continued the room on a later branch.
 * - `rolled-back`: this machine has seen the key sign more than the folder records.
 * - `copied`: the database is a copy, and nothing shows that it is the newest one.
 */
export const RESTORE_KINDS = ['imported', 'abandoned', 'rolled-back', 'copied'] as const
export type RestoreKind = (typeof RESTORE_KINDS)[number]

/** The file that a server leaves in its database's folder. */
export interface OriginMark {
  /** A restore that was noticed earlier, about which the operator has not decided yet. */
  restore: RestoreKind | null
  isOriginal: boolean
  branch: number
  /** The branch that the folder was about to start. It has done so if the outside count names that branch. */
  nextBranch?: number | undefined
  /** Where the server that last ran in the folder keeps its outside count. */
  stateDirectory?: string | undefined
}

/** The number of the key's vote records, as kept outside the data folder. */
export interface OutsideCount {
  votes: number
  /** Whether the key has signed nothing on this machine since. Otherwise `votes` is only a lower bound. */
  isExact: boolean
  branch: number
}

export interface RestoreEvidence {
  /** The number of vote records according to the data folder's watermark. */
  votes: number
  /** Null for a new room, and for one that only releases up to 0.9.0 have opened. */
  mark: OriginMark | null
  outside: OutsideCount | null
}

/** Returns the data folder's branch. */
export function branchShownBy({ mark, outside }: RestoreEvidence): number {
  if (outside !== null && outside.branch === mark?.nextBranch) return outside.branch
  return mark?.branch ?? 0
}

/** @returns null if the server may simply continue */
export function restoreShownBy(evidence: RestoreEvidence): RestoreKind | null {
  const { votes, mark, outside } = evidence
  const branch = branchShownBy(evidence)
  const isDecided = branch === mark?.nextBranch
  if (mark?.restore != null && !isDecided) return mark.restore
  if (outside !== null && outside.branch > branch) return 'abandoned'
  // A count of an earlier branch remains if the choice was made with another state folder.
  const count = outside?.branch === branch ? outside : null
  if (count !== null && count.votes > votes) return 'rolled-back'
  if (mark === null || mark.isOriginal) return null
  const wasMoved = count !== null && count.isExact && count.votes === votes
  return wasMoved ? null : 'copied'
}

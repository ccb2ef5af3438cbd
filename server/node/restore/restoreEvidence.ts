/** Decides whether an authority's data may lack something that its key has signed. */

/**
 * - `imported`: the key came from a file.
 * - `rolled-back`: this machine has seen the key sign more than the folder records.
 * - `copied`: the database is a copy, and nothing shows that it is the newest one.
 */
export const RESTORE_KINDS = ['imported', 'rolled-back', 'copied'] as const
export type RestoreKind = (typeof RESTORE_KINDS)[number]

/** The file that a server leaves in its database's folder. */
export interface OriginMark {
  /** A restore that was noticed earlier, about which the operator has not decided yet. */
  restore: RestoreKind | null
  isOriginal: boolean
}

/** The number of the key's vote records, as kept outside the data folder. */
export interface OutsideCount {
  votes: number
  /** Whether the key has signed nothing on this machine since. Otherwise `votes` is only a lower bound. */
  isExact: boolean
}

export interface RestoreEvidence {
  /** The number of vote records according to the data folder's watermark. */
  votes: number
  /** Null for a new room, and for one that only releases up to 0.9.0 have opened. */
  mark: OriginMark | null
  outside: OutsideCount | null
}

/** @returns null if the server may simply continue */
export function restoreShownBy({ votes, mark, outside }: RestoreEvidence): RestoreKind | null {
  if (mark?.restore != null) return mark.restore
  if (outside !== null && outside.votes > votes) return 'rolled-back'
  if (mark === null || mark.isOriginal) return null
  const wasMoved = outside !== null && outside.isExact && outside.votes === votes
  return wasMoved ? null : 'copied'
}

/** The fields in which an author can practise. */
import type { MatchLevel } from '#agent/script/tasteMap'
import { MAX_ENTRANTS } from '#shared/contest/contest'
import type { Entrant } from '#shared/contest/contest'
import { practiceField } from '#shared/match/practiceField'
import { fetchHouseAgents, fetchHouseField } from '../../match/houseField.ts'

/** A usual class, and the largest. */
export const LARGE_FIELDS = [30, MAX_ENTRANTS]

export type Field =
  | { readonly kind: 'house' }
  /** `size` includes the author's entry. */
  | { readonly kind: 'large'; readonly size: number }
  | { readonly kind: 'saved'; readonly fileName: string; readonly rivals: readonly Entrant[] }

/** @throws if a script cannot be fetched */
export async function fetchRivals(field: Field, level: MatchLevel): Promise<readonly Entrant[]> {
  if (field.kind === 'saved') return field.rivals
  if (field.kind === 'house') return fetchHouseField(level)
  return practiceField(await fetchHouseAgents(level), field.size - 1)
}

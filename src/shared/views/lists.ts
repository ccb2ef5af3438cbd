/** The paged lists that scripts request from a server. */

/** The names of the lists that scripts can request from a server. */
export type ListName = 'peers' | 'agents' | 'memes' | 'alliances' | 'transactions'

/**
 * One page of a list. Items are ordered by key, and memes are ordered newest first. Paging
 * therefore neither repeats nor skips items when the list changes.
 */
export interface ListPage {
  items: unknown[]
  /** The number of items in the whole list. */
  total: number
  /** The cursor for the next page, or null on the last page. */
  next: string | null
}

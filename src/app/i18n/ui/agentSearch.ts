/** Text for finding one agent among many. */
export const searchText = {
  away: 'away',
  label: 'Find by name',
  none: 'Nobody here has that name.',
  noneKnown: 'No match. In a large room, a light node knows only some of the names.',
  shown: (shown: number, all: number) => (shown < all ? `Showing ${shown} of ${all}.` : `Found ${all}.`)
}

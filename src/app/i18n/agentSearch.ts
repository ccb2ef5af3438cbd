/** Text for finding one agent among many. */
export const searchText = {
  label: 'Find by name',
  none: 'Nobody here has that name.',
  shown: (shown: number, all: number) => (shown < all ? `Showing ${shown} of ${all}.` : `Found ${all}.`)
}

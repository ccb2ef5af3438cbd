/** The block intervals that a teacher can choose, from the shortest. */
export const BLOCK_INTERVALS_MS = [1000, 2000, 4000, 8000]

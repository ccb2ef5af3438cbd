/** A program answers an offer within two blocks, so a longer wait means that a person must. */
const OVERDUE_BLOCKS = 5

/** Whether something that was sent at height `since` should have had an effect by `height`. */
export const isOverdue = (since: number, height: number): boolean => height >= since + OVERDUE_BLOCKS

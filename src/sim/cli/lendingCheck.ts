/** Tells whether runs with backing (R22) have tested it. If no ticket is lent, they draw as other runs do. */

export interface Lending {
  /** The number of final blocks in runs with backing. */
  blocks: number
  /** The number of those that a lent ticket won. */
  lentBlocks: number
}

/** A shorter chain may end before a member has endorsed a proposer. */
const MIN_BLOCKS = 200

export const describeLending = ({ blocks, lentBlocks }: Lending): string =>
  `A lent ticket won ${lentBlocks} of ${blocks} blocks with backing`

/** @returns an error if the runs were long enough to lend a ticket but did not, or else null */
export const checkLending = (lending: Lending): string | null =>
  lending.blocks >= MIN_BLOCKS && lending.lentBlocks === 0
    ? `${describeLending(lending)}, so these runs did not test it. Give them members that react or ally.`
    : null

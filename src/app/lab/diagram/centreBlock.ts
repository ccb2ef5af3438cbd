import type { Moment } from '../moment.ts'

export interface CentreBlock {
  block: number
  status: 'voting' | 'notarised' | 'final'
}

/**
 * Returns the block to show in the centre of the ring. Under a flawed rule, the final block need
 * not be the one with the most votes, and at a fork no single block stands for the height.
 */
export function centreBlockOf({ at, timeline, leadingBlock, nodeStates }: Moment): CentreBlock | null {
  const finals = [...(timeline?.final.values() ?? [])].filter(final => final.at <= at)
  const [first] = finals
  if (first !== undefined)
    return finals.every(({ block }) => block === first.block) ? { block: first.block, status: 'final' } : null
  if (leadingBlock === null) return null
  return { block: leadingBlock, status: nodeStates.some(({ isNotarised }) => isNotarised) ? 'notarised' : 'voting' }
}

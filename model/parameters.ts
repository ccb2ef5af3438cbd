/**
 * Turns a description of a network into the preprocessor headers (parameters.h and setup.h) that
 * the Promela model includes.
 */

/**
 * A set of nodes, given by their numbers. Node 0 is the authority, which signs recovery
 * checkpoints.
 */
export type NodeSet = readonly number[]

export interface Block {
  /**
   * The number of the parent block. Blocks are numbered from 1 in list order, and block 0 is the
   * root, which is already final.
   */
  parent: number
  /**
   * Identifies the recovery checkpoint that this block contains, by its number. Omitted if the
   * block contains none.
   */
  carries?: number
  /**
   * The validator set that this block chooses for a later epoch. The default is the last of
   * `initialSets`.
   */
  elects?: NodeSet
}

export interface Network {
  /** The voting weight of each node. */
  weights: readonly number[]
  /** The number of Byzantine nodes, which are the last ones. */
  byzantine?: number
  /** Whether the authority is the room's anchor (R23). It starts with a seat if the first set names it. */
  anchored?: boolean
  epochLength: number
  lookahead: number
  /**
   * The validator sets that are already decided at the root block, one per height from height 1 on.
   * The last one also applies to later heights.
   */
  initialSets: readonly NodeSet[]
  blocks: readonly Block[]
  /** The maximum number of recovery checkpoints. */
  checkpoints: number
}

export const maskOf = (set: NodeSet): number => set.reduce((mask, node) => mask | (1 << node), 0)

export function parametersHeader(network: Network, more: Record<string, number> = {}): string {
  const { weights, byzantine = 0, anchored = false, blocks } = network
  const honest = weights.length - byzantine
  const heights = [0]
  for (const { parent } of blocks) heights.push(heights[parent]! + 1)
  const masks = network.initialSets.map(maskOf)
  const values = {
    NODES: weights.length,
    HONEST_NODES: honest,
    BYZANTINE: maskOf([...weights.keys()].slice(honest)),
    ANCHORED: Number(anchored),
    EPOCH_LENGTH: network.epochLength,
    LOOKAHEAD: network.lookahead,
    BLOCKS: heights.length,
    // Add two heights: one for the root block, and one for the round after the highest block.
    HEIGHTS: Math.max(...heights) + 2,
    CHECKPOINTS: network.checkpoints,
    'INITIAL_SET(h)': masks
      .slice(0, -1)
      .reduceRight((later, mask, index) => `((h) == ${index + 1} -> ${mask} : ${later})`, String(masks.at(-1))),
    ...more
  }
  return Object.entries(values)
    .map(([name, value]) => `#define ${name} ${value}\n`)
    .join('')
}

export function setupHeader({ weights, blocks, initialSets }: Network): string {
  return [
    ...weights.map((weight, node) => `addNode(${node}, ${weight});\n`),
    ...blocks.map(
      ({ parent, carries = 0, elects = initialSets.at(-1)! }, index) =>
        `addBlock(${index + 1}, ${parent}, ${carries}, ${maskOf(elects)});\n`
    )
  ].join('')
}

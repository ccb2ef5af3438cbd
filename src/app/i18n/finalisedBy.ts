/**
 * Text for a block that was finalised by a recovery checkpoint, shared by the Chain, Block and
 * Proof screens and the "Why?" panel.
 */
export const byCheckpointText = {
  status: 'final by checkpoint',
  title: (height: number) => `The authority’s checkpoint at #${height} made it final, not a quorum.`,
  note: 'A checkpoint covers every block below it for which this node has no quorum’s votes. It does not record whether the recovery was automatic or forced.',
  provedBlock: (block: number, height: number) =>
    `On this node, block #${block} became final by the authority’s checkpoint at #${height}, not by a quorum.`,
  inProof: 'This proof relies on a checkpoint, in which the authority replaced the validators without a quorum.'
}

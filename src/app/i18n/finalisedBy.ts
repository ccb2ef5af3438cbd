/**
 * Text for a block that was finalised by a recovery checkpoint, shared by the Chain, Block and
 * Proof screens and the "Why?" panel.
 */
export const byCheckpointText = {
  status: 'final by checkpoint',
  title: (height: number) =>
    `This block became final by the authority’s checkpoint at #${height}, not by a quorum of votes.`,
  note: 'A checkpoint is a signed statement by the room’s authority (usually its creator) that a block and all earlier blocks are final. This node has no quorum of votes for this block, so it relies on the checkpoint. The checkpoint does not record whether the authority signed it automatically or a person forced it.',
  provedBlock: (block: number, height: number) =>
    `On this node, block #${block} became final by the authority’s checkpoint at #${height}, not by a quorum.`,
  inProof:
    'This proof relies on a checkpoint: the room’s authority (usually its creator) replaced the validators by signing a statement. The validators did not vote on that change.'
}

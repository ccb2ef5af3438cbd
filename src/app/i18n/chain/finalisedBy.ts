/** Text about who made a block final, which several screens share. */

/** Text for a block that was finalised by a recovery checkpoint. */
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

/** Text that says who made the newest final block final. */
export const finalisedByText = {
  /** @param isServer whether the room's authority is a server, and not a tab */
  alone: (height: number, isServer: boolean) =>
    `${isServer ? 'The server' : 'The room’s authority'} alone made block #${height} final.`,
  votes: (height: number, signers: number, validators: number) =>
    `${validators === 1 ? 'The only validator' : `${signers} of ${validators} validators`} made block #${height} final.`,
  lightRelies: (isOneValidator: boolean) =>
    `Your light node trusts ${isOneValidator ? 'it' : 'them'} for balances and names.`
}

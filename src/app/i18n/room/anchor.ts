/** Text about a room's anchor, the server without whose vote no block is final, and about a room that has none. */
export const anchorText = {
  waits: 'Finality waits for the server.',
  kept: 'Pending transactions are kept.',
  rule: 'No block is final without the server’s vote.',
  term: 'The server is this room’s anchor. That keeps anyone else from undoing a final block, however many keys they hold.',
  noVote: 'No vote from the server reaches this device.',
  noVoteNote: 'The server is off, out of reach or unable to vote.',
  resumes: 'When the server votes again, the room resumes by itself.',
  resumesNote: 'Pending transactions are kept, so do not send them again.',
  help: 'Keep this page open. If the wait lasts, tell the person who runs the server.',
  replaces: 'The server replaces missing validators by itself.',
  handedOver: 'The server has handed the room over to the other validators.',
  handedOverNote:
    'Until it takes its seat back, a quorum of them is enough. They need about two thirds present, and fewer than a third may cheat.',
  serverRestored: 'The server’s data may be a backup, so it signs nothing until its operator decides how to continue.',
  operatorChooses: 'The operator brings back the newest data, which loses nothing.',
  operatorChoosesNote:
    'If that is gone, a forced restart can discard the blocks that became final after the backup, and a new chain leaves all of them behind.',
  restored: 'This node is the room’s authority and runs from a backup, so it signs nothing.',
  restoredNote: 'It may have signed blocks that the backup lacks, and could contradict them.',
  restoredHelp:
    'To lose nothing, use the node that has the newest data. Otherwise start a new room, or force a restart, which can discard final blocks.'
}

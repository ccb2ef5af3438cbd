/** Text for the alarm that a light node shows when it sees two conflicting certificates. */
export const forkText = {
  alarm:
    'This tab has seen proof that two different blocks are final at the same height, so the room’s authority or more than a third of the validators broke the rules. The tab no longer trusts this chain.',
  save: 'Save both certificates',
  file: 'quorumble-fork.json',
  saved: 'The evidence was saved as a file. Send the file to the person who runs this room.'
}

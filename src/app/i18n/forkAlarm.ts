/** Text for the alarm that a light node shows when it sees two conflicting certificates. */
export const forkText = {
  alarm:
    'This tab has seen certificates for two different blocks at the same height, so more than a third of the validators broke the rules. It no longer trusts this chain.',
  save: 'Save both certificates',
  file: 'quorumble-fork.json',
  saved: 'Saved. Send the file to the person who runs this room.'
}

/** Text for the alarm that a light node shows when it sees two conflicting certificates. */
export const forkText = {
  alarm: 'Two certificates of one height contradict each other: more than a third of the validators have lied. This tab believes nobody any more.',
  save: 'Save both certificates',
  file: 'quorumble-fork.json',
  saved: 'Saved. Show it to whoever opened the room.'
}

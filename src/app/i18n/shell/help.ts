/** Text for the help dialog. */
export const helpText = {
  title: 'Help',
  learn: 'Learn',
  concepts: 'How it works',
  glossary: 'Glossary',
  goals: 'What to do next',
  teach: 'Teach a class',
  keys: 'Keyboard',
  rows: [
    ['?', 'this help'],
    ['1 2 4 5 8', 'Room: Live, Blocks, Memes, Allies, Agent'],
    ['6 7', 'Blocks: proofs, turns'],
    ['9', 'Learn'],
    ['E', 'Lab'],
    ['T', 'Testnet'],
    ['Y 3', 'You: Account, Node'],
    ['Space', 'pause or play the simulation'],
    ['J K', 'older or newer block, on Blocks or a block’s page'],
    ['Esc', 'close the open dialog or panel']
  ] as [string, string][],
  shortcuts: 'Single-key shortcuts',
  announcements: 'Announce events to screen readers (at most one every five seconds)',
  borders: 'What a block’s border means',
  borderRows: [
    ['tentative', 'built while too few validators were voting, so it may still be replaced'],
    ['notarised', 'received more than two thirds of the votes, but is not final yet'],
    ['final', 'can no longer be replaced'],
    ['stale', 'lost to another block at the same height'],
    ['fault', 'its proposer signed two different blocks at the same height']
  ] as ['tentative' | 'notarised' | 'final' | 'stale' | 'fault', string][],
  console: 'To script this page, open the browser console and type quorumble.help()'
}

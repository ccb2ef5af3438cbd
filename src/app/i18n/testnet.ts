/** Text for the local testnet card, which runs additional nodes in this browser. */
export const testnetText = {
  note: 'Each additional tab in this browser is a new agent with its own key and its own copy of the chain. The tabs find each other with or without a server.',
  open: 'Open another node in a new tab',
  add: 'Start another node in this tab',
  addNote: 'Each extra node runs in its own background thread, so the others keep running if one crashes.',
  full: 'This tab cannot run any more nodes. Open a new tab to add more.',
  starting: 'starting',
  failed: (why: string) => `stopped: ${why}`,
  runs: 'Agent',
  default: 'default',
  again: 'Start again',
  stop: 'Stop'
}

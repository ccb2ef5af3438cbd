/** Text for the Testnet screen, which runs additional nodes in this browser. */
const sideName = (side: 'a' | 'b') => side.toUpperCase()
const dateAndTime = (ms: number) => new Date(ms).toLocaleString('en-GB', { dateStyle: 'medium', timeStyle: 'short' })
const needs = (needed: number) => `${needed} ${needed === 1 ? 'is' : 'are'} needed`
const votesOf = (votes: number, total: number) => `${votes} of ${total} ${total === 1 ? 'vote' : 'votes'}`

export const testnetText = {
  proposers: (rule: string, isJudged: boolean) =>
    isJudged ? `${rule} Validators judge each block, and vote late if they dislike it.` : rule,
  create: {
    heading: 'Start a testnet',
    note: 'A testnet is a trial network in this browser, with real nodes to stop and split. This tab is one of them.',
    leavesRoom: 'You can return to your room.',
    keepsCurrent: 'The current testnet stays stored, and you can open it again.',
    rules: 'How is a block’s proposer chosen?',
    size: 'Number of nodes',
    tolerance: (size: number, needed: number) =>
      `A block needs ${needed} of ${size} votes, so ${
        size === needed ? 'every node must run' : `${size - needed} ${size - needed === 1 ? 'node' : 'nodes'} may fail`
      }.`,
    bots: 'The other nodes are bots',
    botsNote: (isJudged: boolean) =>
      `They answer memes and form alliances.${isJudged ? ' Win them over, or they may cost you a block.' : ''}`,
    start: (size: number) => `Start ${size} nodes`
  },
  stored: {
    heading: (isInOne: boolean): string => (isInOne ? 'Your other testnets' : 'Your testnets'),
    facts: (size: number, hasBots: boolean, createdAt: number) =>
      `${size} nodes${hasBots ? ', with bots' : ''}${createdAt > 0 ? ` · started ${dateAndTime(createdAt)}` : ''}`,
    halfRemoved: 'Some of its data is still stored. Close the other tabs of this site, and remove it again.',
    open: 'Open',
    remove: 'Remove…'
  },
  busy: {
    creating: 'Creating the testnet…',
    moving: 'Switching networks…',
    removing: 'Stopping the nodes and deleting their data…'
  },
  failed: {
    creating: (why: string) => `The testnet could not be created. ${why}`,
    moving: (why: string) => `This tab could not switch networks. Reload the page and try again. ${why}`,
    removing: (why: string) => `The testnet could not be removed. ${why}`
  },
  cannotStore: 'The browser does not let this site save settings. Allow site data or free some space, then try again.',
  crashed: (why: string) => `The node crashed (${why}). Press Start to run it again.`,
  agentFailed: (why: string) => `The agent could not be changed. Restart the node to try again. ${why}`,
  summary: {
    starting: 'Starting nodes:',
    waiting: 'Enough nodes are running to finalise the next block:',
    final: 'Blocks are becoming final:',
    halted: 'No block can become final:',
    conflict: 'The chain has forked:',
    started: (running: number, total: number) => `${running} of ${total} running.`,
    noneRunning: 'no node is running.',
    votes: (votes: number, total: number, needed: number) => `${votesOf(votes, total)}; ${needs(needed)}.`,
    tooFew: (votes: number, total: number, needed: number) =>
      `only ${votesOf(votes, total)}; ${needs(needed)}. Start the stopped nodes, or reopen closed tabs.`,
    oneSide: (side: 'a' | 'b', votes: number, total: number, needed: number) =>
      `side ${sideName(side)} has ${votesOf(votes, total)}; ${needs(needed)}. The other side falls behind.`,
    split: (a: number, b: number, total: number, needed: number) =>
      `${votesOf(a, total)} on ${a === b ? 'each side' : `side A and ${b} on side B`}; ${needs(needed)}.`,
    conflictAt: (height: number) => `two nodes have different final blocks at height ${height}.`
  },
  split: 'Split in half',
  heal: 'Reconnect',
  add: 'Add a node',
  addTab: 'Add a tab',
  full: 'A testnet cannot run more background nodes. Add a tab to get another node.',
  table: 'Nodes of the testnet',
  columns: {
    node: 'Node',
    height: 'Height',
    final: 'Final',
    voting: 'Voting',
    peers: 'Peers',
    balance: 'Balance',
    agent: 'Agent',
    controls: 'Controls'
  },
  places: {
    thisTab: 'This tab',
    worker: 'Background',
    bot: 'Bot',
    otherTab: 'Another tab',
    closedTab: 'Tab closed or away'
  },
  voting: {
    yes: 'Yes',
    from: (height: number) => `From #${height}`,
    joining: 'Not yet',
    light: 'No (light)',
    starting: 'Starting…',
    stopped: 'Stopped',
    failed: 'Failed'
  },
  newNode: 'New node',
  unknown: '–',
  side: (side: 'a' | 'b') => `Side ${sideName(side)}`,
  start: 'Start',
  stop: 'Stop',
  restart: 'Restart',
  reopen: 'Reopen',
  cutOff: 'Cut off',
  moveTo: (side: 'a' | 'b') => `Move to ${sideName(side)}`,
  actionOn: (action: string, name: string) => `${action}: ${name}`,
  agentOf: (name: string) => `Agent of ${name}`,
  defaultAgent: 'Default agent',
  botAgent: 'Built-in bot',
  ownAgent: 'Edit your agent',
  preset: (name: string) => name.slice(0, 1).toUpperCase() + name.slice(1),
  notes: (heartbeatTtl: number) => [
    'A testnet has no recovery. Without enough votes, heights still rise for a while, but nothing becomes final until the validators are back.',
    `While blocks become final, a node that is silent for ${heartbeatTtl} blocks is dropped from future validator sets. It rejoins when it returns.`,
    'Balances grow with block rewards. They come from this tab’s newest block, which may not be final.',
    'The nodes run while a tab is in the testnet. Keys, chains, stopped nodes and a split are kept when you reload or leave.'
  ],
  watch: 'Watch it on Live',
  another: 'Start another testnet',
  leave: (hasRoom: boolean): string => (hasRoom ? 'Back to your room' : 'Leave the testnet'),
  remove: 'Remove the testnet',
  confirm: {
    heading: 'Remove the testnet?',
    note: 'This stops its nodes in all tabs and deletes their keys and chains. Your agents in other rooms are kept.',
    yes: 'Remove'
  }
}

export const splitGuideText = {
  heading: 'Split a real network',
  stages: {
    start:
      'Start a testnet, a trial network in this browser. Its nodes sign real blocks and votes, and this tab is one of them.',
    split: 'Wait for a few final blocks. Will either half carry on alone? Press “Split in half” to find out.',
    watch:
      'Only a side with a quorum makes blocks final. Any other side just adds tentative ones. Watch, then press “Reconnect”.',
    rejoin: 'The nodes are connected again. They keep every final block, and now vote on how the chain continues.',
    done: 'As in lesson 5.2, no final block was undone, and one chain continues. That completes the first hour.'
  },
  close: 'Close the guide',
  toCourse: 'See the whole course'
}

export const sidesText = {
  name: 'The chain on each side',
  all: 'All nodes',
  final: (height: number) => `Final: #${height}`,
  tentative: (blocks: number) => `+ ${blocks} tentative`,
  legend:
    'A tentative block (dashed) has no quorum yet, and may be dropped with its reward. “Height” and “Balance” count it, so they can fall. “Final” cannot.'
}

/** Text for the section that adds bots to a room. */
export const tabBotsText = {
  heading: 'Bots in this tab',
  summary: (count: number) => (count === 0 ? 'None' : String(count)),
  note: 'Each bot is one more node in your room, with its own key and vote. If bots hold most of the votes when this tab closes, a room without an anchor can pause.',
  add: 'Add a bot',
  open: 'Open another node in a new tab',
  full: 'This tab cannot run any more bots.',
  starting: 'starting',
  failed: (why: string) => `stopped: ${why}`,
  runs: 'Agent',
  again: 'Start again'
}

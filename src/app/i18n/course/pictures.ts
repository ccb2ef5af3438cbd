/** The words inside the lessons' drawings, and the sentences of their activities. */
import { seconds } from '../../ui/format'
import { listed, plural } from '../en'

const count = (value: number | string) => value.toLocaleString('en-GB')

export const pictureText = {
  ledgers: {
    names: { alice: 'Alice', bob: 'Bob', carol: 'Carol' },
    ledger: (node: string) => `${node}’s ledger`,
    to: (payee: string) => `to ${payee}`,
    first: '1.',
    second: '2.',
    off: 'switched off',
    spentTwice: 'one coin, two owners',
    agreedOrder: 'Agreed order',
    task: 'You are the network. Tap a node to swap the order in which the payments reach it. Can you make all five ledgers match?',
    swap: (node: string, payee: string) => `${node} gets ${payee}’s payment first. Swap the order`,
    outcome: (bob: number, carol: number) =>
      Math.min(bob, carol) > 1
        ? `Bob owns the coin on ${bob} nodes, and Carol on ${carol}. Keep trying.`
        : `Four match, but Alice herself gave ${bob === 1 ? 'Otter' : 'Wren'} the other payment first. No network can mend that: the nodes must agree on an order.`
  },
  quorums: {
    quorum: 'quorum',
    noQuorum: 'no quorum',
    both: 'voted for both',
    conflict: 'conflict',
    final: (block: string) => `${block} is final`,
    notFinal: (block: string) => `${block} is not final`,
    honestRefuses: 'an honest node will not vote for both',
    task: 'You are the attacker. Tap the nodes to move them. Can you give both blocks 3 votes, with only Wren voting twice?',
    move: (node: string, region: number) => `${node} votes for ${['A', 'both blocks', 'B'][region]}. Move it`,
    lacking: (blocks: string[]) =>
      `${listed(blocks, 0)} ${blocks.length === 1 ? 'has' : 'have'} no quorum, so there is no conflict. Keep trying.`,
    refused: (nodes: string) =>
      `Two quorums, but only with ${nodes} in both. Any two share an honest node, so one Byzantine node cannot win.`
  },
  merkle: {
    phone: 'Phone',
    knows: 'knows',
    root: 'root',
    toRoot: 'up to the root',
    sent: 'server sends',
    computed: 'phone computes',
    accepts: 'accepts',
    rejects: 'rejects',
    onServer: (accounts: number) => `${count(accounts)} accounts on the server`,
    accounts: (accounts: number) => plural(accounts, 'account'),
    hashesSent: (hashes: number) => `${hashes} hashes sent`,
    balance: (coins: number | string) => `Alice: ${count(coins)}`,
    task: 'You are a lying server with eight accounts. Tap a balance to change it. Can you keep the root that the phone knows?',
    change: (account: number, coins: number) => `Account ${account} has ${coins} coins. Change it`,
    outcome: (isRejected: boolean) =>
      isRejected
        ? 'Each hash above a changed balance changes too, up to the root, so the phone notices. Tap it again to undo the lie.'
        : 'All balances are true again, and only these give the root that the phone knows.'
  },
  rewards: {
    usual: 'A usual block',
    of: (node: string) => `${node}’s block`,
    pays: (times: number) => `pays ${count(times)}× the reward`,
    unchecked: 'nobody checks',
    invalid: 'invalid',
    invalidButFinal: 'invalid, but final',
    keeps: (node: string) => `${node} keeps it`
  },
  ballot: {
    ranked: (proposer: string, rank: number) => `${rank === 0 ? 'Best' : 'Second'}: ${proposer}’s block`,
    stuck: (ms: number) => `still stuck after ${seconds(ms, 0)}`,
    mine: ['I built it,', 'so I vote'],
    notMine: ['Not mine,', 'so no vote'],
    valid: ['It is valid,', 'so I vote'],
    loyal: ['I follow', 'the ranking'],
    critic: ['I dislike the', 'best block'],
    givesIn: ['Time is up:', 'I give in']
  },
  sides: {
    task: 'Tap a node to move it across the split. Can you make both sides finalise a block?',
    move: (node: string, isLeft: boolean) => `${node} is on the ${isLeft ? 'left' : 'right'}. Move it`,
    outcome: (larger: number, quorum: number, all: number) =>
      larger < quorum
        ? `Neither side has ${quorum} votes, so both wait. Keep trying.`
        : `One side has a quorum. Two quorums would take ${2 * quorum} nodes, and there are only ${all}.`
  },
  voteTable: {
    voteFor: 'Votes',
    needed: (votes: number) => `${votes} needed`,
    quorum: 'quorum',
    twice: 'voted for both',
    noCommits: 'No commit votes: each voted twice',
    commits: (height: number) => `Commit votes for block ${height}`
  },
  signatures: {
    vote: (height: number) => `Vote, block ${height}`,
    holds: (node: string) => `${node} holds`,
    noProof: 'no proof'
  },
  faults: {
    halts: 'halts',
    progress: (isLive: boolean) => (isLive ? 'blocks become final' : 'can halt'),
    safety: (isSafe: boolean) => (isSafe ? 'cannot fork' : 'can fork'),
    task: 'Tap a node to crash it, and again to make it Byzantine. Can you halt the chain? Can you fork it?',
    change: (node: string, fault = 'honest') => `${node} is ${fault}. Change it`,
    outcome: (isLive: boolean, isSafe: boolean) => {
      if (isLive) return 'Three honest nodes are a quorum, whatever the fourth does.'
      return isSafe
        ? 'The honest nodes are no quorum, so the chain can halt. But crashes never fork it, and nor does one Byzantine node.'
        : 'Two Byzantine nodes fill the overlap of two quorums. A quorum is so large only because nodes may lie.'
    }
  },
  waiting: {
    places: ['1st', '2nd'],
    voting: 'votes',
    messages: (messages: number) => `${messages} messages with blocks`,
    finalAfter: (ms: number) => `final after ${seconds(ms, 1)}`,
    elapsed: (ms: number) => seconds(ms, 1),
    fromOthers: 'from others',
    from: (node: string) => `from ${node}`,
    receives: (node: string) => `${node} receives`,
    silence: 'silence'
  },
  lists: {
    number: (number: number | string) => `Shared random number: ${count(number)}`,
    others: 'The other six',
    leaves: (names: number, remainder: number) => `÷ ${names} leaves ${remainder}`,
    names: (names: number) => `${names} names`,
    stance: (accepts: boolean, leader: string) => `${accepts ? 'votes for' : 'rejects'} ${leader}`,
    leaders: (draws: number) => `The leaders of ${draws} draws`,
    byList: (node: string) => `By ${node}’s list`,
    byFullList: 'By the list of the other six',
    same: (same: number, draws: number) => `the same in ${same} of ${draws}`
  },
  lottery: {
    tries: (versions: number) => `${count(versions)} versions of its block`,
    oneEach: 'one block each',
    smallest: 'smallest hash wins',
    large: 'large hash',
    oneTicket: 'one ticket for all versions',
    wins: 'wins',
    won: (blocks: number) => `Who won ${blocks} blocks`,
    equalShare: 'equal share',
    share: (node: string, wins: number, blocks: number) => `${node} wins ${wins} of ${blocks}`,
    arrived: 'arrived',
    rules: { ticket: 'The smallest ticket wins', speed: 'The first to arrive wins' },
    tooLate: 'too late'
  },
  keys: {
    keys: (keys: number) => plural(keys, 'key'),
    seen: (keys: number) => `The network sees ${keys} nodes`,
    unseen: 'It cannot see who owns them',
    computers: 'Its share of the computers',
    blocks: (blocks: number) => `Its share of ${count(blocks)} blocks, from many runs`
  },
  plots: {
    challenge: 'Challenge: the closest value wins',
    wins: 'wins',
    noDisk: 'no disk',
    invents: (values: number) => `invents ${count(values)}`,
    closest: 'closest',
    rejected: 'unregistered'
  },
  recovery: {
    server: 'server',
    checkpoint: 'Server’s checkpoint',
    validators: 'new validators',
    fork: 'fork',
    shared: 'before the split'
  },
  delays: {
    usual: 'Usual network',
    slower: (ms: number) => `Each message ${ms} ms slower`,
    hops: { block: 'block', vote: 'votes', final: 'commit votes' },
    ms: (ms: number) => `${ms} ms`,
    heading: 'Message delays from proposal to decision',
    thisRun: 'This run',
    protocols: {
      PBFT: ['pre-prepare', 'prepare', 'commit'],
      Tendermint: ['propose', 'prevote', 'precommit'],
      'Raft (crashes only)': ['append', 'reply']
    }
  },
  mining: {
    attacker: 'Attacker',
    honest: 'Honest',
    percent: (share: number) => `${Math.round(100 * share)}\u00A0%`,
    power: 'Its share of the hash power',
    rewards: (blocks: number) => `Its share of ${count(blocks)} rewards, from many runs`,
    found: (blocks: number, rewards: number) =>
      `found ${plural(blocks, 'block')} in this run, and lost ${blocks - rewards}`,
    stale: (stale: number, mined: number) => `${stale} of ${mined} blocks became stale`,
    succeeded: (hits: number, attempts: number) => `${hits} of ${attempts} attacks succeeded`,
    longest: 'longest chain',
    shorter: 'stale',
    full: 'full',
    again: 'Start again',
    extend: (branch: string) => `Mine a block on branch ${branch}`,
    forkTask: 'You find the next blocks. Tap + to mine one. Block A is on the longest chain: can you undo it?',
    forkOutcome: (winner: string | null, undone: number) => {
      if (winner === null) return 'The branches are equally long, so each miner stays where it is.'
      return undone > 0
        ? `Branch ${winner} is now longer, so the miners switch and undo ${plural(undone, 'block')}.`
        : `Branch ${winner} is ahead. Each further block makes it harder to undo, but never impossible.`
    },
    reconnect: 'Reconnect',
    mineOn: (miners: number) => `Mine a block on the side of ${miners}`,
    splitTask: 'Tap + to mine on either side, and then reconnect. Can the two miners undo the blocks of the three?',
    splitGrowing: (two: number, three: number) =>
      `The two have ${plural(two, 'block')} and the three have ${three}. Each side thinks that its own are confirmed.`,
    splitOutcome: (losers: number, dropped: number) =>
      `Only length counts, not the number of nodes: the ${losers} miners drop ${plural(dropped, 'block')}.`
  }
}

/** Text for the Blocks screen and the page of one block. */
import { plural } from '../en.ts'
import { isolate } from '#core/text/direction'

export const chainText = {
  simulation: 'This is the simulation’s chain.',
  minutes: 'Replay the last few minutes',
  search: 'Number, name or ID',
  searchLabel: 'Find a block or a transaction',
  proofs: 'Proofs',
  go: 'Find',
  mine: 'My blocks',
  own: (n: number) => `${plural(n, 'recent block')} of yours`,
  found: (n: number, what: string) => `${plural(n, 'block')} for “${isolate(what)}”`,
  nothing: (what: string) =>
    `No block here matches “${isolate(what)}”. Try a number that the chain has reached, a proposer’s name, the first digits of its hash, or a transaction’s whole ID.`,
  searching: 'Searching…',
  nothingOnLight: (what: string) =>
    `Nothing that this light node holds matches “${isolate(what)}”. It finds any block by its height, but only the newest by name or hash, and only its own transactions.`,
  pendingTransaction: 'That transaction is pending, so no final block contains it yet.',
  droppedTransaction: (why: string) => `That transaction is in no block. ${why}`,
  clear: 'Show all',
  tree: 'Tree',
  table: 'Table',
  recent: 'Recent blocks',
  legend: (hasOwn: boolean) =>
    `Each row shows the blocks proposed at one height: ✓ final, ○ notarised, ◌ no quorum yet, ✕ stale, ! equivocation.${hasOwn ? ' Yours are outlined.' : ''}`,
  /** Shown for a losing block whose body was never requested. */
  notSent: 'not downloaded',
  viewLabel: 'Show blocks as',
  empty: 'No blocks yet. The first one appears here as soon as the validators have voted for it.',
  syncing: 'Your node is catching up with the room, so newer blocks may exist.',
  light:
    'This tab is a light node. It stores no blocks, so it cannot list their votes. When you open a block, it fetches the block from a peer, with a proof.',
  toFull: 'Become a full node to see the votes',
  older: (n: number) => `Show ${n} older`,
  newer: 'Back to the newest',
  range: (from: number, to: number) => `#${from} to #${to}`,
  hidden: (n: number) => `+${n}`,
  hiddenLabel: (n: number, height: number) => `${plural(n, 'more block')} at height ${height}, in the table`,
  transactions: (n: number) => plural(n, 'transaction'),
  column: {
    height: 'Height',
    status: 'Status',
    proposer: 'Proposer',
    rank: 'Rank',
    votes: 'Votes',
    transactions: 'Transactions',
    time: 'Time',
    hash: 'Hash',
    parent: 'Parent'
  },
  below: 'Older blocks are not listed here. Search for them by height.'
}

export const blockText = {
  heading: (h: number) => `Block #${h}`,
  by: 'proposed by',
  timedOut: 'This block did not get a quorum of votes in time. The round continues, so it can still become final.',
  genesis:
    'This is the genesis block, the first block of the chain. It defines the network’s rules and first members. It needs no votes, because a node accepts this block when it joins the network.',
  loading: 'Loading this block…',
  notFound: 'Your node does not have this block',
  proved: 'Your light node fetched this block from a peer, and verified that it is in the final chain.',
  newer: 'Newer',
  older: 'Older',
  voters: 'Who voted',
  rankingSummary: 'Who was in line to propose this block',
  header: 'Hashes and header',
  headerSummary: 'What links this block to the chain',
  record: 'its position in the final chain',
  field: {
    hash: 'Hash',
    record: 'On the chain',
    parent: 'Parent',
    proposer: 'Proposer’s key',
    rank: 'Rank',
    time: 'Time',
    size: 'Size',
    networkId: 'Network',
    signature: 'Signature',
    stateRoot: 'State root',
    txRoot: 'Transactions root',
    seed: 'Random beacon'
  },
  place: (rank: number) => (rank === 0 ? 'first' : `number ${rank + 1}`),
  rootsNote:
    'The state root is a hash of all balances, members and other data after this block. Two nodes with the same state root have the same state.',
  transactions: 'Transactions',
  noTransactions: 'This block has no transactions. Empty blocks still advance the chain.',
  transactionId: 'Transaction ID',
  fee: (amount: string) => `fee ${amount}`,
  nonce: (nonce: number) => `The transaction’s ID. Its nonce (the sender’s sequence number) is ${nonce}.`,
  onlyNotarised: 'A quorum has voted for this block, but another can replace it until it is final.',
  opinions: 'Opinions on this block',
  likes: 'likes it',
  dislikes: 'does not like it',
  outweighed: 'outweighed',
  opinionsNote:
    'An opinion shows whether a validator likes a block, but cannot make a valid block invalid. A validator that dislikes a block can only delay its vote, which may let another block win.',
  reasons: {
    technical: ['it includes the pending transactions', 'it leaves pending transactions out'],
    social: ['enough trust in the proposer', 'too little trust in the proposer'],
    meme: ['its meme is good', 'its meme is weak'],
    noMeme: ['it needs no meme', 'it has no meme'],
    fees: ['it pays high fees', 'its fees are too low'],
    drama: ['it is eventful', 'it is uneventful'],
    whim: ['a whim', 'a whim'],
    equivocation: [
      'its proposer has not been caught equivocating',
      'its proposer was caught signing two conflicting blocks'
    ],
    majority: ['most others like it', 'most others dislike it'],
    record: ['its proposer is reliable', 'its proposer has missed turns'],
    mood: ['a good mood', 'a bad mood'],
    slight: ['its proposer was kind to this validator', 'its proposer disliked this validator’s block'],
    ally: ['the proposer is an ally', 'the proposer is an ally'],
    rival: ['the proposer is a rival', 'the proposer is a rival'],
    own: ['it is their own block', 'it is their own block']
  } as Record<string, readonly [good: string, bad: string]>,
  noCandidates: 'Your node did not see which blocks competed at this height.',
  certificate: 'Certificates',
  certificateSummary: 'The signed votes, which you can check yourself',
  notarisation: 'Votes to accept (notarisation)',
  finalisation: 'Votes to make it final (commit votes)',
  weight: (weight: number, total: number) => `${weight} of ${plural(total, 'vote')}`,
  quorum: (total: number) =>
    `A certificate needs a quorum, more than two thirds of the votes: here ${Math.floor((2 * total) / 3) + 1} of ${total}. It may leave out votes that arrived later.`,
  ancestor: (h: number) => `This block became final together with block #${h}, which builds on it.`,
  noNotarisation: 'Your node has not seen a quorum of votes to accept this block.',
  finalisedSooner:
    'Your node has no certificate of the votes to accept this block. The votes to make it final are proof enough.',
  unknownSet: 'Your node no longer has the validator set of this height.',
  signatures: (n: number) => plural(n, 'signature'),
  arrival: (ms: number) => (ms === 0 ? 'arrived first' : `${(ms / 1000).toFixed(2)} s later`),
  children: 'Built on by'
}

const NTH = ['first', 'second', 'third', 'fourth', 'fifth', 'sixth', 'seventh']
const whose = (name: string | null) => (name === null ? 'Your' : `${isolate(name)}’s`)
/** A name that is null stands for the user. */
export const winText = {
  checkpoint: (name: string | null) =>
    `${whose(name)} block was declared final by the room’s authority (its creator), in a recovery checkpoint.`,
  soleVoter: (name: string | null) => `${whose(name)} block received the vote of the room’s only validator.`,
  unknown: (name: string | null) => `${whose(name)} block received more than two thirds of the votes.`,
  outvoted: (name: string | null, others: string) =>
    `${whose(name)} block won the vote, although ${others} ranked higher.`,
  heldBack: (name: string | null, others: string) =>
    `${name === null ? 'You' : isolate(name)} took over: validators held back, so ${others} lost the turn.`,
  skipped: {
    interval: (name: string) => `${isolate(name)} won: your agent’s block interval made it skip its turn.`,
    script: (name: string) => `${isolate(name)} won: your agent’s script made it skip its turn.`
  },
  disqualified: (name: string | null, others: string) =>
    `${name === null ? 'You' : isolate(name)} won because ${others} ranked higher but signed two different blocks.`,
  tentative: (name: string | null) => `${whose(name)} block needs more votes to become final.`,
  /** @param reason null if the node cannot tell */
  lentBy(lender: string | null, proposer: string | null, reason: 'ally' | 'meme' | null) {
    const forMeme = `for a meme that ${isolate(lender ?? 'you')} loved or liked`
    const why = reason === 'ally' ? 'as an ally' : reason === 'meme' ? forMeme : `as an ally or ${forMeme}`
    return `${isolate(lender ?? 'You')} lent ${isolate(proposer ?? 'you')} the winning ticket, ${why}.`
  },
  andYou: (story: string, rank: number) =>
    `${story.replace(/\.$/, '')}; you were ranked ${NTH[rank] ?? `number ${rank + 1}`}.`
}

/** Text for the glossary page. The definitions themselves are in glossary.ts and ownTerms.ts. */
import { plural } from '../en.ts'
import type { TermId } from './glossary.ts'
import { isolate } from '#core/text/direction'

/** What other protocols and papers call a term, or its closest counterpart. */
export const SYNONYMS: Partial<Record<TermId, string>> = {
  consensus: 'agreement; atomic or total-order broadcast when it is repeated',
  'state-machine-replication': 'SMR, replicated log (Raft), distributed ledger',
  block: 'request (PBFT), value (Tendermint, Paxos), node (HotStuff), log entry (Raft)',
  hash: 'digest (PBFT)',
  proposer: 'primary (PBFT), leader (HotStuff, Raft), miner (Bitcoin), block maker (Internet Computer)',
  validator: 'replica (PBFT, HotStuff), server (Raft), acceptor (Paxos), attester (Ethereum)',
  quorum: '2f + 1 of 3f + 1 (PBFT), supermajority (Ethereum), majority (Raft, Paxos)',
  finality: 'committed (PBFT, Raft), decided (Tendermint), chosen (Paxos), finalized or finalization (Ethereum)',
  safety: 'agreement, consistency',
  partition: 'network split',
  'byzantine-fault': 'arbitrary fault, malicious or corrupt node',
  'quorum-intersection': 'quorum overlap',
  notarisation: 'prepare (PBFT, HotStuff), prevote (Tendermint), justification (Ethereum)',
  certificate: 'quorum certificate or QC (HotStuff), supermajority link (Ethereum)',
  locking: 'lockedValue (Tendermint), lockedQC (HotStuff)',
  equivocation: 'double signing, double voting',
  liveness: 'termination, progress',
  'crash-fault': 'benign fault',
  'fault-threshold': 'resilience',
  timeout: 'slot (Quorumble), election timeout (Raft)',
  'view-change': 'new round (Tendermint), new term (Raft)',
  'message-complexity': 'communication complexity, which counts bits or signatures instead',
  'partial-synchrony': 'eventual synchrony',
  'leader-election': 'proposer selection, family (Quorumble)',
  'random-beacon': 'RANDAO (Ethereum)',
  'proof-of-work': 'PoW',
  'proof-of-stake': 'PoS',
  'longest-chain': 'Nakamoto consensus',
  'hash-power': 'hash rate, CPU power (Bitcoin paper)',
  'fork-choice': 'longest-chain rule (Bitcoin), LMD-GHOST (Ethereum)',
  'stale-block': 'orphaned block',
  reorganisation: 'reorg',
  'confirmation-depth': 'k-deep; the Bitcoin paper’s z counts only the blocks after the payment’s block',
  'merkle-proof': 'Merkle branch (Bitcoin paper), inclusion proof',
  'light-client': 'simplified payment verification or SPV (Bitcoin)',
  reconfiguration: 'membership change (Raft), validator set change'
}

/** What to look for in each term's run. */
export const RUN_NOTES = {
  consensus: 'Five nodes proposed five different blocks at height 2, and all five have now finalised the same one.',
  'double-spend':
    'The merchant delivers after two confirmations. The attacker then publishes a longer branch, which undoes the payment.',
  'state-machine-replication':
    'Wren has just restarted with an empty disk. It has applied the same four blocks as the other nodes, in the same order.',
  signature: 'One bit of the signature on Fern’s vote changed on its way to Moth, so Moth does not count that vote.',
  block: 'Each of the five nodes has just sent its candidate for block #2.',
  hash: 'Any change to a block gives it an unrelated hash, so one node tries many variants to get the lowest.',
  proposer: 'Otter is the leader of height 2, and the only node that has proposed a block.',
  validator: 'All five nodes are validators, and each has sent the others its vote for block #2.',
  quorum: 'Wren is the first node to hold four of the five votes for block #2.',
  validity:
    'Under the flawed rule, one node pays itself a thousand times the block reward, and its blocks still become final.',
  finality: 'Moth is the first node to hold four commit votes, so it is the first to know that block #2 is final.',

  safety:
    'Safety fails here, because two of four nodes are Byzantine. Moth and Fern are honest, but have finalised different blocks at height 3.',
  partition:
    'Moth and Fern are cut off from the other three. Neither side has the four votes that block #3 needs, so finality halts.',
  'cap-theorem':
    'The same partition under both protocols: the longest chain grows on both sides, while BFT finalises nothing new.',
  'byzantine-fault': 'Fern breaks the rules: it has just sent two different blocks for height 2.',
  bft: 'Fern is Byzantine, but the four honest nodes have all finalised the same block #2.',
  'quorum-intersection':
    'Wren is Byzantine and reaches both sides of a partition. Fern and Otter have finalised block #3. Moth cannot finalise a different one, because three of four votes would include one of theirs.',
  notarisation: 'All five nodes have seen a quorum of votes for block #2, but none has finalised it yet.',
  certificate: 'Wren holds four signed votes for block #2, which together form a certificate.',
  locking: 'Without a lock, honest nodes vote again and finalise two different blocks at one height.',
  equivocation: 'Fern has signed two blocks for height 2, and another node already has the evidence.',
  slashing: 'Fern signed two blocks at height 2 and has been excluded. Only the other four propose block #4.',
  'accountable-safety':
    'Two conflicting blocks are final. There is signed evidence against Otter and Wren, and none against the honest nodes.',

  liveness:
    'With two of five nodes down, block #3 could not become final. Fern restarted at 9 s, and the chain is moving again.',
  'crash-fault': 'Wren has crashed. The other four are a quorum, and have finalised block #3 without it.',
  'fault-threshold':
    'Four nodes tolerate one Byzantine node. Here Otter and Wren both stay silent, and block #3 never becomes final.',
  timeout: 'Quartz, the leader of height 3, has crashed. Otter waited 1.2 seconds and has just proposed instead.',
  'view-change': 'The leader, Quartz, has crashed. The others have finalised the block of the next in rank, Otter.',
  'message-complexity': 'Ten nodes each send a vote to nine others, which makes 90 messages in each voting phase.',
  synchrony:
    'The leader, Quartz, is 0.4 seconds slow. That is within the timeout, so its block #3 still becomes final.',
  asynchrony:
    'The leader, Quartz, is running, but its messages are three seconds late. The others have finalised Otter’s block, exactly as they would if Quartz had crashed.',
  'partial-synchrony':
    'Two nodes’ messages were three seconds late until 12 s, and block #3 had to wait. The network has stabilised, and all five nodes have finalised it and block #4.',
  censorship:
    'Under the flawed rule, two of four validators never vote for one proposer’s blocks, and the chain halts.',

  'leader-election': 'A lottery chose Otter to propose block #2, and has now chosen Quartz for block #3.',
  ticket: 'All five nodes proposed a block at height 2. Otter had the lowest ticket, so its block got the quorum.',
  'random-beacon': 'The sound rule ranks proposers by the beacon, so trying many blocks no longer helps.',
  grinding: 'Under the flawed rule, one node tries many variants of each block and wins nearly every height.',
  'proof-of-work': 'Blocks are found at irregular times. The lab draws these at random instead of computing hashes.',
  'proof-of-space': 'Under the flawed rule, a node wins blocks with disk space that it does not have.',
  commitment: 'The flawed rule accepts a plot’s root hash from the block itself, so nothing was fixed in advance.',

  'longest-chain':
    'Each of the first six blocks builds on the one before. All five nodes follow this chain, without a vote.',
  'hash-power':
    'Moth has 60 % of the hash power. By chance it has mined 31 of the first 60 blocks, where 36 are expected.',
  fork: 'Fern and Otter each mined a block at height 7 before the other’s block arrived.',
  'fork-choice': 'Quartz has extended Otter’s branch. It is now the longer one, so all five nodes follow it.',
  'stale-block': 'Fern’s block at height 7 is valid, but no node follows it any more.',
  reorganisation:
    'A partition has healed. Moth and Fern have dropped three blocks to follow the other side’s longer branch.',
  'confirmation-depth': 'The chain is six blocks long, so block #6 has one confirmation and block #1 has six.',
  'probabilistic-finality':
    'An attacker with 10 % of the hash power fails to undo six confirmations. The chart shows its chance at each depth.',
  'majority-attack': 'An attacker with 60 % of the hash power undoes a payment that had six confirmations.',
  'selfish-mining': 'A miner with 40 % of the hash power withholds its blocks, and gets more than 40 % of the chain.',

  flp: 'Fern is only slow, but the others have received nothing from it for seconds. This uncertainty is what the proof exploits.',
  vrf: 'The flawed rule takes its randomness from a block’s hash, which the proposer can vary. The sound rule takes it from VRF outputs.',
  fairness: 'Wren had the best ticket for block #1, but its block arrived after the timeout, so Moth’s became final.',
  'sybil-attack':
    'Twenty miners have equal chances. Nothing in the run shows whether they belong to twenty people or to one.',
  'proof-of-stake':
    'The lab has no stake, but this lottery works the same way: Moth holds 60 % of the resource, and so has a 60 % chance at each block.',
  'merkle-proof':
    'Your browser hashes one account together with its neighbours’ hashes, and arrives at the root in a final block.',
  'light-client': 'Your browser checks one account with a few hashes and signatures, and executes no block.',
  'weak-subjectivity':
    'The proof is valid, but only relative to the first block that it names. You must learn from a trusted source whether that is the right start.',
  reconfiguration:
    'Under the flawed rule, the server replaces five validators that are only cut off, and the chain forks.',
  checkpoint: 'Under the flawed rule, the server declares its own block final, although a quorum has finalised another.'
} satisfies Record<TermId, string>

export const glossaryText = {
  intro: 'The standard terms of the field, each with a run that shows it and a lesson, and then Quorumble’s own words.',
  find: 'Find a term',
  findHint: 'for example quorum, prevote or reorg',
  found: (n: number) => `${plural(n, 'term')} found.`,
  none: 'No term matches your search. Try fewer or shorter words.',
  results: 'Search results',
  all: 'All terms',
  unknown: (id: string) => `The glossary has no term called “${isolate(id)}”. These are the terms that it has.`,
  synonyms: 'Elsewhere:',
  run: 'See it happen',
  runOf: (term: string) => `See it happen: ${term}`,
  related: 'Related terms'
}

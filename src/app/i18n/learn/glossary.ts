/**
 * The standard terms of the field, as the lessons and the glossary define them. This file has no
 * imports, so that any screen can show a definition without loading the rest of Learn. After a
 * change, `npm run catalogue -- --write` updates docs/reference/glossary.md.
 */
export const GLOSSARY = {
  consensus: {
    term: 'Consensus',
    definition:
      'The problem of getting several computers (nodes) to decide on the same value, such as the next block, even though some of them fail and messages are delayed.'
  },
  'state-machine-replication': {
    term: 'State machine replication',
    definition:
      'Keeping identical copies of a service on several nodes. They agree on one order of transactions and execute them by the same deterministic rules, so all reach the same state.'
  },
  'double-spend': {
    term: 'Double spend',
    definition:
      'Paying two recipients with the same money. Each payment is valid by itself, so the nodes must agree on which came first.'
  },
  block: {
    term: 'Block',
    definition:
      'An ordered batch of transactions that names the previous block by its hash. Its position in the resulting chain is its height.'
  },
  signature: {
    term: 'Digital signature',
    definition:
      'A value that only the holder of a secret key can compute for a message, and that any node can check with the matching public key. It shows who approved exactly that message.'
  },
  validator: {
    term: 'Validator',
    definition:
      'A participant that checks blocks and whose votes count. The validators of a height are its validator set, and their votes may have different weights.'
  },
  proposer: {
    term: 'Proposer',
    definition:
      'A participant that builds and signs a candidate for the next block. A protocol that prefers one proposer at a time calls it the leader.'
  },
  quorum: {
    term: 'Quorum',
    definition:
      'Enough votes to decide. In Quorumble it is more than two thirds of the voting weight of all validators, whether or not they are online.'
  },
  'quorum-intersection': {
    term: 'Quorum intersection',
    definition:
      'Any two quorums of more than two thirds share more than a third of the votes. If less than a third is Byzantine, they share an honest validator, which never backs two conflicting decisions.'
  },
  safety: {
    term: 'Safety',
    definition:
      'The guarantee that nothing bad ever happens. In consensus, honest nodes never finalise different blocks at the same height.'
  },
  liveness: {
    term: 'Liveness',
    definition:
      'The guarantee that something good eventually happens. In consensus, new blocks keep becoming final and valid transactions are eventually included.'
  },
  validity: {
    term: 'Validity',
    definition:
      'The guarantee that only a block that obeys the rules is decided, for example one with correct signatures and no overspending. Papers call this external validity.'
  },
  finality: {
    term: 'Finality',
    definition:
      'A block is final when it can no longer be replaced, as long as the protocol’s assumptions hold. In Quorumble, a quorum of commit votes makes a block and its ancestors final.'
  },
  notarisation: {
    term: 'Notarisation',
    definition:
      'Quorumble’s first voting phase, in which a validator votes for the best-ranked valid block that it has seen in time. A block with a quorum of these votes is notarised, but not yet final.'
  },
  certificate: {
    term: 'Certificate',
    definition:
      'A quorum of signed votes of one phase for one block. Any node that knows the validator set can check it without trusting the sender.'
  },
  locking: {
    term: 'Locking',
    definition:
      'A rule that limits what a validator may vote for once it has voted to commit a block, in case that block has become final elsewhere. In Quorumble, a validator that sends a commit vote never votes for another block at that height.'
  },
  partition: {
    term: 'Partition',
    definition: 'A network failure that splits the nodes into groups that cannot reach each other.'
  },
  'cap-theorem': {
    term: 'CAP theorem',
    definition:
      'During a partition, a replicated service cannot both behave like a single copy (consistency) and answer every request on every side (availability). BFT protocols keep consistency; longest-chain protocols keep availability.'
  },
  fork: {
    term: 'Fork',
    definition:
      'Two blocks with the same parent, which start competing branches. A fork among blocks that are not yet final is routine; a fork among final blocks violates safety.'
  },
  'crash-fault': {
    term: 'Crash fault',
    definition: 'A failure in which a node stops. Until then it follows the protocol, so it never sends anything false.'
  },
  'byzantine-fault': {
    term: 'Byzantine fault',
    definition:
      'A failure in which a node may do anything: stay silent, send conflicting messages or collude with others. It still cannot forge another node’s signature.'
  },
  bft: {
    term: 'Byzantine fault tolerance (BFT)',
    definition:
      'Working correctly although some nodes are Byzantine. “A BFT protocol” usually means one in which known validators finalise blocks by quorums of votes.'
  },
  'fault-threshold': {
    term: 'Fault threshold',
    definition:
      'The number f of faulty nodes that a protocol with n nodes tolerates. Under partial synchrony, Byzantine faults need n ≥ 3f + 1, while crash faults alone need only n ≥ 2f + 1.'
  },
  equivocation: {
    term: 'Equivocation',
    definition:
      'Signing two conflicting messages where the protocol allows only one, such as commit votes for two blocks at one height. The two signatures are evidence against the signer.'
  },
  'accountable-safety': {
    term: 'Accountable safety',
    definition:
      'The guarantee that if two conflicting blocks become final, signed votes prove that validators with at least a third of the weight broke the rules, and never implicate an honest one.'
  },
  slashing: {
    term: 'Slashing',
    definition:
      'Taking away a validator’s deposit as the penalty for provable misbehaviour. In Quorumble, an equivocating validator loses its vote, its deposit and half of its balance.'
  },
  timeout: {
    term: 'Timeout',
    definition:
      'How long a node waits for a message before it tries something else, such as the next proposer. An expired timeout does not show whether the sender has crashed or is only slow.'
  },
  'view-change': {
    term: 'View change',
    definition:
      'Replacing a leader that seems to have failed, without losing anything that may already be decided. Quorumble has no separate step for it: after a timeout, validators vote for the next-ranked proposer’s block.'
  },
  'leader-election': {
    term: 'Leader election',
    definition:
      'The rule that decides whose block is preferred next, for example by rotation, by a vote or by a lottery.'
  },
  synchrony: {
    term: 'Synchrony',
    definition:
      'The assumption that every message arrives within a known time Δ. Only then does a missing message prove that its sender is faulty.'
  },
  'partial-synchrony': {
    term: 'Partial synchrony',
    definition:
      'The assumption that messages arrive within a bounded time, but only after an unknown moment, the global stabilisation time (GST). A protocol for this model is always safe, and live after GST.'
  },
  asynchrony: {
    term: 'Asynchrony',
    definition:
      'The model in which every message arrives eventually, but with no bound on its delay. A node then cannot tell a slow peer from a crashed one.'
  },
  flp: {
    term: 'FLP impossibility',
    definition:
      'Fischer, Lynch and Paterson proved that under asynchrony no deterministic consensus protocol is both safe and certain to decide, if even one node may crash and the decision must depend on the inputs. Real protocols add timing assumptions or randomness.'
  },
  'message-complexity': {
    term: 'Message complexity',
    definition:
      'How the number of messages per decision grows with the number of nodes n. It is quadratic, O(n²), if every node sends its vote to every other, and linear, O(n), if a leader collects the votes.'
  },
  censorship: {
    term: 'Censorship',
    definition:
      'Deliberately keeping a valid transaction or block out of the chain. Changing the proposer regularly limits it, because the next honest proposer includes what was left out.'
  },
  'random-beacon': {
    term: 'Random beacon',
    definition:
      'A sequence of random values that all nodes agree on and that are hard to predict or influence. Quorumble derives one value per height from the proposers’ VRF outputs.'
  },
  vrf: {
    term: 'Verifiable random function (VRF)',
    definition:
      'A function that turns a secret key and an input into exactly one random-looking output, with a proof that any node can check. The key’s owner cannot choose the output.'
  },
  grinding: {
    term: 'Grinding',
    definition: 'Trying many variants of a block or key in order to find one that wins a lottery.'
  },
  fairness: {
    term: 'Fairness',
    definition:
      'Each participant proposes, in the long run, a share of the chain’s blocks that matches its share of whatever is meant to count: one turn each, stake, disk space or hash power.'
  },
  'sybil-attack': {
    term: 'Sybil attack',
    definition:
      'Creating many identities to gain more votes or turns. An open network resists it by tying influence to something scarce, such as work, stake or disk space.'
  },
  'proof-of-work': {
    term: 'Proof of work',
    definition:
      'Sybil resistance by computation: a block counts only if its hash is below a target, which takes many attempts to achieve and one to check. Searching for such a block is called mining.'
  },
  'proof-of-stake': {
    term: 'Proof of stake',
    definition:
      'Sybil resistance by money: a participant’s votes or turns are weighted by the funds that it holds or has deposited, its stake.'
  },
  'proof-of-space': {
    term: 'Proof of space',
    definition:
      'Sybil resistance by storage: a participant fills its disk with precomputed data (a plot), and shows that it keeps the data by answering random challenges quickly.'
  },
  commitment: {
    term: 'Commitment',
    definition:
      'A short value, such as a hash, that is published to fix some data in advance. Its author can reveal the data later, but cannot substitute other data.'
  },
  hash: {
    term: 'Hash',
    definition:
      'A short, random-looking fingerprint computed from data. Finding two inputs with the same cryptographic hash is infeasible, so a hash identifies its data.'
  },
  'hash-power': {
    term: 'Hash power',
    definition:
      'How many hashes a miner computes per second. Its share of the total is its chance of finding the next block under proof of work.'
  },
  'longest-chain': {
    term: 'Longest-chain consensus',
    definition:
      'Consensus without votes: a lottery decides who may add a block, and every node builds on the longest valid chain that it knows. In Bitcoin, “longest” means the most total work.'
  },
  'fork-choice': {
    term: 'Fork choice',
    definition:
      'The rule by which a node picks one branch to build on when it knows several. The newest block of that branch is the node’s head.'
  },
  'stale-block': {
    term: 'Stale block',
    definition:
      'A valid block that ends up outside the chain because a competing branch won. Its transactions do not count unless another block includes them.'
  },
  reorganisation: {
    term: 'Reorganisation',
    definition:
      'A node’s switch to a competing branch, which undoes the blocks that it had accepted since the fork. The number of blocks undone is its depth.'
  },
  'confirmation-depth': {
    term: 'Confirmation depth',
    definition:
      'How deep a transaction is buried in the chain. It has one confirmation when it is in a block, and one more for each block built on top.'
  },
  'probabilistic-finality': {
    term: 'Probabilistic finality',
    definition:
      'No block is ever certain to stay, but the chance that it is replaced falls exponentially with its depth, as long as honest miners outpace the attacker.'
  },
  'majority-attack': {
    term: 'Majority (51 %) attack',
    definition:
      'A miner with more than half of the hash power builds its own branch, which eventually overtakes the honest chain from any depth. It can undo or censor payments, but cannot forge signatures.'
  },
  'selfish-mining': {
    term: 'Selfish mining',
    definition:
      'Keeping mined blocks secret and publishing them just in time to make honest blocks stale. A large enough minority gains more than its fair share of the chain this way.'
  },
  'merkle-proof': {
    term: 'Merkle proof',
    definition:
      'The few hashes that link one item to the root of a tree of hashes. A node that trusts the root can check the item without having the rest of the data.'
  },
  'light-client': {
    term: 'Light client',
    definition:
      'A node that checks block headers and proofs instead of executing every block. It relies on the validators or miners for the validity of blocks. Quorumble calls it a light node.'
  },
  reconfiguration: {
    term: 'Reconfiguration',
    definition:
      'Changing the validator set while the chain runs. It is safe only if the old set and the new set cannot finalise conflicting blocks, so the old set normally agrees on the change first.'
  },
  checkpoint: {
    term: 'Checkpoint',
    definition:
      'A block that nodes accept as a fixed starting point. In Quorumble, a recovery checkpoint is the signed statement of the room’s authority that a block is final and that new validators take over after it. An anchor, a server without whose vote no block is final, can safely sign one at any time.'
  },
  'weak-subjectivity': {
    term: 'Weak subjectivity',
    definition:
      'In proof of stake, a new or long-absent node needs a recent checkpoint from a source that it trusts. Former validators have no deposit left to lose, so they could sign a false history at no cost.'
  },
  ticket: {
    term: 'Ticket',
    definition:
      'A proposer’s lottery number for one height under Quorumble’s default rules. It is a hash of the random beacon and the proposer’s public key, and the lowest ticket ranks first. In the default room, members lend further tickets to their allies and for memes.'
  }
} as const satisfies Record<string, { term: string; definition: string }>

export type TermId = keyof typeof GLOSSARY

/**
 * The titles of the course's parts, lessons and exercises, and the link that continues it. Each
 * lesson's own text loads with its part.
 */

export const outlineText = {
  start: 'Start the course',
  resume: (label: string | undefined, title: string) => `Continue: ${label === undefined ? '' : `${label} `}${title}`,
  firstHourEnd: 'Split a real network',
  review: 'Review the course',
  parts: {
    agreement: { title: 'What consensus is for', summary: 'Why copies of a ledger need more than a network.' },
    safety: { title: 'Safety', summary: 'Two conflicting blocks must never both become final.' },
    liveness: { title: 'Liveness', summary: 'New blocks must keep becoming final when nodes fail.' },
    proposers: { title: 'Who proposes', summary: 'Choosing a proposer in a way that cannot be rigged.' },
    longestChain: { title: 'Longest chain', summary: 'How Bitcoin agrees without counting votes.' },
    realSystems: { title: 'Real systems', summary: 'Light clients, changing membership and the published protocols.' }
  },
  lessons: {
    'double-spending': { title: 'Spending a coin twice', topic: 'State machine replication, double spending' },
    'own-block': { title: 'Voting for your own block', topic: 'Votes, quorums, safety and liveness' },
    validity: { title: 'Can popularity make a block valid?', topic: 'Validity, signatures' },
    partition: { title: 'A network partition', topic: 'Partitions, the CAP theorem' },
    'quorum-size': { title: 'Two thirds of which votes?', topic: 'Quorums, split brain' },
    'quorum-overlap': { title: 'Quorums with Byzantine nodes', topic: 'Quorum intersection, Byzantine faults' },
    'two-phases': { title: 'How many voting phases?', topic: 'Voting phases, locking' },
    accountability: { title: 'A validator signs two blocks', topic: 'Equivocation, slashing' },
    'leader-failure': { title: 'The leader has crashed', topic: 'Timeouts, view change' },
    'leader-or-lottery': { title: 'One leader, or all nodes propose?', topic: 'Latency, message complexity' },
    'fault-threshold': { title: 'How many faults can a network tolerate?', topic: 'n ≥ 3f + 1, kinds of fault' },
    'slow-or-dead': { title: 'Slow or dead?', topic: 'Partial synchrony, FLP' },
    veto: { title: 'Validators with opinions', topic: 'Vetoes, censorship' },
    'same-leader': { title: 'Do all nodes choose the same leader?', topic: 'Leader election, random beacons' },
    grinding: { title: 'A lottery of hashes', topic: 'Grinding, VRFs' },
    fairness: { title: 'Is the rule fair to slow nodes?', topic: 'Fairness, latency' },
    sybil: { title: 'One person, many names', topic: 'Sybil attacks, proof of work and stake' },
    'proof-of-space': { title: 'A lottery of disk space', topic: 'Proof of space, commitments' },
    forks: { title: 'Agreement by mining', topic: 'Mining, fork choice, reorganisations' },
    'longest-chain-partition': { title: 'One partition, two protocols', topic: 'Availability against finality' },
    confirmations: { title: 'How many confirmations are enough?', topic: 'Probabilistic finality, the 51 % attack' },
    'selfish-mining': { title: 'Mining in secret', topic: 'Selfish mining, incentives' },
    'light-clients': { title: 'Checking without the whole chain', topic: 'Merkle proofs, light clients' },
    'forced-recovery': { title: 'Carrying on without the missing', topic: 'Reconfiguration, checkpoints' },
    'real-protocols': { title: 'How real protocols differ', topic: 'PBFT, Tendermint, HotStuff, Raft, Gasper' }
  },
  exercisePart: {
    title: 'Programming exercises',
    summary: 'Build consensus in JavaScript, one attack at a time.'
  },
  exercises: {
    leader: { title: 'Trust a leader', topic: 'Agreement, validity, termination' },
    backup: { title: 'Replace a crashed leader', topic: 'Timeouts, rounds' },
    majority: { title: 'Take a majority', topic: 'Quorum intersection, Paxos' },
    restart: { title: 'Survive a restart', topic: 'Stable storage, lost messages' },
    equivocation: { title: 'Survive equivocation', topic: 'Byzantine faults, larger quorums' },
    'second-phase': { title: 'Add a second phase', topic: 'Prepare and commit, n ≥ 3f + 1' },
    lock: { title: 'Carry a lock into the next round', topic: 'Locking, certificates' },
    log: { title: 'Order a log', topic: 'State machine replication' },
    once: { title: 'Apply each write once', topic: 'Retries, duplicate detection' },
    replicate: { title: 'Replicate a store', topic: 'Linearizability, stale reads' }
  }
}

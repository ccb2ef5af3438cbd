/** Text for the page that compares Quorumble with published consensus protocols. */

export const ASPECTS = {
  faults: 'Fault model',
  timing: 'Timing assumption',
  phases: 'Voting phases',
  leader: 'Leader change',
  finality: 'Finality',
  partition: 'In a partition',
  messages: 'Messages per decision'
}

export const CONCEPTS = {
  validator: 'Participant',
  proposer: 'Proposer',
  block: 'What is decided',
  height: 'Its position',
  attempt: 'One proposer’s period',
  firstVote: 'First vote',
  lastVote: 'Last vote',
  certificate: 'A quorum of votes',
  final: 'Final'
}

interface Protocol {
  name: string
  summary: string
  /** For each aspect, a few words for the overview and a sentence or two for the comparison. */
  aspects: Record<keyof typeof ASPECTS, readonly [brief: string, detail: string]>
  /** The protocol's closest word for each concept, or null if it has no such concept. */
  words: Record<keyof typeof CONCEPTS, string | null>
  /** How to start reading the paper. */
  reading: string
  sources: readonly (readonly [title: string, url: string])[]
}

const BFT_COMPARISON = [
  'Abraham, What is the difference between PBFT, Tendermint, SBFT and HotStuff? (2019)',
  'https://decentralizedthoughts.github.io/2019-06-23-what-is-the-difference-between/'
] as const
const RAFT_DISSERTATION = [
  'Ongaro, Consensus: Bridging Theory and Practice (dissertation, 2014)',
  'https://github.com/ongardie/dissertation'
] as const

const PROTOCOL_TEXT = {
  quorumble: {
    name: 'Quorumble',
    summary: 'A variant of Internet Computer Consensus.',
    aspects: {
      faults: [
        'Byzantine, under ⅓ of the weight',
        'The bound applies to each validator set separately. While an open room recovers from a pause, one Byzantine validator can be enough to fork it.'
      ],
      timing: [
        'Partial synchrony',
        'With the default settings, safety never depends on timing. While blocks fail to become final, timeouts grow (up to a limit) to outlast the network’s delay.'
      ],
      phases: [
        'Two',
        'Validators notarise a block. Those that notarised no other block at that height then send a commit vote.'
      ],
      leader: [
        'New ranking at every height',
        'Each rank gets votes one timeout after the rank before it, so there is no separate view change.'
      ],
      finality: [
        'Deterministic',
        'Without faults, a block is final three message delays after it is proposed. A height that misses finality becomes final with a later block.'
      ],
      partition: [
        'Only a side with over ⅔ finalises',
        'Other sides build tentative blocks, which may be discarded. A room with an authority can also replace the missing validators by a recovery checkpoint.'
      ],
      messages: ['O(n²)', 'Every validator sends both of its votes to every other.']
    },
    words: {
      validator: 'validator',
      proposer: 'proposer',
      block: 'block',
      height: 'height',
      attempt: 'slot',
      firstVote: 'vote (notarisation)',
      lastVote: 'commit vote',
      certificate: 'certificate',
      final: 'final'
    },
    reading:
      'The paper presents three protocols. Start with the simplest, ICC0; the other two change how blocks are spread. Its ranks, notarisation and finalisation are the ones that you see in the lab.',
    sources: [['Camenisch and others, Internet Computer Consensus (2021)', 'https://eprint.iacr.org/2021/632']]
  },
  pbft: {
    name: 'PBFT',
    summary: 'Practical Byzantine Fault Tolerance (1999) replicates a service on a fixed set of servers.',
    aspects: {
      faults: ['Byzantine, n ≥ 3f + 1', 'The replicas are known in advance, and each has one vote.'],
      timing: [
        'Partial synchrony',
        'The paper calls its network asynchronous because safety needs no timing. Liveness needs delays that do not keep outgrowing the timeouts.'
      ],
      phases: [
        'Two',
        'Prepare and commit. The paper counts three phases, because it includes the primary’s proposal, the pre-prepare.'
      ],
      leader: [
        'Only on suspected failure',
        'Backups that time out start a view change. They send the next primary proof of what they have prepared, and it proposes those requests again.'
      ],
      finality: ['Deterministic', 'A replica that has prepared a request commits it on 2f + 1 matching commits.'],
      partition: ['Only a side with over ⅔ commits', 'A side with fewer than 2f + 1 of the 3f + 1 replicas waits.'],
      messages: ['O(n²)', 'Each backup’s prepare and each replica’s commit go to all others. A view change costs more.']
    },
    words: {
      validator: 'replica',
      proposer: 'primary',
      block: 'request',
      height: 'sequence number',
      attempt: 'view',
      firstVote: 'prepare',
      lastVote: 'commit',
      certificate: 'matching prepares or commits',
      final: 'committed'
    },
    reading:
      'Read section 4.2 beside figure 1, which you can compare with the lab’s timeline. The argument that two requests cannot both be prepared is quorum intersection. Then read section 4.4 on view changes, and leave garbage collection for later.',
    sources: [
      [
        'Castro and Liskov, Practical Byzantine Fault Tolerance (1999)',
        'https://www.scs.stanford.edu/nyu/03sp/sched/bfs.pdf'
      ],
      BFT_COMPARISON
    ]
  },
  tendermint: {
    name: 'Tendermint',
    summary: 'A BFT protocol for blockchains with weighted votes, which lives on as CometBFT.',
    aspects: {
      faults: ['Byzantine, under ⅓ of the weight', 'A validator’s weight is called its voting power.'],
      timing: ['Partial synchrony', 'Timeouts grow with each round of a height, and are reset at the next height.'],
      phases: [
        'Two',
        'Prevote and precommit. A validator locks on the block that it precommits, and votes nil if it cannot support a block.'
      ],
      leader: [
        'Rotates every round',
        'Proposers take turns in proportion to their voting power. A failed round leads to a new round at the same height.'
      ],
      finality: ['Deterministic', 'A quorum of precommits decides a block before the next height begins.'],
      partition: ['Only a side with over ⅔ decides', 'Other sides add no blocks at all.'],
      messages: ['O(n²)', 'Gossip carries every vote to every validator.']
    },
    words: {
      validator: 'process, validator',
      proposer: 'proposer',
      block: 'value',
      height: 'height',
      attempt: 'round',
      firstVote: 'prevote',
      lastVote: 'precommit',
      certificate: '2f + 1 prevotes or precommits',
      final: 'decided'
    },
    reading:
      'The whole protocol is Algorithm 1. Follow one successful round through it first. Then follow lockedValue, which protects safety, and validValue, which lets a later proposer find a block that locked validators accept.',
    sources: [
      ['Buchman, Kwon and Milosevic, The latest gossip on BFT consensus (2018)', 'https://arxiv.org/abs/1807.04938'],
      BFT_COMPARISON
    ]
  },
  hotstuff: {
    name: 'HotStuff',
    summary:
      'A BFT protocol (2019) that adds a voting phase, so that a leader change is both cheap and free of fixed waits.',
    aspects: {
      faults: ['Byzantine, n ≥ 3f + 1', 'The replicas are known in advance, and each has one vote.'],
      timing: [
        'Partial synchrony',
        'Once the network is stable, an honest leader proceeds at the network’s actual speed. The paper calls this responsiveness, and it is what the third phase buys: Tendermint’s leader change is cheap too, but waits for a timeout.'
      ],
      phases: [
        'Three',
        'Prepare, pre-commit and commit. The chained version overlaps them, so that one vote serves three consecutive blocks.'
      ],
      leader: [
        'Can rotate every view',
        'A new leader builds on the highest certificate that a quorum reports to it, which costs no more than a normal phase.'
      ],
      finality: ['Deterministic', 'A block is decided by the certificate of its third voting phase.'],
      partition: ['Only a side with over ⅔ decides', 'Other sides cannot form a certificate, so they wait.'],
      messages: ['O(n)', 'Votes go only to the leader, which combines them into one threshold signature.']
    },
    words: {
      validator: 'replica',
      proposer: 'leader',
      block: 'node (of a tree)',
      height: 'height',
      attempt: 'view',
      firstVote: 'prepare',
      lastVote: 'commit',
      certificate: 'quorum certificate (QC)',
      final: 'committed, decided'
    },
    reading:
      'Read it after PBFT or Tendermint. The introduction explains what two phases cost when the leader changes. Then read Basic HotStuff (Algorithm 2), noting when a replica sets lockedQC, before the chained version.',
    sources: [
      ['Yin and others, HotStuff: BFT Consensus in the Lens of Blockchain (2019)', 'https://arxiv.org/abs/1803.05069'],
      BFT_COMPARISON
    ]
  },
  raft: {
    name: 'Raft',
    summary: 'A protocol (2014) that replicates a log on servers that may crash but never cheat.',
    aspects: {
      faults: [
        'Crash only, n ≥ 2f + 1',
        'Five servers tolerate two crashes, but one Byzantine server can break safety.'
      ],
      timing: [
        'Partial synchrony',
        'Safety never depends on timing. Progress needs messages that are much faster than the election timeout.'
      ],
      phases: ['One', 'An elected leader sends an entry and waits until a majority has stored it.'],
      leader: [
        'Only on suspected failure',
        'A follower stands for election after a random timeout. It needs a majority, and servers refuse a candidate whose log is behind theirs.'
      ],
      finality: [
        'Deterministic',
        'An entry is committed once the leader that created it has replicated it on a majority. That commits all earlier entries too.'
      ],
      partition: ['Only a majority commits', 'Three of five servers carry on, where a BFT protocol would halt.'],
      messages: ['O(n)', 'The leader sends one request to each follower and gets one reply.']
    },
    words: {
      validator: 'server',
      proposer: 'leader',
      block: 'log entry',
      height: 'log index',
      attempt: 'term',
      firstVote: 'AppendEntries reply',
      lastVote: null,
      certificate: 'majority of replies',
      final: 'committed'
    },
    reading:
      'This is the gentlest start. The dissertation’s chapter on the basic algorithm treats leader election, log replication and safety in turn. At each step, ask what a Byzantine leader could do.',
    sources: [RAFT_DISSERTATION]
  },
  bitcoin: {
    name: 'Bitcoin',
    summary: 'Longest-chain consensus (2008) among miners that need no permission to take part.',
    aspects: {
      faults: [
        'Byzantine, under ½ of the hash power',
        'There is no list of participants. The bound falls if blocks spread slowly compared with the time between them.'
      ],
      timing: [
        'Synchrony',
        'Safety itself depends on timing: a block must reach the other miners in much less than the ten minutes between blocks.'
      ],
      phases: ['None', 'A miner accepts a block by building on it.'],
      leader: [
        'A race for every block',
        'The first miner to find a proof of work proposes. No miner is waited for, so there are no timeouts.'
      ],
      finality: ['Probabilistic', 'The chance that a block is replaced falls exponentially with its confirmations.'],
      partition: [
        'Both sides continue',
        'When the partition heals, the branch with less work is discarded, including its confirmed payments.'
      ],
      messages: ['O(n)', 'Each block is delivered once to every node, and there are no votes.']
    },
    words: {
      validator: 'node, miner',
      proposer: 'miner',
      block: 'block',
      height: 'height',
      attempt: null,
      firstVote: null,
      lastVote: null,
      certificate: null,
      final: 'confirmed (never certain)'
    },
    reading:
      'Section 2 states the double-spending problem, and sections 4 and 5 give the whole protocol. Section 8 describes light clients. Section 11 estimates an attacker’s chance of catching up, which the lab lets you measure.',
    sources: [
      ['Nakamoto, Bitcoin: A Peer-to-Peer Electronic Cash System (2008)', 'https://nakamotoinstitute.org/bitcoin/']
    ]
  },
  gasper: {
    name: 'Gasper (Ethereum)',
    summary:
      'Ethereum’s proof-of-stake protocol. A fork-choice rule (LMD-GHOST) grows the chain, and BFT-style votes (Casper FFG) finalise it.',
    aspects: {
      faults: [
        'Byzantine, under ⅓ of the stake',
        'If validators vote two conflicting checkpoints final, at least a third of the stake can be slashed.'
      ],
      timing: [
        'Synchrony, except for the safety of final blocks',
        'The newest blocks are stable only while blocks and votes arrive within about four seconds, a third of a slot. Delays alone do not undo a final checkpoint, short of an inactivity leak.'
      ],
      phases: [
        'Two, an epoch each',
        'Each validator votes once in an epoch of 32 slots. Two thirds of the stake justify a checkpoint, and justifying the next one finalises it.'
      ],
      leader: [
        'Random proposer every slot',
        'If the proposer is missing, its slot stays empty and the next one carries on.'
      ],
      finality: [
        'Deterministic, but delayed',
        'A checkpoint normally becomes final after two epochs, about 13 minutes. Newer blocks can still be reorganised.'
      ],
      partition: [
        'Both sides grow; ⅔ finalises',
        'After four epochs without finality, an inactivity leak drains the stake of absent validators. A very long partition can therefore end with two final chains.'
      ],
      messages: [
        'n votes per epoch, aggregated',
        'Committees combine their signatures before the whole network sees them.'
      ]
    },
    words: {
      validator: 'validator',
      proposer: 'proposer',
      block: 'block, checkpoint',
      height: 'slot, epoch',
      attempt: 'slot',
      firstVote: 'attestation (as target)',
      lastVote: 'attestation (as source)',
      certificate: 'supermajority link',
      final: 'finalized'
    },
    reading:
      'Read it last, because it combines both kinds of protocol. Begin with the overview on ethereum.org, and learn the fork choice and the finality rule separately. The paper analyses an idealised version of what Ethereum runs.',
    sources: [
      ['ethereum.org, Gasper', 'https://ethereum.org/developers/docs/consensus-mechanisms/pos/gasper/'],
      ['ethereum.org, Proof-of-stake', 'https://ethereum.org/developers/docs/consensus-mechanisms/pos/'],
      ['Buterin and others, Combining GHOST and Casper (2020)', 'https://arxiv.org/abs/2003.03052']
    ]
  }
} satisfies Record<string, Protocol>

export type ProtocolId = keyof typeof PROTOCOL_TEXT
export const PROTOCOLS: Readonly<Record<ProtocolId, Protocol>> = PROTOCOL_TEXT

export const protocolsText = {
  intro:
    'Six well-known protocols beside the one that runs here. Rooms run none of the six, but the lab has short versions of PBFT, Tendermint, HotStuff and Raft under “Write a protocol”, and its longest chain is a small model of Bitcoin’s idea. Below, n is the number of nodes and f is the number that may be faulty.',
  overview: 'At a glance',
  protocol: 'Protocol',
  compare: 'Compare Quorumble with',
  reading: (name: string) => `How to start reading about ${name}`,
  lessons: 'Lessons that prepare you',
  sources: 'Sources',
  words: 'What each protocol calls it',
  wordsNote:
    'These are the closest counterparts, not exact equivalents. Take care with “round”, “slot”, “epoch” and “checkpoint”, which mean something different in almost every protocol.',
  concept: 'Concept',
  noWord: 'none',
  origin: {
    name: 'Internet Computer Consensus',
    heading: 'Where Quorumble comes from',
    intro: 'Quorumble’s rounds follow Internet Computer Consensus, with these differences:',
    differences: [
      'A certificate is a list of ordinary signatures instead of one aggregated signature, so it is larger.',
      'The random beacon is a chain of VRF outputs instead of threshold signatures. Validators need no shared key, but a proposer can bias it slightly by withholding its block.',
      'Votes are weighted, and the rule that ranks proposers can be exchanged. By default all nodes propose at once.',
      'A validator may briefly delay its vote for a block that it dislikes, and nodes build tentative blocks while there is no quorum.',
      'The validator set can change, and is known only a limited number of blocks ahead. If finality falls that far behind, the validators first agree on one block, much as in PBFT, and vote only for that one.',
      'A room’s authority can replace missing validators by a recovery checkpoint. It is trusted, and a restart that it forces can discard final blocks. A server normally anchors its room: no block is final without its vote, so finality waits while it is away.'
    ]
  },
  paxos: {
    heading: 'What about Paxos?',
    text: 'Lamport’s Paxos is the classic protocol for crash faults, and like Raft it uses majorities. It decides a single value in two phases: a proposer first gets a majority to promise to ignore older proposals and to report what they have accepted, and then asks a majority to accept a value. Multi-Paxos runs the first phase once per leader, for the whole log, so each entry needs only the second. Unlike in Raft, a server whose log is behind may lead, and learns the missing entries in that first phase. Two proposers can interrupt each other indefinitely, so progress needs a single leader.',
    source: RAFT_DISSERTATION
  },
  streamlet: {
    heading: 'What about Streamlet?',
    text: 'Streamlet is a Byzantine protocol that was designed for teaching. In each epoch a leader proposes a block that extends a longest notarised chain, and votes from two thirds of the nodes notarise it. When a notarised chain has three adjacent blocks from consecutive epochs, the middle one is final, with all before it. There is one kind of vote and no view change. In return, it needs synchronised clocks, never runs faster than its epochs, and has every node echo every message.',
    source: [
      'Chan and Shi, Streamlet: A Simple Textbook Blockchain Protocol (2020)',
      'https://decentralizedthoughts.github.io/2020-05-14-streamlet/'
    ]
  },
  reference: {
    heading: (name: string) => `Try ${name} in the lab`,
    run: (name: string) => `Read and run a short version of ${name}`,
    bugs: 'Or change one line, and watch the search find the run that breaks it:'
  },
  costs: {
    heading: 'Measured under the same faults',
    intro:
      'How long the lab’s six consensus protocols take until every running node has made its first decision, and how many messages they send until then. Each name opens that protocol’s code.',
    nodes: (nodes: number) => `${nodes} nodes`,
    situations: { none: 'No faults', crash: 'Leader crashes', partition: 'Partition heals' },
    crashModel: 'crash',
    byzantineModel: 'Byzantine',
    ms: (ms: number) => `${ms.toLocaleString('en-GB')} ms`,
    messages: (count: number) => `${count.toLocaleString('en-GB')} messages`,
    methodHeading: 'Method',
    method: (seeds: number, partitionSeconds: number) => [
      `Each figure is the median of ${seeds} simulated runs, with the same seeds for every protocol. A message takes 5 to 45 ms, and computing takes no time.`,
      'A broadcast counts once for each other node. Messages that a node sends to itself do not count.',
      'Leader crashes: the first leader stops permanently, just before it would propose.',
      `Partition heals: the network starts split as evenly as possible. Messages between the sides are held for ${partitionSeconds} s. Time counts from the healing, and messages from the start.`
    ],
    caveatsHeading: 'Why this is not a ranking',
    caveats: [
      'Timeouts are each file’s own choice, and they make up most of the time after a crash. Streamlet’s time also depends on its epoch length and its order of leaders.',
      'Paxos and Raft first wait for a timer and establish a leader, which a long log pays for only once. Raft and Streamlet are already working on later entries.',
      'Paxos and Raft tolerate only crashes, which is an easier problem.',
      'A message counts as one whatever its size, although some carry whole certificates. Real implementations also batch and pipeline.'
    ]
  }
}

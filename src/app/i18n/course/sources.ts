/** The papers that the lessons link to. The page never fetches them. */

interface Source {
  authors: string
  title: string
  year: number
  /** A DOI, a preprint archive, or the publisher's or an author's own copy. */
  url: string
}

export const SOURCES = {
  bitcoin: {
    authors: 'Nakamoto',
    title: 'Bitcoin: A Peer-to-Peer Electronic Cash System',
    year: 2008,
    url: 'https://bitcoin.org/bitcoin.pdf'
  },
  stateMachines: {
    authors: 'Schneider',
    title: 'Implementing Fault-Tolerant Services Using the State Machine Approach: A Tutorial',
    year: 1990,
    url: 'https://doi.org/10.1145/98163.98167'
  },
  liveness: {
    authors: 'Alpern and Schneider',
    title: 'Defining Liveness',
    year: 1985,
    url: 'https://doi.org/10.1016/0020-0190(85)90056-0'
  },
  externalValidity: {
    authors: 'Cachin, Kursawe, Petzold and Shoup',
    title: 'Secure and Efficient Asynchronous Broadcast Protocols',
    year: 2001,
    url: 'https://eprint.iacr.org/2001/006'
  },
  cap: {
    authors: 'Gilbert and Lynch',
    title: 'Brewer’s Conjecture and the Feasibility of Consistent, Available, Partition-Tolerant Web Services',
    year: 2002,
    url: 'https://doi.org/10.1145/564585.564601'
  },
  paxos: {
    authors: 'Lamport',
    title: 'Paxos Made Simple',
    year: 2001,
    url: 'https://lamport.azurewebsites.net/pubs/paxos-simple.pdf'
  },
  raft: {
    authors: 'Ongaro and Ousterhout',
    title: 'In Search of an Understandable Consensus Algorithm',
    year: 2014,
    url: 'https://raft.github.io/raft.pdf'
  },
  raftDissertation: {
    authors: 'Ongaro',
    title: 'Consensus: Bridging Theory and Practice',
    year: 2014,
    url: 'https://github.com/ongardie/dissertation'
  },
  pbft: {
    authors: 'Castro and Liskov',
    title: 'Practical Byzantine Fault Tolerance',
    year: 1999,
    url: 'https://www.usenix.org/conference/osdi-99/practical-byzantine-fault-tolerance'
  },
  tendermint: {
    authors: 'Buchman, Kwon and Milosevic',
    title: 'The latest gossip on BFT consensus',
    year: 2018,
    url: 'https://arxiv.org/abs/1807.04938'
  },
  hotstuff: {
    authors: 'Yin and others',
    title: 'HotStuff: BFT Consensus in the Lens of Blockchain',
    year: 2019,
    url: 'https://arxiv.org/abs/1803.05069'
  },
  icc: {
    authors: 'Camenisch and others',
    title: 'Internet Computer Consensus',
    year: 2021,
    url: 'https://eprint.iacr.org/2021/632'
  },
  goodCase: {
    authors: 'Abraham, Nayak, Ren and Xiang',
    title: 'Good-case Latency of Byzantine Broadcast: A Complete Categorization',
    year: 2021,
    url: 'https://arxiv.org/abs/2102.07240'
  },
  casper: {
    authors: 'Buterin and Griffith',
    title: 'Casper the Friendly Finality Gadget',
    year: 2017,
    url: 'https://arxiv.org/abs/1710.09437'
  },
  gasper: {
    authors: 'Buterin and others',
    title: 'Combining GHOST and Casper',
    year: 2020,
    url: 'https://arxiv.org/abs/2003.03052'
  },
  forensics: {
    authors: 'Sheng and others',
    title: 'BFT Protocol Forensics',
    year: 2021,
    url: 'https://arxiv.org/abs/2010.06785'
  },
  generals: {
    authors: 'Lamport, Shostak and Pease',
    title: 'The Byzantine Generals Problem',
    year: 1982,
    url: 'https://lamport.azurewebsites.net/pubs/byz.pdf'
  },
  flp: {
    authors: 'Fischer, Lynch and Paterson',
    title: 'Impossibility of Distributed Consensus with One Faulty Process',
    year: 1985,
    url: 'https://groups.csail.mit.edu/tds/papers/Lynch/jacm85.pdf'
  },
  partialSynchrony: {
    authors: 'Dwork, Lynch and Stockmeyer',
    title: 'Consensus in the Presence of Partial Synchrony',
    year: 1988,
    url: 'https://groups.csail.mit.edu/tds/papers/Lynch/jacm88.pdf'
  },
  algorand: {
    authors: 'Gilad and others',
    title: 'Algorand: Scaling Byzantine Agreements for Cryptocurrencies',
    year: 2017,
    url: 'https://eprint.iacr.org/2017/454'
  },
  vrf: {
    authors: 'Micali, Rabin and Vadhan',
    title: 'Verifiable Random Functions',
    year: 1999,
    url: 'https://doi.org/10.1109/SFFCS.1999.814584'
  },
  propagation: {
    authors: 'Decker and Wattenhofer',
    title: 'Information Propagation in the Bitcoin Network',
    year: 2013,
    url: 'https://doi.org/10.1109/P2P.2013.6688704'
  },
  sybil: { authors: 'Douceur', title: 'The Sybil Attack', year: 2002, url: 'https://doi.org/10.1007/3-540-45748-8_24' },
  proofsOfSpace: {
    authors: 'Dziembowski, Faust, Kolmogorov and Pietrzak',
    title: 'Proofs of Space',
    year: 2015,
    url: 'https://eprint.iacr.org/2013/796'
  },
  ebbAndFlow: {
    authors: 'Neu, Tas and Tse',
    title: 'Ebb-and-Flow Protocols: A Resolution of the Availability-Finality Dilemma',
    year: 2020,
    url: 'https://arxiv.org/abs/2009.04987'
  },
  doubleSpending: {
    authors: 'Rosenfeld',
    title: 'Analysis of Hashrate-Based Double Spending',
    year: 2014,
    url: 'https://arxiv.org/abs/1402.2009'
  },
  selfishMining: {
    authors: 'Eyal and Sirer',
    title: 'Majority is not Enough: Bitcoin Mining is Vulnerable',
    year: 2013,
    url: 'https://arxiv.org/abs/1311.0243'
  },
  merkle: {
    authors: 'Merkle',
    title: 'A Digital Signature Based on a Conventional Encryption Function',
    year: 1987,
    url: 'https://doi.org/10.1007/3-540-48184-2_32'
  }
} satisfies Record<string, Source>

export type SourceId = keyof typeof SOURCES

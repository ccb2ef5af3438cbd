/** The names and explanations of the workbench's reference protocols and their planted bugs. */

interface ReferenceText {
  name: string
  summary: string
  bugs: Record<string, { name: string; explanation: string }>
}

export const referenceText: Record<string, ReferenceText> = {
  paxos: {
    name: 'Paxos',
    summary:
      'Three nodes agree on one value despite lost messages and restarts. A proposer first asks a majority what it has accepted, and then proposes the latest of those values.',
    bugs: {
      'broken-promise': {
        name: 'An acceptor breaks its promise',
        explanation:
          'The acceptor accepts a ballot lower than the one it promised. What it reported to the higher ballot is then no longer true, and each ballot can choose its own value.'
      },
      'forgets-on-restart': {
        name: 'An acceptor forgets on restart',
        explanation:
          'A restart erases what the acceptor promised and accepted. If it is the only node that two majorities share, the second never hears of the value that the first chose.'
      },
      'oldest-report': {
        name: 'The proposer takes the oldest value',
        explanation:
          'Of the values that acceptors report, the proposer takes the one from the lowest ballot. That ballot may have failed, while a higher one has already chosen another value.'
      }
    }
  },
  raft: {
    name: 'Raft',
    summary:
      'Three nodes keep one log despite lost messages and restarts. A majority elects a leader, which copies its entries to the others and commits them once a majority has them.',
    bugs: {
      'figure-8': {
        name: 'Figure 8: commits entries of earlier terms',
        explanation:
          'The leader commits an entry of an earlier term as soon as a majority has it. A node whose last entry has a later term can still win an election and overwrite it, as in Figure 8 of the paper.'
      },
      'vote-not-stored': {
        name: 'The vote is not stored',
        explanation:
          'A node that restarts forgets its vote and can vote again in the same term. That term then has two leaders, which commit different entries at the same index.'
      },
      'votes-for-any-log': {
        name: 'Votes for a log that is behind',
        explanation:
          'A node votes without comparing the candidate’s log with its own. A candidate that missed a committed entry can become the leader and replace that entry.'
      }
    }
  },
  pbft: {
    name: 'PBFT',
    summary: 'Two rounds of votes among all replicas, and a view change that carries signed certificates.',
    bugs: {
      'no-commit-phase': {
        name: 'Decides without the commit phase',
        explanation:
          'A replica decides as soon as it has a quorum of prepares. It may be the only one that has, so the next primary can hear of no certificate and propose another value.'
      },
      'forgotten-certificate': {
        name: 'The view change omits the certificate',
        explanation:
          'Replicas do not report what they prepared. The next primary proposes a new value, although a replica has already decided the old one.'
      },
      'small-quorum': {
        name: 'A quorum of f + 1',
        explanation:
          'Two quorums need no longer share an honest replica, so each can prepare and commit a value of its own.'
      },
      'unchecked-new-view': {
        name: 'Backups trust the new primary',
        explanation:
          'Backups do not check that the new primary proposes the value of the latest certificate. A primary that follows the code always does, so only an altered message exposes this.'
      }
    }
  },
  tendermint: {
    name: 'Tendermint',
    summary:
      'Four nodes agree on one value although one of them is Byzantine. Each round has a new proposer and two votes, and a lock carries a possible decision into later rounds.',
    bugs: {
      'no-lock': {
        name: 'No lock',
        explanation:
          'A node that precommitted one value prevotes any other in a later round. If one node has already decided from those precommits, the others can decide differently.'
      },
      'one-phase': {
        name: 'One voting phase',
        explanation:
          'A node decides as soon as it sees a quorum of prevotes. It may be the only one that saw them, so the others are not locked and can decide another value in a later round.'
      },
      'stale-unlock': {
        name: 'Unlocks on a quorum older than its lock',
        explanation:
          'A locked node gives way to any value that once had a quorum of prevotes. A proposer can then bring back a value from an early round, after a later round has decided another.'
      }
    }
  },
  hotstuff: {
    name: 'HotStuff',
    summary: 'Three rounds of votes that go only to the leader, so that a new leader needs just one certificate.',
    bugs: {
      'no-lock': {
        name: 'Replicas do not lock',
        explanation:
          'Nothing proves that a leader extends the highest certificate it was sent, so only the locks protect a decision. Without them, a leader that alters its proposal gets a second value decided.'
      },
      'double-vote': {
        name: 'Votes twice in one phase',
        explanation:
          'Replicas forget that they have voted. A leader that proposes two values in one view collects certificates for both.'
      },
      'unchecked-certificate': {
        name: 'A certificate’s value is not checked',
        explanation:
          'Replicas verify the signatures, but not that the votes are for the value that the certificate names. Only an altered message exposes this: real votes, attached to another value.'
      },
      'no-high-qc': {
        name: 'The leader ignores the highest certificate',
        explanation:
          'Every leader starts a new branch, which locked replicas refuse. The protocol stays safe, but once f + 1 replicas are locked, those that have not decided never do.'
      }
    }
  },
  streamlet: {
    name: 'Streamlet',
    summary: 'One proposal and one vote per epoch. Three blocks from consecutive epochs make the middle one final.',
    bugs: {
      'notarised-is-final': {
        name: 'A notarised block is final',
        explanation:
          'A node decides a block as soon as it has a quorum of votes. Nodes that have not yet received those votes can notarise a rival at the same height.'
      },
      'any-three-blocks': {
        name: 'The three epochs need not be consecutive',
        explanation:
          'A gap between the epochs leaves room for a rival block. Two forks can then grow in turns, and each makes a different block final.'
      },
      'shorter-chain': {
        name: 'Votes to extend a shorter chain',
        explanation:
          'Nodes vote for any block with a notarised parent. A leader that is behind can start a fork below a final block, and that fork can become final too.'
      }
    }
  },
  store: {
    name: 'Key-value store',
    summary:
      'Three clients read and write a store that three nodes replicate with Raft. Each operation must seem to take effect once, between its request and its reply.',
    bugs: {
      'stale-read': {
        name: 'A deposed leader answers reads',
        explanation:
          'The leader answers a read from its own data. If it is cut off, it does not learn that the others have elected a new leader and accepted writes, and it returns an old value.'
      },
      'applied-twice': {
        name: 'A write is applied twice',
        explanation:
          'A client that gets no reply sends its request again, and both copies reach the log. The second repeats an append, or undoes the writes that came between.'
      }
    }
  }
}

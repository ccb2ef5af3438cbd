/** The names and explanations of PBFT, HotStuff and Streamlet in the workbench, and of their planted bugs. */
export const bftProtocolText = {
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
  }
}

/** Part 6 of the course: real systems. */
import type { LessonText } from './lessonText.ts'

export const realSystemsText = {
  'light-clients': {
    prediction: {
      setup:
        'A phone cannot store the whole ledger, so it asks a server for Alice’s balance. The ledger’s 1,024 accounts are hashed in pairs, those hashes are hashed in pairs, and so on until one hash remains: the root. The phone knows the root from a final block.',
      question: 'How many hashes must the server send so that the phone can check Alice’s balance against the root?',
      answers: { all: '1,023, one for each other account', root: 'About 32', logarithm: '10' },
      expected: 'logarithm',
      reason:
        'Each level of the tree has half as many hashes as the one below, and 1,024 halves ten times. The phone computes one hash per level itself, and needs only its neighbour.'
    },
    explanation: [
      'This structure is a Merkle tree, and the neighbouring hashes are a Merkle proof. Its size grows with the logarithm of the number of accounts: a million accounts need twenty hashes. Quorumble’s own tree always has room for a million accounts and holds other data too, so its proofs have 25 hashes even in a small network.',
      'The proof links a balance to a root, and a certificate, the signatures of a quorum, links the root to the validators. A light client checks both and executes no blocks. It need not trust whoever sends the proof. It does rely on the validators, because it cannot see whether the blocks that led to this root were valid. Where the server is the only validator, as in a small Quorumble room, it therefore still trusts the server.'
    ],
    terms: ['hash', 'merkle-proof', 'certificate', 'light-client'],
    transfer: {
      setup:
        'The server lies. It claims that Alice has 2,500 coins instead of 25, and sends the same ten genuine hashes.',
      question: 'What does the phone find?',
      answers: {
        accepted: 'Nothing wrong: the root still matches',
        oneStep: 'The first hash is wrong, but the root still matches',
        rejected: 'Every hash that it computes is different, including the root'
      },
      expected: 'rejected',
      reason:
        'A different balance gives a different first hash, and each hash is an input to the next. To reach the true root, the server would have to find two inputs with the same hash, which is infeasible.',
      moment: 'Open a real proof, and change one of its bytes'
    },
    inPractice:
      'The Bitcoin paper calls this simplified payment verification: a wallet follows only the blocks’ short headers, and checks a Merkle proof for each payment. Ethereum’s blocks contain the root of all accounts. Tendermint chains verify each other with light clients, and Quorumble runs one on phones.',
    sources: ['merkle', 'bitcoin'],
    teacher: {
      goal: 'check a Merkle proof, estimate its size, and say what a light client still trusts.',
      misconception:
        'Students think that a valid proof makes a claim true. It only ties the claim to a root. A server that may also choose the root can prove anything.',
      activity:
        'Draw a tree over eight accounts. Point to one account, and let students mark the three hashes that a proof needs. Then double the accounts.',
      discussion: [
        'How can a server still mislead a light client?',
        'It can refuse to answer, or answer with a correct proof from an old block. The client should check the block’s height and ask several servers. A server that is also the only validator can sign a false root.'
      ]
    }
  },
  'forced-recovery': {
    prediction: {
      setup:
        'A Quorumble network is called a room, and one of its nodes is the server that the teacher runs. When students close their laptops, the room may lose its quorum and pause. An early version of Quorumble therefore had this rule: if the room stays paused for a while, the server removes the missing validators and carries on with those present. Here the server, Moth, and one other node lose their connection to the other five.',
      question: 'All seven nodes are honest. What happens?',
      answers: {
        fork: 'Both sides finalise blocks, and the chain forks',
        recovers: 'The server’s side takes over, and the five wait',
        majority: 'The five continue, and the server’s side waits'
      },
      expected: 'fork',
      reason:
        'To the server, the five seem to have left. In fact they are a quorum of seven and never stopped. The server declares its own side’s blocks final and appoints a new validator set, whose quorums need not overlap with the five.'
    },
    explanation: [
      'Quorum intersection holds within one validator set. Changing the set, or reconfiguration, must therefore be a decision of the old set: it finalises a block that names its successors, and stops. A timeout is no substitute, because it cannot tell validators that have left from validators that are cut off.',
      'Quorumble once forked in this way, so one side must wait. Here the server waits unless about two thirds promise to stop voting. A server’s room is normally anchored instead: no block is final without the server’s vote. The five then wait and can safely be replaced, but everyone depends on the server. An operator can still force a restart, and accepts the risk of losing final blocks.',
      'Changing sets also affects newcomers. Former validators still have their keys and could sign a false past, so a new node needs a recent checkpoint from a source that it trusts. This is called weak subjectivity.'
    ],
    terms: ['reconfiguration', 'checkpoint', 'weak-subjectivity'],
    transfer: {
      setup:
        'The same seven nodes are split into two and five, but this time the two simply wait. After eight seconds, the connection returns.',
      question: 'What has waiting cost the two nodes?',
      answers: {
        time: 'Only time: they adopt the blocks that the five finalised',
        rollback: 'Some of their final blocks, which are replaced',
        excluded: 'Their place: they can no longer follow the chain'
      },
      expected: 'time',
      reason:
        'They finalised nothing while they were cut off, so the other side’s blocks simply extend their chain. A pause can be repaired afterwards, but a fork among final blocks cannot.',
      moment: 'See the two catch up'
    },
    inPractice:
      'Raft changes its membership through its own log. Its paper requires majorities of both the old and the new servers during a change. Ongaro’s dissertation recommends adding or removing one server at a time instead, so that old and new majorities always overlap. An etcd cluster that has permanently lost its majority must be rebuilt by an operator. Ethereum’s inactivity leak is automatic, and accepts the consequence: after a partition of several weeks, both sides can finalise.',
    sources: ['raft', 'raftDissertation'],
    teacher: {
      goal: 'explain why the old validators must approve a new set, and what a forced restart risks.',
      misconception:
        'Students suggest a longer timeout. That makes the fork rarer, but a partition can outlast any timeout.',
      activity:
        'A committee of seven needs five votes. Send five members to the corridor, where they make a decision. Meanwhile, the chair declares them absent and decides the opposite with the remaining member.',
      discussion: [
        'When is a forced restart the right choice?',
        'When a person knows something that the protocol cannot, for example that the missing laptops are switched off and their owners have gone home.'
      ]
    }
  },
  'real-protocols': {
    prediction: {
      setup:
        'Papers state latency in message delays: the number of messages that must travel one after another. You can measure it. Five nodes run once on the usual network, and once with every message taking 100 ms longer.',
      question: 'How much later does a block become final?',
      answers: { one: '100 ms', two: '200 ms', three: '300 ms', five: '500 ms, 100 for each node' },
      expected: 'three',
      reason:
        'Three messages follow one another: the proposal, the first vote and the commit vote. All nodes send at the same time, so the number of nodes does not add steps.'
    },
    explanation: [
      'You have just measured the shape of PBFT, whose three steps are pre-prepare, prepare and commit, and of Tendermint, whose steps are propose, prevote and precommit. Quorumble follows a third member of this family, Internet Computer Consensus. They differ mainly in how they replace a leader. HotStuff takes more steps in order to send fewer messages.',
      'To read any consensus paper, ask five questions. Which faults does it tolerate, and how many? What does it assume about delays? Who may take part, and who proposes? When is a block final? What happens in a partition? Raft tolerates only crashes, and needs one round trip from its leader. Bitcoin lets any miner join and never halts, but its blocks are only probably permanent.'
    ],
    terms: ['bft', 'finality', 'probabilistic-finality', 'message-complexity'],
    transfer: {
      setup:
        'Ethereum’s protocol, Gasper, combines both families: a fork-choice rule grows the chain, and BFT votes finalise it later. Quorumble has a similar fallback. Two of its five validators go offline, and the list of validators stays the same.',
      question: 'What do the other three do in the next twenty seconds?',
      answers: {
        nothing: 'Stop at the next height, and build no further',
        tentative: 'Keep extending the chain, but finalise none of it',
        final: 'Keep extending the chain, and finalise it with the three votes'
      },
      expected: 'tentative',
      reason:
        'After a wait, the three build tentative blocks, which may still be replaced. The hybrid offers two chains and lets each user choose: one that is available, and a shorter one that is final. It does not escape the CAP theorem. Quorumble stops after 48 tentative blocks, while Ethereum keeps going.',
      moment: 'See tentative blocks pile up'
    },
    inPractice:
      'On 11 May 2023, a fault in validator software delayed Ethereum’s finality for about 25 minutes. Blocks were still produced, and finality resumed by itself. The protocol comparison in Learn answers the five questions for each protocol, translates our terms into theirs and links to the papers.',
    forPapers: [
      'PBFT orders single requests instead of blocks, and works on several sequence numbers at once, within a window between two “watermarks”. It replaces most signatures with cheaper authentication codes. Tendermint assumes gossip: once one honest node has a message, all honest nodes eventually get it. Neither changes the quorum argument that you know.'
    ],
    sources: ['goodCase', 'gasper'],
    teacher: {
      goal: 'place a published protocol by its faults, timing, membership and finality, and start reading its paper.',
      misconception:
        'Students look for the best protocol. Each one is a different answer to who takes part and what may go wrong, and pays for it in latency, messages or certainty.',
      activity:
        'Give each group one system: a company’s configuration database, settlement among seven banks, or a currency that any person may join. Each group chooses a protocol from the comparison in Learn and names what it gives up.',
      discussion: [
        'Why does Bitcoin not simply count votes?',
        'A quorum needs a known total. Bitcoin’s miners join and leave without registering, so there is no total to take two thirds of.'
      ]
    }
  }
} satisfies Record<string, LessonText>

/** Part 2 of the course: safety. */
import type { LessonText } from './lessonText.ts'

export const safetyText = {
  partition: {
    prediction: {
      setup:
        'A block needs the votes of more than two thirds of all validators, the nodes that vote. A network of five splits into two sides that cannot communicate. In the first run the sides have two and three nodes, and in the second they have one and four.',
      question: 'In which run can one side still finalise blocks?',
      answers: { first: 'Two and three', second: 'One and four', both: 'In both', neither: 'In neither' },
      expected: 'second',
      reason:
        'More than two thirds of five is four. Three nodes are a majority, but not a quorum, so both sides of that partition wait.'
    },
    explanation: [
      'During a partition, a node can either answer without knowing what the other side is doing, or wait. If both sides answer, they may contradict each other. If one waits, its users are not served. No protocol avoids this choice, which is the CAP theorem.',
      'This protocol chooses consistency, like all of the family called BFT (Byzantine fault tolerant, which means that some nodes may lie). At most one side can hold more than two thirds of the votes, so at most one side finalises blocks. It gives up progress (liveness) for a while, so that final blocks never conflict (safety).'
    ],
    terms: ['partition', 'cap-theorem', 'quorum', 'fork'],
    transfer: {
      setup: 'Now six nodes split into two and four. After a few seconds, the network is repaired.',
      question: 'What happens to the chain?',
      answers: {
        continues: 'The side of four keeps finalising blocks throughout',
        resumes: 'Finality stops on both sides, and resumes after the repair',
        halts: 'Finality stops permanently'
      },
      expected: 'resumes',
      reason:
        'Four of six is exactly two thirds, and a quorum is more than that: five. Neither side finalises anything, so nothing needs to be undone when they reconnect.',
      moment: 'See four nodes wait for a fifth vote'
    },
    inPractice:
      'PBFT, Tendermint and HotStuff stop in the same way when no side has a quorum. Raft needs only a simple majority, so the larger side would continue in each of these partitions. Bitcoin makes the other choice and continues on both sides, as part 5 shows.',
    sources: ['cap'],
    teacher: {
      goal: 'compute a quorum, and predict which side of a partition makes progress.',
      misconception:
        'Most students predict that the larger side continues. That is true of a simple majority, which is safe only if no node lies. Lesson 2.3 shows why.',
      activity:
        'Agree that a decision needs more than two thirds of the whole class. Send part of the class to the corridor, and let each group work out whether it may decide. Move students until one group may.',
      discussion: [
        'Name a service that should keep answering during a partition.',
        'A shopping basket or a shared document, because conflicting edits can be merged afterwards. Two sales of the same seat cannot.'
      ]
    }
  },
  'quorum-size': {
    prediction: {
      setup:
        'Waiting for absent nodes is annoying, so a designer changes the rule: a block is final when it has two thirds of the votes that arrived. Then four nodes split into two pairs that cannot communicate.',
      question: 'What happens during the partition?',
      answers: {
        fork: 'Each pair finalises its own blocks',
        halts: 'Finality stops until the pairs reconnect',
        oneSide: 'Only one pair continues'
      },
      expected: 'fork',
      reason:
        'Each pair receives two votes, and both agree. Two out of two is more than two thirds, so both pairs finalise, and the chain forks although every node is honest.'
    },
    explanation: [
      'A quorum protects safety only because two separate groups cannot both have one. That requires a fixed total, so the quorum must be counted out of all validators, including those that do not answer.',
      'The fork between the two pairs is known as split brain. Reconnecting does not repair it, because each side has already told its users that its blocks are final.'
    ],
    terms: ['quorum', 'fork', 'safety'],
    transfer: {
      setup:
        'The sound rule is back, and the list of validators is fixed: no server or operator can change it. This time there is no partition: two of five nodes really have crashed, and will never return. It would be harmless for the other three to continue.',
      question: 'Do the three finalise new blocks?',
      answers: {
        later: 'Yes, once a timeout shows that the two have crashed',
        atOnce: 'Yes, without any delay',
        never: 'No, however long they wait'
      },
      expected: 'never',
      reason:
        'The three see only silence, exactly as they would in a partition. They cannot know that no other side exists, so they may not shrink the quorum by themselves. A class’s experiment “Disconnect a third” ends differently, because a class’s list is not fixed. Its server can replace the missing validators, because no block is final without its vote. Lesson 6.2 explains that.',
      moment: 'See the three still waiting'
    },
    inPractice:
      'Raft counts its majority out of the configured servers, not the reachable ones, and so does every protocol in this course that uses quorums. That is why operators run three or five servers: with two, the loss of either stops the service.',
    sources: ['paxos', 'raft'],
    teacher: {
      goal: 'explain why a quorum is counted out of all validators.',
      misconception:
        'Elections count the votes cast, so that rule feels natural. An election has one count. Here every node counts for itself, and each may receive different votes.',
      activity:
        'Let the two halves of the class vote on lunch without talking to each other, by two thirds of those present. Each half announces the decision of “the class”.',
      discussion: [
        'Would the flawed rule be safe if it required all of the votes that arrived?',
        'No. Each pair in the run was unanimous. The flaw is in the total, not in the fraction.'
      ]
    }
  },
  'quorum-overlap': {
    prediction: {
      setup:
        'So far every node followed the rules. Now some are Byzantine: they sign conflicting blocks and votes. There are four validators, and three votes are a quorum. The honest nodes are split by a partition, while the Byzantine nodes reach both sides. The first run has one Byzantine node, and the second has two.',
      question: 'In which run do two conflicting blocks become final?',
      answers: { both: 'In both', second: 'Only with two Byzantine nodes', neither: 'In neither' },
      expected: 'second',
      reason:
        'Two groups of three among four nodes have at least two members in common, and those two must vote for both blocks. One Byzantine node is not enough for that. Two are.'
    },
    explanation: [
      'Two quorums of q among n validators overlap in at least 2q − n validators. If q is more than two thirds of n, the overlap is more than one third. As long as fewer than a third are Byzantine, the overlap contains an honest validator, and an honest validator never commits to two different blocks at one height.',
      'This argument, quorum intersection, is the core of the safety proof. It says nothing about time, so no delay or partition can break it. It also shows why a simple majority is too weak: two majorities may share a single validator, and that one may lie.'
    ],
    terms: ['byzantine-fault', 'equivocation', 'quorum-intersection', 'bft'],
    transfer: {
      setup: 'Now there are seven validators, so five votes are a quorum. The attack is the same.',
      question: 'What is the smallest number of Byzantine nodes that can make two conflicting blocks final?',
      answers: { two: 'Two', three: 'Three', more: 'Four, a majority' },
      expected: 'three',
      reason:
        'Two groups of five among seven share at least 5 + 5 − 7 = 3 members. Three Byzantine nodes and two honest ones make a quorum on each side.',
      moment: 'See the second block become final'
    },
    inPractice:
      'With n = 3f + 1 replicas, PBFT’s quorums have 2f + 1 members and overlap in f + 1, which is one more than may be faulty. Tendermint, HotStuff and Ethereum’s finality use the same argument. Raft and Paxos assume that no node lies, so an overlap of one is enough for them.',
    sources: ['pbft'],
    teacher: {
      goal: 'compute the overlap of two quorums, and derive how many Byzantine nodes break safety.',
      misconception:
        'Students expect that an attacker needs a majority. The overlap of two quorums is enough, if the attacker can also keep the honest nodes apart: three of seven, and just over a third in a large network.',
      activity:
        'Seven students stand in a row. Give red cards to any five and blue cards to any five. Challenge the class to leave fewer than three students holding both.',
      discussion: [
        'Why not require every validator’s vote?',
        'Safety would be stronger, but one crashed or unwilling validator would stop the chain. Two thirds balances the number of nodes that can fork the chain against the number that can halt it.'
      ]
    }
  },
  'two-phases': {
    prediction: {
      setup:
        'Quorums overlap, so one phase of voting looks sufficient. In this protocol, a block is final as soon as it has a quorum. Votes can split between several blocks, so a node that sees no quorum in time votes again, for another block. All four nodes are honest.',
      question: 'Is this protocol safe?',
      answers: {
        safe: 'Yes, and it keeps finalising blocks',
        halts: 'Yes, but it never finalises a block',
        fork: 'No, two conflicting blocks become final'
      },
      expected: 'fork',
      reason:
        'The quorums do share honest nodes, but the rule lets an honest node vote for two different blocks. A node can vote again while its first vote, still on its way, completes a quorum at another node.'
    },
    explanation: [
      'One phase leaves a dilemma. If a validator may never change its vote, a split vote halts the chain permanently. If it may, the overlap proves nothing. The trouble is that a validator does not know whether its vote has already decided something elsewhere.',
      'The sound rule has two kinds of vote. The first vote may be repeated for other blocks, and a quorum of first votes only notarises a block. A validator that sees this quorum, and has voted for no other block, sends a commit vote: a promise never to vote for another block at that height. A quorum of commit votes makes the block final, because too few validators remain free to notarise a rival. If the commit votes fall short, several blocks may be notarised. The chain continues on one of them, which becomes final together with a later block.'
    ],
    terms: ['notarisation', 'locking', 'certificate', 'finality'],
    transfer: {
      setup:
        'The nodes now use both phases, and write each vote to disk before they send it. All four are honest, but the network is partitioned. Two of them vote, crash, restart on the other side of the partition and are offered a rival block.',
      question: 'What is the worst that happens?',
      answers: {
        fork: 'Two conflicting blocks become final',
        halts: 'Finality stops for a while',
        safe: 'Nothing: blocks become final even while the two are down'
      },
      expected: 'halts',
      reason:
        'Two of four nodes are no quorum, so finality pauses. After the restart, the two read their earlier votes and refuse to commit to the rival. If they kept votes only in memory, the two would forget and commit, which to the other nodes is the same as lying.',
      moment: 'Compare: see forgetful nodes cause a fork'
    },
    inPractice:
      'PBFT calls the two phases prepare and commit. Tendermint calls them prevote and precommit, and a validator that precommits a block is locked on it until it sees a newer quorum. The original HotStuff adds a third phase, so that a new leader can proceed as soon as a quorum has answered, where Tendermint’s waits for a timeout. Raft also requires a server to store its vote before it replies.',
    forPapers: [
      'Quorumble moves on to the next height when commit votes fall short. PBFT and Tendermint instead try the same height again, in a new view or round, so they must carry a possible decision into the next attempt.',
      'Take Tendermint with four validators. In round 0, three see a quorum of prevotes for A, lock on A and precommit it. Only one node receives those precommits and decides A. The others time out, and cannot tell that it has. In round 1, a new proposer offers B. The locked validators refuse by prevoting for no block (nil), so B gets at most one vote. Only A can still win. A lock gives way only to a quorum of prevotes from a later round, and after a decision no such quorum can form for another block.',
      'PBFT does the same through its new leader. That leader collects 2f + 1 view-change messages, which report what each sender has prepared, and must propose the newest prepared request again. Quorum intersection guarantees that any committed request is among them.',
      'One voting phase can suffice if every new leader knows what may have been decided. With crash faults, a Paxos leader first asks a majority, while Raft elects only a server that already has every committed entry. With Byzantine nodes, one phase takes at least 5f − 1 validators instead of 3f + 1.'
    ],
    sources: ['tendermint', 'goodCase'],
    teacher: {
      goal: 'explain what the second voting phase adds, and why votes must be stored.',
      misconception:
        'Students take the second phase for a repetition, in case messages were lost. It says something new: “I have seen a quorum, and I will not support any rival.”',
      activity:
        'Four students vote by passing notes, and three votes decide. Deliver three votes for A to one student only, who secretly writes down A as final. Tell the others that time is up, so they vote again, now for B. Compare the results.',
      discussion: [
        'Why not forbid a second vote altogether?',
        'Two votes for A and two for B would then block that height permanently. The protocol would be safe but not live.'
      ]
    }
  },
  accountability: {
    prediction: {
      setup:
        'Every block and vote carries its sender’s signature. Quartz, one of five validators, is Byzantine. It signs two different blocks on top of the same previous block, and sends them to different nodes.',
      question: 'What can the honest nodes prove afterwards?',
      answers: {
        nothing: 'Nothing: it is their word against Quartz’s',
        culprit: 'That Quartz cheated',
        unknown: 'That a node cheated, but not which one'
      },
      expected: 'culprit',
      reason:
        'Only Quartz can produce Quartz’s signature, and an honest node never signs both messages. A node that holds the two can convince any other, including one that was not there.'
    },
    explanation: [
      'Signing two conflicting messages is called equivocation. It is the basic attack on safety, and it leaves evidence. If validators have paid a deposit, the protocol can confiscate it as soon as the evidence is in a block. That penalty is called slashing.',
      'This still helps when too many validators are Byzantine. Two conflicting final blocks need two quorums, and in this protocol the validators in the overlap have signed conflicting votes. An attack on safety can succeed, but it exposes more than a third of the validators.'
    ],
    terms: ['equivocation', 'slashing', 'accountable-safety'],
    transfer: {
      setup: 'Quartz tries a different attack. It stays online, but deliberately sends no blocks and no votes.',
      question: 'Can the honest nodes prove that Quartz is cheating?',
      answers: {
        nothing: 'No, they have no proof against any node',
        culprit: 'Yes, its missing votes are the proof',
        unknown: 'They can prove that a node is cheating, but not which one'
      },
      expected: 'nothing',
      reason:
        'Silence has no signature. An honest node behind a broken link looks the same, so a harsh penalty for silence would also punish the victims of an outage.',
      moment: 'See the others continue without Quartz'
    },
    inPractice:
      'Ethereum slashes a validator that proposes two blocks in one turn or casts contradictory votes, and normally charges only a small penalty for being offline. Tendermint chains put evidence of double signing into blocks. Validators can also fork such a chain by ignoring their locks (amnesia), which the protocol does not punish: finding the culprits takes the votes that all validators have collected. Bitcoin has no deposits to slash, so an attacker’s cost is the mining that it wastes.',
    sources: ['casper', 'forensics'],
    teacher: {
      goal: 'say which kinds of misbehaviour can be proved, and how slashing uses that.',
      misconception:
        'Students think that slashing is what keeps the chain safe. Quorum intersection does that. Slashing gives validators a reason to stay honest.',
      activity:
        'A volunteer secretly signs two different notes and gives them to two classmates. A second volunteer sends no note. Ask what evidence the class could show to an outsider in each case.',
      discussion: [
        'An honest operator runs a spare copy of their validator with the same key. What is the risk?',
        'The two copies may sign different messages. That evidence is indistinguishable from an attack, so the validator is slashed.'
      ]
    }
  }
} satisfies Record<string, LessonText>

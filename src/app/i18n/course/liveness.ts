/** Part 3 of the course: liveness. */
import type { LessonText } from './lessonText.ts'

export const livenessText = {
  'leader-failure': {
    prediction: {
      setup:
        'For each block, a lottery chooses one of five nodes as the leader, which proposes it, and puts the others in order as backups. Moth has crashed, but the lottery does not know that.',
      question: 'What happens when Moth is chosen as the leader?',
      answers: {
        halts: 'The chain waits until Moth restarts',
        backup: 'A backup proposes after a timeout',
        skips: 'That block number is skipped'
      },
      expected: 'backup',
      reason:
        'Every node knows the order of the backups and how long each turn lasts. When Moth’s turn passes without a block, the first backup proposes, and the others vote for its block.'
    },
    explanation: [
      'A leader makes agreement easy, because there is only one block to vote for. It is also a single point of failure, so a protocol with a leader needs a timeout and a rule for replacing it. The replacement is called a view change.',
      'The nodes here never decide that Moth has crashed. They only stop waiting for it. The failure costs one timeout whenever Moth is chosen. A backup can replace a missing proposer, but not a missing vote: the remaining nodes must still form a quorum.'
    ],
    terms: ['timeout', 'view-change', 'crash-fault', 'liveness'],
    transfer: {
      setup:
        'This time Moth is alive, but its messages take two seconds longer than usual, which is more than the timeout. Moth proposes its block, and the backup, which has received nothing, proposes another.',
      question: 'What happens at that height?',
      answers: {
        backup: 'The backup’s block becomes final and stays final',
        fork: 'Both blocks become final',
        leader: 'Moth’s block replaces the backup’s when it arrives'
      },
      expected: 'backup',
      reason:
        'The backup’s block has its quorum before Moth’s arrives, and a final block is never replaced. The nodes suspected Moth wrongly, and that cost only time. Timeouts decide who proposes; quorums decide what is final.',
      moment: 'See the backup’s block win'
    },
    inPractice:
      'In PBFT, replicas that time out send view-change messages, and the new leader must carry over whatever may already be committed. Tendermint moves to the next round with a new proposer. In Raft, a server that receives nothing from its leader starts an election for a new term.',
    sources: ['pbft', 'raft'],
    teacher: {
      goal: 'describe how a timeout replaces a leader, and why a wrong suspicion is harmless.',
      misconception:
        'Students assume that the network detects a crash. Nodes only observe that a message has not arrived yet.',
      activity:
        'Number five students. Number 1 should call out a word within five seconds, number 2 within the next five, and so on. Secretly tell number 1 to stay silent. Repeat with number 1 speaking after seven seconds.',
      discussion: [
        'How long should the timeout be?',
        'If it is too long, every crash wastes time. If it is too short, healthy leaders are replaced and work is wasted. Many protocols lengthen it after each failed attempt.'
      ]
    }
  },
  'leader-or-lottery': {
    prediction: {
      setup:
        'One of four nodes has crashed. In the first protocol, a random leader proposes each block, and a backup proposes only after a timeout. In the second, all nodes propose at once, and the block of the node with the smallest lottery number (its ticket) is preferred. Every node can compute all tickets in advance.',
      question: 'The crashed node is ranked first. Which protocol finalises a block at that height sooner?',
      answers: {
        all: 'The one where all propose, by far',
        equal: 'They take about equally long',
        leader: 'The one with a leader, by far'
      },
      expected: 'equal',
      reason:
        'The other blocks are already there, but the nodes know that a better ticket exists, and its block might still be on its way. They wait for the same timeout in both protocols.'
    },
    explanation: [
      'Validators must vote for the same block, so they need a common preference. If that preference is known in advance, the node that it points to is in effect a leader, and the others must give it time. Sending the spare blocks early saves about one message delay, which is small beside the timeout.',
      'It also costs messages. Protocols are compared by both measures: latency, the time until a block is final, and message complexity, the way the number of messages grows with the number of nodes.'
    ],
    terms: ['ticket', 'leader-election', 'message-complexity'],
    transfer: {
      setup:
        'No node crashes now, and all nodes propose. Every node sends its block and its votes directly to every other node.',
      question: 'The network grows from five nodes to ten. How many messages does each block need?',
      answers: { same: 'About as many', double: 'About twice as many', square: 'Four to five times as many' },
      expected: 'square',
      reason:
        'There are twice as many senders, and each has more than twice as many receivers. One all-to-all step takes 5 × 4 = 20 messages with five nodes and 10 × 9 = 90 with ten.',
      moment: 'See ten nodes vote'
    },
    inPractice:
      'PBFT and Tendermint also send votes from all to all, which is quadratic, so Tendermint networks typically have a hundred or two validators rather than thousands. HotStuff sends votes to the leader, which combines them into one certificate. That is linear, but each phase takes two message delays.',
    sources: ['icc', 'hotstuff'],
    teacher: {
      goal: 'estimate a protocol’s latency after a crash, and count its messages.',
      misconception:
        'Many students expect that spare proposals avoid the wait. Ask which block the nodes should vote for while the best one might still arrive.',
      activity:
        'Five students each hand a note to each of the others, and the class counts the notes. Repeat with one student who collects the notes and hands back a summary.',
      discussion: [
        'Why not vote at once for the best block received so far?',
        'Each node has its own block first, and receives the others in a different order. The first votes would split. Nodes could vote again for a better block, but a node that has voted for two blocks may not send a commit vote, so blocks would often become final late.'
      ]
    }
  },
  'fault-threshold': {
    prediction: {
      setup:
        'A network of four validators meets three faults. In the first run, one node crashes. In the second, one node is Byzantine and signs conflicting messages. In the third, two nodes crash.',
      question: 'In which runs do blocks keep becoming final?',
      answers: {
        crashOnly: 'Only with one crashed node',
        oneFault: 'With one crashed or one Byzantine node',
        crashes: 'In both runs with crashes only',
        all: 'In all three'
      },
      expected: 'oneFault',
      reason:
        'Three honest nodes are a quorum, whatever the fourth does. Two are not. The quorum is sized for Byzantine faults, and it does not shrink when the faults happen to be crashes.'
    },
    explanation: [
      'Suppose that up to f of n nodes are faulty. They may never answer, so liveness allows a quorum of at most n − f. Two such quorums overlap in n − 2f nodes. The faulty nodes may instead answer and lie, so safety needs that overlap to be larger than f. Together: n − 2f > f, or n ≥ 3f + 1.',
      'If nodes can only crash, every node in the overlap is truthful, and an overlap of one is enough. That gives n ≥ 2f + 1. Both bounds assume that the network may delay messages for longer than any timeout.'
    ],
    terms: ['crash-fault', 'byzantine-fault', 'fault-threshold', 'bft'],
    transfer: {
      setup:
        'You are planning a network with this protocol, and it must keep finalising blocks when three validators fail. Several sizes are simulated, each with three crashed nodes.',
      question: 'What is the smallest network that does the job?',
      answers: { seven: 'Seven validators', nine: 'Nine validators', ten: 'Ten validators' },
      expected: 'ten',
      reason:
        'With f = 3, the formula gives 3 × 3 + 1 = 10. Seven validators need five votes and nine need seven, so both tolerate only two faults.',
      moment: 'See seven of ten finalise a block'
    },
    inPractice:
      'PBFT, Tendermint and HotStuff all need 3f + 1 nodes, or, if votes have weights, honest validators with more than two thirds of the weight. Raft and Paxos tolerate two crashes with only five servers, but one lying server can break them. Byzantine faults are named after a 1982 paper by Lamport, Shostak and Pease about disloyal generals.',
    forPapers: [
      'The number f + 1 appears in the papers as often as 2f + 1, because any f + 1 nodes include an honest one. A PBFT client accepts a result after f + 1 matching replies. A Tendermint validator jumps to a later round when f + 1 others are already in it.',
      'The bound depends on the timing model. With signatures and a known limit on delays, a sender can broadcast a value consistently despite any number of Byzantine nodes, as the 1982 paper shows. Agreeing on the nodes’ own inputs still needs an honest majority.'
    ],
    sources: ['generals', 'partialSynchrony'],
    teacher: {
      goal: 'derive n ≥ 3f + 1 and n ≥ 2f + 1, and size a network for either kind of fault.',
      misconception:
        'Students ask why f is subtracted twice. The nodes that have not answered may be honest and slow, so all f Byzantine nodes may be among those that did answer.',
      activity:
        'Let pairs of students fill in a table for n from 3 to 10: the quorum, the overlap of two quorums, and the number of faults tolerated. Ask which sizes are worth paying for.',
      discussion: [
        'Are four validators in one company’s data centre Byzantine fault tolerant?',
        'Against one broken machine, yes. But the bound helps only if faults are independent, and one administrator, power cut or software bug can affect all four.'
      ]
    }
  },
  'slow-or-dead': {
    prediction: {
      setup:
        'Two runs are identical until 4.5 s. In the first, Fern then crashes. In the second, Fern is healthy, but from then on its messages take six seconds longer. Compare the blocks and votes that the other four nodes receive.',
      question: 'When do the two runs first look different to the other nodes?',
      answers: {
        atOnce: 'As soon as Fern’s next vote is missing',
        timeout: 'When the timeout for Fern’s block expires',
        arrival: 'Only when a delayed message from Fern arrives'
      },
      expected: 'arrival',
      reason:
        'The vote is missing and the timeout expires in both runs. Until a message from Fern arrives, the others receive the same blocks and votes at the same times, so they cannot tell the runs apart.'
    },
    explanation: [
      'If every message arrives within a known time, the network is synchronous, and silence proves a fault. If delays have no bound, it is asynchronous, and no wait is long enough. Fischer, Lynch and Paterson (FLP) proved that in an asynchronous network no deterministic protocol can guarantee both agreement and a decision, if even one node may crash. The decision must depend on the nodes’ inputs, which rules out always deciding the same value.',
      'Practical protocols assume something in between, partial synchrony: the network may misbehave for any length of time, but eventually delivers messages promptly. They stay safe at all times, and promise progress only once the network has recovered.'
    ],
    terms: ['synchrony', 'asynchrony', 'partial-synchrony', 'flp'],
    transfer: {
      setup:
        'No node fails now, but for about ten seconds every message takes 1.5 s longer. That is more than the timeout of 1.2 s, so the nodes give up on proposers that are only slow. Then the network recovers.',
      question: 'What does the short timeout cost?',
      answers: {
        late: 'Time: blocks become final late, and then on time again',
        fork: 'Safety: two conflicting blocks become final',
        halts: 'The chain: finality never resumes'
      },
      expected: 'late',
      reason:
        'Safety rests on overlapping quorums, which do not depend on any clock. Bad timing can hold up a decision, but cannot make two blocks final at one height. Partial synchrony allows such a period: the timeout was too short, but no assumption was broken.',
      moment: 'See the delayed votes'
    },
    inPractice:
      'Raft, PBFT, Tendermint and HotStuff are all safe under any delay and live once the network is timely. Papers call that moment GST, the global stabilisation time. Paxos is as safe, but is live only if the nodes also settle on a single proposer. Bitcoin needs bounded delays for safety too. Fully asynchronous protocols exist, and avoid FLP by using randomness.',
    sources: ['flp', 'partialSynchrony'],
    teacher: {
      goal: 'distinguish the three timing models, and state what FLP rules out.',
      misconception:
        'FLP is often read as “consensus is impossible”. It says that some sequence of delays prevents a decision, not that such a sequence is likely. The runs here illustrate its starting point; they do not prove it.',
      activity:
        'Send a student out of the room to fetch an answer. Every thirty seconds, ask the class whether that student is coming back, and what evidence could settle it.',
      discussion: [
        'Would a heartbeat message every second detect crashes reliably?',
        'No. Heartbeats can be delayed like any other message. A missing heartbeat justifies a suspicion, so the protocol must stay safe when the suspicion is wrong.'
      ]
    }
  },
  veto: {
    prediction: {
      setup:
        'Validators here may refuse indefinitely to vote for a valid block that they dislike. Two of four validators dislike every block of one proposer. The other two follow the ranking, and vote only for the best-ranked block.',
      question: 'What happens when the disliked proposer is ranked first?',
      answers: {
        outvoted: 'Its block becomes final anyway',
        delayed: 'Another block becomes final a little later',
        halts: 'No block becomes final, then or afterwards'
      },
      expected: 'halts',
      reason:
        'Two validators will not vote for the best block, and the other two will not vote for a worse one. Neither block reaches three votes, and no rule makes either pair give in.'
    },
    explanation: [
      'A quorum of more than two thirds gives any third of the validators a veto. They need not lie to use it; they only have to wait. Liveness therefore depends on what honest validators are obliged to do, and not only on what they are forbidden to do.',
      'Every wait for a particular node or block therefore needs a limit. A leader without backups has a veto too: if it is offline, a quorum has no block to vote for.'
    ],
    terms: ['liveness', 'censorship', 'timeout'],
    transfer: {
      setup:
        'The limit is now part of the rules, but Moth ignores it and never votes at all. The other three validators follow the ranking, and one of them has the best-ranked block.',
      question: 'What happens to that block?',
      answers: {
        halts: 'It never gets a quorum',
        late: 'It becomes final when the limit runs out',
        onTime: 'It becomes final without delay'
      },
      expected: 'onTime',
      reason:
        'Three of four votes are a quorum, so nobody waits for the fourth. A veto takes a third of the validators. The limit matters only when so many refuse that the rest are no quorum.',
      moment: 'See three of four finalise the block'
    },
    inPractice:
      'A third of the voting power can halt a Tendermint chain, and can censor a transaction by refusing every block that contains it. Ethereum responds to a long loss of finality with an inactivity leak, which drains the stake of validators that do not vote until the rest hold two thirds again.',
    sources: ['tendermint', 'casper'],
    teacher: {
      goal: 'find the parties that can block progress in a protocol.',
      misconception:
        'Students expect a minority to be outvoted. With a quorum of more than two thirds, a minority of one third cannot decide anything, but can block everything.',
      activity:
        'Let the class choose between two films with a quorum of more than two thirds. Secretly tell just over a third of the students never to accept the favourite, and the others to accept nothing else. Ask for a rule that ends the deadlock.',
      discussion: [
        'Does a limit on delays stop a Byzantine third from halting the chain?',
        'No, because Byzantine nodes ignore the limit. It only ensures that honest validators never halt the chain by following the rules.'
      ]
    }
  }
} satisfies Record<string, LessonText>

/** Part 1 of the course: what consensus is for. */
import type { LessonText } from './lessonText.ts'

export const agreementText = {
  'double-spending': {
    prediction: {
      setup:
        'Five computers, called nodes, each keep a ledger that says who owns a coin. Alice pays her one coin to both Bob and Carol, and the nodes pass both payments on.',
      question: 'Suppose each node accepts the payment that reaches it first. Who owns the coin?',
      answers: {
        same: 'The same person on all five nodes',
        disagree: 'Bob on some nodes, and Carol on others',
        neither: 'Still Alice: both payments are rejected'
      },
      expected: 'disagree',
      reason:
        'Messages take different times on different links, so there is no single “first”. Each node accepts a payment that is valid when it arrives, and the copies of the ledger no longer match.'
    },
    explanation: [
      'Every payment carries a digital signature, which only its owner’s secret key can make and any node can check. That prevents theft, but not this: Alice really signed both payments. What the nodes lack is an agreed order. Reaching that agreement although messages are slow and some nodes fail, with no node in charge, is called consensus.',
      'Nodes collect payments in batches, called blocks, and agree on the order of the blocks. The next lessons show how. If every node starts from the same ledger and applies the same blocks in the same order, every copy stays the same. This is state machine replication. It does not matter whether Bob or Carol wins, as long as all nodes agree.'
    ],
    terms: ['consensus', 'double-spend', 'block', 'hash', 'state-machine-replication'],
    transfer: {
      setup:
        'The nodes now agree on the order before they act. Fern is switched off before Alice pays, so it receives neither payment. Eight seconds later it restarts with an empty disk.',
      question: 'Who owns the coin in Fern’s ledger once it is running again?',
      answers: {
        same: 'The same owner as on the other nodes',
        neither: 'Alice, as it did before the two payments',
        disagree: 'The payee of whichever payment a peer sends first'
      },
      expected: 'same',
      reason:
        'Fern downloads the agreed blocks and applies them in order. The same blocks in the same order give the same ledger, whenever they are applied.',
      moment: 'Watch Fern catch up'
    },
    inPractice:
      'Bitcoin was designed to prevent double spending without a bank. Raft and Paxos solve the same ordering problem inside data centres: etcd, the database behind Kubernetes, uses Raft to keep its copies identical. Their papers call the chain a log and the nodes servers or replicas.',
    sources: ['stateMachines', 'bitcoin'],
    teacher: {
      goal: 'explain why copies of a ledger need an agreed order, and why signatures do not provide one.',
      misconception:
        'Students often propose timestamps. Alice chooses her own timestamps, the nodes’ clocks differ, and a node never knows whether an earlier payment is still on its way.',
      activity:
        'Pass a note “my coin goes to Bob” from the left of the room and a note “my coin goes to Carol” from the right. Every student writes down the first one that they see. Then ask who owns the coin.',
      discussion: [
        'Why not let one server decide the order?',
        'That works, and most systems do it. But the service stops when that server fails, and every user must trust its operator. Consensus is for cases where that is unacceptable.'
      ]
    }
  },
  'own-block': {
    prediction: {
      setup:
        'Four nodes each propose a block, and a lottery ranks the four blocks. A block becomes final, which means permanent, when three nodes vote for it. (Lesson 2.4 adds a second kind of vote, the commit vote.) Each node follows a cautious rule: vote for the best-ranked block only if you built it yourself.',
      question: 'How many votes does the best-ranked block get?',
      answers: { one: 'One', two: 'Two', all: 'All four' },
      expected: 'one',
      reason: 'Only its own proposer votes for it. One vote is fewer than three, so no block ever becomes final.'
    },
    explanation: [
      'Nodes that vote are called validators, and the number of votes that decides is a quorum. A quorum can form only if validators vote for blocks that others have built. They can do so without trusting the proposer, because each validator checks the block itself.',
      'A consensus protocol must keep two promises. Safety: nodes never finalise conflicting blocks. Liveness: new blocks keep becoming final. The cautious rule is perfectly safe, because it never decides anything, and that makes it useless. Either promise is easy to keep alone, and the rest of this course is about keeping both. It often compares a flawed rule with a sound rule, one that keeps both promises.'
    ],
    terms: ['validator', 'proposer', 'quorum', 'finality', 'safety', 'liveness'],
    transfer: {
      setup:
        'An impatient designer tries the opposite. A node adds up all votes at a height (a position in the chain), whichever block they are for. At three votes, it finalises the block that it prefers. Proposals are slow, so the nodes prefer different blocks.',
      question: 'Which promise does this rule break?',
      answers: {
        liveness: 'Liveness: no block becomes final',
        safety: 'Safety: nodes finalise different blocks',
        neither: 'Neither: the nodes finalise the same blocks'
      },
      expected: 'safety',
      reason:
        'Three votes for three different blocks are no agreement. Blocks become final quickly, but each node finalises its own choice. A quorum must consist of votes for the same block.',
      moment: 'See two different blocks become final'
    },
    inPractice:
      'Almost every consensus paper proves these two properties separately. The Tendermint paper calls them agreement and termination. PBFT’s replicas likewise count only matching messages, which name the same request at the same position.',
    sources: ['liveness'],
    teacher: {
      goal: 'define safety and liveness, and say which of the two a given failure breaks.',
      misconception:
        'Students tend to call every failure unsafe. A halted chain is safe: it is useless for now, but it has told no user anything false.',
      activity:
        'Four students each write a lunch proposal on a slip. Three votes decide, but each may vote only for their own slip. Then ask the class for the smallest change that produces a decision.',
      discussion: [
        'Which is worse for a bank, losing safety or losing liveness?',
        'Usually safety. An outage ends when the fault is repaired, but two conflicting payments that were both declared final cannot both be honoured.'
      ]
    }
  },
  validity: {
    prediction: {
      setup:
        'In this network there are no fixed rules for what a block may contain. Validators vote for any block that they like, and trust the balances that it claims. One popular node proposes blocks in which it pays itself a thousand times the usual reward.',
      question: 'What happens to such a block?',
      answers: {
        rejected: 'Consensus rejects it, and the node gets nothing',
        final: 'It becomes final, and the node keeps the money',
        fork: 'The nodes disagree, and the chain splits'
      },
      expected: 'final',
      reason:
        'All nodes agree, and blocks keep becoming final. Voting only makes nodes choose the same block. It does not make that block a correct one.'
    },
    explanation: [
      'Agreement is not enough, so consensus has a third requirement, validity. Fixed rules decide which blocks are allowed: signatures must be correct, and no account may spend more than it has. Every node applies these rules itself, and gets the same result.',
      'Votes then only choose among valid blocks. A node that checks every block rejects an invalid one however many others vote for it.'
    ],
    terms: ['validity', 'signature', 'certificate'],
    transfer: {
      setup:
        'The fixed rules are back. Of four validators, one is offline, so Moth needs the votes of both others. Nodes can ask their peers for messages that they lack. Fern’s vote is damaged on its way to Moth: one bit of its signature changes.',
      question: 'What does Moth do with the damaged vote?',
      answers: {
        counts: 'It counts the vote, and finalises the block at once',
        discards: 'It discards the vote, and gets valid votes from its peers later',
        halts: 'It discards the vote, and never finalises that block'
      },
      expected: 'discards',
      reason:
        'Moth checks votes as it checks blocks, and a vote without a valid signature could come from any sender. Signed votes can be passed on, so Moth obtains the missing evidence from a peer and finalises the same block.',
      moment: 'See Moth wait for a valid vote'
    },
    inPractice:
      'In August 2010, a bug in Bitcoin’s validity check let one block create about 184 billion coins, and nodes accepted it. The remedy was a corrected rule, under which the network abandoned that block. Tendermint leaves validity to the application, through a function that its paper calls valid().',
    forPapers: [
      'Older papers use “validity” differently. There, every node starts with a value of its own, and if all honest nodes start with the same one, that value must be decided. That rules out a protocol that always decides the same value. External validity alone does not, because an empty block is valid, so a blockchain must also promise to include transactions.'
    ],
    sources: ['externalValidity', 'tendermint'],
    teacher: {
      goal: 'distinguish agreement from validity, and say what even a majority cannot do.',
      misconception:
        'Many students think that a majority can do anything, including spending other people’s money. Nodes that check signatures reject such a block, however much support it has.',
      activity:
        'Let the class vote on where to have lunch, and then on whether 7 × 8 is 54. Ask what makes the second vote meaningless, and which questions about a ledger are of each kind.',
      discussion: [
        'Why must the validity rules be deterministic?',
        'If a rule depended on a node’s clock, a web page or chance, two honest nodes could judge the same block differently, and their ledgers would diverge.'
      ]
    }
  }
} satisfies Record<string, LessonText>

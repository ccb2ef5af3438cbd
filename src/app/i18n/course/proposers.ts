/** Part 4 of the course: who proposes. */
import type { LessonText } from './lessonText.ts'

export const proposersText = {
  'same-leader': {
    prediction: {
      setup:
        'Eight nodes share a random number for each block. Each node lists itself and the peers that it is connected to, divides the number by the length of that list, and takes the remainder as the leader’s position. One link is down, so two nodes each have one name missing from their list.',
      question: 'How often does one of those two nodes draw the same leader as the rest?',
      answers: {
        always: 'Every time',
        mostly: 'About seven times in eight',
        chance: 'About as often as by guessing'
      },
      expected: 'chance',
      reason:
        'Dividing by seven instead of eight gives an unrelated remainder, so the node rejects the others’ blocks and falls behind.'
    },
    explanation: [
      'Leader election is itself an agreement problem. The way out is to compute the leader only from data that the nodes have already agreed on. Both inputs must come from the chain: the list of candidates, and the random number, which is called a random beacon.',
      'Anything that a node observes by itself, such as its peers, its clock or which messages have arrived, differs from node to node and must stay out of the calculation.'
    ],
    terms: ['leader-election', 'random-beacon'],
    transfer: {
      setup:
        'Under the sound rule, the beacon and the list are both on the chain. Just before block 3, five nodes split into two and three.',
      question: 'Do the two sides rank the proposers of block 3 in the same order?',
      answers: {
        different: 'No, each side ranks only the nodes that it can reach',
        same: 'Yes, in the same order as without the partition',
        none: 'They cannot compute a ranking without a quorum'
      },
      expected: 'same',
      reason:
        'The ranking depends only on earlier blocks, which both sides have. It takes no messages, so a partition cannot change it. One side simply waits in vain for the first-ranked block.',
      moment: 'See both sides propose'
    },
    inPractice:
      'PBFT takes turns in a fixed order: the leader is the view number modulo n. Tendermint rotates too, weighted by stake. Ethereum draws proposers from a beacon called RANDAO. Raft is the exception: its servers elect a leader by voting.',
    sources: ['icc', 'algorand'],
    teacher: {
      goal: 'say which inputs a leader election may use.',
      misconception:
        'Students expect a small difference in the input to cause a small difference in the result. A draw by position has no such property.',
      activity:
        'Give three students a list of eight names, with one name missing from one copy. Call out numbers above twenty, and let each count round their list to the leader.',
      discussion: [
        'Why use randomness at all, if taking turns is simpler?',
        'A fixed order tells an attacker long in advance whom to flood or bribe, and may let it choose keys that put its nodes in a row.'
      ]
    }
  },
  grinding: {
    prediction: {
      setup:
        'A hash looks like a random number, so it seems a fair lottery. Ten nodes each propose a block, and the block with the smallest hash wins. One node builds a thousand slightly different blocks, and proposes the one with the smallest hash.',
      question: 'How often does that node win?',
      answers: { fair: 'One time in ten, like the others', half: 'About half of the time', always: 'Nearly always' },
      expected: 'always',
      reason:
        'It holds a thousand lottery tickets against the others’ nine. The smallest of those 1,009 is its own about 99 times in 100.'
    },
    explanation: [
      'A lottery is fair only if each participant gets one attempt. Retrying in private for a better result is called grinding, and the other nodes cannot detect it in any single block.',
      'The sound rule gives a proposer nothing to vary. Its ticket is a hash of its registered key and the random beacon. Each proposer in turn refreshes the beacon with a verifiable random function (VRF), which has exactly one valid output for each key and input. Its main remaining choice is to give up its turn.'
    ],
    terms: ['hash', 'grinding', 'vrf', 'random-beacon'],
    transfer: {
      setup:
        'Another lottery, among five nodes, takes its randomness from the previous block: it uses the VRF output that this block’s proposer put into it. One node can try a hundred versions of each block that it proposes.',
      question: 'Once that node has won a block, what share of the later blocks does it win?',
      answers: { fair: 'About one in five', half: 'About half', always: 'Nearly all' },
      expected: 'fair',
      reason:
        'All hundred versions contain the same VRF output, so they all lead to the same draw. A flawed rule uses the previous block’s hash instead. There the node picks a version that makes it win the next draw, and repeats the trick with that block.',
      moment: 'Compare: see the winning streak under the flawed rule'
    },
    inPractice:
      'Algorand and Cardano draw proposers in secret: each node evaluates a VRF with its own key, so no other node knows the winner in advance. Quorumble’s tickets are public, so an attacker knows whom to flood. In Ethereum, a proposer can still bias the beacon slightly, for example by giving up its block. Bitcoin turns the flaw into its design: mining is grinding, and every attempt costs electricity.',
    sources: ['vrf', 'algorand'],
    teacher: {
      goal: 'find the inputs of a lottery that a participant can vary.',
      misconception:
        'Students assume that unpredictable means fair. No node can predict a hash, but any node can discard the ones that it dislikes.',
      activity:
        'In groups of four, each student rolls two dice as a two-digit number, and the lowest number wins. One student may try ten times behind a book and report the best. Play five rounds.',
      discussion: [
        'The ticket depends on the node’s key. Why not grind keys?',
        'That works if a key can be chosen after the beacon is known. A new key must therefore be registered some blocks before it may take part.'
      ]
    }
  },
  fairness: {
    prediction: {
      setup:
        'Otter’s messages take 0.4 s longer than those of the other four nodes. Under one rule, the node with the smallest lottery ticket wins. Under the other, each validator votes for the blocks in the order in which they arrive.',
      question: 'Under which rule does Otter lose its share of the blocks?',
      answers: { ticket: 'Smallest ticket', arrival: 'Order of arrival', neither: 'Under neither' },
      expected: 'arrival',
      reason:
        'Otter’s block arrives last, so it loses the race. It wins only when the race stalls and the nodes fall back on tickets. The lottery does not care, because validators wait up to 1.2 s for the best ticket, and 0.4 s is well within that.'
    },
    explanation: [
      'Proposers earn rewards and choose which transactions get in, so it matters who wins. A race rewards the best connection, and pushes participants into the same data centres. A lottery ignores speed, up to a point.',
      'Here the race is not even faster. Every node sees its own block first, so the first votes never agree, and the nodes must wait and vote again.'
    ],
    terms: ['fairness', 'ticket', 'timeout'],
    transfer: {
      setup: 'The lottery is in force, and Otter moves further away. Its messages now take 1.5 s longer.',
      question: 'What happens to Otter’s share of the blocks?',
      answers: {
        keeps: 'It stays the same',
        shrinks: 'It shrinks a little',
        none: 'It falls to nothing'
      },
      expected: 'none',
      reason:
        'Otter’s chance of the best ticket is the same, although luck changes the counts. But its block now arrives after the timeout of 1.2 s. The timeout decides how slow a participant may be and still take part.',
      moment: 'See Otter’s best ticket lose'
    },
    inPractice:
      'A Bitcoin block that spreads slowly is more likely to lose to a rival, which favours large, well-connected miners. The ten-minute interval keeps that advantage small. Ethereum gives a proposer a few seconds of its twelve-second turn to deliver its block.',
    sources: ['propagation'],
    teacher: {
      goal: 'explain how the selection rule and the timeout decide who can take part.',
      misconception:
        '“First come, first served” sounds fair. In a network, it measures distance and money. The lottery’s counts differ too, but only by chance: a fair share is not an exact one.',
      activity:
        'Students put a slip on your desk, and the first slip wins. Play three rounds and note where the winners sit. Then wait ten seconds and draw a slip at random.',
      discussion: [
        'Why not make the timeout a minute, so that every node can take part?',
        'Every crashed proposer would then stop the chain for a minute. The timeout trades inclusion against speed.'
      ]
    }
  },
  sybil: {
    prediction: {
      setup:
        'So far the list of nodes was given. Now any computer may join by creating a key, which costs nothing, and every key has the same chance to propose. Five people take part. One of them creates sixteen keys on one computer.',
      question: 'What share of the blocks does that person get?',
      answers: { fifth: 'A fifth, as one of five people', half: 'About half', most: 'About four fifths' },
      expected: 'most',
      reason:
        'The network sees twenty keys and cannot see the people behind them. Sixteen of the twenty belong to one person.'
    },
    explanation: [
      'This is a Sybil attack. It defeats safety, liveness and fairness, because “fewer than a third of the nodes” means nothing if nodes are free.',
      'One defence is a list of members that an organiser controls, as in a permissioned network. An open network must instead count something scarce: computation in proof of work, money in proof of stake, or storage in proof of space. These are not consensus protocols by themselves. They decide whose votes or blocks count, and are combined with BFT voting or with the longest-chain rule.'
    ],
    terms: ['sybil-attack', 'proof-of-work', 'proof-of-stake', 'proof-of-space'],
    transfer: {
      setup:
        'Chances still follow computing power. The attacker goes back to a single key, and buys three more computers. The other four people keep one computer each, and all computers are equally fast.',
      question: 'What share of the blocks does that person get now?',
      answers: { fifth: 'A fifth, as one of five keys', half: 'About half', most: 'About four fifths' },
      expected: 'half',
      reason:
        'It owns four of the eight computers. The rule makes extra keys worthless, but it does not give each person one vote: it limits influence by wealth.',
      moment: 'Watch one miner with half of the computing power'
    },
    inPractice:
      'Bitcoin combines proof of work with the longest chain. Cosmos combines proof of stake with Tendermint. PBFT and Raft assume a known list of members. A Quorumble network, called a room, gives every key a vote by default, which suits only people who trust each other. A room can also require an invitation, stake or space.',
    sources: ['sybil'],
    teacher: {
      goal: 'explain why open networks weigh votes by a resource, and separate that from consensus itself.',
      misconception:
        'Students often call proof of stake a consensus protocol. Ask which rule then decides between two blocks: stake only says whose opinion counts.',
      activity:
        'Hold a vote on anonymous slips, with a pile of blank slips within reach. Count more votes than students. Repeat with one token per student, which must be handed in with the slip.',
      discussion: [
        'Why not allow one vote per network address or telephone number?',
        'They are cheap in bulk, so they are a weak form of stake, and the companies that issue them would control the vote.'
      ]
    }
  },
  'proof-of-space': {
    prediction: {
      setup:
        'Each node fills its disk with values that act as lottery tickets. For every block there is a random challenge, and the value that matches it best wins. The winner shows that its value belongs to a fingerprint (hash) of its data. The rule is: accept whatever fingerprint the block contains.',
      question: 'Three nodes store data, and one stores nothing. Which wins most of the blocks?',
      answers: {
        storers: 'The three that store data',
        cheat: 'The one that stores nothing',
        equal: 'All four win equally often'
      },
      expected: 'cheat',
      reason:
        'After it has seen the challenge, that node invents a thousand values, picks the best and computes a fingerprint to match. Its proof is correct, but about data that did not exist a moment earlier.'
    },
    explanation: [
      'A proof is worth only as much as the statement that it proves. The data must be fixed before the challenge is known. Here, its fingerprint is registered on the chain in advance, as a commitment. The sound rule also derives every value from its owner’s key, so that values cannot be invented or shared.',
      'A node can still recompute its values for each challenge instead of storing them. Proof of space works only while that costs much more than a disk.'
    ],
    terms: ['proof-of-space', 'commitment', 'sybil-attack'],
    transfer: {
      setup:
        'The proofs are now sound, and all nodes are honest and online. A value wins only if it is close enough to the challenge, and the challenge changes at fixed intervals. Sooner or later, no node stores a value that is close enough.',
      question: 'What happens then?',
      answers: {
        halts: 'The chain halts permanently',
        fork: 'Two conflicting blocks become final',
        late: 'The next block comes late'
      },
      expected: 'late',
      reason:
        'A disk cannot try again as a processor can, so that challenge has no winner. But time brings another one. If only a new block brought a new challenge, one unlucky challenge would halt the chain permanently.',
      moment: 'Compare: see a chain halt without the clock'
    },
    inPractice:
      'Chia combines proofs of space with a verifiable delay function, which keeps producing challenges as time passes. Filecoin’s storage providers commit to their data on the chain and answer challenges about it. Quorumble’s own proof of space uses real plots, which your own node can create.',
    sources: ['proofsOfSpace'],
    teacher: {
      goal: 'explain why a commitment must come before the challenge.',
      misconception:
        'Students take a proof that verifies for a proof that is meaningful. Ask what exactly was checked, and when the prover could have chosen it.',
      activity:
        'Roll a die, and then ask who had predicted that number. Repeat, but collect the predictions on folded slips first.',
      discussion: [
        'What does proof of space save, compared with proof of work, and what does it not?',
        'An idle disk uses little electricity. But participants still compete by buying hardware, which has to be made and is eventually discarded.'
      ]
    }
  }
} satisfies Record<string, LessonText>

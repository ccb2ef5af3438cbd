/**
 * Text for the lab's lessons. All numbers in the results come from the simulation that was just
 * run.
 */
import { plural } from './en'

const time = (ms: number) => (ms < 1000 ? `${Math.round(ms)} ms` : `${(ms / 1000).toFixed(1)} s`)

interface LessonContent {
  title: string
  /** Describes the setup in a sentence or two. */
  scene: string
  question: string
  answers: readonly string[]
  why: string
  /** A follow-up question that tests the same idea with another seed or another room. */
  again: string
  againAnswers?: readonly string[]
  /** Notes for the teacher: common misconceptions and questions to ask the class. */
  notes: string
}

const lessons = {
  leader: {
    title: 'One leader, or all nodes propose?',
    scene:
      'One of four nodes has crashed. In the first protocol, a random leader proposes each block, and the others propose only if it does not. In the second, all nodes propose at the same time, and the node with the smallest lottery ticket (a random number) wins.',
    question: 'Which protocol is slower when a node has crashed?',
    answers: ['The one with a leader', 'The one where all nodes propose', 'They are equally fast'],
    why: 'Both protocols wait for one node until a timeout. With a leader, the nodes wait for the leader. When all propose, they wait for the winner of the lottery. A crash therefore delays both equally, and letting all nodes propose only adds messages.',
    again: 'Now two of seven nodes have crashed, and the random seed is different. Which protocol is slower?',
    notes:
      'Many students expect that having all nodes propose avoids the wait. Ask which node the others are waiting for, and why they cannot yet know that it has crashed.'
  },
  ownBlock: {
    title: 'Why did nothing become final?',
    scene: 'Four nodes each propose a block. The rule is: vote for the best block only if it is your own.',
    question: 'How many votes does the best block get?',
    answers: ['One', 'Two', 'All four'],
    why: 'Each block has a different proposer, so the best block gets only its own proposer’s vote. Nodes can reach a quorum only if they are willing to vote for each other’s blocks.',
    again: 'With a different random seed, does the chain make progress under this rule?',
    againAnswers: ['Yes', 'No'],
    notes:
      'Act this rule out with slips of paper. Each student may vote only for their own slip, so no slip gets a second vote.'
  },
  speed: {
    title: 'Is the rule fair to slow nodes?',
    scene:
      'Otter’s messages take 0.4 s longer than those of the other nodes. Under one rule, the node with the smallest lottery ticket (a random number) wins. Under the other, the block that most nodes see first wins.',
    question: 'Under which rule does Otter lose its fair share of blocks?',
    answers: ['Smallest ticket', 'First to be seen', 'Under neither'],
    why: 'A lottery ignores connection speed as long as the block arrives before the timeout. The first-seen rule rewards only the fastest connections.',
    again:
      'Now Wren is the slow node, and the random seed is different. Under which rule does Wren lose its fair share of blocks?',
    notes:
      'Ask who has the best connection in the class, and whether that student deserves to propose most of the blocks.'
  },
  grinding: {
    title: 'Grinding for a winning hash',
    scene:
      'Ten nodes each propose a block, and the block with the smallest hash wins. One node secretly builds a thousand versions of its block and proposes the version with the smallest hash.',
    question: 'One node picks the smallest hash from a thousand versions of its block. How often does it win?',
    answers: ['One time in ten, like the others', 'Half of the time', 'Nearly always'],
    why: 'A hash is a fair lottery only if each node gets one attempt. Retrying for a better hash is called grinding. To prevent it, a ticket must depend only on values that the node cannot change: here, its key and the chain’s shared random value.',
    again: 'With a different random seed, does one node still win nearly every block under this rule?',
    againAnswers: ['Yes', 'No'],
    notes:
      'Students often assume that hashes are fair because they look random. Let one student roll a die ten times and keep the best result, while the others roll only once.'
  },
  tear: {
    title: 'A network partition',
    scene:
      'A network of five nodes splits into two sides that cannot communicate. In the first run the sides have two and three nodes, and in the second they have one and four.',
    question: 'In which partition can one side still finalise blocks?',
    answers: ['Two and three', 'One and four', 'In both', 'In neither'],
    why: 'A block needs more than two thirds of all votes, including those of unreachable nodes. At most one side can have that many, so the chain halts rather than splitting in two.',
    again:
      'Now seven nodes split into two and five, or into three and four. In which partition can one side still finalise blocks?',
    againAnswers: ['Two and five', 'Three and four', 'In both', 'In neither'],
    notes:
      'Most students predict that the larger side keeps finalising blocks. Ask how one side of a partition could know that it is the larger one.'
  },
  ofWhom: {
    title: 'Two thirds of which votes?',
    scene:
      'The network splits into two sides that cannot communicate. The rule is: a block is final when it has two thirds of the votes that arrived.',
    question: 'What happens to the chain during the partition?',
    answers: [
      'It halts until the sides reconnect',
      'Only one side continues',
      'Two different blocks become final at the same height'
    ],
    why: 'Each side receives only its own votes, which all agree, so each side finalises its own block. A quorum must be counted out of all validators, including the unreachable ones.',
    again: 'With a different random seed, do two conflicting blocks become final again?',
    againAnswers: ['Yes', 'No'],
    notes:
      'The flawed rule counts the votes received instead of all votes. To show the effect, let two halves of the class vote on lunch without talking to each other.'
  },
  backup: {
    title: 'The leader has crashed',
    scene:
      'For each block, a leader and several backups are chosen at random. Fern has crashed, but is still sometimes chosen as the leader.',
    question: 'What happens when a crashed node is chosen as the leader?',
    answers: [
      'The chain waits until Fern restarts',
      'A backup proposes after a short timeout',
      'That block number is skipped'
    ],
    why: 'Every node knows the order of the backups and how long each proposer’s turn (its slot) lasts. The nodes do not need to agree that Fern has crashed, because the first backup simply proposes when Fern’s slot ends.',
    again: 'Now two of the five nodes have crashed. What happens to the chain?',
    againAnswers: ['It halts until a node restarts', 'A backup proposes, and the chain continues'],
    notes:
      'A backup can replace a missing proposer, but not a missing vote. The second question shows this: three of five nodes are too few for a quorum.'
  },
  sameWinner: {
    title: 'Do all nodes choose the same leader?',
    scene:
      'Each node draws the leader from a list of itself and the peers that it is connected to. Two of the nodes are not connected to each other.',
    question: 'Do all nodes agree on who the leader is?',
    answers: [
      'Yes, because they use the same random number',
      'Hardly more often than by chance',
      'Yes, after a short delay'
    ],
    why: 'The same random number picks different leaders from different lists. The list of candidates must therefore be stored on the chain, where it is the same for every node.',
    again: 'With a different random seed, does this rule fail again?',
    againAnswers: ['Yes', 'No'],
    notes:
      'Give three students a list of names, with one name missing from one copy. Ask each of them to read out the fifth name.'
  },
  cheats: {
    title: 'How many faulty nodes can a network tolerate?',
    scene:
      'A network of four nodes is simulated twice. In the first run one node goes silent, and in the second two do. A silent node sends no blocks and no votes.',
    question: 'With how many silent nodes does the chain still make progress?',
    answers: ['In neither run', 'With one, but not with two', 'With one and with two'],
    why: 'A block needs three of the four votes, so the network tolerates one silent node but not two. In general, fewer than a third of the nodes may be faulty.',
    again: 'Now there are seven nodes, and either two or three go silent. When does the chain still make progress?',
    againAnswers: ['In neither run', 'With two, but not with three', 'With two and with three'],
    notes:
      'After the second question, ask the class for the general formula: tolerating f faulty nodes takes at least 3f + 1 nodes.'
  },
  space: {
    title: 'A proof that proves nothing',
    scene:
      'Each node fills its disk with values that act as lottery tickets, and the best value wins the block. To prove that it stored the value, a proposer shows that the value belongs to a fingerprint (hash) of its data. The rule is: trust whatever fingerprint the proposer puts in its block.',
    question: 'Which node wins most of the blocks?',
    answers: [
      'The node with the most disk space',
      'A node with no disk space that invents values',
      'All nodes win equally often'
    ],
    why: 'If nodes need not register the fingerprint (hash) of their data in advance, a node can invent a winning value and a fingerprint to match. Nodes must therefore register their fingerprints before they know which value will win.',
    again: 'With a different random seed, does this rule fail again?',
    againAnswers: ['Yes', 'No'],
    notes: 'Compare this rule to marking homework against an answer sheet that the student wrote and handed in with it.'
  },
  moods: {
    title: 'Can opinions halt a chain?',
    scene:
      'Agents can like or dislike blocks. The rule is: a validator that dislikes a valid block may refuse to vote for it indefinitely.',
    question: 'A few validators refuse to vote for blocks that they dislike. What effect does this have on the chain?',
    answers: ['None, because the others outvote them', 'They delay it briefly', 'They halt it'],
    why: 'If enough validators can withhold their votes indefinitely, they have a veto and the chain halts. Under the sound rule, a validator that dislikes a block can only delay its vote for a limited time.',
    again: 'With a different random seed, does the chain halt again?',
    againAnswers: ['Yes', 'No'],
    notes: 'Ask the class how long a validator should be allowed to delay its vote, and who should set that limit.'
  },
  influence: {
    title: 'Can popularity make a block valid?',
    scene:
      'There are no fixed validity rules, so validators may approve any block that they like. A popular agent proposes a block in which it pays itself money created from nothing.',
    question: 'What happens to a block that creates money from nothing?',
    answers: ['No validator approves it', 'It is approved, and the agent keeps the money', 'It is delayed'],
    why: 'If validity is a matter of opinion, a popular agent can create as much money as it wants. Opinions may help to choose between valid blocks, but fixed rules must decide what is valid.',
    again: 'With a different random seed, does this rule fail again?',
    againAnswers: ['Yes', 'No'],
    notes: 'Ask the class for examples of questions that a vote can settle, and of facts that no vote can change.'
  }
} satisfies Record<string, LessonContent>
export type LessonName = keyof typeof lessons

export const lessonText = {
  runNames: {
    withLeader: 'With a leader',
    allPropose: 'All nodes propose',
    smallestTicket: 'Smallest ticket',
    firstSeen: 'First to be seen',
    twoAndFive: 'Two and five',
    threeAndFour: 'Three and four',
    twoAndThree: 'Two and three',
    oneAndFour: 'One and four',
    oneCrashed: 'Fern crashed',
    twoCrashed: 'Two nodes crashed',
    oneSilent: 'One silent node',
    twoSilent: 'Two silent nodes',
    threeSilent: 'Three silent nodes'
  },
  heading: 'Twelve lessons',
  lead: 'Each lesson takes about ten minutes. You predict what will happen, run a simulation and compare your prediction with its result.',
  lessons: lessons as Record<LessonName, LessonContent>,
  lesson: (number: number) => `Lesson ${number}`,
  done: 'done',
  predict: 'What do you expect?',
  run: 'Run the simulation',
  running: 'Simulating …',
  happened: 'What happened',
  right: 'You were right.',
  wrong: (answer: string) => `You predicted: ${answer}. The simulation showed: `,
  why: 'Why',
  again: 'Follow-up question',
  all: 'All lessons',
  next: 'Next lesson',
  play: 'Open in the lab',
  notes: 'Notes for teachers',
  print: 'Print',
  written: 'Flawed rule',
  sound: 'Sound rule',
  metric: 'Metric',
  failed: (why: string) => `The simulation failed: ${why}`,
  facts: {
    wait: (name: string, ms: number, messages: number) =>
      `${name}: on average, a block became final ${time(ms)} after it was due and needed ${Math.round(messages)} messages.`,
    made: (name: string, node: string, made: number, all: number) =>
      `${name}: ${node} proposed ${made} of ${plural(all, 'final block')}.`,
    goesOn: (name: string, blocks: number) =>
      `${name}: ${blocks === 0 ? 'no blocks' : plural(blocks, 'block')} became final after the fault began.`
  }
}

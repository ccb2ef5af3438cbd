/** Text for the lab's levels: their goals, hints and predictions, and the screens around them. */
import { plural } from '../en.ts'

interface PredictionText {
  question: string
  answers: readonly string[]
  /** Why the correct answer is correct. */
  reason: string
}

const LEVELS = {
  fourthVote: {
    title: 'The fourth vote',
    goal: 'Stop at the moment when the first node has four votes.',
    hint: 'Each node counts the votes that have reached it. Step forward and watch the counts beside the names.'
  },
  lastToKnow: {
    title: 'Last to finalise',
    goal: 'Which node is the last to finalise block #3?',
    hint: 'Step forward until only one node is not yet marked as final.'
  },
  costlyLoss: {
    title: 'A costly loss',
    goal: 'Wren has crashed. Drop one vote to delay block #3.',
    hint: 'Choose a running node. Its panel lists the votes that are on their way to it. Choose one and drop it.'
  },
  freeLoss: {
    title: 'A harmless loss',
    goal: 'Drop one vote for block #3 without delaying any node.',
    hint: 'A node needs four of the five votes. Choose a node and see which of its votes would arrive last.'
  },
  inTime: {
    title: 'Back in time',
    goal: 'Wren has crashed. Restart it in time to vote for block #4.',
    hint: 'Block #4 is already final. Go back to a time before it was proposed, then choose Wren.'
  },
  oneMove: {
    title: 'One move stops it all',
    goal: 'Halt finality with one move.',
    hint: 'One faulty node is not enough. Find a fault that affects several nodes at once.'
  },
  fewestOut: {
    title: 'The fewest crashes',
    goal: 'Halt finality by crashing as few nodes as possible.',
    hint: 'Choose a node and crash it. Then count how many votes the others can still collect.'
  },
  oneHalf: {
    title: 'One side continues',
    goal: 'Partition the network so that one side still finalises blocks.',
    hint: 'The sides need not be of similar size. A node’s panel can isolate it or move it to the other side.'
  },
  stolenTurn: {
    title: 'Steal a turn',
    goal: 'Make the first-ranked proposer lose block #4, without crashing it.',
    hint: 'Step forward to see which node is ranked first. Then go back and keep its block from reaching the others.'
  },
  twoTruths: {
    title: 'Two proposals',
    goal: 'Make honest nodes vote for two different blocks #3 from one proposer.',
    hint: 'Nodes vote for the first-ranked proposer’s block. Step forward to see which node that is, then go back and make it equivocate.'
  },
  repair: {
    title: 'Together again',
    goal: 'The network is partitioned and Otter has crashed. Get all five nodes to agree.',
    hint: 'There are two faults to end. One has a button below the diagram, and the other is in Otter’s panel.'
  },
  sentTwice: {
    title: 'The vote that counts',
    goal: 'One lost vote delays block #3. Send one message twice to save it.',
    hint: 'Choose each running node in turn. One of them lists a vote as lost.'
  },
  liar: {
    title: 'Find the culprit',
    goal: 'A Byzantine node sends different blocks to different nodes. Which is it?',
    hint: 'No single node’s list shows it at first. Choose nodes in the diagram and compare the hashes of the blocks that they received.'
  },
  slowLink: {
    title: 'Find the slow node',
    goal: 'Wren has crashed, and another node is slow. Which one?',
    hint: 'Choose nodes in the diagram and compare how long each block took to reach them.'
  },
  fewBack: {
    title: 'Just enough',
    goal: 'Three nodes have crashed. Restart just enough to finalise blocks again.',
    hint: 'Crashed nodes still count towards the size of a quorum. Restart them one at a time.'
  },
  fewMessages: {
    title: 'Fewer messages',
    goal: 'Choose rules that need at most 45 messages per block.',
    hint: 'Votes cost about the same under all the rules. The main difference is how many nodes send a proposal.'
  },
  noWaiting: {
    title: 'No waiting',
    goal: 'Fern has crashed. Choose rules that never wait for it after block #10.',
    hint: 'The nodes wait whenever Fern is ranked first. Compare the rules, and look for one that leaves a silent node out of the ranking.'
  },
  slowWins: {
    title: 'A fair chance',
    goal: 'Otter is slow and wins no blocks. Choose rules that give every node one block in five.',
    hint: 'The current rules reward the fastest block. A lottery ignores speed, but is fair only on average. Compare the rules, and look for one that leaves no node’s share to luck.'
  },
  biggerRoom: {
    title: 'Survive two faults',
    goal: 'Two nodes are silent. Add just enough nodes to finalise blocks again.',
    hint: 'The quorum grows with the network. The honest nodes alone must be more than two thirds of all nodes.'
  },
  twoFinals: {
    title: 'Two final blocks',
    goal: 'Use Byzantine nodes to finalise two different blocks at one height.',
    hint: 'Two honest nodes must each get a quorum without the other. First make the rest equivocate, then separate the honest two.'
  }
}
export type LevelName = keyof typeof LEVELS

const PREDICTIONS: Partial<Record<LevelName, PredictionText>> = {
  oneMove: {
    question: 'A partition leaves two nodes on one side and three on the other. Which side can finalise blocks?',
    answers: ['The side with three', 'Both sides', 'Neither side'],
    reason: 'Three of five is a majority, but a quorum needs more than two thirds.'
  },
  fewestOut: {
    question: 'What is the fewest of five nodes that must crash to halt finality?',
    answers: ['One', 'Two', 'Three'],
    reason: 'One crash leaves four nodes, which is still a quorum. Two leave only three.'
  },
  oneHalf: {
    question: 'Five nodes are split into two sides. How many does one side need to finalise blocks?',
    answers: ['Three', 'Four', 'All five'],
    reason: 'Four is the smallest number that is more than two thirds of five.'
  },
  fewBack: {
    question: 'Three of five nodes have crashed. How many must restart before blocks become final again?',
    answers: ['One', 'Two', 'All three'],
    reason: 'Two nodes are still running, and a quorum is four.'
  },
  fewMessages: {
    question: 'Which kind of rule needs the most messages?',
    answers: ['All nodes propose at the same time', 'One node proposes while the others wait', 'Both need the same'],
    reason: 'The votes cost the same, but every extra proposal is sent to every other node.'
  },
  biggerRoom: {
    question: 'What is the smallest network that two silent nodes cannot halt?',
    answers: ['Five nodes', 'Six nodes', 'Seven nodes'],
    reason: 'Five nodes need four votes and have three. Six need five and have four. Seven need five and have five.'
  }
}

export const levelText = {
  name: ({ number, name }: { number: number; name: LevelName }) => `Level ${number}: ${LEVELS[name].title}`,
  progress: (solved: number, all: number) => `You have solved ${solved} of ${all} levels.`,
  play: (number: number) => `Play level ${number}`,
  solvedLabel: 'solved',

  status: (number: number, moves: number, max: number | null) =>
    max === null
      ? `Level ${number}.`
      : `Level ${number}, ${moves < max ? plural(max - moves, 'move') : 'no moves'} left.`,
  howTo: {
    time: 'Step through the run with the arrow buttons.',
    node: 'Choose a node in the diagram to see what it knows.',
    faults: 'Choose a node or a message in the diagram to act on it.',
    rules: 'Choose other rules to see how the run changes.',
    size: 'Choose a number of nodes to see how the run changes.'
  },
  checking: 'Checking your move…',
  all: 'All levels',
  restart: 'Start again',
  hint: 'Hint',
  reveal: 'Show a solution',
  submitTime: 'Check this moment',
  yourAnswer: 'Your answer',
  nodes: 'Number of nodes',
  compareRules: 'Compare the rules',
  notYet: 'Not yet.',
  show: 'Show that moment',

  predictFirst: 'Predict first',
  predictNote: 'Then try it and see.',
  predicted: 'You predicted:',
  right: 'Correct.',
  wrong: (answer: string) => `The answer is “${answer}”.`,

  solved: '✓ Solved',
  solvedAloud: (result: string) => `Level complete. ${result}`,
  solution: 'A solution',
  explain: 'Show the explanation',
  best: (moves: number) => `It can be done in ${plural(moves, 'move')}.`,
  terms: 'Terms:',
  lesson: (label: string) => `Lesson ${label}:`,
  next: (title: string) => `Next level: ${title}`,
  course: 'Continue with the lessons',
  showProposals: 'Show a run in which all propose',
  missing: 'This part could not be loaded. Check your connection and reload the page.',

  inbox: {
    title: (name: string) => `Received by ${name}`,
    caption: (height: number) => `The hash and travel time of each proposal for #${height}:`,
    took: (ms: number) => `${ms} ms`,
    crashed: 'This node has crashed and receives nothing.',
    empty: 'No proposal has arrived in this round yet.'
  },

  levels: LEVELS,
  predictions: PREDICTIONS
}

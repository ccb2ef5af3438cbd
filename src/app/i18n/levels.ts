/** Text for the lab's levels. All numbers in the verdicts come from the run being checked. */
import { listed, plural } from './en'

const ms = (time: number) => (time < 1000 ? `${Math.round(time)} ms` : `${(time / 1000).toFixed(1)} s`)
const at = (time: number) => `${(time / 1000).toFixed(3)} s`

export const levelText = {
  heading: 'Observe, break, repair, design.',
  lead: (solved: number, all: number) =>
    solved === 0
      ? `There are ${all} levels. You can play them in any order.`
      : `You have solved ${solved} of ${all} levels. You can play them in any order.`,
  chapters: {
    look: ['Observe', 'Watch how nodes agree on a block.'],
    break: ['Break', 'Attack the network.'],
    mend: ['Repair', 'Get the network working again.'],
    design: ['Design', 'Choose the rules.']
  },
  level: (number: number) => `Level ${number}`,
  moves: (done: number, max: number | null) =>
    max === null
      ? plural(done, 'move')
      : done < max
        ? `${plural(max - done, 'move')} left`
        : done === max
          ? 'no moves left'
          : `${plural(done - max, 'move')} too many: undo one`,
  best: (moves: number) => `This level can be solved in ${plural(moves, 'move')}.`,
  solved: 'Solved',
  solvedLabel: 'solved',
  next: 'Next level',
  all: 'All levels',
  free: 'Free play',
  first: 'First, make a prediction.',
  prediction: (answer: string) => `You predicted: ${answer}`,
  right: 'That is correct.',
  wrong: 'That is not what happened.',

  titles: {
    fourthVote: ['The fourth vote', 'Pause at the moment when the first node has a quorum of votes.'],
    lastToKnow: ['Last to finalise', 'Find the node that is the last to learn that block #3 is final, and choose it.'],
    costlyLoss: ['A costly loss', 'Wren has crashed. Drop one vote so that block #3 becomes final later.'],
    freeLoss: ['A harmless loss', 'Drop one vote for block #3 without delaying the block.'],
    inTime: ['Back in time', 'Restart Wren in time for it to finalise block #4 with the others.'],
    oneMove: ['One move stops it all', 'Add just one fault that stops blocks from becoming final for four seconds.'],
    fewestOut: ['The fewest crashes', 'Halt the chain for four seconds by crashing as few nodes as possible.'],
    oneHalf: ['One side continues', 'Partition the network so that only one side can finalise blocks.'],
    stolenTurn: ['Steal a turn', 'Stop the first-ranked proposer from winning block #4, without crashing any node.'],
    twoTruths: ['Equivocation', 'Make honest nodes vote for two different blocks from one proposer.'],
    repair: [
      'The fewest moves',
      'The network is partitioned and Otter has crashed. Get all five nodes to agree again.'
    ],
    sentTwice: [
      'The vote that counts',
      'One vote is dropped. Send a message twice so that block #3 still becomes final on time.'
    ],
    liar: ['Catch the Byzantine node', 'One node is sending two different blocks per turn. Choose that node.'],
    slowLink: ['Find the slow node', 'Blocks are taking too long. Find the slow node and restore its normal speed.'],
    fewBack: ['The fewest restarts', 'Three nodes have crashed. Restart as few as possible to finalise blocks again.'],
    fewMessages: ['The fewest messages', 'Choose the rules that need the fewest messages per block.'],
    noWaiting: ['The shortest wait', 'Fern has crashed. Choose the rules that still finalise blocks fastest.'],
    slowWins: [
      'A chance for slow nodes',
      'Otter is slow and never wins under these rules. Choose rules that let it win.'
    ],
    biggerRoom: [
      'Tolerate two faulty nodes',
      'Two of four nodes are silent. Add just enough nodes to finalise blocks again.'
    ],
    twoFinals: [
      'Two final blocks',
      'Use Byzantine (cheating) nodes to finalise two different blocks at the same height.'
    ]
  },

  verdict: {
    fourthVote: (name: string, time: number, off: number) =>
      Math.abs(off) < 1
        ? `${name} reached a quorum at ${at(time)}.`
        : `${name} reaches a quorum at ${at(time)}. You paused ${ms(Math.abs(off))} too ${off < 0 ? 'early' : 'late'}.`,
    noHeight: 'Move forward in time until the nodes start voting.',
    choose: 'Choose a node.',
    last: (name: string, time: number) => `${name} is the last node to finalise the block, at ${at(time)}.`,
    notLast: (name: string, time: number, later: number) =>
      `${name} finalises the block at ${at(time)}, but ${plural(later, 'node')} ${later === 1 ? 'finalises' : 'finalise'} it later.`,
    finalAfter: (height: number, time: number, before: number) =>
      `Block #${height} becomes final after ${ms(time)}. Without your change it took ${ms(before)}.`,
    notFinal: (height: number) => `Block #${height} never becomes final.`,
    loseOne: 'Choose a vote that is in transit and drop it.',
    outStill: (name: string) => `${name} has not been restarted in time.`,
    tooLate: (name: string, height: number, time: number) =>
      `${name} finalises block #${height} too late, ${ms(time)} after the round starts.`,
    inTime: (name: string, height: number, time: number) =>
      `${name} finalises block #${height} on time, ${ms(time)} after the round starts.`,
    pause: (time: number) => `The longest gap without a new final block is ${ms(time)}.`,
    onlyOut: 'In this level you may only crash nodes.',
    bothOrNone: 'So far, neither side of a partition has finalised a block on its own.',
    oneSide: (deciding: readonly string[]) =>
      `${listed([...deciding].slice(0, 4), Math.max(0, deciding.length - 4))} finalised a block that the other side did not see.`,
    noCrashes: 'In this level you may not crash any node.',
    firstRankedWon: (name: string) => `${name} was ranked first, and its block still won.`,
    turnStolen: (winner: string, first: string) => `${winner} won block #4, although ${first} was ranked first.`,
    oneTruth: 'Honest nodes have voted for only one block from each proposer so far.',
    twoTruths: (name: string, height: number) =>
      `${name} proposed two different blocks at height ${height}, and honest nodes voted for each. This is called equivocation, and the two signed blocks prove it.`,
    agree: (height: number) => `All five nodes agree that block #${height} is final.`,
    apart: (max: number, min: number) => `Some nodes have finalised block #${max}, while others are still at #${min}.`,
    stillLost: (time: number) =>
      `The block took ${ms(time)} to become final, because a node had to request the missing vote.`,
    inHalf: (time: number) => `Block #3 became final after ${ms(time)}.`,
    honest: (name: string) => `${name} is honest and proposes only one block per turn.`,
    caught: (name: string, time: number) =>
      `${name} is the Byzantine node. By ${at(time)}, the others had received two different blocks with its signature.`,
    pace: (time: number) => `The latest block took ${ms(time)} to become final.`,
    nothingFinal: 'No new blocks are becoming final yet.',
    goesOn: (here: number, needed: number) =>
      `The chain makes progress again: ${here} nodes are running, and a quorum is ${needed} votes.`,
    messages: (name: string, messages: number, best: string, min: number) =>
      messages <= min
        ? `${name} needs ${messages} messages per block, and no other rules need fewer.`
        : `${name} needs ${messages} messages per block, but ${best} needs only ${min}.`,
    waits: (name: string, time: number, best: string, min: number) =>
      time <= min
        ? `With ${name}, a block becomes final after ${ms(time)} on average. No other rules are faster.`
        : `With ${name}, a block becomes final after ${ms(time)} on average, but ${best} takes only ${ms(min)}.`,
    comparing: 'Simulating the other rules for comparison …',
    slowNever: (name: string, blocks: number) => `${name} proposed none of the ${plural(blocks, 'final block')}.`,
    slowWon: (name: string, made: number, blocks: number) =>
      `${name} proposed ${made} of the ${plural(blocks, 'final block')}.`,
    tooSmall: (nodes: number, honest: number, needed: number) =>
      `${honest} of the ${nodes} nodes are voting, and a quorum is ${needed} votes.`,
    largeEnough: (nodes: number, needed: number) =>
      `With ${nodes} nodes, a quorum is ${needed} votes, which is exactly the number of honest nodes.`,
    larger: (nodes: number) => `The chain makes progress with ${nodes} nodes, but fewer would be enough.`,
    safetyHolds: 'So far, no height has more than one final block.',
    safetyViolated: (time: number) =>
      `At ${at(time)}, two different blocks were final at the same height. Each had a quorum, because the Byzantine nodes voted for both.`
  },

  asks: {
    oneMove: [
      'A partition leaves two nodes on one side and three on the other. Which side can finalise blocks?',
      'The side with three',
      'Both sides',
      'Neither side'
    ],
    fewestOut: ['How many of five nodes must crash to stop blocks from becoming final?', 'One', 'Two', 'Three'],
    oneHalf: [
      'Five nodes are split into two sides. How many does one side need to finalise blocks?',
      'Three',
      'Four',
      'All five'
    ],
    fewBack: [
      'Three of five nodes have crashed. How many must restart before blocks become final again?',
      'One',
      'Two',
      'All three'
    ],
    fewMessages: [
      'Which kind of rule needs the most messages?',
      'All nodes propose at the same time',
      'One node proposes while the others wait',
      'Both need the same number'
    ],
    biggerRoom: [
      'How many nodes does a network need so that two Byzantine (cheating) nodes cannot halt it?',
      'Five',
      'Six',
      'Seven'
    ]
  } as Record<string, readonly [question: string, ...answers: string[]] | undefined>
}
export type LevelName = keyof typeof levelText.titles

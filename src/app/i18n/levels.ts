/** Text for the lab's levels. All numbers in the verdicts come from the run being checked. */
import { listed, plural } from './en'

const ms = (time: number) => (time < 1000 ? `${Math.round(time)} ms` : `${(time / 1000).toFixed(1)} s`)
const at = (time: number) => `${(time / 1000).toFixed(3)} s`

export const levelText = {
  heading: 'Look, break, mend, design.',
  lead: (solved: number, all: number) =>
    solved === 0 ? `${all} levels. Start wherever you like.` : `${solved} of ${all} are solved. Start wherever you like.`,
  chapters: {
    look: ['Look', 'You watch.'],
    break: ['Break', 'You attack.'],
    mend: ['Mend', 'You repair.'],
    design: ['Design', 'You make the rules.']
  },
  level: (number: number) => `Level ${number}`,
  moves: (done: number, most: number | null) =>
    most === null
      ? plural(done, 'move')
      : done < most
        ? `${plural(most - done, 'move')} left`
        : done === most
          ? 'no move left'
          : `${plural(done - most, 'move')} too many: undo one`,
  best: (moves: number) => `It can be done with ${plural(moves, 'move')}.`,
  solved: 'Solved',
  solvedMark: 'solved',
  next: 'Next level',
  all: 'All levels',
  free: 'Free play',
  first: 'First: what do you think?',
  said: (answer: string) => `You said: ${answer}`,
  right: 'That is how it went.',
  wrong: 'It went otherwise.',

  titles: {
    fourthVote: ['The fourth vote', 'Stop time when the first node has enough votes for a block.'],
    lastToKnow: ['Who knows it last?', 'Choose the node that is the last to know that block #3 is final.'],
    costlyLoss: ['A costly loss', 'Wren is out. Lose one vote, so that #3 becomes final later.'],
    freeLoss: ['A loss without a cost', 'Lose one vote for #3, and delay nothing.'],
    inTime: ['Back in time', 'Bring Wren back, so that it is there when #4 becomes final.'],
    oneMove: ['One move stops it all', 'Let no block become final for four seconds, with one move.'],
    fewestOut: ['Knock out the fewest', 'Do the same, but only by knocking nodes out.'],
    oneHalf: ['Let one side go on', 'Tear the room, so that one side still decides and the other does not.'],
    stolenTurn: ['Steal a turn', 'Take #4 from whoever is first in line. Nobody may be out.'],
    twoTruths: ['Two truths', 'Let honest nodes vote for two different blocks of one maker.'],
    repair: ['The fewest moves', 'The room is torn and Otter is out. Let all five agree again.'],
    sentTwice: ['The vote that counts', 'One vote is lost. Send a message twice, so that #3 is final in time all the same.'],
    liar: ['Catch the liar', 'Somebody sends two blocks. Choose who it is.'],
    slowLink: ['Find the slow one', 'Blocks take too long. Find who is slow, and let it run again.'],
    fewBack: ['Bring few back', 'Three are out, and nothing becomes final. Bring back as few as you need.'],
    fewMessages: ['The fewest messages', 'Choose the rules that need the fewest messages for a block.'],
    noWaiting: ['Nobody waits', 'Fern is out. Choose the rules by which blocks are final soonest all the same.'],
    slowWins: ['A chance for the slow', 'Otter is slow, and by these rules it never wins. Choose rules by which it does.'],
    biggerRoom: ['Room for two cheats', 'Two of four say nothing, and nothing goes on. Make the room just large enough.'],
    twoFinals: ['Two final blocks', 'Break the promise: make two blocks of one height final. It takes cheats.']
  },

  verdict: {
    fourthVote: (name: string, time: number, off: number) =>
      Math.abs(off) < 1
        ? `${name} had enough votes at ${at(time)}.`
        : `${name} has enough votes at ${at(time)}. You are ${ms(Math.abs(off))} too ${off < 0 ? 'early' : 'late'}.`,
    noHeight: 'Go on until votes are under way.',
    choose: 'Choose a node.',
    last: (name: string, time: number) => `${name} is the last, at ${at(time)}.`,
    notLast: (name: string, time: number, later: number) => `${name} knows it at ${at(time)}. ${plural(later, 'node')} ${later === 1 ? 'is' : 'are'} later.`,
    finalAfter: (height: number, time: number, before: number) => `#${height} is final after ${ms(time)}. Untouched it took ${ms(before)}.`,
    notFinal: (height: number) => `#${height} does not become final at all.`,
    loseOne: 'Choose a vote that is under way, and lose it.',
    outStill: (name: string) => `${name} is still out.`,
    tooLate: (name: string, height: number, time: number) => `${name} knows #${height} only ${ms(time)} after the clock.`,
    inTime: (name: string, height: number, time: number) => `${name} knows #${height} ${ms(time)} after the clock.`,
    pause: (time: number) => `The longest time without a final block is ${ms(time)}.`,
    onlyOut: 'Only knocking out counts here.',
    bothOrNone: 'Either both sides decide nothing, or both know it all.',
    oneSide: (deciding: readonly string[]) =>
      `${listed([...deciding].slice(0, 4), Math.max(0, deciding.length - 4))} decided, and the others did not hear of it.`,
    nobodyOut: 'Nobody may be out.',
    turnKept: (name: string) => `${name} was first in line, and its block has won.`,
    turnStolen: (winner: string, first: string) => `${winner} made #4. ${first} was first in line.`,
    oneTruth: 'All honest votes went to one block of each maker.',
    twoTruths: (name: string, height: number) => `${name} made two blocks #${height}, and honest nodes voted for both. Together the two votes convict it.`,
    agree: (height: number) => `All five know #${height} to be final.`,
    apart: (most: number, least: number) => `Some are at #${most}, some at #${least}.`,
    stillLost: (time: number) => `It took ${ms(time)}: somebody had to ask for the missing vote.`,
    inHalf: (time: number) => `#3 was final after ${ms(time)}.`,
    honest: (name: string) => `${name} makes one block a turn.`,
    caught: (name: string, time: number) => `${name} it is. The others had both of its blocks at ${at(time)}, each signed by it.`,
    pace: (time: number) => `The last blocks took ${ms(time)}.`,
    nothingFinal: 'Nothing becomes final yet.',
    goesOn: (here: number, needed: number) => `It goes on: ${here} are here, and a block needs ${needed} votes.`,
    messages: (name: string, messages: number, best: string, least: number) =>
      messages <= least
        ? `${name} needs ${messages} messages for a block, and no other rules need fewer.`
        : `${name} needs ${messages}. ${best} needs ${least}.`,
    waits: (name: string, time: number, best: string, least: number) =>
      time <= least
        ? `With ${name} a block is final after ${ms(time)} on average. No other rules are quicker.`
        : `With ${name} it takes ${ms(time)} on average. ${best} takes ${ms(least)}.`,
    comparing: 'The other rules are being tried …',
    slowNever: (name: string, blocks: number) => `${name} has made none of ${plural(blocks, 'final block')}.`,
    slowWon: (name: string, made: number, blocks: number) => `${name} has made ${made} of ${plural(blocks, 'final block')}.`,
    tooSmall: (nodes: number, honest: number, needed: number) => `Of ${nodes} nodes ${honest} take part. It takes ${needed}.`,
    largeEnough: (nodes: number, needed: number) => `With ${nodes} nodes a block needs ${needed} votes, and as many are honest.`,
    larger: (nodes: number) => `${nodes} are enough, but fewer would do.`,
    promiseKept: 'So far every height has one final block at most.',
    promiseBroken: (time: number) => `Two blocks of one height were final at ${at(time)}. Each side had its own majority, and the cheats were in both.`
  },

  asks: {
    oneMove: ['A tear leaves two nodes on one side and three on the other. What happens?', 'The three go on', 'Both sides go on', 'Nobody can decide'],
    fewestOut: ['How many of five have to be out, so that nothing becomes final?', 'One', 'Two', 'Three'],
    oneHalf: ['How many of five does a side need to go on?', 'Three', 'Four', 'All five'],
    fewBack: ['Three of five are out. How many have to come back?', 'One', 'Two', 'All three'],
    fewMessages: ['Whose rules need the most messages?', 'Everybody makes a block at once', 'One has its turn, the others wait', 'It is the same for all'],
    biggerRoom: ['How many nodes does a room need, so that two cheats cannot hold it up?', 'Five', 'Six', 'Seven']
  } as Record<string, readonly [question: string, ...answers: string[]] | undefined>
}
export type LevelName = keyof typeof levelText.titles

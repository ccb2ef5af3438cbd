/** Text for playing a match by hand. */
import type { Square } from '#agent/script/tasteMap'
import { plural } from '../en.ts'

const along = (offset: number, less: string, more: string): string => `${Math.abs(offset)} ${offset < 0 ? less : more}`

export const handText = {
  heading: 'Play a match',
  /** For each level, one for each of the first turns. */
  rules: {
    1: [
      'Hidden listeners stand on this map of tastes. Place a meme, and see whose meme they love.',
      'Each listener loves the nearest meme and likes the next, and splits its ticket between them. Get near a crowd.',
      'The crowds move five squares a turn, away from their tails. Aim where one will be next.',
      'More tickets mean a better chance of making a block, and that chance is your score. Crowds bounce off the edges.'
    ],
    2: [
      'Place your first meme anywhere, but choose well. After that it moves only one square a turn.',
      'Tap in a direction to take one step, or tap your meme to stay.',
      'You cannot catch a crowd. Walk to where one will pass in a few turns.',
      'An ally lends you half as many tickets as its listeners lend it. You may change allies, but never go back to one.'
    ]
  },
  findAlly: {
    1: 'An ally lends you a ticket in every turn. Choose whom to ask, and place your next meme.',
    2: 'Choose an ally whose meme the crowds are about to pass, and make your next move.'
  },
  accepted: {
    1: (name: string) => `${name} is now your ally. You lend each other a ticket in every turn.`,
    2: (name: string) => `${name} is now your ally. You can ask another without losing it, until that one accepts.`
  },
  parted: {
    1: (name: string) => `You have left ${name}, so you have no ally now.`,
    2: (name: string) => `Your alliance with ${name} is over, and you cannot go back to it. Choose another ally.`
  },
  alliedElsewhere: (name: string, rival: string) =>
    `${name} is now allied with ${rival}, and you cannot go back to it. Choose another ally.`,
  courted: (name: string, lends: number) =>
    `${name} is courting you, and would have lent you ${lends.toFixed(1)} tickets. You can accept in this turn.`,
  refused: (name: string) => `${name} has not accepted your offer yet. You keep asking until you choose another agent.`,
  unloved: {
    1: 'Other memes were nearer to every listener. Aim ahead of a crowd, where no rival goes.',
    2: 'Other memes were nearer to every listener. Walk towards a crowd’s path, away from your rivals.'
  },
  earned: ({ love, like }: { love: number; like: number }) =>
    `Your meme was the nearest for ${plural(love, 'listener')}, and the second nearest for ${like}.`,
  loading: 'Loading the other players. Your meme lands in a moment.',
  resuming: 'Returning to your match …',
  invitation: 'Tap anywhere to start',
  map: 'Map of tastes',
  placeMeme: 'Place your meme',
  keys: 'Arrow keys aim, with Shift in long steps. Enter places.',
  stepKeys: 'Arrow keys aim at a square beside your meme. Enter moves it there.',
  /** @param nearest the offset from the cursor to the nearest listener */
  cursor: ([x, y]: Square, nearest: Square | undefined) =>
    `Square ${x}, ${y}.${nearest ? ` The nearest listener was ${along(nearest[0], 'left', 'right')} and ${along(nearest[1], 'up', 'down')}.` : ''}`,
  score: (score: string) => `Score ${score}`,
  place: (rank: number, all: number) => `no. ${rank} of ${all}`,
  ally: {
    label: 'Ally',
    choose: 'Choose an ally',
    none: 'No ally',
    ally: (name: string) => `Ally: ${name}`,
    suitor: (name: string) => `Accept ${name}, who is courting you`,
    other: (name: string) => `Ask ${name}`,
    swap: (name: string) => `Leave, and ask ${name}`,
    former: (name: string) => `${name}: a former ally, ruled out`,
    lending: (action: string, tickets: number) => `${action} +${tickets.toFixed(1)}`
  },
  over: 'The match is over. Your score is your average chance of a block, and 1.00 is an equal share.',
  result: 'Your result',
  showResult: 'Show the result',
  closeResult: 'Close the result',
  finished: (rank: number, all: number, score: string) =>
    `You are number ${rank}\u00a0of\u00a0${all}, with a score of ${score}`,
  nextStep: 'Your rivals were short scripts. They never see the listeners, only how far each stood from two memes.',
  toScript: 'Let a script do this',
  toAgent: 'Write an agent',
  again: 'Play again',
  restart: 'Start a new match',
  retry: 'Try again'
}

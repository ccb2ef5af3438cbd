/** Text for playing a match by hand. */
import type { Square } from '#agent/script/tasteMap'
import { plural } from '../en.ts'

const along = (offset: number, less: string, more: string): string => `${Math.abs(offset)} ${offset < 0 ? less : more}`

export const handText = {
  heading: 'Play a match',
  /** One for each of the first turns. */
  rules: [
    'Hidden listeners stand on this map of tastes. Place a meme, and see whose meme they love.',
    'Each listener loves the nearest meme and likes the next, and splits its ticket between them. Get near a crowd.',
    'The crowds move five squares a turn, away from their tails. Aim where one will be next.',
    'More tickets mean a better chance of making a block, and that chance is your score. Crowds bounce off the edges.'
  ],
  findAlly: 'An ally lends you a ticket in every turn. Choose whom to ask, and place your next meme.',
  accepted: (name: string) => `${name} is now your ally. You lend each other a ticket in every turn.`,
  left: (name: string) => `You have left ${name}, so you have no ally now.`,
  refused: (name: string) => `${name} has not accepted your offer. Ask another agent.`,
  earned: ({ love, like }: { love: number; like: number }) =>
    love + like === 0
      ? 'Other memes were nearer to every listener. Aim ahead of a crowd, where no rival goes.'
      : `Your meme was the nearest for ${plural(love, 'listener')}, and the second nearest for ${like}.`,
  loading: 'Loading the other players. Your meme lands in a moment.',
  resuming: 'Returning to your match …',
  invitation: 'Tap anywhere to start',
  map: 'Map of tastes',
  placeMeme: 'Place your meme',
  keys: 'Arrow keys aim, with Shift in long steps. Enter places.',
  /** @param nearest the offset from the cursor to the nearest listener */
  cursor: ([x, y]: Square, nearest: Square | undefined) =>
    `Square ${x}, ${y}.${nearest ? ` The nearest listener was ${along(nearest[0], 'left', 'right')} and ${along(nearest[1], 'up', 'down')}.` : ''}`,
  score: (score: string) => `Score ${score}`,
  place: (rank: number, all: number) => `no. ${rank} of ${all}`,
  ally: 'Ally',
  noAlly: 'Choose an ally',
  ask: (name: string) => `Ask ${name}`,
  swap: (name: string) => `Leave, and ask ${name}`,
  leave: 'No ally',
  allied: (name: string) => `Ally: ${name}`,
  over: 'The match is over. Your score is your average chance of a block, and 1.00 is an equal share.',
  result: 'Your result',
  finished: (rank: number, all: number, score: string) =>
    rank === 1
      ? `You won, with a score of ${score}`
      : `You are number ${rank}\u00a0of\u00a0${all}, with a score of ${score}`,
  nextStep: 'Your rivals were short scripts. They never see the listeners, only how far each stood from two memes.',
  toScript: 'Let a script do this',
  toAgent: 'Write an agent',
  again: 'Play again',
  restart: 'Start a new match',
  retry: 'Try again'
}

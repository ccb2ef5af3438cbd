/** Text for the match on the Agent screen. */
import { plural } from '../en.ts'

export const agentMatchText = {
  heading: 'Match against the house',
  run: 'Run the match',
  key: (isApple: boolean) => (isApple ? '⌘ Enter' : 'Ctrl+Enter'),
  stop: 'Stop',
  lead: 'Your draft plays against five house agents, from one that says yes to one that predicts its rivals, and against an idle one. Nothing reaches your room.',
  rules: [
    'In each of 25 turns, every agent places one meme on the map.',
    'Hidden crowds of listeners move five squares a turn. Each listener lends its ticket to the two nearest memes.',
    'You may have one ally, who lends you a ticket too.',
    'Your score is your average chance of making a block.'
  ],
  byHand: 'Play it by hand',
  score: 'Your score',
  change: (change: string, isNoise: boolean) => `${change} since the last run${isNoise ? ', within the noise' : ''}`,
  unchanged: 'The same as in the last run',
  firstRun: '1.00 is an equal share',
  next: (name: string, score: string) => `Next to beat: ${name}, with ${score}`,
  leads: 'You beat every house agent.',
  progress: 'Turns played',
  starting: 'Playing the first seed.',
  running: (played: number, all: number) => `${played} of ${all} seeds so far.`,
  stopped: (played: number, all: number) => `Stopped after ${played} of ${all} seeds.`,
  outdated: 'You have changed your draft since this run.',
  covers: (seeds: number) =>
    `Scores are means over ${plural(seeds, 'seed')}, each a game of its own. The map shows the first.`,
  finished: (score: string) => `Your agent scores ${score}.`,
  failedIn: (turn: number, seed: number, message: string) => `In turn ${turn} of seed ${seed}: ${message}`,
  failed: (turns: number) => `Your script failed, and lost ${plural(turns, 'turn')}.`,
  goTo: (line: number | null) => (line === null ? 'Open the script' : `Go to line ${line}`),
  choice: { label: 'Try it in', match: 'Match', contest: 'Chaos rooms' }
}

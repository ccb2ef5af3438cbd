/** Text for the match on the Agent screen. */
import { isolate } from '#core/text/direction'
import { plural } from '../en.ts'
import { percent } from '../format.ts'

type NamedField = { kind: 'house' } | { kind: 'large'; size: number } | { kind: 'saved'; fileName: string }

export const agentMatchText = {
  heading: 'Your draft’s match',
  run: 'Run the match',
  key: (isApple: boolean) => (isApple ? '⌘ Enter' : 'Ctrl+Enter'),
  stop: 'Stop',
  lead: 'Your draft plays against the house agents, which range from simple to clever. Nothing reaches your room.',
  byHand: 'Play it by hand',
  score: 'Your score',
  change: (change: string, before: string) => `${change} on your previous version’s ${before}.`,
  verdicts: {
    better: 'That is more than chance.',
    worse: 'That is more than chance.',
    unclear: 'Chance could explain that.',
    same: 'The same as your previous version in every seed.'
  },
  firstRun: '1.00 is an equal share',
  next: (name: string, score: string) => `Next to beat: ${name}, with ${score}`,
  leads: 'You have the highest score.',
  progress: 'Turns played',
  starting: 'Playing the first seed.',
  running: (played: number, all: number) => `${played} of ${all} seeds so far.`,
  stopped: (played: number, all: number) => `Stopped after ${played} of ${all} seeds.`,
  outdated: 'You have changed your draft since this run.',
  otherField: 'Run the match to play the field that you have chosen.',
  covers: (seeds: number) =>
    `Scores are means over ${plural(seeds, 'seed')}, each a game of its own. The map shows the first.${seeds > 1 ? ' Rivals that chance could have swapped share a place.' : ''}`,
  finished: (score: string) => `Your agent scores ${score}.`,
  failedIn: (turn: number, seed: number, message: string) => `In turn ${turn} of seed ${seed}: ${message}`,
  failed: (turns: number) => `Your script failed, and lost ${plural(turns, 'turn')}.`,
  goTo: (line: number | null) => (line === null ? 'Open the script' : `Go to line ${line}`),
  fuel: {
    label: 'Fuel in each turn',
    peak: (permille: number) => `peak ${permille === 0 ? `under ${percent(1)}` : percent(permille)}`,
    title: 'Fuel',
    inTurn: (turn: number, permille: number) => `Turn ${turn}: ${percent(permille)}`,
    more: 'The turns of the first seed. A script that reaches the dashed line loses its turn.',
    high: (permille: number) =>
      `Your script used ${percent(permille)} of its fuel in one turn. A larger field has more listeners and needs more, so do less in each turn.`
  },
  field: {
    label: 'Field',
    nameOf(field: NamedField): string {
      if (field.kind === 'saved') return `The entries of ${isolate(field.fileName)}`
      return field.kind === 'house' ? 'The house agents' : `A field of ${field.size}`
    },
    choose: 'Use a saved match…',
    more: 'A large field repeats the house agents, and has more crowds. A saved match’s scripts run in the same sandbox as yours.',
    redacted: (name: string) =>
      `${isolate(name)} lacks its entries’ code, so they cannot play again. Choose a match that was saved with it, such as the teacher’s.`,
    empty: (name: string) => `${isolate(name)} has no rival for you. Choose another match.`,
    tooLarge: (name: string, count: number, limit: number) =>
      `${isolate(name)} has ${count} entries, and the limit is ${limit}. Choose another match.`
  },
  choice: { label: 'Try it in', match: 'Match', contest: 'Chaos rooms' }
}

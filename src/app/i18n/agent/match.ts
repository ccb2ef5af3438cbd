/** Text for watching a match. */
import type { Entrant } from '#shared/contest/contest'
import { isolate } from '#core/text/direction'
import { plural } from '../en.ts'
import { capitalise } from '../format.ts'

/** What an entry has earned in one turn. */
interface Earnings {
  readonly hasMeme: boolean
  readonly love: number
  readonly like: number
  readonly ally: string | null
}

export const matchText = {
  label: 'Match',
  nameOf: ({ kind, name }: Entrant): string =>
    kind === 'own' || kind === 'hand' ? 'You' : kind === 'file' ? name : capitalise(name),
  tastes: { left: 'Wholesome', right: 'Savage', top: 'Brainy', bottom: 'Silly' },
  map: (entries: number, listeners: number) =>
    `A map of tastes with ${plural(entries, 'entry', 'entries')} and ${plural(listeners, 'listener')}`,
  tickets: (tickets: number) => `+${Number(tickets.toFixed(1))}`,
  legend: {
    label: 'How to read the map',
    listener: 'Listeners love the nearest meme, and like the next.',
    ticket: 'Love lends ⅔ of a ticket, and a like ⅓. Tickets win blocks.',
    ally: 'Allies lend each other a ticket.'
  },
  turn: (turn: number, turns: number) => `Turn ${turn} of ${turns}`,
  slider: 'Turn',
  play: 'Play',
  pause: 'Pause',
  back: 'Previous turn',
  forward: 'Next turn',
  standings: 'Standings',
  scoreUnit: 'Share of the blocks: 1.00 is equal, and 0.50 comes without any meme.',
  alliedWith: (name: string) => `allied with ${isolate(name)}`,
  follow: 'Follow an entry',
  followNobody: 'Follow an entry…',
  leads: (name: string, love: number, average: number) =>
    `In the lead: ${isolate(name)}, loved by ${love.toFixed(1)} listeners a turn. The average is ${average.toFixed(1)}.`,
  earned: (name: string, { hasMeme, love, like, ally }: Earnings) =>
    `${isolate(name)}: ${hasMeme ? `loved by ${plural(love, 'listener')}, liked by ${like}` : 'no meme in this turn'}${ally === null ? '' : `, allied with ${isolate(ally)}`}.`,
  caption: (caption: string) => `“${isolate(caption)}”`,
  log: (name: string) => `Log of ${isolate(name)}`,
  logTurn: (turn: number) => `Turn ${turn}`,
  logLine: (line: number) => `Line ${line}`,
  logError: 'Error:',
  emptyLog: 'Nothing has been logged up to this turn.',
  save: 'Save the match',
  open: 'Open a saved match',
  houseFailed: 'The house agents could not be loaded. Check your connection, and try again.',
  workerFailed: (cause: string) =>
    `The match stopped because its worker failed (${cause}). Try again, and reload the page if it fails again.`
}

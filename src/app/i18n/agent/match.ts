/** Text for watching a match. */
import type { MatchLevel } from '#agent/script/tasteMap'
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

const isUser = ({ kind }: Entrant): boolean => kind === 'own' || kind === 'hand'
const nameOf = (entrant: Entrant): string =>
  isUser(entrant) ? 'You' : entrant.kind === 'file' ? entrant.name : capitalise(entrant.name)
const marked = ({ name, isHouse }: { name: string; isHouse: boolean }): string => (isHouse ? `${name} (house)` : name)

export const matchText = {
  label: 'Match',
  nameOf,
  house: 'house',
  marked,
  inSentence(entrant: Entrant, startsSentence: boolean): string {
    if (isUser(entrant)) return startsSentence ? 'You' : 'you'
    return marked({ name: isolate(nameOf(entrant)), isHouse: entrant.kind === 'house' })
  },
  level: 'Level',
  levels: { 1: 'Level 1', 2: 'Level 2: slow memes' },
  unlocked: 'You have beaten the forecaster, so level 2 is open.',
  tryLevelTwo: 'Try slow memes',
  rulesOf: (level: MatchLevel) => `The rules of level ${level}`,
  rules: {
    1: [
      'In each of 25 turns, every agent places one meme on a map of tastes.',
      'Hidden crowds of listeners move five squares a turn. Each listener lends its ticket to the two nearest memes.',
      'You may have one ally, who lends you a ticket too.',
      'Your score is your average chance of making a block.'
    ],
    2: [
      'Your first meme goes anywhere. After that it moves at most one square a turn, like a chess king.',
      'Your ally lends you half as many tickets as its listeners lend it.',
      'You may change allies at any time, but never go back to one.',
      'The crowds, their tickets and your score are as on level\u00a01.'
    ]
  },
  tastes: { left: 'Wholesome', right: 'Savage', top: 'Brainy', bottom: 'Silly' },
  map: (entries: number, listeners: number) =>
    `A map of tastes with ${plural(entries, 'entry', 'entries')} and ${plural(listeners, 'listener')}`,
  tickets: (tickets: number) => `+${Number(tickets.toFixed(1))}`,
  legend: {
    label: 'How to read the map',
    listener: 'A listener loves the nearest meme and takes its colour. It likes the next.',
    ticket: 'Love lends ⅔ of a ticket, and a like ⅓. Tickets win blocks.',
    ally: { 1: 'Allies lend each other a ticket.', 2: 'An ally lends the tickets that are shown in its colour.' },
    trail: 'Where a meme has been.',
    house: 'A house agent.',
    grey: 'Entries outside the standings are grey.'
  },
  turn: (turn: number, turns: number) => `Turn ${turn} of ${turns}`,
  slider: 'Turn',
  play: 'Play',
  pause: 'Pause',
  back: 'Previous turn',
  forward: 'Next turn',
  standings: 'Standings',
  scoreUnit: 'Share of the blocks: 1.00 is equal, and 0.50 comes without any meme.',
  alliedWith: (name: string, lent?: number) =>
    `allied with ${isolate(name)}${lent === undefined ? '' : `, who lends ${lent.toFixed(1)} tickets`}`,
  follow: 'Follow an entry',
  followNobody: 'Follow an entry…',
  leads: (name: string, love: number, average: number) =>
    `In the lead: ${isolate(name)}, loved by ${love.toFixed(1)} listeners a turn. The average is ${average.toFixed(1)}.`,
  earned: (name: string, { hasMeme, love, like, ally }: Earnings) =>
    `${isolate(name)}: ${hasMeme ? `loved by ${plural(love, 'listener')}, liked by\u00a0${like}` : 'no meme in this turn'}${ally === null ? '' : `, allied with ${isolate(ally)}`}.`,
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

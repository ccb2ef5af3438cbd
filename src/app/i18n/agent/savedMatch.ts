/** Text for opening a saved match. */
import { isolate } from '#core/text/direction'
import { plural } from '../en.ts'
import { byteSize } from '../format.ts'

export const savedMatchText = {
  heading: 'Saved match',
  lead: 'Watch a match that was saved on a Quorumble page or with “quorumble try”. The file stays on this device, and none of its scripts run.',
  choose: 'Choose a file…',
  reading: 'Reading the file.',
  tooLarge: (name: string, limit: number) =>
    `${isolate(name)} is larger than ${byteSize(limit)}, so it is not a saved match. Choose another file.`,
  unreadable: (name: string) => `${isolate(name)} could not be read. Copy it to this device, and choose it again.`,
  refused: (name: string, reason: string) => `${isolate(name)}: ${reason}`,
  ranking: 'Ranking',
  covers: (seeds: number, replayed: number | undefined) =>
    `The ranking covers ${plural(seeds, 'seed')}.${replayed === undefined ? '' : ` The map shows seed ${replayed}.`} A score of 1.00 is an equal share of the blocks.`,
  columns: ['Rank', 'Entry', 'Score'],
  shared: 'shared place',
  close: 'close to the next',
  notRanked: 'did not play',
  download: 'Download as CSV'
}

/** Text for the operator's screen. */
import { isolate } from '#core/text/direction'
import { byteSize, plural } from '#core/text/quantities'
import type { RoomListing } from '#shared/rooms/roomsApi'
import { longDate } from './roomsPage.ts'

/** A use within this time counts as current. */
const MINUTE_MS = 60_000
/** The units of a time that has passed, from the largest. */
const UNITS = [
  ['day', 24 * 60 * MINUTE_MS],
  ['hour', 60 * MINUTE_MS],
  ['minute', MINUTE_MS]
] as const

function ago(ms: number): string {
  const unit = UNITS.find(([, length]) => ms >= length)
  return unit === undefined ? 'Just now' : `${plural(Math.floor(ms / unit[1]), unit[0])} ago`
}

export const operatorText = {
  heading: 'All rooms',
  noSecret: 'This screen needs the operator’s link, which a tab keeps only until it is closed.',
  wrongSecret: 'The server does not accept this operator’s link. It may be incomplete, or belong to another server.',
  printLink: 'To print the link, run this on the server:',
  command: 'quorumble --operator-url',
  stale: 'This list may be out of date, and refreshes when the server answers again.',
  summary: (rooms: number, awake: number) => `${plural(rooms, 'room')}, ${awake} awake.`,
  needAttention: (count: number) => `${plural(count, 'room')} ${count === 1 ? 'needs' : 'need'} your attention.`,
  free: (bytes: number) => `${byteSize(bytes)} free on the disk.`,
  visitors: 'Any visitor can make a room.',

  list: 'Rooms',
  search: 'Search',
  searchHint: 'Title, address or maker',
  sort: 'Sort by',
  orders: { use: 'Last use', title: 'Title', people: 'People', size: 'Size', age: 'Newest' },
  columns: ['Room', 'State', 'People', 'Size', 'Last use'],
  onlyMain: 'The server has only its main room so far. Make a room, or give a colleague a maker’s link.',
  noMatch: 'No room matches. Try a part of its title.',
  shown: (count: number, of: number) => (count === of ? plural(of, 'room') : `${count} of ${plural(of, 'room')}`),
  more: 'Show more',
  manage: 'Manage',
  manageOf: (title: string) => `Manage ${title}`,

  mainRoom: 'Main room',
  states: { awake: 'Awake', asleep: 'Asleep', damaged: 'Damaged', restored: 'Restored', paused: 'Paused' },
  people: ({ connected, students }: RoomListing) =>
    `${plural(connected, 'node')} online, ${plural(students, 'student')}`,
  size: (bytes: number | null) => (bytes === null ? 'Not measured yet' : byteSize(bytes)),
  lastUse: (usedAt: number | null, now: number) => (usedAt === null ? 'Not used here yet' : ago(now - usedAt)),

  room: {
    address: 'Address',
    state: 'State',
    people: 'People',
    size: 'Size',
    sizeOf: (size: string, maxBytes: number | null) =>
      maxBytes === null ? size : `${size} (limit ${byteSize(maxBytes)})`,
    made: 'Made',
    madeBy({ createdAt, madeBy }: RoomListing) {
      const makers = { operator: 'By the operator', visitor: 'By a visitor' }
      const maker = madeBy.kind === 'link' ? `With the link for ${isolate(madeBy.label)}` : makers[madeBy.kind]
      return createdAt === null ? maker : `${maker}, on ${longDate(createdAt)}`
    },
    expires: 'Expires',
    origin: ({ expiresAt, madeBy }: RoomListing) =>
      madeBy.kind === 'link'
        ? isolate(madeBy.label)
        : expiresAt === null
          ? ''
          : `A visitor’s, until ${longDate(expiresAt)}`
  },
  backup: {
    start: 'Download a backup',
    busy: 'Preparing the backup…',
    started: 'The download has started. The file holds the room’s key and its students’ names, so keep it private.'
  },
  ownerLink: {
    open: 'New owner’s link…',
    name: 'Replace the owner’s link',
    sure: 'The present owner’s link and the projector’s link stop working at once, also during a lesson. Students keep their places.',
    yes: 'Replace the link',
    no: 'Keep the present link',
    label: 'New owner’s link',
    hint: 'Send it to the room’s owner now, because this screen shows it only once. Anyone who has it controls the room.'
  },
  halt: {
    heading: 'Choose how the room continues',
    restored:
      'This room’s data may be a backup, so it signs nothing until you choose. It may have finalised more blocks after the backup was made.',
    paused: 'Too few of this room’s validators are present. If they return, it resumes by itself and loses nothing.',
    no: 'Decide later',
    busy: 'The room is starting again…',
    done: 'The room continues.',
    choices: {
      restart: {
        open: 'Force a restart…',
        name: 'Force a restart',
        loss: 'The room continues from this server’s newest block, with its students. Any later blocks are lost.',
        sure: 'Stop every other copy of this room first, or the chain can fork. Devices that have the lost blocks must join again.',
        yes: 'Force the restart'
      },
      'new-chain': {
        open: 'Start a new chain…',
        name: 'Start a new chain',
        loss: 'Nothing can fork. The room keeps its address, questions and past results, but starts without balances, memes or students.',
        sure: 'The present chain is set aside on the server. Students must join again, with a new code.',
        yes: 'Start the new chain'
      }
    }
  },
  restoredRooms: {
    about: (count: number) =>
      `${plural(count, 'room')} have been restored, and sign nothing until you choose how they continue.`,
    open: 'Force a restart of all of them…',
    name: 'Force a restart of every restored room',
    sure: 'Each room continues from this server’s newest block, and any later blocks are lost. Stop the server that they came from first, or their chains can fork.',
    yes: 'Force the restarts',
    no: 'Decide later',
    progress: (done: number, of: number) => `${done} of ${plural(of, 'room')} restarted…`
  },
  makerLinks: {
    heading: 'Makers’ links',
    about: 'A colleague who has such a link can make rooms, but cannot see or manage anyone else’s.',
    localOnly:
      'These links work only on this computer. To get links for others, open this screen at the server’s public address.',
    label: 'Who is the link for?',
    add: 'Add a link',
    adding: 'Adding…',
    none: 'You have given out no links.',
    linkFor: (label: string) => `Link for ${isolate(label)}`,
    use: (rooms: number, createdAt: number) => `Added on ${longDate(createdAt)}, ${plural(rooms, 'room')}.`,
    revoke: 'Revoke…',
    revokeOf: (label: string) => `Revoke the link for ${label}`,
    sure: 'The link stops working. The rooms that were made with it stay, but their owners need a new link to start others.',
    yes: 'Revoke it',
    no: 'Keep it'
  },
  metrics: {
    heading: 'Monitoring',
    about: (url: string) => `With this bearer token, ${url} lists every room. It gives no control over them.`,
    token: 'Metrics token'
  }
}

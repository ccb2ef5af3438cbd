/** Text for a class in a lecture hall, where only a committee votes or the students are too many to list. */
import { plural } from '../en.ts'

/** A time span for a projector, rounded so that it claims no more precision than a prediction has. */
const roughly = (ms: number): string =>
  ms < 57_500 ? `${Math.max(5, 5 * Math.round(ms / 5000))}\u00A0s` : `${Math.round(ms / 60_000)}\u00A0min`

export const hallText = {
  // -------------------------------------------------------------------------------- projector view
  committee: 'Committee',
  validators: 'Validators',
  seats: (taken: number, seats: number) =>
    taken === seats ? plural(seats, 'seat') : `${taken} of ${seats} seats taken`,
  counts: (seated: number, withServer: boolean, waiting: number) =>
    `The committee is ${plural(seated, 'student')}${withServer ? ' and the server' : ''}. ${waiting} ${waiting === 1 ? 'waits' : 'wait'} for a seat`,
  asleepAmong: (n: number, all: number) => `${n} of the ${plural(all, 'device')} ${n === 1 ? 'is' : 'are'} asleep`,
  server: 'server',
  takesSeatOf: 'takes the seat of',
  takesSeat: 'takes a seat',
  seatChanged: 'A seat has a new holder',
  next: 'Next on the committee',
  nobodyNext: 'No turn is due yet.',
  turnIn: (ms: number) => `in about ${roughly(ms)}`,
  crowd: 'The hall',
  crowdMore: 'checks every block',
  crowdKey: 'on the ring',
  crowdAnswers: 'lights up as you answer',
  crowdSummary: (here: number, absent: number) => `${plural(here, 'student')} here, ${absent} asleep`,
  split: 'The committee is split.',
  splitMore: 'No messages pass between the halves. Everyone else is in neither.',
  splitWithServer: (half: string) =>
    `No messages pass between the halves. The server votes in the ${half.toLowerCase()}, and the hall follows it.`,
  refilled: (kept: number) =>
    `The checkpoint kept ${plural(kept, 'validator')}. Students who are waiting get the empty seats.`,
  share: (count: number, all: number) => `${Math.round((100 * count) / all)}\u00A0%`,
  waiting: 'waiting',

  // --------------------------------------------------------------------------------------- teacher
  find: 'Find a student',
  show: 'Students to show',
  groups: { all: 'All', voters: 'Committee', absent: 'Absent' },
  shown: (n: number, all: number) => (n === all ? plural(all, 'student') : `${n} of ${plural(all, 'student')}`),
  noMatch: 'No student has such a name. Try a part of it.',
  noneInGroup: 'Nobody at the moment.',
  seatLeft: (ms: number) => `voting for ${roughly(ms)}`,
  seatIn: (ms: number) => `next, in ${roughly(ms)}`,
  choose: 'Select students on the committee, or select none for a random choice',
  noCommittee:
    'This room has no committee, so every student votes, and above about 30 its blocks slow down. Under “This room…”, start another room to get one, unless the server runs with --committee 0 or --leak.',

  // --------------------------------------------------------------------------------------- student
  joinLead:
    'Your device becomes a node in the class’s network. It checks every block, and takes turns with the others to vote.',
  more: (n: number) => `and ${n} more`,
  seated: 'Your device proposes blocks and votes on them.',
  meanwhile: 'Meanwhile your device checks every block.',
  turnIsNear: 'Your turn is near. Keep the screen on.',
  lostTurn: {
    'gave-up-seat': 'Your seat was passed on while this device was asleep.',
    'missed-turn': 'Your turn came while this device was asleep, so you wait for the next one.'
  },
  outsideSplit:
    'Your device is in neither half. It follows the server, so it gets no new block until the halves reconnect.',
  followsHalf: (half: string) =>
    `Your device is in neither half. It follows the server, so it sees only the blocks of the ${half.toLowerCase()}.`,
  cannotVolunteer:
    'A volunteer needs a seat on the committee that is not about to end, because the node must propose a block.'
}

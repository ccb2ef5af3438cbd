/** Text for a room that has more members than seats, so that they take turns on a committee. */
import { plural } from '../en.ts'

/** A time span, in whole minutes. Zero stands for less than one. */
const about = (minutes: number): string => {
  if (minutes === 0) return 'less than a minute'
  return `about ${minutes < 120 ? plural(minutes, 'minute') : plural(Math.round(minutes / 60), 'hour')}`
}
const brief = (minutes: number): string =>
  minutes < 120 ? `${minutes}\u00A0min` : `${Math.round(minutes / 60)}\u00A0h`

export const committeeText = {
  size: (seats: number, members: number) => `A committee of ${seats} votes for the room’s ${members} members.`,
  takeTurns: 'This room has more members than seats, so they take turns on the committee that votes.',
  isFull: 'The committee is full, so you would wait for a turn.',
  light: 'The committee on the ring votes. Your light node checks its signatures.',
  unplaced: 'You get a place in the queue a few blocks after you register.',
  follows: 'Without a seat, your node follows the chain and checks every final block.',
  onlySeatsPropose: 'Only the committee proposes blocks.',
  label: {
    voting: 'You vote',
    soon: 'Your turn is soon',
    queued: (minutes: number) => `Your turn in ${brief(minutes)}`,
    waiting: 'You wait for a seat',
    outweighed: 'You check blocks'
  },
  turn: {
    staying: 'You have a seat on the committee.',
    voting: (minutes: number) => `You have a seat on the committee for ${about(minutes)}.`,
    ended: 'Your turn on the committee has ended.',
    queued: (minutes: number) => `Your turn on the committee comes in ${about(minutes)}.`,
    undrawn: (minutes: number) =>
      `You are waiting for a seat. The order of the next turns is drawn in ${about(minutes)}.`,
    stalled: 'You keep your place in the queue for the committee, which moves on with the next final block.',
    outweighed: (isBySpace: boolean) =>
      `Seats go to the members with the ${isBySpace ? 'most disk space' : 'largest deposits'}, so you need more to get one.`
  },
  awake: {
    from: (minutes: number) => `To get your seat, have this page open again in ${about(minutes)}.`,
    now: 'Keep this page open and the screen on, or you will miss your turn.'
  },
  crowd: {
    label: 'Members without a seat',
    waiting: (count: number) => `${count} waiting`,
    list: (count: number) => `${count} waiting for a seat. List the nodes`,
    ahead: (count: number) => (count === 0 ? 'You are next.' : `${count} ${count === 1 ? 'is' : 'are'} ahead of you.`),
    lightNodes: (count: number) => `${plural(count, 'light node')} joined`
  }
}

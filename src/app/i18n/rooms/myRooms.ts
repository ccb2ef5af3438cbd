/** Text for the list of the rooms that a browser owns or has joined. */
import { isolate } from '#core/text/direction'
import { expiryTime } from './thisRoom.ts'

export const myRoomsText = {
  heading: 'Your rooms',
  empty: 'This browser has not joined or made a room here yet.',
  mainRoom: 'Main room',
  all: (count: number) => `All ${count} rooms`,
  owner: 'Owner',
  joined: 'Joined',
  gone: 'Deleted or expired',
  expires: (at: number) => `Expires on ${expiryTime(at)}`,
  linkReplaced: 'The owner’s link was replaced. Ask the server’s operator for the new one.',
  visit: 'Students’ page',
  visitRoom: (title: string) => `Students’ page of ${isolate(title)}`,
  forget: 'Forget',
  forgetRoom: (title: string) => `Forget ${isolate(title)}`,
  forgotten: (title: string) => `${isolate(title)} is no longer listed.`,
  onlyCopy:
    'This browser may hold the only copy of the owner’s link. Without it, you cannot teach in this room or delete it until the server’s operator gives you a new one. The room itself stays.',
  link: 'the owner’s link',
  copyLink: 'Copy the owner’s link',
  confirm: { yes: 'Forget the room', no: 'Keep it' }
}

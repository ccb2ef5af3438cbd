/** Text for applications on the teacher's screen and the projector. */
import { isolate } from '#core/text/direction'

const waiting = (count: number) => (count === 1 ? '1 action waits' : `${count} actions wait`)

export const classAppText = {
  heading: 'Applications',
  more: 'One that you show opens on every device and on the projector. The devices keep voting, so try “Split the room”.',
  classOver: 'The class has ended, so no application is shown until you continue it.',
  offers: 'Offered by students',
  seeOffers: (count: number) => `See ${count} offered ${count === 1 ? 'application' : 'applications'}`,
  noOffers: 'Students can offer their own files on their Apps screen.',
  show: 'Show',
  onShow: 'On every device now',
  hide: 'Stop showing',
  reset: 'Reset',
  withdraw: 'Withdraw',
  decline: 'Decline',
  watch: 'Who sent what',
  add: 'Add a file',
  sure: {
    reset: 'Start it again, empty, for everyone?',
    withdraw: 'Close it on every device, and delete the file from the server?'
  },
  yes: { reset: 'Yes, reset', withdraw: 'Yes, withdraw' },
  trying: (title: string) => `Trying ${isolate(title)}`,
  watching: (title: string) => `Who sent what in ${isolate(title)}`,
  credit: (title: string, author: string | null) =>
    author === null ? title : `${isolate(title)}, by ${isolate(author)}`,
  hiddenName: 'A student',
  waiting,
  waitingOutside: (count: number) => `${waiting(count)} on the devices in neither half.`
}

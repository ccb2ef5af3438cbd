/** Text for applications on the teacher's screen and the projector. */
import { isolate } from '#core/text/direction'

const waiting = (count: number) => (count === 1 ? '1 action waits' : `${count} actions wait`)

export const classAppText = {
  heading: 'Applications',
  more: 'One that you show opens on every device and on the projector. The devices keep voting, so try “Split the room”. It shows the names on the chain, and can send them and what students type into it to the outside.',
  classOver: 'The class has ended, so no application is shown until you continue it.',
  offers: 'Not on the list yet, and seen only by you',
  seeOffers: (count: number) => `See ${count} offered ${count === 1 ? 'application' : 'applications'}`,
  noOffers: 'Students can offer their own files on their Apps screen.',
  show: 'Show',
  onShow: 'On every device now',
  hide: 'Stop showing',
  reset: 'Reset',
  withdraw: 'Withdraw',
  decline: 'Decline',
  discard: 'Discard',
  accept: 'Add to the list',
  ownFile: 'From your device',
  sameName: (title: string) =>
    `${isolate(title)} has the same file name. If this is its new version, replace it. It then starts again from an empty state, also on every device that has it open.`,
  replace: 'Replace it',
  keepBoth: 'Keep both',
  errors: (devices: number) => `An error on ${devices} ${devices === 1 ? 'device' : 'devices'}. The first was:`,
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

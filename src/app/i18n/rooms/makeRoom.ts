/** Text for making a room: the offer, the form and the two links. */
import { isolate } from '#core/text/direction'
import { byteSize, plural } from '#core/text/quantities'
import type { RoomTerms } from '#shared/rooms/roomsApi'

export const makeRoomText = {
  heading: 'Make a room',
  lead: 'A room has its own address, chain and class. You get a link to share and a link to keep.',
  copyHeading: 'Start another room',
  copyLead:
    'The new room gets your prepared questions, and its own address, students and code. Your present room stays as it is.',
  copyWithoutOwner: 'To start another room with the same questions, press “This room…” on the teacher’s screen.',
  backToTeacher: 'Back to the teacher’s screen',

  offer: 'Get a room of your own on this server, with nothing to install.',
  replacesSteps: 'That replaces steps 1 and 2 below.',
  needsLink: 'To get a room of your own on this server, ask the person who runs it for a maker’s link.',
  makingAs: {
    operator: 'You are making this room as the server’s operator.',
    link: 'This browser remembers your maker’s link.'
  },
  revoked:
    'Your maker’s link has been revoked, or is incomplete. Rooms that you have made with it stay. Ask the person who runs this server for a new link.',
  forget: 'Forget the link',

  title: 'Title',
  titleExample: 'For example, Distributed Systems',
  titleHint: 'Your students see it, and it becomes a part of the room’s address.',
  noTitle: 'Give the room a title, such as the name of your course.',
  options: 'More options',
  standard: 'The default',
  family: 'Who proposes blocks',
  familyHint: 'The rule that picks each block’s proposer. You can change it during a lesson.',
  pace: 'Time between blocks',
  paceHint: 'Slower blocks suit a large class or a weak Wi-Fi. You can change this later too.',
  anchor: 'The server anchors the room',
  anchorHint:
    'No block is final without the server, so it can replace students who leave. Without an anchor, the room pauses if more than about a third of its validators vanish at once.',
  make: 'Make the room',
  making: 'Making the room…',

  lifetime: (days: number) =>
    `The server deletes this room ${plural(days, 'day')} after you make it, with its results.`,
  limits: ({ lifetimeDays, maxBytes, maxDevices, maxSimulatedStudents }: RoomTerms) =>
    lifetimeDays === null
      ? `It can hold ${byteSize(maxBytes)} of data.`
      : `Its limits are ${plural(maxDevices, 'device')} at once, ${plural(maxSimulatedStudents, 'simulated student')} and ${byteSize(maxBytes)} of data.`,
  stays: 'The room stays until you or the server’s operator deletes it.',
  recentBlocksOnly: 'It keeps only its recent blocks.',
  roomsLeft: (count: number) => `You can make ${plural(count, 'more room')}.`,

  made: {
    heading: (title: string) => `“${isolate(title)}” is ready`,
    teach: 'Open the teacher’s screen',
    remembered: 'This browser also remembers your key, and lists the room under “Your rooms”.',
    notRemembered: 'This browser cannot remember the room, so copy the link to keep before you close this tab.'
  }
}

/** Text for the controls with which the teacher decides who has a place in the class. */
import { isolate } from '#core/text/direction'

export const rosterText = {
  close: 'Close the class to new students',
  closed: 'Students on this list can still return, also on another device.',
  simulated: 'simulated',
  newDevice: 'new device',
  returned: (name: string) =>
    `${isolate(name)} came back on another device, browser or address, and took this place by its name. If someone else did that, undo it: each keeps their own answers.`,
  separate: 'Not the same student',
  sameAs: 'Same student as…',
  merge: 'Merge',
  noNode: 'no node',
  withoutNode: (count: number) =>
    count === 1
      ? 'One entry has no node in the room. Its device cannot connect, or a script added it.'
      : `${count} entries have no node in the room. Their devices cannot connect, or a script added them.`,
  closeFirst: 'Close the class first, or they can join again.',
  prune: (count: number) => (count === 1 ? 'Remove this entry' : `Remove these ${count} entries`)
}

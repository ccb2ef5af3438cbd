/** Text for the controls with which the teacher decides who has a place in the class. */
import { isolate } from '#core/text/direction'

export const rosterText = {
  close: 'Close the class to new students',
  closed: 'Students on this list can still return. On another device, they ask you first.',
  simulated: 'simulated',
  newDevice: 'new device',
  absent: 'absent',
  formerDevices: (count: number) =>
    `${count === 1 ? 'One earlier device' : `${count} earlier devices`} can take this place without asking you.`,
  forgetDevices: 'Forget earlier devices',
  erase: {
    open: 'Erase…',
    name: (name: string) => `Erase ${isolate(name)}`,
    sure: (name: string) =>
      `This deletes the name and answers of ${isolate(name)} from every lesson of this group. It cannot be undone.`,
    yes: 'Erase permanently',
    no: 'Keep the student',
    fromGroup: 'Erase a student…',
    fromGroupOf: (group: string) => `Erase a student… (${group})`,
    choose: 'Student to erase',
    done: (name: string) => `${isolate(name)} has been erased.`
  },
  returned: (name: string) =>
    `${isolate(name)} has moved to another device, browser or address. If that was someone else, undo it: each keeps their own answers.`,
  separate: 'Not the same student',
  sameAs: 'Same student as…',
  merge: 'Merge',
  requests: {
    title: 'Returning students',
    lead: (count: number) =>
      `${count === 1 ? 'A new device asks' : `${count} new devices ask`} for a student’s place and answers. Anyone can type a name, so approve only those whom you can see.`,
    see: (count: number) => `${count === 1 ? 'A student asks' : `${count} students ask`} for a place`,
    device: (name: string) => `on the device ${isolate(name)}`,
    placeOf: (name: string) => `Place for ${isolate(name)}`,
    place: (name: string, isHere: boolean) => `${isolate(name)} (${isHere ? 'still connected' : 'absent'})`,
    choose: 'Choose the student…',
    noMatch: 'No such name. Choose…',
    approve: 'Approve',
    refuse: 'Refuse',
    approveClear: (count: number) => `Approve ${count} matches`,
    clear: 'A match has the name of exactly one absent student, whose place nobody else asks for.',
    refuseAll: 'Refuse all',
    more: (count: number) => `${count} more will follow.`
  },
  noNode: 'no node',
  withoutNode: (count: number) =>
    count === 1
      ? 'One entry has no node in the room. Its device cannot connect, or a script added it.'
      : `${count} entries have no node in the room. Their devices cannot connect, or a script added them.`,
  closeFirst: 'Close the class first, or they can join again.',
  canUndoPrune: 'You can undo this with “Bring back”, and no name or answer is lost.',
  prune: (count: number) => (count === 1 ? 'Remove this entry' : `Remove these ${count} entries`)
}

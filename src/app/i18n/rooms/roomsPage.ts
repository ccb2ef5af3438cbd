/** Text that the screens about a server's rooms share. */

/** Formats a day in the user's time zone, such as `3 March 2027`. */
export const longDate = (ms: number): string => new Date(ms).toLocaleDateString('en-GB', { dateStyle: 'long' })

export const roomsPageText = {
  heading: 'Rooms',
  myRooms: 'Your rooms',
  allRooms: 'All rooms',
  deleted: 'The room has been deleted.',
  loading: 'Asking the server…',
  tryAgain: 'Try again',
  noServer: 'This copy of the page has no server of its own, so it has no rooms to make or manage.'
}

export const linkText = {
  copy: 'Copy',
  copyOf: (name: string) => `Copy: ${name}`,
  copied: 'Copied.',
  show: 'Show',
  showOf: (name: string) => `Show: ${name}`,
  share: 'Link to share',
  shareHint: 'For your students, once the teacher’s screen is open. They also enter the class code from the projector.',
  qr: 'QR code of the link to share',
  localOnly:
    'These links work only on this computer. For other devices, use the address that the teacher’s screen shows.',
  keep: 'Link to keep',
  keepWarning:
    'This is the owner’s link and your only key to the room, so save it somewhere private. Anyone who has it controls the room and can read your students’ names and answers.'
}

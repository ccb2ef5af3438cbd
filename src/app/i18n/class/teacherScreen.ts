/** Text for the controls at the top of the teacher's screen. */
export const teacherText = {
  match: {
    title: 'A match of agents',
    more: 'Each student hands in a script or a preset. The projector plays the match, and ends on a podium.',
    open: 'Open a match'
  },
  enlarge: 'Enlarge the QR code',
  shrink: 'Shrink the QR code',
  stillSending: 'Your command is still on its way. The network is slow.',
  notSent: 'The class did not respond. When it is back, this screen shows whether your command has arrived.',
  isBack: 'Your last command got no reply. This screen is up to date, so repeat the command if it shows no change.',
  end: {
    sure: 'A question is still open. Ending the class closes it, and shows each student their score.',
    yes: 'End it now',
    no: 'Keep the question open'
  },
  nextLesson: 'Start the next lesson',
  thisRoom: 'This room…',
  /** For a class that a tab hosts. On a server, another group gets a room of its own. */
  newGroup: {
    open: 'New group…',
    name: 'New group',
    sure: 'This opens an empty room for other students, with a new list of students and a new code. The present room is archived, and its results stay under “Past lessons”.',
    instead: (isOver: boolean) =>
      `To meet the same students next week, press ${isOver ? '' : '“End the class”, and then '}“Start the next lesson” instead.`,
    yes: 'Open a new room',
    no: 'Keep this group',
    opening: 'Opening the new room…'
  },
  code: {
    copy: 'Copy the link',
    copied: 'Copied. Anyone who has this link can join.',
    replace: 'Replace the code…',
    name: 'Replace the code',
    sure: 'The present code, link and QR code stop working, and the projector shows new ones. Students who have joined keep their places.',
    yes: 'Replace it',
    no: 'Keep it',
    rationed:
      'Someone is trying many wrong codes, so students who type the code may have to wait. The QR code and the link work as usual.'
  },
  dismiss: 'Dismiss',
  noAnchor: 'This room pauses if more than about a third of its validators vanish at once.',
  toAnchor: 'Under “This room…”, you can start another that the server anchors, and can resume without them.',
  replay: {
    notice: (time: string) => `The projector shows the class as it was ${time}. The phones show the present.`,
    end: 'End the replay',
    experiment: (mark: number, name: string) => `Replay ${mark}: ${name}`
  },
  overload: {
    heading: 'The room cannot keep up.',
    cause: 'Devices are awake, but their votes arrive too late to count.',
    slowDown: (intervalMs: number) => `Slow down to a block every ${intervalMs / 1000} s`,
    lightenLoad: 'Remove any simulated students, close other programs on the server, and check the Wi-Fi.'
  },
  phone: {
    open: 'Use my phone',
    warning:
      'A QR code opens this screen on your phone, with your prepared questions. Anyone who scans it controls the class and sees the correct answers, so check that this screen is not on the projector.',
    show: 'Show the QR code',
    qr: 'QR code of the teacher’s address',
    scan: (address: string) =>
      `Scan it with a phone that can reach ${address}. It is hidden again after half a minute.`,
    close: 'Close'
  }
}

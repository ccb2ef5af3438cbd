/** Text with which an owner manages a room on the teacher's screen. */
import { isolate } from '#core/text/direction'

export const deletionText = {
  open: 'Delete the room…',
  name: 'Delete the room',
  sure: (title: string) =>
    `This deletes “${isolate(title)}” with its chain, its students’ names and results, its questions and its applications. Its links stop working, and everyone in it is disconnected. It cannot be undone.`,
  advice: 'To keep a copy, download the room first.',
  yes: 'Delete permanently',
  no: 'Keep the room',
  busy: 'Deleting the room…'
}

export const ownerText = {
  heading: 'This room',
  close: 'Close',
  title: 'Title',
  rename: 'Rename',
  renaming: 'Renaming…',
  renamed: 'Renamed. The room keeps its address.',
  another: {
    heading: 'Another group',
    about: 'Other students get a room of their own, with your prepared questions. This one stays as it is.',
    open: 'Start another room…'
  },
  download: {
    heading: 'Download',
    about:
      'The file holds the room’s key, chain, questions and applications, and your students’ names and answers. A server’s operator can restore the room from it.',
    passphrase: 'Passphrase (optional)',
    hint: 'Without one, anyone who has the file can read the names and answers. A lost passphrase cannot be recovered.',
    repeat: 'Repeat the passphrase',
    mismatch: 'The two passphrases differ. Type them again.',
    start: 'Download the room',
    busy: 'Preparing the file…',
    started: 'The download has started.'
  },
  deleteHeading: 'Delete',
  mainRoom: 'This is the server’s main room. Only its operator can download it, and it cannot be deleted.'
}

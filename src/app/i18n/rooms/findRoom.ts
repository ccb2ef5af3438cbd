/** Text for the front page's field for a class's code. */
import { CODE_LENGTH } from '#shared/classroom/classCode'

export const findRoomText = {
  label: 'Joining a class? Enter its code',
  go: 'Find my class',
  looking: 'Looking…',
  other: 'I have the code of another class',
  problems: {
    missing: 'Enter the code shown on the projector, or scan its QR code.',
    incomplete: `The code has ${CODE_LENGTH} letters. Check it against the projector.`,
    wrong: 'No class has this code. Check it against the projector.'
  }
}

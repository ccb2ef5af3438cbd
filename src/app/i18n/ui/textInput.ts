/** Text for the fields that take a name or the words of a meme. */
import { MAX_NAME_BYTES } from '#core/limits'
import { isolate } from '#core/text/direction'
import { MAX_DISPLAY_NAME_LENGTH, type NameProblem } from '#core/text/displayName'

export const nameText = {
  problem: {
    empty: 'Type a name with at least one letter, digit or emoji.',
    'too-long': `This name is too long. Shorten it to ${MAX_DISPLAY_NAME_LENGTH} characters or fewer.`,
    control:
      'This name contains a hidden control character, probably from pasting. Clear the field and type the name again.',
    'private-use': 'This name contains a symbol that other devices cannot display. Remove it.',
    'stacked-marks': 'A letter in this name has too many accents or other marks. Remove some.'
  } satisfies Record<NameProblem, string>,
  cut: (onChain: string) => `The chain has room for ${MAX_NAME_BYTES} bytes, so it stores “${isolate(onChain)}”.`,
  unjoined: (onChain: string) => `The chain does not accept invisible joiners, so it stores “${isolate(onChain)}”.`
}

export const memeInputText = {
  full: (maxLength: number) => `This field is full: it holds ${maxLength} characters, and an emoji counts as several.`,
  tooManyLines: (maxLines: number) => `At most ${maxLines} lines can be published. Remove some line breaks.`,
  dropped:
    'The chain does not accept some of this text, such as hidden characters, regional flags or piled-up accents. They are left out when you publish.'
}

/** The example applications in public/examples, which a server offers beside the page. */
import { exampleText } from '../../i18n/room/examples.ts'

/** The page may not import the core's constant, so a test compares the two. */
export const CHANNEL_RULES = 9

export type Example = 'pixels' | 'auction' | 'dice'

/** Returns the examples that work in a room of these rules, each with its name. */
export const examplesFor = (rules: number): (readonly [Example, string])[] =>
  rules < CHANNEL_RULES
    ? []
    : (['pixels', 'auction', 'dice'] as const).map(example => [example, exampleText[example].name])

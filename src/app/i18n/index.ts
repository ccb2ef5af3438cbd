/**
 * The catalogue of the page's text. `commonText` holds the text of the shell and the first screen.
 * Each other feature imports its own file from this folder, so that its text is loaded with it. To add a
 * language, define a second `Messages` object and select it here and in those files.
 *
 * Two kinds of text are defined elsewhere. Sentences that the node's worker produces, such as the
 * status reasons and events in `src/node/views`, are part of the HTTP API and stay in the node's
 * code. Data, such as names, meme captions and code examples, stays with its feature.
 */
import type { Messages } from './en.ts'
import { en } from './en.ts'

export const commonText: Messages = en

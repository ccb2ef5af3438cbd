/**
 * The active language. To add another, define a second `Messages` object and select it here and in
 * the lazily loaded text files, such as `room.ts`.
 */
import type { Messages } from './en'
import { en } from './en'

export const t: Messages = en

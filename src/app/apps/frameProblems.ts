import { HIDDEN_ERROR } from '#shared/apps/apps'
import type { FrameEvent } from '#library/host/frameHost'
import { appText } from '../i18n/room/apps.ts'
import { openClass } from '../session/openClass.svelte.ts'

export interface Problem {
  text: string
  /** The line of the application's file, from 1. */
  line: number | null
  column?: number | null
}

/** Returns what has gone wrong according to an event, or null. */
export function problemOf(event: FrameEvent): Problem | null {
  if (event.type === 'problem' && event.text === HIDDEN_ERROR)
    return { text: `${event.text} ${appText.frame.hiddenError}`, line: null }
  if (event.type === 'problem') return { text: event.text, line: event.line, column: event.column }
  if (event.type === 'blocked') return { text: appText.frame.blocked[event.feature], line: null }
  if (event.type === 'gone') return { text: appText.frame.channelGone, line: null }
  if (event.type !== 'unsent') return null
  const { code, message } = event.failure
  // Many applications announce their player at the start, which the projector need not complain of.
  if (code === 'read-only') return null
  // The node's remedy for these is to choose another channel, which nobody in the room can do.
  if (code === 'too-many-channels') return { text: appText.frame.noChannelLeft, line: null }
  if (code === 'channel-full') return { text: appText.frame.channelFull, line: null }
  if (code === 'penalised' && openClass.board !== null) return { text: appText.frame.excluded, line: null }
  return { text: appText.frame.notSent(message), line: null }
}

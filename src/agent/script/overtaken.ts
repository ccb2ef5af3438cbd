/**
 * A script decides on the last block. Its own earlier request, the configured agent or the user may
 * do the same thing before its request arrives, and the script cannot see that coming.
 */
import type { TransactionIntent } from '#shared/api'
import type { ScriptView } from './view.ts'

const ALREADY_DONE_OR_CLOSED = new Set([
  'already-reacted',
  'reactions-closed',
  'already-signed',
  'not-open',
  'unknown-alliance',
  'already-voted',
  'opinions-closed'
])

/** Whether a request was rejected only because of something that the script's view did not show yet. */
export function wasOvertaken(intent: TransactionIntent, code: string, { social }: ScriptView): boolean {
  if (!social || !ALREADY_DONE_OR_CLOSED.has(code)) return false
  if (intent.kind === 'react') return !social.memes.some(({ id, answered }) => id === intent.meme && answered)
  if (intent.kind === 'judge') return social.conflicts.some(({ id, mayJudge }) => id === intent.conflict && mayJudge)
  if (intent.kind === 'accept-alliance' || intent.kind === 'decline-alliance')
    return social.alliances.some(({ id, state }) => id === intent.alliance && state === 'offered-to-me')
  return false
}

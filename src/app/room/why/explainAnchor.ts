/** Explains a room whose anchor is awaited or runs from a backup. */
import type { Status } from '#shared/views/status'
import { anchorText as text } from '../../i18n/room/anchor.ts'
import { whyText } from '../../i18n/room/why.ts'
import type { Answer } from './answer.ts'

export const AWAITED_ANCHOR: Omit<Answer, 'question'> = {
  sentence: text.waits,
  steps: [
    { state: 'done', title: text.rule, text: text.term },
    { state: 'missing', title: text.noVote, text: text.noVoteNote },
    { state: 'later', title: text.resumes, text: text.resumesNote }
  ],
  help: text.help
}

export const RESTORED_SERVER: Answer = {
  question: whyText.room.stuck,
  sentence: text.serverRestored,
  steps: [{ state: 'later', title: text.operatorChooses, text: text.operatorChoosesNote }],
  help: text.help
}

/** @returns null unless the authority is what the room waits for */
export function explainAnchor({ paused }: Status, isAnchorAwaited: boolean): Answer | null {
  const question = whyText.room.stuck
  if (paused?.cause === 'restored')
    return { question, sentence: `${text.restored} ${text.restoredNote}`, steps: [], help: text.restoredHelp }
  return isAnchorAwaited ? { question, ...AWAITED_ANCHOR } : null
}

/** Builds the view of the room's most recent poll. */
import type { PollView } from '#shared/social/alliances'
import { fromUtf8 } from '#core/encoding/bytes'
import type { PollMemory } from '#core/schema'
import { POLL_BLOCKS } from '#core/state/poll'

/**
 * @param self the index of this node's agent, or null if it is not registered
 * @param nameOf returns the name of the agent at an index
 */
export function pollView(
  { question, options, askedBy, askedAt, answers }: PollMemory,
  self: number | null,
  nameOf: (place: number) => string
): PollView | null {
  if (options.length === 0) return null
  return {
    question: fromUtf8(question) ?? '',
    askedBy: nameOf(askedBy),
    options: options.map((text, i) => ({
      text: fromUtf8(text) ?? '',
      votes: answers.filter(({ option }) => option === i).length,
      mine: answers.some(({ agent, option }) => agent === self && option === i)
    })),
    until: askedAt + POLL_BLOCKS
  }
}

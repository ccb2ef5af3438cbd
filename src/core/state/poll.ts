/**
 * Polls, a custom transaction kind. One agent asks a question, and agents choose an
 * answer. Only one poll is open at a time, and a new poll replaces a closed one.
 */
import { PollAction, PollMemory } from '../schema.ts'
import { equalBytes } from '../encoding/bytes.ts'
import { isValidText } from '../encoding/text.ts'
import type { CustomKind } from './customKind.ts'

/** Values of an action's `step` field: ask a question, or answer it. */
export const POLL_ASK = 1
export const POLL_ANSWER = 2
/** Number of blocks for which a poll stays open. */
export const POLL_BLOCKS = 128
/** Maximum lengths of a question and of an answer option, chosen to fit a phone screen. */
const MAX_QUESTION_CHARS = 140
const MAX_OPTION_CHARS = 40

function isOver({ askedAt, options }: PollMemory, height: number): boolean {
  return options.length === 0 || askedAt + POLL_BLOCKS < height
}

/** The rules count an answer that names no poll for any open one, so a signer refuses it. */
export const namesAPoll = ({ question, options }: Pick<PollAction, 'question' | 'options'>): boolean =>
  question.length > 0 || options.length > 0

/** A poll is named by its text and not by its height, because a question from an abandoned block may return in a later one. */
function namesAnotherPoll({ question, options }: PollAction, open: PollMemory): boolean {
  if (!namesAPoll({ question, options })) return false
  return (
    !equalBytes(question, open.question) ||
    options.length !== open.options.length ||
    options.some((option, i) => !equalBytes(option, open.options[i]!))
  )
}

export const poll: CustomKind<PollMemory, PollAction> = {
  number: 1,
  name: 'poll',
  rules: 3,
  memory: PollMemory,
  action: PollAction,
  initial: { question: new Uint8Array(0), options: [], askedBy: 0, askedAt: 0, answers: [] },
  check(memory, action, { height }, features) {
    if (action.step === POLL_ASK) {
      if (!isOver(memory, height)) return 'another poll is still open'
      if (!isValidText(action.question, MAX_QUESTION_CHARS))
        return `the question must be 1 to ${MAX_QUESTION_CHARS} characters of text`
      return action.options.length >= 2 && action.options.every(option => isValidText(option, MAX_OPTION_CHARS))
        ? null
        : `a poll needs at least two answers of 1 to ${MAX_OPTION_CHARS} characters each`
    }
    if (action.step !== POLL_ANSWER) return 'the poll action must be a question or an answer'
    if (isOver(memory, height)) return 'no poll is open'
    if (features.namedPolls && namesAnotherPoll(action, memory))
      return 'the answer is for another poll than the open one'
    return action.option < memory.options.length ? null : 'the poll has no such answer'
  },
  step(memory, { step, question, options, option }, { sender, height }) {
    if (step === POLL_ASK) return { question, options, askedBy: sender, askedAt: height, answers: [] }
    const others = memory.answers.filter(({ agent }) => agent !== sender)
    return { ...memory, answers: [...others, { agent: sender, option }].sort((a, b) => a.agent - b.agent) }
  }
}

/** Text for the poll on the Live screen. */
import { plural } from '../en.ts'
import { isolate } from '#core/text/direction'

export const pollText = {
  heading: 'Start a poll',
  lead: 'The room can run one poll at a time. Each answer is a transaction on the chain, so every node counts the same result.',
  question: 'Your question',
  option: (n: number) => `Answer ${n}`,
  more: 'Add an answer',
  send: 'Ask',
  asks: (name: string) => `${isolate(name)} started a poll`,
  votes: (n: number) => plural(n, 'answer'),
  yours: 'your answer',
  open: (blocks: number) => `Open for ${plural(blocks, 'more block')}.`,
  over: 'This poll is closed.'
}

/** Text for the poll on the Live screen. */
import { plural } from './en'

export const pollText = {
  heading: 'Ask the room',
  lead: 'One question at a time. Everybody’s answer is a transaction, so everybody counts the same.',
  question: 'Your question',
  option: (n: number) => `Answer ${n}`,
  more: 'One more answer',
  send: 'Ask',
  sent: 'Your question comes with the next block.',
  asks: (name: string) => `${name} asks the room`,
  votes: (n: number) => plural(n, 'answer'),
  yours: 'your answer',
  answered: 'Your answer comes with the next block. You can still change it.',
  open: (blocks: number) => `Open for ${plural(blocks, 'more block')}.`,
  over: 'This question is closed.'
}

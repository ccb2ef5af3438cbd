/** Text for a room with backing, in which members lend tickets to their allies and to the authors of memes. */
import type { Loan, MemeChanceForecast } from '#shared/views/backing'
import { ENDORSEMENT_BLOCKS } from '#core/limits'
import { isolate } from '#core/text/direction'
import { duration } from '../format.ts'
import { listed, plural } from '../en.ts'

/** An agent's name, or null for the user. */
export type Who = string | null

const subject = (who: Who): string => (who === null ? 'You' : isolate(who))
const object = (who: Who): string => (who === null ? 'you' : isolate(who))
const possessive = (who: Who): string => (who === null ? 'your' : `${isolate(who)}’s`)
const blockList = (heights: number[]): string =>
  listed(
    heights.map(height => `#${height}`),
    0
  )

/** A small chance keeps a decimal, or a move in a large room would seem to change nothing. */
export const chanceText = (permille: number): string =>
  `${permille < 100 ? permille / 10 : Math.round(permille / 10)}\u00A0%`

const REASONS = { ally: 'allies', love: 'loved a meme', like: 'liked a meme' }

export const backingText = {
  won: (winner: Who, height: number, lender: Who) =>
    `${subject(winner)} won #${height} with ${possessive(lender)} ticket.`,

  chance: {
    label: 'Your chance of the next block',
    whileSkipping: 'Your chance, but your agent skips turns',
    equalShare: (proposers: number) => `An equal share is ${chanceText(Math.round(1000 / proposers))}.`,
    lenders: (count: number) =>
      count === 0 ? 'Nobody lends to you yet.' : `${count === 1 ? '1 member lends' : `${count} members lend`} to you.`,
    notProposer: 'You are not a proposer now, but you can lend your ticket.',
    /** Follows a number. `known` counts the recent blocks that the node holds, which are few after a reload. */
    wonByTicket: (known: number) => `of ${plural(known, 'block')} won with your ticket`,
    watching: 'This device only watches, so it proposes no blocks. It still has a ticket to lend.'
  },
  rule: 'Each block goes to the lowest ticket. You have one more ticket to lend, which goes to your allies and to the authors of memes that you love or like.',

  tickets: {
    heading: 'Tickets',
    loan: (lender: Who, proposer: Who, { share }: Pick<Loan, 'share'>) =>
      `${subject(lender)} ${lender === null ? 'lend' : 'lends'} ${object(proposer)} ${share === 1000 ? '' : `${chanceText(share)} of `}a ticket`,
    reasons: ({ reasons }: Pick<Loan, 'reasons'>) => reasons.map(reason => REASONS[reason]).join(', '),
    moreLenders: (count: number) => `${count} more ${count === 1 ? 'lends' : 'lend'} to you.`,
    wonFor: (proposer: string, heights: number[]) => `Your ticket won ${blockList(heights)} for ${isolate(proposer)}.`,
    wonYou: (lender: string, heights: number[]) =>
      `Of the recent blocks, ${possessive(lender)} ticket won you ${blockList(heights)}.`,
    wonYouNone: (lender: string) => `${possessive(lender)} ticket has won you none of the recent blocks.`,
    ring: 'Who lends to whom',
    wonRing: 'Whose tickets won the recent blocks',
    wonWith: (lender: Who, proposer: Who) => `${subject(proposer)} won a recent block with ${possessive(lender)} ticket`
  },

  table: {
    heading: 'Who may win the next block',
    columns: { agent: 'Proposer', lenders: 'Lenders', chance: 'Chance' },
    more: (count: number) => `${plural(count, 'more proposer')} not shown.`,
    points:
      'A member that lends to several proposers divides its ticket: an ally counts 3 points, a love 2 and a like 1.',
    turns: (lenders: number, proposers: number) =>
      `The ${lenders} lenders take turns, because a draw has at most ${plural(proposers, 'lent ticket')}.`,
    light: 'A light node does not know the chances. It reads from each block whose ticket won.'
  },

  forecast: {
    change: (who: Who, before: number, after: number) =>
      before === after
        ? `${possessive(who)} chance stays at ${chanceText(before)}`
        : `${possessive(who)} chance goes from ${chanceText(before)} to ${chanceText(after)}`,
    ifMoved: (move: string, changes: string[]) => `${move}, ${changes.join(', and ')}.`,
    replaces: 'A new reaction replaces the earlier one to the same author.',
    noChange: 'the chances stay as they are',
    moves: {
      ally: 'As allies',
      love: 'With your love',
      like: 'With your like',
      loveOrLike: 'With your love or like',
      dislike: 'With your dislike'
    },
    lendsTo: (name: string) =>
      `A love or a like lends ${isolate(name)} your ticket for up to ${ENDORSEMENT_BLOCKS} blocks. Only a proposer can win with it.`,
    notProposer: (name: string) => `${isolate(name)} is not a proposer now, so your ticket cannot win them a block.`,
    meme: ({ now, expected }: MemeChanceForecast) =>
      now === expected
        ? `Your chance of the next block is ${chanceText(now)}.`
        : `These reactions would take your chance of the next block from ${chanceText(now)} to ${chanceText(expected)}${expected < now ? ', because they replace warmer ones' : ''}.`,
    newFan: ({ withNewFan }: MemeChanceForecast) => `A newcomer’s love would make it ${chanceText(withNewFan)}.`,
    memeInBrief: 'Members who love or like your meme lend you their tickets.',
    memeRule: `A member who loves or likes your meme lends you a ticket for up to ${ENDORSEMENT_BLOCKS} blocks. It counts while you are a proposer.`
  },

  allies: {
    lead: 'Allies lend each other their tickets, and the lowest ticket in the draw wins the block.',
    aboutOffers: (ms: number) =>
      `The alliance that you propose lasts ${duration(ms)}. Bots and the server answer within a few blocks.`,
    broken: 'This alliance will no longer lend you a ticket, but a recent love or like still does.'
  },
  agent: 'An agent raises your chance with allies, and with memes that others love or like.'
}

/** Text for a class's campaign. It loads only when one runs. */
import type { Campaign, Favourite } from '#shared/classroom/campaign'
import { isolate } from '#core/text/direction'
import { abbreviate } from '#core/text/graphemes'
import { plural } from '../en.ts'
import { backingText, chanceText } from '../social/backing.ts'

/** The characters of a name that leave a label of the result on one line. */
const MAX_NAME_LENGTH = 16
const shortName = (name: string | null): string =>
  name === null ? 'that student' : isolate(abbreviate(name, MAX_NAME_LENGTH))

export const campaignText = {
  standings: 'Tickets and blocks',
  columns: {
    proposer: backingText.table.columns.agent,
    tickets: 'Tickets',
    lastTickets: 'Tickets at the end',
    blocks: 'Share of blocks'
  },
  server: 'The server',
  others: (count: number) => plural(count, 'other'),
  draw({ lenders, proposers, tickets }: Campaign): string {
    if (lenders === 0) return 'No ticket is lent, so every proposer has the same chance.'
    if (lenders > proposers) return backingText.table.turns(lenders, proposers)
    return `The draw has ${tickets} tickets: one for each proposer, and ${tickets - proposers} lent.`
  },
  lentBlocks: ({ blocks, lentBlocks }: Campaign) => `Lent tickets won ${lentBlocks} of ${plural(blocks, 'block')}.`,

  /** `name` is null if it is hidden or unknown. */
  result: {
    record: (name: string | null, { blocks, peakChance }: Favourite, all: number) =>
      `${name === null ? 'The most popular student' : isolate(name)} held up to ${chanceText(peakChance)} of the tickets, and won ${blocks} of ${plural(all, 'block')}.`,
    alone: (name: string | null) => `Votes of ${shortName(name)} alone`,
    example: (name: string | null, { height, isOwn }: Favourite['example']) =>
      `Votes for block #${height}${isOwn ? `, won by ${shortName(name)}` : ''}`
  },

  student: {
    proposes: 'Win tickets: make a meme that others love, or find an ally.',
    watches: 'You have a ticket to lend. Love a meme, or ally with its author.',
    waits: 'Only the committee wins blocks. Until your turn, lend your ticket to one of its members.',
    won: (blocks: number) => `You have won ${plural(blocks, 'block')}.`,
    studio: 'Make a meme',
    gallery: 'See the memes',
    allies: 'Find an ally'
  }
}

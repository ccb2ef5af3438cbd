/** Describes the subjects of generated memes. */
import type { Happening, Topic } from './view.ts'

interface TopicRow {
  /** How much the agent prefers this subject to others. Rare events rank higher. */
  readonly interest: number
  readonly tag: string
  /** What happened, in plain words. It becomes the caption under the joke. */
  readonly fact: string
}

const row = (interest: number, tag: string, fact: string): TopicRow => ({ interest, tag, fact })

export const TOPICS: Readonly<Record<Topic, TopicRow>> = {
  won: row(10, 'winner', '{who} won block {height}.'),
  iWon: row(10, 'winner', 'I won block {height}.'),
  lost: row(10, 'so-close', 'My block {height} lost to the one by {who}.'),
  streak: row(30, 'streak', '{who} won {count} blocks in a row, up to block {height}.'),
  myStreak: row(30, 'streak', 'I won {count} blocks in a row, up to block {height}.'),
  drought: row(20, 'so-close', 'I won none of the {count} blocks up to block {height}.'),
  missed: row(50, 'leader-missed', '{who} missed the turn for block {height}.'),
  iMissed: row(45, 'leader-missed', 'I missed my turn for block {height}.'),
  heldBack: row(35, 'drama', '{who} held back the vote for my block {height}.'),
  allied: row(60, 'friends', '{who} and {whom} became allies in block {height}.'),
  iAllied: row(70, 'friends', '{who} and I became allies in block {height}.'),
  split: row(75, 'drama', '{who} broke the alliance with {whom} in block {height}.'),
  iLeft: row(65, 'drama', 'I broke my alliance with {who} in block {height}.'),
  leftMe: row(100, 'drama', '{who} broke our alliance in block {height}.'),
  gift: row(65, 'gift', '{who} paid {whom} in block {height}.'),
  myGift: row(90, 'gift', '{who} paid me in block {height}.'),
  newcomer: row(90, 'welcome', '{who} joined in block {height}.'),
  loved: row(30, 'meme', '{who} loved my meme in block {height}.'),
  disliked: row(55, 'meme', '{who} disliked my meme in block {height}.'),
  signedTwice: row(100, 'equivocation', 'Block {height} proved that {who} signed two conflicting messages.'),
  stall: row(90, 'partition-healed', 'The chain stood still before block {height}.'),
  milestone: row(70, 'milestone', 'The chain reached block {height}.'),
  empty: row(10, 'calm', 'My block {height} had no transactions.'),
  busy: row(15, 'busy', 'Block {height} had {count} transactions.'),
  reply: row(20, 'meme', 'A reply to the meme by {who} in block {height}.'),
  trend: row(0, 'meme', '{who} was trending at block {height}.')
}

/**
 * Replaces placeholders such as `{who}`. A name that looks like a placeholder stays as it is.
 * @param space what stands for a space in a name
 */
export const fillIn = (line: string, happening: Happening, space = ' '): string =>
  line.replace(/\{(who|whom|count|height)\}/g, (_, field: keyof Happening) =>
    String(happening[field]).replaceAll(' ', space)
  )

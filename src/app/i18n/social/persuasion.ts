/** Text about how validators take a block, on the ring and in the activity list. */
import type { JudgedBlockView, Objection, Sway } from '#shared/social/persuasion'
import { isolate } from '#core/text/direction'
import { interval } from '../format.ts'

/** For each objection, a few words for the ring, and the reason in full. */
const OBJECTIONS: Record<Objection, readonly [short: string, full: string]> = {
  noMeme: ['no meme', 'the block has no meme'],
  weakMeme: ['weak meme', 'the meme is too weak'],
  lowTrust: ['too little trust', 'too little trust in the proposer'],
  distrust: ['distrust', 'distrust of the proposer'],
  rival: ['a rival', 'the proposer is a rival'],
  slight: ['a grudge', 'the proposer disliked one of their blocks'],
  fees: ['low fees', 'the fees are too low'],
  drama: ['too dull', 'too little drama'],
  technical: ['incomplete', 'it leaves out transactions'],
  record: ['poor record', 'the proposer has no good record'],
  equivocation: ['cheated', 'the proposer was caught cheating'],
  majority: ['follows others', 'most others dislike it'],
  mood: ['bad mood', 'a bad mood'],
  whim: ['a whim', 'just a whim'],
  other: ['', 'no known reason']
}
const SWAYS: Record<Sway, string> = { meme: 'the meme', ally: 'the alliance', trust: 'trust' }

export const persuasionText = {
  own: 'Your last turn',
  noOwn:
    'Validators here judge each block, and hold back their vote if they dislike it. Choose one on the ring to see what it wants.',
  light: 'Validators here judge each block, but only a full node receives their opinions.',
  /** Above the final height, the rival's block is only notarised and can still be replaced. */
  outcome({ height, outcome }: Pick<JudgedBlockView, 'height' | 'outcome'>, winner: string, finalHeight: number) {
    if (outcome === 'open' || outcome === 'won') return `Opinions of your block #${height}`
    return height <= finalHeight
      ? `Your last turn, #${height}, went to ${isolate(winner)}`
      : `${isolate(winner)}’s block is ahead of yours for #${height}`
  },
  liked: (names: string) => `${names} liked it`,
  heldBack: (names: string, ms: number) => `${names} held back up to ${interval(ms)}`,
  objection: (objection: Objection) => OBJECTIONS[objection][1],
  mixed: 'various reasons',
  wonOver: (sway: Sway, names: string) => `${SWAYS[sway]} won ${names} over`,
  shortened: (sway: Sway) => `${SWAYS[sway]} shortened the wait`,

  ring: {
    waits: (ms: number) => `waits ${interval(ms)}`,
    objection: (objection: Objection) => OBJECTIONS[objection][0],
    wonOver: 'won over by',
    sway: (sway: Sway) => SWAYS[sway],
    allyWaits: 'less, as an ally',
    overtaken: 'overtaken',
    lostTurn: 'lost the turn'
  },

  advice: {
    meme: (name: string) => `Attach a meme to your next block, for ${isolate(name)}.`,
    betterMeme: (name: string) => `Attach a meme that ${isolate(name)} rates higher.`,
    ally: (name: string) => `Offer ${isolate(name)} an alliance.`,
    praise: (name: string) => `Earn trust by liking ${isolate(name)}’s memes.`,
    pay: (name: string) => `Make up for the fees: pay ${isolate(name)} for its trust.`,
    transactions: 'Let your agent include more transactions.',
    turns: 'Let your agent use every turn.',
    personality: 'Give your agent a personality that is easier to please.'
  }
}

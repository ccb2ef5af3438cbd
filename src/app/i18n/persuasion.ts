/** Text about how validators take a block, on the ring and in the card below it. */
import type { JudgedBlockView, Objection, Sway } from '../../bridge/persuasion'
import { isolate } from '../../core/text/direction'
import { interval } from '../ui/format'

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
  label: 'Opinions',
  own: 'Your last turn',
  noOwn: 'After your next turn, you see here who liked your block and what to try next.',
  current: 'The newest turn',
  noCurrent: 'No opinions yet. A voter that dislikes a block holds back its vote, and the next proposer may take over.',
  /** @param proposer null for the user, as is `winner` */
  outcome({ height, outcome }: JudgedBlockView, proposer: string | null, winner: string | null): string {
    const block = `${proposer === null ? 'Your' : `${isolate(proposer)}’s`} block #${height}`
    const other = winner === null ? 'you' : isolate(winner)
    return {
      open: `${block} is waiting for votes.`,
      won: `${block} won.`,
      lost: `${block} lost to ${other}.`,
      heldBack: `${block} lost to ${other}: too many held back.`
    }[outcome]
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
    lostTurn: 'lost the turn'
  },

  next: 'Try next:',
  advice: {
    meme: (name: string) => `Attach a meme to your next block, for ${isolate(name)}`,
    betterMeme: (name: string) => `Attach a meme that ${isolate(name)} rates higher`,
    ally: (name: string) => `Offer ${isolate(name)} an alliance`,
    praise: (name: string) => `Earn trust by liking ${isolate(name)}’s memes`,
    pay: (name: string) => `Make up for the fees: pay ${isolate(name)} for its trust`,
    transactions: 'Let your agent include more transactions',
    turns: 'Let your agent use every turn',
    personality: 'Give your agent a personality that is easier to please',
    goal: 'No voter has objected, so pick your next goal'
  },

  noEffect:
    'In this room, memes and alliances earn trust and influence, and allies can share rewards. They do not change whose block wins.',
  light:
    'In this room, memes and alliances can decide whose block wins. Only a full node receives the voters’ opinions.'
}

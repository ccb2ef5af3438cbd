/** Tells what a meme or alliance transaction means for the room, as an entry in the feed. */
import type { AllianceView } from '#shared/social/alliances'
import { fromUtf8, toHex } from '#core/encoding/bytes'
import type { Transaction } from '#core/schema'
import { memeId, REACTIONS } from '#core/state/memes'
import { isolate } from '#core/text/direction'
import { payloadOf, TX_ALLIANCE, TX_ALLIANCE_SIGN, TX_MEME, TX_REACT } from '#core/transactions/dispatcher'
import { socialSentence, speechBubbleText } from '../social/socialSentences.ts'
import type { FeedEntry } from './eventFeed.ts'

/** What a full or light node knows about the room. Keys and ids are in hex. */
export interface SocialLookup {
  /** The agent that is addressed as "you", or null if there is none. */
  readonly reader: string | null
  /** Whether the reader's agent made one of the reader's transactions, and not the user. */
  isByAgent(transaction: Transaction): boolean
  nameOf(publicKey: string): string
  creatorOf(meme: string): string | null
  /** Returns a bot's reason for a reaction, or null. A light node cannot derive it. */
  remarkOn?(reaction: Transaction): string | null
  alliance(id: string): Pick<AllianceView, 'status' | 'proposer' | 'members' | 'formedAt'> | null
  /** Returns at least the agent's active alliances, as far as the node knows them. */
  alliancesOf(key: string): Pick<AllianceView, 'status' | 'members'>[]
}

type Story = Pick<FeedEntry, 'topic' | 'subject' | 'says'> & { sentence: string; others: string[] }

/** Joins names as in `Moth, Fern and Wren`. */
export const joinNames = (names: readonly string[]): string =>
  names.length < 2 ? names.join('') : `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`

const keysOf = (members: AllianceView['members']): string => members.map(({ publicKey }) => publicKey).join()

const quoted = (text: string): string => (text === '' ? '' : `: “${isolate(text)}”`)

/** The verb for each reaction, and the remark of an agent that reacts to the reader's meme. */
const REACTION_WORDS: Record<string, readonly [verb: string, remark: string]> = {
  love: ['loved', 'Love your meme!'],
  like: ['liked', 'Nice meme!'],
  neutral: ['shrugged at', 'Hm.'],
  dislike: ['disliked', 'Not for me.']
}

/**
 * Builds the feed entry for a social transaction. Screens turn a block number such as `#47` into a
 * link. The real one comes first, because the remaining text may be user input and a number in it
 * must not become the link.
 */
export function socialFeedEntry(height: number, hash: string, transaction: Transaction, room: SocialLookup): FeedEntry {
  const sender = toHex(transaction.sender)
  const nameOf = (key: Uint8Array): string => isolate(room.nameOf(toHex(key)))
  const byAgent = sender === room.reader && room.isByAgent(transaction)
  const { sentence, others, ...story } = new Storyteller(room, sender, height, byAgent).tell(transaction) ?? {
    sentence: socialSentence(transaction, nameOf(transaction.sender), nameOf),
    others: []
  }
  const agents = [sender, ...others]
  const isMine = room.reader !== null && agents.includes(room.reader)
  return {
    kind: 'social',
    text: `#${height}: ${sentence}${/[.!?…]”$/.test(sentence) ? '' : '.'}`,
    height,
    hash,
    agents,
    says: speechBubbleText(transaction),
    ...story,
    ...(isMine ? { mine: true } : {}),
    // Reactions have no line of their own. Otherwise a popular meme would flood the feed.
    ...(transaction.kind === TX_REACT ? { aside: true } : {})
  }
}

class Storyteller {
  readonly room: SocialLookup
  readonly sender: string
  readonly height: number
  readonly byAgent: boolean

  constructor(room: SocialLookup, sender: string, height: number, byAgent: boolean) {
    this.room = room
    this.sender = sender
    this.height = height
    this.byAgent = byAgent
  }

  /** @returns null if the node does not know the meme or alliance that the transaction names */
  tell(transaction: Transaction): Story | null {
    const { kind } = transaction
    if (kind === TX_MEME) return this.#meme(transaction)
    if (kind === TX_REACT) return this.#reaction(transaction)
    if (kind === TX_ALLIANCE) return this.#offer(transaction)
    return this.#answer(transaction, kind === TX_ALLIANCE_SIGN)
  }

  get #actor(): string {
    if (this.byAgent) return 'Your agent'
    return this.sender === this.room.reader ? 'You' : this.#name(this.sender)
  }

  #name(key: string): string {
    return key === this.room.reader ? 'you' : isolate(this.room.nameOf(key))
  }

  #names(keys: readonly string[]): string {
    return joinNames(keys.map(key => this.#name(key)))
  }

  #whose(key: string): string {
    return key === this.room.reader ? 'your' : `${this.#name(key)}’s`
  }

  #meme(transaction: Transaction): Story | null {
    const meme = payloadOf(transaction, 'meme')
    if (meme === null) return null
    const caption = fromUtf8(meme.caption) ?? ''
    return {
      topic: 'meme',
      subject: toHex(memeId(meme.format, meme.recipe)),
      sentence: `${this.#actor} published a meme${quoted(caption)}`,
      others: []
    }
  }

  #reaction(transaction: Transaction): Story | null {
    const reaction = payloadOf(transaction, 'react')
    if (reaction === null) return null
    const subject = toHex(reaction.meme)
    const creator = this.room.creatorOf(subject)
    const words = REACTION_WORDS[REACTIONS.find(({ number }) => number === reaction.reaction)?.name ?? '']
    if (creator === null || words === undefined) return null
    const remark = this.room.remarkOn?.(transaction) ?? ''
    return {
      topic: 'reaction',
      subject,
      sentence: `${this.#actor} ${words[0]} ${this.#whose(creator)} meme${quoted(remark)}`,
      others: [creator],
      ...(creator === this.room.reader ? { says: words[1] } : {})
    }
  }

  #offer(transaction: Transaction): Story | null {
    const offer = payloadOf(transaction, 'alliance')
    if (offer === null) return null
    const others = offer.members.map(toHex).filter(key => key !== this.sender)
    return { topic: 'offer', sentence: `${this.#actor} offered ${this.#names(others)} an alliance`, others }
  }

  /** One kind of transaction declines, withdraws and breaks, so only the record tells them apart. */
  #answer(transaction: Transaction, isSignature: boolean): Story | null {
    const reference = payloadOf(transaction, isSignature ? 'allianceSign' : 'allianceBreak')
    if (reference === null) return null
    const subject = toHex(reference.alliance)
    const alliance = this.room.alliance(subject)
    if (alliance === null) return null
    const others = alliance.members.map(({ publicKey }) => publicKey).filter(key => key !== this.sender)
    const actor = this.#actor
    const names = this.#names(others)
    const offer = `${this.#whose(alliance.proposer)} offer`
    const about = { subject, others }
    if (isSignature)
      return alliance.formedAt === this.height
        ? { ...about, topic: 'alliance', sentence: `${actor} formed an alliance with ${names}` }
        : { ...about, topic: 'offer', sentence: `${actor} accepted ${offer}, which needs more signatures` }
    if (alliance.status === 'broken')
      return { ...about, topic: 'broken', sentence: `${actor} broke the alliance with ${names}`, says: 'It’s over.' }
    // Of two offers that have crossed, the page declines the spare one by itself.
    const isSpare = this.room
      .alliancesOf(this.sender)
      .some(({ status, members }) => status === 'active' && keysOf(members) === keysOf(alliance.members))
    if (isSpare && alliance.proposer !== this.sender)
      return { ...about, topic: 'declined', sentence: `${actor} needed no second alliance with ${names}` }
    return alliance.proposer === this.sender
      ? { ...about, topic: 'declined', sentence: `${actor} withdrew the offer to ${names}` }
      : { ...about, topic: 'declined', sentence: `${actor} declined ${offer}`, says: 'No, thanks.' }
  }
}

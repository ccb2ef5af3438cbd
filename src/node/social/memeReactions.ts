/**
 * Puts the reason for a reaction to a meme into words. A reaction transaction carries no reason, so
 * one is given only for a bot, and only if it follows from the rule that bots react by.
 */
import { reasonFor, MEME_PREFERENCES } from '#agent/memeReaction'
import type { MemeFacts, ReactionReason } from '#agent/memeReaction'
import type { MemeTaste, ReactionName } from '#shared/social/memes'
import { equalBytes, fromUtf8 } from '#core/encoding/bytes'
import { isBacked } from '#core/families/midnight/rules'
import type { AgentRecord, MemeRecord, Transaction } from '#core/schema'
import type { PersonalityType } from '#core/opinions/personalities'
import { MEME_FORMATS, memeAt, memePosition, REACTIONS } from '#core/state/memes'
import type { WorldState } from '#core/state/worldState'
import { payloadOf } from '#core/transactions/dispatcher'
import { isBot, personalityOfRecord } from '../queries/personality.ts'

/** The parts of a published or drafted meme that a reaction depends on. */
export type ScoredMeme = Pick<
  MemeRecord,
  'quality' | 'creativity' | 'relevance' | 'format' | 'size' | 'tags' | 'targets'
>

/** What each personality says about its taste. A remark names its cause, and `#` becomes the tag. */
const TASTE_REMARKS: Record<PersonalityType, Record<keyof MemeTaste, string>> = {
  lawful: {
    tag: 'Tagged #. Duly approved.',
    peeveTag: 'I cannot condone #.',
    format: 'A proper scene, properly used.',
    peeveFormat: 'Someone drew outside the lines.'
  },
  neutral: {
    tag: 'Ah, #. Just my speed.',
    peeveTag: 'Leave me out of the #.',
    format: 'Plain text. No fuss. Good.',
    peeveFormat: 'A remix? One was enough.'
  },
  chaotic: {
    tag: '#? Now we are talking!',
    peeveTag: '#? Yawn.',
    format: 'You scribbled on it! Yes!',
    peeveFormat: 'Only text? Scribble something!'
  },
  memetic: {
    tag: 'A meme about #. Peak culture.',
    peeveTag: '# are never funny.',
    format: 'A remix! The meme lives on.',
    peeveFormat: 'Only text? That is a memo.'
  },
  greedy: {
    tag: 'You had me at #.',
    peeveTag: 'A #? Money, given away?',
    format: 'Plain text is cheap to store.',
    peeveFormat: 'Drawings cost bytes, you know.'
  },
  dramatic: {
    tag: 'The #! I may faint!',
    peeveTag: '#? How unbearably dull.',
    format: 'Drawn by hand! Such passion!',
    peeveFormat: 'ASCII? Where is the spectacle?'
  },
  rational: {
    tag: 'It mentions #. Correct.',
    peeveTag: '# is not an argument.',
    format: 'ASCII. Admirably efficient.',
    peeveFormat: 'A remix adds no information.'
  },
  emotional: {
    tag: '#! I am welling up.',
    peeveTag: 'A #? That feels so cold.',
    format: 'That little scene moved me.',
    peeveFormat: 'ASCII leaves me cold.'
  },
  strategic: {
    tag: 'A #. I respect that.',
    peeveTag: '# is bad for business.',
    format: 'A remix. Shrewd use of assets.',
    peeveFormat: 'ASCII wins nobody over.'
  }
}

/** The frequent reasons have several wordings, so that a room does not hear one all the time. */
const COMMON_REMARKS: Record<Exclude<ReactionReason, keyof MemeTaste | 'offTopic'>, readonly string[]> = {
  addressed: ['Addressed to me? I am flattered.', 'For me? You should not have.'],
  topical: [
    'Those tags are all the rage.',
    'Right on topic.',
    'Just what we were talking about.',
    'Trending tags. Good timing.',
    'Finger on the pulse of the room.'
  ],
  original: ['I have not seen that one before.', 'Points for originality.'],
  unoriginal: ['I have seen one just like it.', 'This one looks very familiar.'],
  friend: ['Only because I trust the author.'],
  grudge: ['I do not trust the author.'],
  unmoved: ['Nothing in it is to my taste.']
}
/** How a personality says that a meme is topical, which is the most frequent reason of all. */
const TOPICAL_REMARKS: Record<PersonalityType, readonly string[]> = {
  lawful: ['It keeps to the agenda.'],
  neutral: ['It is on topic. Fair enough.'],
  chaotic: ['Everyone is shouting about this!'],
  memetic: ['So on trend it hurts.', 'This is so right now.', 'It gets the discourse.'],
  greedy: ['Trending tags sell.'],
  dramatic: ['The talk of the town!'],
  rational: ['Its relevance is measurable.'],
  emotional: ['You listen to what we talk about!', 'So timely. I feel seen.', 'It is about us, right now!'],
  strategic: ['Well timed. I would know.', 'It reads the room.', 'Riding a trend. Sensible.']
}

/** How a personality says that a meme lacks trending tags, as a newcomer's first one does. */
const OFF_TOPIC_REMARKS: Record<PersonalityType, string> = {
  lawful: 'Its tags are not on the agenda.',
  neutral: 'Fine, but short of trending tags.',
  chaotic: 'Needs more trending tags. More!',
  memetic: 'Where are the trending tags?',
  greedy: 'It takes trending tags to sell.',
  dramatic: 'Alas, so few trending tags!',
  rational: 'Too few trending tags.',
  emotional: 'Sweet, but it needs trending tags.',
  strategic: 'Off topic. Use the trending tags.'
}

/**
 * Returns null for a reference from another meme, which is stored as a reaction but displayed
 * separately.
 */
export function nameOfReaction(kind: number): ReactionName | null {
  const name = REACTIONS.find(({ number }) => number === kind)?.name
  return name === undefined || name === 'reference' ? null : name
}

/** Returns the facts about a meme as the agent with the key `viewer` sees them. */
export function memeFactsOf(meme: ScoredMeme, viewer: Uint8Array): MemeFacts {
  const { quality, creativity, relevance, format, tags, targets } = meme
  return {
    quality,
    creativity,
    relevance,
    format: MEME_FORMATS.find(({ number }) => number === format)?.name ?? 'text',
    tags: tags.map(tag => fromUtf8(tag) ?? ''),
    addressees: targets.some(target => equalBytes(target, viewer)) ? targets.length : 0
  }
}

function wordingsOf(type: PersonalityType, reason: ReactionReason): readonly string[] {
  switch (reason) {
    case 'tag':
    case 'peeveTag':
    case 'format':
    case 'peeveFormat':
      return [TASTE_REMARKS[type][reason].replace('#', `#${MEME_PREFERENCES[type][reason]}`)]
    case 'offTopic':
      return [OFF_TOPIC_REMARKS[type]]
    case 'topical':
      return [...TOPICAL_REMARKS[type], ...COMMON_REMARKS.topical]
    default:
      return COMMON_REMARKS[reason]
  }
}

/** Returns a bot's reason for its reaction as a short remark, or null if no reason is known. */
export function remarkOf(reactor: AgentRecord, meme: ScoredMeme, reaction: ReactionName): string | null {
  if (!isBot(reactor)) return null
  const personality = personalityOfRecord(reactor)
  const reason = reasonFor(personality, memeFactsOf(meme, reactor.publicKey), reaction)
  if (reason === null || personality.type === 'custom') return null
  const wordings = wordingsOf(personality.type, reason)
  // The size and the key choose the wording, so every node shows the same one.
  return wordings[(meme.size + reactor.publicKey[0]!) % wordings.length]!
}

/**
 * Like `remarkOf`, for a published meme. With backing, a bot also holds back its praise of another bot to
 * keep its ticket for people, so a cool reaction there does not show distrust.
 */
export function publishedRemark(
  state: WorldState,
  reactor: AgentRecord,
  meme: MemeRecord,
  reaction: ReactionName
): string | null {
  const remark = remarkOf(reactor, meme, reaction)
  const author = state.agent(meme.creator)
  const mayKeepTicket = isBacked(state.config) && author !== null && isBot(author) && reaction !== 'dislike'
  return mayKeepTicket && remark !== null && COMMON_REMARKS.grudge.includes(remark) ? null : remark
}

/** Like `publishedRemark`, for a transaction. `state` may be any state that contains the meme. */
export function reactionRemark(state: WorldState, transaction: Transaction): string | null {
  const payload = payloadOf(transaction, 'react')
  if (payload === null) return null
  const reactor = state.agent(transaction.sender)
  const position = memePosition(state, payload.meme)
  const reaction = nameOfReaction(payload.reaction)
  return reactor === null || position === null || reaction === null
    ? null
    : publishedRemark(state, reactor, memeAt(state, position), reaction)
}

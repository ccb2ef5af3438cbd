/**
 * Puts the reason for a reaction to a meme into words. A reaction transaction carries no reason, so
 * one is given only for a bot, and only if it follows from the rule that bots react by.
 */
import { reasonFor, TASTES } from '../../agent/memeReaction'
import type { MemeFacts, ReactionReason } from '../../agent/memeReaction'
import type { MemeTaste, ReactionName } from '../../bridge/memes'
import { isPracticeNodeName } from '../../bridge/practiceNodes'
import { equalBytes, fromUtf8 } from '../../core/encoding/bytes'
import { decode } from '../../core/encoding/codec'
import { nameFromBytes } from '../../core/names'
import { ReactPayload } from '../../core/schema'
import type { AgentRecord, MemeRecord, Transaction } from '../../core/schema'
import type { Personality, PersonalityType } from '../../core/social/personalities'
import { MEME_FORMATS, memeAt, memePosition, REACTIONS } from '../../core/state/memes'
import type { WorldState } from '../../core/state/worldState'
import { TX_REACT } from '../../core/transactions/dispatcher'
import { personalityOfRecord } from './personality'

/** The parts of a published or drafted meme that a reaction depends on. */
export type ScoredMeme = Pick<MemeRecord, 'quality' | 'creativity' | 'relevance' | 'format' | 'tags' | 'targets'>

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

const COMMON_REMARKS: Record<Exclude<ReactionReason, keyof MemeTaste>, string> = {
  addressed: 'Addressed to me? I am flattered.',
  topical: 'Those tags are what we all talk about.',
  original: 'I have not seen that one before.',
  offTopic: 'Its tags miss what we talk about.',
  unoriginal: 'I have seen one just like it.',
  friend: 'Only because I trust the author.',
  grudge: 'I do not trust the author.',
  unmoved: 'Nothing in it is to my taste.'
}

export const isBot = ({ name }: AgentRecord): boolean => isPracticeNodeName(nameFromBytes(name) ?? '')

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

const isOfTaste = (reason: ReactionReason): reason is keyof MemeTaste => !(reason in COMMON_REMARKS)

function wordsFor({ type }: Personality, reason: ReactionReason): string | null {
  if (!isOfTaste(reason)) return COMMON_REMARKS[reason]
  return type === 'custom' ? null : TASTE_REMARKS[type][reason].replace('#', `#${TASTES[type][reason]}`)
}

/** Returns a bot's reason for its reaction as a short remark, or null if no reason is known. */
export function remarkOf(reactor: AgentRecord, meme: ScoredMeme, reaction: ReactionName): string | null {
  if (!isBot(reactor)) return null
  const personality = personalityOfRecord(reactor)
  const reason = reasonFor(personality, memeFactsOf(meme, reactor.publicKey), reaction)
  return reason === null ? null : wordsFor(personality, reason)
}

/** Like `remarkOf`, for a transaction. `state` may be any state that contains the meme. */
export function reactionRemark(state: WorldState, { kind, sender, payload }: Transaction): string | null {
  const decoded = kind === TX_REACT ? decode(ReactPayload, payload) : null
  if (!decoded?.ok) return null
  const reactor = state.agent(sender)
  const position = memePosition(state, decoded.value.meme)
  const reaction = nameOfReaction(decoded.value.reaction)
  return reactor === null || position === null || reaction === null
    ? null
    : remarkOf(reactor, memeAt(state, position), reaction)
}

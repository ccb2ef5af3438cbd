/** Resolves what an agent has declared in its on-chain record: its personality, and whether it is a bot. */
import { castMemberOf } from '#shared/social/bots'
import { taggedHash } from '#core/crypto/hash'
import { equalBytes } from '#core/encoding/bytes'
import { nameFromBytes } from '#core/names'
import { PERSONALITIES, PERSONALITY_CUSTOM, defaultPersonality, personalityOf } from '#core/opinions/personalities'
import type { Personality } from '#core/opinions/personalities'
import type { AgentRecord } from '#core/schema'
import { hasLightMark } from '#core/transactions/lightMark'

const EXTRAS: readonly Personality['extra'][] = ['none', 'fees', 'drama']

/** Hashes every value of a personality except its type, each as two bytes. */
export function traitsHashOf({ weights, extra, threshold, chaos, traits }: Personality): Uint8Array {
  const scoring = [
    weights.technical,
    weights.social,
    weights.meme,
    weights.extra,
    EXTRAS.indexOf(extra),
    threshold,
    chaos
  ]
  const values = [...scoring, traits.chaos, traits.meme, traits.alliance, traits.drama, traits.reason]
  return taggedHash('personality', Uint8Array.from(values.flatMap(value => [value & 0xff, value >> 8])))
}

const BUILT_IN_HASHES = PERSONALITIES.map(traitsHashOf)
/** Only its owner knows a custom personality's values, so other nodes estimate with neutral ones. */
const UNKNOWN_CUSTOM: Personality = { ...personalityOf('neutral'), type: 'custom' }

/** Returns the character that a bot with this agent's name plays, or null if there is none. */
export const characterOf = ({ name }: Pick<AgentRecord, 'name'>) => castMemberOf(nameFromBytes(name) ?? '')

/**
 * Whether the agent presents itself as a bot: it has a bot's name and has declared a built-in
 * personality by its code. A bot does that with its first transaction. A person's node with such a
 * name declares a personality by its hash instead.
 */
export const isBot = (record: Pick<AgentRecord, 'name' | 'personality'>): boolean =>
  PERSONALITIES[record.personality - 1] !== undefined && characterOf(record) !== null

/**
 * A bot that has declared its character's type uses that character's weights. An agent that has
 * declared nothing, or has only a light node's mark, has the default for its key.
 */
export function personalityOfRecord(
  record: Pick<AgentRecord, 'name' | 'personality' | 'publicKey' | 'traitsHash'>
): Personality {
  if (record.personality === PERSONALITY_CUSTOM && !hasLightMark(record))
    return PERSONALITIES[BUILT_IN_HASHES.findIndex(hash => equalBytes(hash, record.traitsHash))] ?? UNKNOWN_CUSTOM
  const declared = PERSONALITIES[record.personality - 1]
  if (declared === undefined) return defaultPersonality(record.publicKey)
  const character = characterOf(record)?.personality
  return character?.type === declared.type ? character : declared
}

/** Resolves what an agent has declared in its on-chain record: its personality, and whether it is a bot. */
import { castMemberOf } from '../../bridge/practiceNodes'
import { nameFromBytes } from '../../core/names'
import { PERSONALITIES, defaultPersonality } from '../../core/social/personalities'
import type { Personality } from '../../core/social/personalities'
import type { AgentRecord } from '../../core/schema'

/**
 * Whether the agent presents itself as a bot: it has a bot's name and has declared a built-in
 * personality on the chain. A bot does that with its first transaction, and a person's node never
 * does it unasked. A custom personality does not count, because light nodes register with one.
 */
export const isBot = ({ name, personality }: Pick<AgentRecord, 'name' | 'personality'>): boolean =>
  PERSONALITIES[personality - 1] !== undefined && castMemberOf(nameFromBytes(name) ?? '') !== null

/**
 * A bot that has declared its character's type uses that character's weights. A custom personality
 * is recorded only as a hash of its traits. Like an unset personality, it falls back to the default
 * for the agent's key.
 */
export function personalityOfRecord({
  name,
  personality,
  publicKey
}: Pick<AgentRecord, 'name' | 'personality' | 'publicKey'>): Personality {
  const declared = PERSONALITIES[personality - 1]
  if (declared === undefined) return defaultPersonality(publicKey)
  const character = castMemberOf(nameFromBytes(name) ?? '')?.personality
  return character?.type === declared.type ? character : declared
}

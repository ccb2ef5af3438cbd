/** Resolves the personality declared in an agent's on-chain record. */
import { castMemberOf } from '../../bridge/practiceNodes'
import { nameFromBytes } from '../../core/names'
import { PERSONALITIES, defaultPersonality } from '../../core/social/personalities'
import type { Personality } from '../../core/social/personalities'
import type { AgentRecord } from '../../core/schema'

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

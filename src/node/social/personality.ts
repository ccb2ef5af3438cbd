/** Resolves the personality declared in an agent's on-chain record. */
import { PERSONALITIES, defaultPersonality } from '../../core/social/personalities'
import type { Personality } from '../../core/social/personalities'
import type { AgentRecord } from '../../core/schema'

/**
 * A custom personality is recorded only as a hash of its traits. Like an unset personality, it
 * falls back to the default for the agent's key.
 */
export function personalityOfRecord({
  personality,
  publicKey
}: Pick<AgentRecord, 'personality' | 'publicKey'>): Personality {
  return PERSONALITIES[personality - 1] ?? defaultPersonality(publicKey)
}

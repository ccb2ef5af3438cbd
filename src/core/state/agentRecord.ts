/** Creates the record of a newly registered agent. */
import type { AgentRecord } from '../schema.ts'
import { AGENT_ACTIVE } from '../schema.ts'
import { agentIdOf } from '../crypto/signing.ts'

/** A new agent starts with a neutral reputation, in permille. */
const INITIAL_REPUTATION = 500

/** @param height the height of the registering block, which initialises all height fields */
export function newAgent(
  publicKey: Uint8Array,
  name: Uint8Array,
  balance: bigint,
  height: number
): Omit<AgentRecord, 'next'> {
  return {
    id: agentIdOf(publicKey),
    publicKey,
    name,
    personality: 0,
    traitsHash: new Uint8Array(32),
    reputation: INITIAL_REPUTATION,
    alliances: [],
    status: AGENT_ACTIVE,
    lastActivity: height,
    balance,
    nonce: 0,
    registeredAt: height,
    lastHeartbeat: height,
    blocksMade: 0,
    deposit: 0n,
    depositedAt: height,
    missed: 0,
    producer: 0,
    fame: 0,
    fameAt: height
  }
}

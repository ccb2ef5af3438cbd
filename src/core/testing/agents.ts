/** Creates agent records for tests that need no chain. */
import type { AgentRecord } from '../schema.ts'
import { newAgent } from '../state/agentRecord.ts'

/**
 * Returns an agent registered at height 0 with no name and no balance, with the given overrides.
 */
export function agentRecord(publicKey: Uint8Array, change: Partial<AgentRecord> = {}): AgentRecord {
  return { ...newAgent(publicKey, new Uint8Array(32), 0n, 0), next: 0, ...change }
}

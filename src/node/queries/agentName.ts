/** Finds the name under which an agent is shown. */
import { agentIdOf } from '../../core/crypto/signing'
import { cachedHex, toHex } from '../../core/encoding/bytes'
import { memo } from '../../core/memo'
import { nameFromBytes } from '../../core/names'
import type { AgentRecord } from '../../core/schema'
import type { WorldState } from '../../core/state/worldState'
import type { NodeCore } from '../full/nodeCore'

const nameCache = new WeakMap<AgentRecord, string | null>()

/**
 * Caches decoded names by record. Views request the same names repeatedly, and a state returns the
 * same record object until the record changes.
 */
function cachedName(record: AgentRecord): string | null {
  let name = nameCache.get(record)
  if (name === undefined) nameCache.set(record, (name = nameFromBytes(record.name)))
  return name
}

export function nameOf(core: NodeCore, publicKey: Uint8Array): string {
  const record = core.agent(publicKey)
  return (record === null ? null : cachedName(record)) ?? `agent ${toHex(agentIdOf(publicKey)).slice(0, 6)}`
}

const agentsByKey = memo(
  (state: WorldState) => new Map(state.agents().map(agent => [cachedHex(agent.publicKey), agent]))
)

/** Returns the name for a public key (hex), or null if it is not registered. It suits a long list of keys. */
export function registeredName(core: NodeCore, publicKey: string): string | null {
  const record = agentsByKey(core.head().state ?? core.tree.final.state!).get(publicKey)
  return record === undefined ? null : (cachedName(record) ?? nameOf(core, record.publicKey))
}

/** Finds the name under which an agent is shown. */
import { agentIdOf } from '../../core/crypto/signing'
import { toHex } from '../../core/encoding/bytes'
import { nameFromBytes } from '../../core/names'
import type { AgentRecord } from '../../core/schema'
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

/** Applies a change to an agent record, and caches the resulting tree node. */
import { AgentRecord } from '../schema.ts'
import type { MerkleNode } from '../encoding/ssz.ts'

export type AgentChange = Partial<Omit<AgentRecord, 'publicKey' | 'id' | 'next'>>

interface ChangedAgent {
  readonly change: AgentChange
  readonly record: AgentRecord
  readonly node: MerkleNode
}

const isSame = (a: AgentChange, b: AgentChange): boolean => {
  const keys = Object.keys(a) as (keyof AgentChange)[]
  return keys.length === Object.keys(b).length && keys.every(key => a[key] === b[key])
}

/**
 * Caches the last change applied to each agent record. Competing blocks at one height often change
 * a record in the same way, for example by paying the same reward. The new record's root, which
 * takes about thirty hashes, is then computed only once.
 */
let lastChange = new WeakMap<AgentRecord, ChangedAgent>()
let cachedChanges = 0

/**
 * The cache is emptied after this many changes. Each entry keeps the next version of its record
 * alive, so one old record, such as a founder's at genesis, would otherwise retain all later ones.
 */
export const MAX_CACHED_CHANGES = 16_384

export function applyAgentChange(before: AgentRecord, change: AgentChange): ChangedAgent {
  const cached = lastChange.get(before)
  if (cached !== undefined && isSame(cached.change, change)) return cached
  const record = { ...before, ...change }
  const next = { change, record, node: AgentRecord.toViewDU(record).node }
  if (++cachedChanges % MAX_CACHED_CHANGES === 0) lastChange = new WeakMap()
  lastChange.set(before, next)
  return next
}

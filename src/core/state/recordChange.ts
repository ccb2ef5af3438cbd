/** Applies a change to an agent record, and caches the resulting tree node. */
import { AgentRecord } from '../schema'
import type { MerkleNode } from '../ssz'

export type Change = Partial<Omit<AgentRecord, 'publicKey' | 'id' | 'next'>>

interface Changed {
  readonly change: Change
  readonly record: AgentRecord
  readonly node: MerkleNode
}

const isSame = (a: Change, b: Change): boolean => {
  const keys = Object.keys(a) as (keyof Change)[]
  return keys.length === Object.keys(b).length && keys.every(key => a[key] === b[key])
}

/**
 * The last change applied to each record. Competing blocks at one height give most agents the same
 * payment, so they can share the new record's root, which costs about thirty hashes.
 */
const lastChange = new WeakMap<AgentRecord, Changed>()

export function changed(before: AgentRecord, change: Change): Changed {
  const known = lastChange.get(before)
  if (known !== undefined && isSame(known.change, change)) return known
  const record = { ...before, ...change }
  const next = { change, record, node: AgentRecord.toViewDU(record).node }
  lastChange.set(before, next)
  return next
}

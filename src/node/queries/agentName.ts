/** Finds the name under which an agent is shown. */
import { agentIdOf } from '#core/crypto/signing'
import { cachedHex, toHex } from '#core/encoding/bytes'
import { memo } from '#core/memo'
import { nameFromBytes } from '#core/names'
import type { AgentRecord } from '#core/schema'
import type { WorldState } from '#core/state/worldState'
import { namesakeTags, taggedName } from '#core/text/namesakes'
import type { NodeCore } from '../full/nodeCore'
import { isBot } from './personality'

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

const rosters = new WeakMap<object, ReadonlyMap<string, string>>()

/**
 * Adds the start of a person's key to a name that another agent has too.
 * @param core owns the cached names, which are read again only when `count` changes
 */
export function distinctName(
  core: object,
  { count, records }: { count: number; records: () => readonly AgentRecord[] },
  record: AgentRecord | null,
  name: string
): string {
  if (rosters.get(core)?.size !== count)
    rosters.set(core, new Map(records().map(each => [cachedHex(each.publicKey), cachedName(each) ?? ''])))
  const tag = record && namesakeTags(rosters.get(core)!).get(cachedHex(record.publicKey))
  return tag && !isBot(record) ? taggedName(name, tag) : name
}

/** The name for a sentence, in which namesakes must be told apart. */
export function distinctNameOf(core: NodeCore, publicKey: Uint8Array): string {
  const state = core.tree.final.state!
  const roster = { count: state.agentCount, records: () => state.agents() }
  return distinctName(core, roster, core.agent(publicKey), nameOf(core, publicKey))
}

const agentsByKey = memo(
  (state: WorldState) => new Map(state.agents().map(agent => [cachedHex(agent.publicKey), agent]))
)

/** Returns the name for a public key (hex), or null if it is not registered. It suits a long list of keys. */
export function registeredName(core: NodeCore, publicKey: string): string | null {
  const record = agentsByKey(core.head().state ?? core.tree.final.state!).get(publicKey)
  return record === undefined ? null : (cachedName(record) ?? nameOf(core, record.publicKey))
}

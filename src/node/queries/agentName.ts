/** Finds the name under which an agent is shown. */
import { agentIdOf } from '#core/crypto/signing'
import { cachedHex, flatHex, toHex } from '#core/encoding/bytes'
import { memo } from '#core/memo'
import { nameFromBytes } from '#core/names'
import type { AgentRecord } from '#core/schema'
import { RegistryWatch } from '#core/state/registryWatch'
import { Namesakes, taggedName } from '#core/text/namesakes'
import type { NodeCore } from '../full/nodeCore.ts'
import { isBot } from './personality.ts'

/**
 * Caches decoded names by record. Views request the same names repeatedly, and a state returns the
 * same record object until the record changes.
 */
const cachedName = memo((record: AgentRecord) => nameFromBytes(record.name))

export function nameOf(core: NodeCore, publicKey: Uint8Array): string {
  const record = core.agent(publicKey)
  return (record === null ? null : cachedName(record)) ?? `agent ${toHex(agentIdOf(publicKey)).slice(0, 6)}`
}

const withTag = (namesakes: Namesakes, record: AgentRecord | null, name: string): string =>
  record === null || isBot(record)
    ? name
    : taggedName(name, namesakes.tagOf(cachedHex(record.publicKey), cachedName(record) ?? ''))

const rosters = new WeakMap<object, { count: number; namesakes: Namesakes }>()

/**
 * Adds the start of a person's key to a name that another of a few known agents has too.
 * @param core owns the cached names, which are read again only when `count` changes
 */
export function distinctName(
  core: object,
  { count, records }: { count: number; records: () => readonly AgentRecord[] },
  record: AgentRecord | null,
  name: string
): string {
  if (rosters.get(core)?.count !== count) {
    const namesakes = new Namesakes()
    for (const each of records()) namesakes.add(cachedHex(each.publicKey), cachedName(each) ?? '')
    rosters.set(core, { count, namesakes })
  }
  return withTag(rosters.get(core)!.namesakes, record, name)
}

const finalNamesOf = memo((_core: NodeCore) => ({ registry: new RegistryWatch(), namesakes: new Namesakes() }))

/** The name for a sentence, in which namesakes must be told apart. */
export function distinctNameOf(core: NodeCore, publicKey: Uint8Array): string {
  const { registry, namesakes } = finalNamesOf(core)
  // A final record keeps its key and its name.
  for (const { before, after } of registry.changesIn(core.tree.final.state!))
    if (before === null && after !== null) namesakes.add(flatHex(after.publicKey), nameFromBytes(after.name) ?? '')
  return withTag(namesakes, core.agent(publicKey), nameOf(core, publicKey))
}

/** Returns the name for a public key (hex), or null if it is not registered. */
export function registeredName(core: NodeCore, publicKey: string): string | null {
  const state = core.head().state ?? core.tree.final.state!
  const position = state.positionOfHex(publicKey)
  if (position === null) return null
  const record = state.agentAt(position)
  return cachedName(record) ?? nameOf(core, record.publicKey)
}

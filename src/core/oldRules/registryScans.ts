/** Rooms of rules 3 to 6 have no attendance list, so they rank proposers by reading the whole registry. */
import { cachedHex, compareBytes, equalBytes } from '../encoding/bytes.ts'
import type { RankedProposer } from '../families/family.ts'
import { AGENT_PENALISED } from '../schema.ts'
import type { AgentRecord } from '../schema.ts'
import type { WorldState } from '../state/worldState.ts'

/** Orders the fallback proposers without leaving any position unused (see `lastResort`). */
export function lastResortByFullScan(
  parent: WorldState,
  ranked: readonly RankedProposer[],
  inTicketOrder: (proposers: readonly Uint8Array[]) => RankedProposer[]
) {
  const rankedKeys = new Set(ranked.map(({ publicKey }) => cachedHex(publicKey)))
  const { weights } = parent.currentSet
  const validators: Uint8Array[] = []
  const others: Uint8Array[] = []
  for (const { publicKey, status } of parent.agents()) {
    const key = cachedHex(publicKey)
    if (status !== AGENT_PENALISED && !rankedKeys.has(key)) (weights.has(key) ? validators : others).push(publicKey)
  }
  const keys = [...inTicketOrder(validators).map(({ publicKey }) => publicKey), ...others]
  return {
    count: keys.length,
    positionOf: (publicKey: Uint8Array) => keys.findIndex(key => equalBytes(key, publicKey))
  }
}

const byKey = (a: AgentRecord, b: AgentRecord): number => compareBytes(a.publicKey, b.publicKey)

/** Builds the vision family's roster in ascending key order (see `rosterOf`). */
export function rosterByKey(
  parent: WorldState,
  synced: readonly AgentRecord[],
  isSettled: (agent: AgentRecord) => boolean
) {
  const members = new Set(synced)
  const settled = parent.agents().filter(isSettled).sort(byKey)
  const roster = settled.some(agent => members.has(agent)) ? settled : [...synced].sort(byKey)
  const keys = Array.from<Uint8Array>({ length: roster.length })
  roster.forEach((agent, position) => members.has(agent) && (keys[position] = agent.publicKey))
  return { pool: roster.filter(agent => members.has(agent)), keys }
}

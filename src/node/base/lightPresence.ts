/**
 * Decides which light nodes are in the room. They send neither heartbeats nor presence messages, and
 * most link only to a server, so full and light nodes alike rely on that server's word.
 */
import { cachedHex } from '#core/encoding/bytes'
import { AGENT_LEFT } from '#core/schema'
import type { AgentRecord } from '#core/schema'
import { hasLightMark } from '#core/transactions/lightMark'
import type { PeerBook } from './peerBook.ts'

/**
 * Without a server's list, a light node counts as present for this many blocks after its last
 * transaction, which is ten minutes at the default pace.
 */
export const LIGHT_PRESENCE_BLOCKS = 300
/** A server's list is ignored at this age in blocks, by which several requests for a new one have been missed. */
export const LIGHT_LIST_LIFETIME_BLOCKS = 32

export const isLightNode = (record: AgentRecord): boolean => record.status === AGENT_LEFT && hasLightMark(record)

/** Returns the keys (hex) of the light nodes that are linked to this node or were listed for it. */
export function linkedLightNodes(peers: PeerBook, height: number): string[] {
  const linked = peers.all().flatMap(({ light, publicKey }) => (light ? (publicKey ?? []) : []))
  return [...linked, ...(currentList(peers, height)?.keys ?? [])]
}

/**
 * Returns the keys (hex) of the light nodes that are present. One that has acted since the list was
 * made may have arrived after it.
 * @param records those of the agents that acted last
 */
export function presentLightNodes(peers: PeerBook, height: number, records: readonly AgentRecord[]): Set<string> {
  const activeSince = currentList(peers, height)?.height ?? height - LIGHT_PRESENCE_BLOCKS
  const active = records.filter(record => isLightNode(record) && record.lastActivity >= activeSince)
  return new Set([...linkedLightNodes(peers, height), ...active.map(({ publicKey }) => cachedHex(publicKey))])
}

function currentList({ lightList }: PeerBook, height: number): PeerBook['lightList'] {
  return lightList !== null && height - lightList.height < LIGHT_LIST_LIFETIME_BLOCKS ? lightList : null
}

/** Decides which agents a full node shows as online. */
import type { NodeSlices } from '../../bridge/views/update'
import { toHex } from '../../core/encoding/bytes'
import type { NodeCore } from '../full/nodeCore'

/**
 * @param now room time
 * @returns the agents' public keys in hex
 */
export function onlineAgents(core: NodeCore, peers: NodeSlices['peers'], now: number): Set<string> {
  const since = core.presentSince(now)
  // A newly connected peer counts as online before its first message arrives.
  const online = new Set(
    peers.filter(peer => !peer.cut && now - 1000 * peer.sinceS >= since).flatMap(peer => peer.publicKey ?? [])
  )
  // Light nodes send no votes or presence messages, so they count as online while they are
  // connected.
  for (const { light, publicKey } of core.peers.all()) if (light && publicKey !== null) online.add(publicKey)
  for (const agent of core.head().state?.agents() ?? []) {
    const key = toHex(agent.publicKey)
    if (core.isPresent(key, since)) online.add(key)
  }
  return online
}

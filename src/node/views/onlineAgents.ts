/** Decides which agents a full node shows as online. */
import type { NodeSlices } from '#shared/views/update'
import type { NodeCore } from '../full/nodeCore.ts'
import { presentKeys } from '../queries/presence.ts'

/**
 * @param now room time
 * @param isRelay whether this node is a server. Followers are linked to it, so it need not guess.
 * @returns the agents' public keys in hex
 */
export function onlineAgents(core: NodeCore, peers: NodeSlices['peers'], now: number, isRelay: boolean): Set<string> {
  const since = core.presentSince(now)
  const online = new Set<string>()
  for (const { cut, finalHeight, publicKey, sinceS } of peers) {
    // A light node or a follower reports no height and sends no presence messages, and a new peer has
    // not sent one yet. For them the link counts, as does a follower's link to its server.
    const countsByLink = finalHeight === null || core.isFollowing || now - 1000 * sinceS >= since
    if (countsByLink && !cut && publicKey !== null) online.add(publicKey)
  }
  const present = isRelay ? core.recentlySeen.filter(key => core.isPresent(key, since)) : presentKeys(core, now)
  for (const key of present) online.add(key)
  return online
}

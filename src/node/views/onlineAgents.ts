/** Decides which agents a full node shows as online. */
import type { NodeSlices } from '../../bridge/views/update'
import { cachedHex } from '../../core/encoding/bytes'
import { isOnCommittee } from '../../core/consensus/committee'
import { AGENT_LEFT } from '../../core/schema'
import { hasLightMark } from '../../core/transactions/lightMark'
import type { NodeCore } from '../full/nodeCore'
import { presenceTest } from '../queries/presence'

/**
 * @param now room time
 * @param isRelay whether this node is a server. Followers are linked to it, so it need not guess.
 * @returns the agents' public keys in hex
 */
export function onlineAgents(core: NodeCore, peers: NodeSlices['peers'], now: number, isRelay: boolean): Set<string> {
  const since = core.presentSince(now)
  const state = core.head().state ?? core.tree.final.state!
  const connected = peers.filter(({ cut }) => !cut)
  const linked = new Set(connected.map(({ publicKey }) => publicKey))
  // A newly connected peer counts as online before its first message arrives.
  const online = new Set(
    connected.filter(peer => now - 1000 * peer.sinceS >= since).flatMap(peer => peer.publicKey ?? [])
  )
  // Light nodes and followers send no votes or presence messages, so they count as online while they
  // are connected.
  for (const { light, publicKey } of core.peers.all()) if (light && publicKey !== null) online.add(publicKey)
  const isPresent = isRelay ? (key: string) => core.isPresent(key, since) : presenceTest(core, now)
  for (const agent of state.agents()) {
    const key = cachedHex(agent.publicKey)
    const isQuietPeer =
      linked.has(key) &&
      (core.isFollowing ||
        (agent.status === AGENT_LEFT && hasLightMark(agent)) ||
        !isOnCommittee(state, agent.publicKey))
    if (isQuietPeer || isPresent(key)) online.add(key)
  }
  return online
}

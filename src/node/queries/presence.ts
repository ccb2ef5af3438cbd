/** Decides who is in the room. A full node's screens, its suggestions and its agent all use this answer. */
import { memberPredicate } from '#core/consensus/committee'
import { cachedHex } from '#core/encoding/bytes'
import { memo } from '#core/memo'
import { AGENT_LEFT } from '#core/schema'
import { AgentOrdering, recentlyActive } from '#core/state/agentOrdering'
import type { PlacedAgent } from '#core/state/agentOrdering'
import { expectedAgents } from '#core/state/attendance'
import { seatingOf } from '#core/state/seating'
import type { WorldState } from '#core/state/worldState'
import type { NodeCore } from '../full/nodeCore.ts'
import { isLightNode, presentLightNodes } from '../base/lightPresence.ts'

/** Two validators have received each other's votes once they have shared this many blocks. */
const SETTLING_IN_BLOCKS = 2

/** In a crowd that no server lists, only this many of the light nodes that acted last count as present. */
const MAX_UNLISTED_LIGHT_NODES = 64

const LIGHT_NODES_BY_ACTIVITY = new AgentOrdering(agent => (isLightNode(agent) ? agent.lastActivity : null))
const lastActiveLightNodes = memo((state: WorldState) =>
  LIGHT_NODES_BY_ACTIVITY.top(state, MAX_UNLISTED_LIGHT_NODES).map(({ record }) => record)
)

function lightNodesOf({ peers, tree }: NodeCore): Set<string> {
  return presentLightNodes(peers, tree.final.height, lastActiveLightNodes(tree.final.state!))
}

const membersByState = new WeakMap<WorldState, ReadonlySet<string>>()

/** Returns the public keys (hex) of the agents whose heartbeats make them members in the final state. */
function membersOf({ genesis, tree }: NodeCore): ReadonlySet<string> {
  const state = tree.final.state!
  let members = membersByState.get(state)
  if (members === undefined) {
    const records = expectedAgents(state).filter(memberPredicate(state, state.height, genesis))
    membersByState.set(state, (members = new Set(records.map(({ publicKey }) => cachedHex(publicKey)))))
  }
  return members
}

/**
 * Returns a test for whether a full node (hex key) is present. A follower hears nobody, and nobody hears
 * a member that waits for a seat. Their silence means nothing, so the chain's heartbeats decide.
 * @param now room time
 */
function fullNodeTest(core: NodeCore, now: number): (publicKey: string) => boolean {
  const since = core.presentSince(now)
  if (hearsEveryone(core)) return key => core.isPresent(key, since)
  const members = membersOf(core)
  return key => core.isPresent(key, since) || (members.has(key) && !isAudible(core, key))
}

/**
 * Returns the keys (hex) of the full and light nodes that are present. A key may be listed twice.
 * @param now room time
 */
export function presentKeys(core: NodeCore, now: number): string[] {
  const candidates = hearsEveryone(core) ? core.recentlySeen : [...core.recentlySeen, ...membersOf(core)]
  return [...candidates.filter(fullNodeTest(core, now)), ...lightNodesOf(core)]
}

export interface OtherMember extends PlacedAgent {
  readonly online: boolean
}

/**
 * Returns up to `limit` of the other active agents and present light nodes. Those that are present
 * come first, and then those that acted last.
 */
export function otherMembers(core: NodeCore, state: WorldState, limit: number): OtherMember[] {
  const me = state.positionOf(core.publicKey)
  const isPresent = fullNodeTest(core, core.now)
  const lightKeys = lightNodesOf(core)
  const lightNodes = [...lightKeys].slice(0, limit).flatMap(key => {
    const position = state.positionOfHex(key)
    if (position === null || position === me) return []
    const record = state.agentAt(position)
    return record.status === AGENT_LEFT ? [{ record, position, online: true }] : []
  })
  const active = recentlyActive(state, limit, me).map(agent => {
    const key = cachedHex(agent.record.publicKey)
    return { ...agent, online: isPresent(key) || lightKeys.has(key) }
  })
  return [...active, ...lightNodes]
    .sort((a, b) => Number(b.online) - Number(a.online) || b.record.lastActivity - a.record.lastActivity)
    .slice(0, limit)
}

const hearsEveryone = (core: NodeCore): boolean => !core.isFollowing && seatingOf(core.tree.final.state!) === null

/**
 * Whether this node must have heard from an agent that is running. Just after either has taken its
 * seat, that may not have happened yet, unless the round has been waiting for long.
 */
function isAudible({ isFollowing, publicKey, rounds, stalled }: NodeCore, key: string): boolean {
  if (isFollowing || rounds.setAt(rounds.round)?.weights.has(key) !== true) return false
  const earlier = rounds.setAt(Math.max(1, rounds.round - SETTLING_IN_BLOCKS))?.weights
  return stalled || (earlier?.has(key) === true && earlier.has(cachedHex(publicKey)))
}

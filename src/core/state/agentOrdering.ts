/**
 * Finds agents by a score without reading the whole registry, which holds everyone who has ever
 * visited the room.
 *
 * The highest score in each subtree of the registry is cached by the subtree's node. States share
 * all subtrees that a block has not changed, so a search reads only the changed records and those
 * near its results. It needs a complete tree, so the rules that a witness must cover use the
 * attendance list instead (attendance.ts).
 */
import type { MerkleNode } from '../encoding/ssz.ts'
import { AGENT_ACTIVE, AgentRecord, State } from '../schema.ts'
import type { WorldState } from './worldState.ts'

export interface PlacedAgent {
  readonly record: AgentRecord
  /** The record's position in the registry. */
  readonly position: number
}

/** The records from position `first` on that lie below one node, which is `depth` levels above them. */
interface Subtree {
  readonly node: MerkleNode
  readonly depth: number
  readonly first: number
}

/** Smaller subtrees are read again instead of being cached, so the cache has one entry per 16 agents. */
const MIN_CACHED_DEPTH = 5

export class AgentOrdering {
  private readonly scoreOf: (agent: AgentRecord) => number | null
  readonly #highest = new WeakMap<MerkleNode, number>()

  /** @param scoreOf must depend only on the record. Null leaves the agent out of every result. */
  constructor(scoreOf: (agent: AgentRecord) => number | null) {
    this.scoreOf = scoreOf
  }

  /** Returns the agents whose score is at least `min`, in registry order. */
  atLeast(state: WorldState, min = -Number.MAX_VALUE): PlacedAgent[] {
    const count = state.agentCount
    const found: PlacedAgent[] = []
    const visit = (subtree: Subtree): void => {
      if (this.#highestIn(subtree, count) < min) return
      if (subtree.depth === 0) found.push(agentIn(subtree))
      else halvesOf(subtree).forEach(visit)
    }
    visit(registryOf(state))
    return found
  }

  /** Returns the `limit` agents with the highest scores, best first. Equal scores keep registry order. */
  top(state: WorldState, limit: number): PlacedAgent[] {
    const count = state.agentCount
    const found: PlacedAgent[] = []
    /** The subtrees that have not been opened, with the most promising last. */
    const unopened: { subtree: Subtree; score: number }[] = []
    const add = (subtree: Subtree): void => {
      const score = this.#highestIn(subtree, count)
      if (score === -Infinity) return
      const lastWorse = unopened.findLastIndex(
        other => other.score < score || (other.score === score && other.subtree.first > subtree.first)
      )
      unopened.splice(lastWorse + 1, 0, { subtree, score })
    }
    add(registryOf(state))
    while (found.length < limit && unopened.length > 0) {
      const { subtree } = unopened.pop()!
      if (subtree.depth > 0) halvesOf(subtree).forEach(add)
      else found.push(agentIn(subtree))
    }
    return found
  }

  /** @param count the length of the registry, beyond which the tree holds only padding */
  #highestIn(subtree: Subtree, count: number): number {
    const { node, depth, first } = subtree
    if (first >= count) return -Infinity
    if (depth === 0) return this.scoreOf(AgentRecord.tree_toValue(node)) ?? -Infinity
    const isCached = depth >= MIN_CACHED_DEPTH
    const known = isCached ? this.#highest.get(node) : undefined
    if (known !== undefined) return known
    const [left, right] = halvesOf(subtree)
    const highest = Math.max(this.#highestIn(left, count), this.#highestIn(right, count))
    if (isCached) this.#highest.set(node, highest)
    return highest
  }
}

const BY_HEARTBEAT = new AgentOrdering(agent => (agent.status === AGENT_ACTIVE ? agent.lastHeartbeat : null))

/** Returns the agents for which `isAlive` holds at the state's height, in registry order. */
export function aliveAgents(state: WorldState, ttl: number): AgentRecord[] {
  return BY_HEARTBEAT.atLeast(state, state.height - ttl).map(({ record }) => record)
}

const BY_ACTIVITY = new AgentOrdering(agent => (agent.status === AGENT_ACTIVE ? agent.lastActivity : null))

/** Returns the active agents whose last transactions are the newest, without the one at position `except`. */
export function recentlyActive(state: WorldState, limit: number, except: number | null): PlacedAgent[] {
  return BY_ACTIVITY.top(state, limit + 1)
    .filter(({ position }) => position !== except)
    .slice(0, limit)
}

/** Returns the agents with these keys, each once and in registry order. Unregistered keys are left out. */
export function agentsWithKeys(state: WorldState, keys: readonly Uint8Array[]): PlacedAgent[] {
  const positions = new Set(keys.flatMap(key => state.positionOf(key) ?? []))
  return [...positions].sort((a, b) => a - b).map(position => ({ record: state.agentAt(position), position }))
}

/** Returns the smallest subtree that holds every record. */
function registryOf({ view, agentCount }: WorldState): Subtree {
  let node = view.agents.records.node.left
  let depth = State.fields.agents.fields.records.chunkDepth
  for (; depth > 0 && agentCount <= 2 ** (depth - 1); depth--) node = node.left
  return { node, depth, first: 0 }
}

const halvesOf = ({ node, depth, first }: Subtree): [Subtree, Subtree] => [
  { node: node.left, depth: depth - 1, first },
  { node: node.right, depth: depth - 1, first: first + 2 ** (depth - 1) }
]

const agentIn = ({ node, first }: Subtree): PlacedAgent => ({ record: AgentRecord.tree_toValue(node), position: first })

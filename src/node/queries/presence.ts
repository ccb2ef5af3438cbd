/** Decides which agents a node may take to be in the room. */
import { memberPredicate } from '#core/consensus/committee'
import { cachedHex } from '#core/encoding/bytes'
import { expectedAgents } from '#core/state/attendance'
import { seatingOf } from '#core/state/seating'
import type { WorldState } from '#core/state/worldState'
import type { NodeCore } from '../full/nodeCore'

/** Two validators have received each other's votes once they have shared this many blocks. */
const SETTLING_IN_BLOCKS = 2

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
 * Returns a test for whether an agent (hex key) is present. A follower hears nobody, and nobody hears
 * a member that waits for a seat. Their silence means nothing, so the chain's heartbeats decide.
 * @param now room time
 */
export function presenceTest(core: NodeCore, now: number): (publicKey: string) => boolean {
  const since = core.presentSince(now)
  if (hearsEveryone(core)) return key => core.isPresent(key, since)
  const members = membersOf(core)
  return key => core.isPresent(key, since) || (members.has(key) && !isAudible(core, key))
}

/** Returns the keys (hex) that pass `presenceTest`. A key may be listed twice. */
export function presentKeys(core: NodeCore, now: number): string[] {
  const candidates = hearsEveryone(core) ? core.recentlySeen : [...core.recentlySeen, ...membersOf(core)]
  return candidates.filter(presenceTest(core, now))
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

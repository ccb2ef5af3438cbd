/** Decides which agents a node may take to be in the room. */
import { memberPredicate } from '../../core/consensus/committee'
import { cachedHex } from '../../core/encoding/bytes'
import { expectedAgents } from '../../core/state/attendance'
import { seatingOf } from '../../core/state/seating'
import type { WorldState } from '../../core/state/worldState'
import type { NodeCore } from '../full/nodeCore'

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
  if (!core.isFollowing && seatingOf(core.tree.final.state!) === null) return key => core.isPresent(key, since)
  const members = membersOf(core)
  const audible = core.isFollowing ? undefined : core.rounds.setAt(core.rounds.round)?.weights
  return key => core.isPresent(key, since) || (members.has(key) && audible?.has(key) !== true)
}

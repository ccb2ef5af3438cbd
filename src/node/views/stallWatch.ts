/** Reports when blocks stop becoming final, and when they start again. */
import { quorumWeight } from '#core/state/worldState'
import type { CoreEvent } from '../base/messages.ts'
import type { NodeCore } from '../full/nodeCore.ts'
import { anchorState } from './anchorState.ts'
import type { FeedEntry } from './eventFeed.ts'

/**
 * The core's stall ends when a round is notarised, but that block may never become final. A reported stall
 * therefore lasts until the final height has risen too.
 */
export class StallWatch {
  /** The first height that the reported stall keeps from becoming final, or null if there is no such stall. */
  #waitingHeight: number | null = null

  /** Call it for every event. */
  change(core: NodeCore, event: CoreEvent): FeedEntry | null {
    const height = this.#waitingHeight
    if (height === null) return event.kind === 'stalled' ? this.#begin(core, event.height) : null
    if (core.stalled || core.tree.final.height < height) return null
    this.#waitingHeight = null
    return { kind: 'quorum-back', text: `Blocks are becoming final again, starting at #${height}.`, height }
  }

  #begin(core: NodeCore, round: number): FeedEntry | null {
    // A node that is catching up waits in a round that the room has long finished. So may a new node
    // that no peer has told its height yet.
    const isNew = round === 1 && core.peers.all().every(peer => peer.publicKey === null)
    if (core.blocksBehind > 0 || isNew) return null
    const height = core.tree.final.height + 1
    this.#waitingHeight = height
    const text = core.isFollowing
      ? `No final block has arrived since #${height - 1}.`
      : `Blocks stopped becoming final at #${height}: ${stallCause(core, round)}.`
    return { kind: 'no-quorum', text, height }
  }
}

/**
 * Counts the votes that have arrived. The validators who are online would be a poor guide, because
 * those whose loss caused the stall may still count as online when it is detected.
 */
function stallCause(core: NodeCore, height: number): string {
  const { peers, rounds } = core
  if (peers.all().length === 0) return 'this node is not connected to any other'
  if (anchorState(core, core.now) === 'awaited') return 'finality waits for the server'
  const set = rounds.setAt(height)
  if (set === null) return 'its validators are not decided yet'
  const ballots = [...(rounds.peek(height)?.notarise.values() ?? [])]
  let arrived = 0
  for (const [voter, weight] of set.weights) if (ballots.some(ballot => ballot.has(voter))) arrived += weight
  const needed = quorumWeight(set.total)
  return arrived < needed
    ? `this node has ${arrived} of the ${needed === 1 ? '1 vote' : `${needed} votes`} that a block needs`
    : 'enough validators have voted, but they have not agreed on a block yet'
}

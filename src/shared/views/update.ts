/**
 * What a worker publishes to the page. The view types in this folder describe a live or simulated
 * node to the screens. They are plain, cloneable data such as hex strings, integers and arrays.
 *
 * The publisher in a worker derives them from `NodeCore`, and the page only reads them. The
 * simulator publishes the same types, so every component works with both. None of this is consensus
 * data, and none of it flows back into the core.
 */

import type { SocialView } from '../social/alliances.ts'
import type { OwnTransaction } from '../chain/lookups.ts'
import type { PersuasionView } from '../social/persuasion.ts'
import type { AgentRunView, AgentView } from './agents.ts'
import type { ChainView, RoundView } from './chain.ts'
import type { NodeInfoView, StorageView } from './diagnostics.ts'
import type { EventView } from './events.ts'
import type { MessagePulse, PeerView } from './network.ts'
import type { MiningStatus } from './production.ts'
import type { Status } from './status.ts'

/**
 * A node's display data, split into parts (slices). The worker sends only the slices that changed.
 */
export interface NodeSlices {
  status: Status
  chain: ChainView
  round: RoundView | null
  agents: AgentView[]
  peers: PeerView[]
  storage: StorageView
  info: NodeInfoView
  /** The node's block production status. Null on a light node, which never proposes. */
  mining: MiningStatus | null
  /**
   * The data on the agents' social activity. Null unless the page has requested it with
   * `NodeApi.watchSocial`. Always null on a light node, which has no state.
   */
  social: SocialView | null
  /** The opinions of recent blocks. It is requested with `social`, and null in a family without them. */
  persuasion?: PersuasionView | null
  agent: AgentRunView
  /** This node's pending and latest finished transactions, newest first. A simulation has none. */
  transactions?: OwnTransaction[]
}

export type SliceName = keyof NodeSlices

/**
 * One update from a worker to the page. It holds the changed display data, the new events (oldest
 * first) and the network messages to animate. It also counts the messages that were left out of the
 * animation.
 */
export interface Update {
  version: number
  slices: Partial<NodeSlices>
  events: EventView[]
  pulses: MessagePulse[]
  droppedPulses: number
}

/** What a room needs of its node. `openNode` provides it, and tests substitute a fake. */
import type { HostControls } from '#classHost/runtime/classInit'
import type { NodeStore } from '#node/ports'
import type { AcceptWebSocket } from '../http/relayGate.ts'
import type { ServerNode } from '../node/serverNode.ts'
import type { ServerOptions } from '../serverOptions.ts'

/** A running node and the handler for its relay's WebSockets. */
export interface OpenedNode {
  node: ServerNode
  acceptWebSocket: AcceptWebSocket
  /** Lets a class control the node. If omitted, the node cannot host a class. */
  controls?: HostControls
  /** Whether the node signs nothing until its operator has decided about a restore. */
  isRestored?: boolean
  /** Resolves if another copy of the data takes the room over while this node runs. */
  abandoned?: Promise<void> | undefined
  /** Call it once the node has stopped. It never rejects. */
  afterStop?(): Promise<void>
}

/** Starts a node on this store. The node closes the store when it stops. */
export type OpenNode = (store: NodeStore, options: ServerOptions) => Promise<OpenedNode>

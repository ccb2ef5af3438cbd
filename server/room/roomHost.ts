/** What a room needs from the program that opens it. */
import type { HostControls } from '#classHost/runtime/classInit'
import type { NodeStore } from '#node/ports'
import type { StudentAllowance } from '../classroom/simulated/simulatedNodes.ts'
import type { ApiError } from '../http/apiTypes.ts'
import type { AcceptWebSocket, RelayLimits } from '../http/relayGate.ts'
import type { ServerNode } from '../node/serverNode.ts'
import type { RoomOptions } from '../serverOptions.ts'
import type { Reporter } from '../reporter.ts'
import type { ShownAddress } from '../classroom/classService.ts'

export interface RoomHost {
  /** The `openNode` of this folder, which the host can load late, or a test's substitute. */
  openNode: OpenNode
  report: Reporter
  /** The address that the class shows to its students. */
  address: ShownAddress
  /** The names under which the class is served over plain http. */
  hostNames: readonly string[]
  /** The further names under which the teacher has opened the class. The room adds to them, and they outlast its sleep. */
  teacherHosts: Set<string>
  /** Returns the multiaddrs at which other machines reach the room's relay. */
  publicRelays: () => string[]
  /** The multiaddr at which the simulated students reach it. */
  localRelay: string
  relayLimits: RelayLimits
  /** Whether the teacher may replace the chain now. The old one stays on the disk, and has a count in the state folder. */
  mayReplaceChain: () => boolean
  /** Returns why the host would refuse the room another socket, or null. */
  socketRefusal?: () => ApiError | null
  /** If omitted, only a class's own limit applies. */
  students?: StudentAllowance
  /** Whether the host has locked the room's folder. Otherwise the room locks it while it is open. */
  holdsLock: boolean
}

/** A running node and the handler for its relay's WebSockets. */
export interface OpenedNode {
  node: ServerNode
  acceptWebSocket: AcceptWebSocket
  /** Lets a class control the node. If omitted, the node cannot host a class. */
  controls?: HostControls
  /** Suspends the node regardless of its class, or ends that. */
  setFrozen?: (on: boolean) => void
  /** Whether the node signs nothing until its operator has decided about a restore. */
  isRestored?: boolean
  /** Resolves if another copy of the data takes the room over while this node runs. */
  abandoned?: Promise<void> | undefined
  /** Call it once the node has stopped. It never rejects. */
  afterStop?(): Promise<void>
}

/** Starts a node on this store. The node closes the store when it stops. */
export type OpenNode = (store: NodeStore, options: RoomOptions, host: RoomHost) => Promise<OpenedNode>

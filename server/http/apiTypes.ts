/** The bodies of the API's responses. The schemas in docs/openapi.json are generated from them. */
import type { AllianceView } from '#shared/social/alliances'
import type { AppFile, ClassApps, RoomApp } from '#shared/apps/apps'
import type { BlockCheck } from '#shared/chain/audit'
import type { ChannelPage } from '#shared/apps/channels'
import type { ClassFrame, ClassUpdate } from '#shared/classroom/classroom'
import type { IceServer } from '#shared/iceServers'
import type {
  AgentAccount,
  AgentCharacter,
  AgentTrust,
  CustomState,
  DisputeList,
  TransactionStatus
} from '#shared/chain/lookups'
import type { MemeView } from '#shared/social/memes'
import type { PracticeNodesView } from '#shared/social/bots'
import type { SpaceView } from '#shared/space'
import type { Hex } from '#shared/hex'
import type { AgentView } from '#shared/views/agents'
import type { BlockDetail, Candidate, TransactionView } from '#shared/views/chain'
import type { ListPage } from '#shared/views/lists'
import type { PeerView } from '#shared/views/network'
import type { MiningStatus } from '#shared/views/production'
import type { ReasonCode, Status, StorageStatus } from '#shared/views/status'
import type { ProofFile } from '#core/proofs/proofFile'

/** An API error, with a stable code and a message that gives the cause and the remedy. */
export interface ApiError {
  code: string
  message: string
}

/**
 * Response of `GET /api/mining/status`: why this node may or may not propose a block, and the
 * candidates of the current round.
 */
interface MiningAnswer extends MiningStatus {
  reason: string
  reasonCode: ReasonCode
  candidates: Candidate[]
}

/** Response of `GET /api/bootstrap`: what a page needs to join this server's network. */
export interface Bootstrap {
  networkId: Hex
  genesis: Hex
  relays: string[]
  version: string
  /** The room's rules version. A page that does not support it must be reloaded. */
  rules: number
  /** The room's consensus family and mode. A node that lacks them must be upgraded. */
  family: string
  mode: string
  /** The size of the room's state in bytes, which a new full node downloads. */
  stateBytes?: number
  /** The STUN and TURN servers for direct links. Omitted unless the operator names some. */
  iceServers?: IceServer[]
  /** True if the server can run bots in this room, and otherwise omitted. */
  practiceNodes?: boolean
  /** Why the relay would refuse another WebSocket now: `room-full`, `room-too-large` or `disk-low`. Otherwise omitted. */
  refusal?: ApiError
}

/** Response of `GET /api/witness/<height or hash>`. */
interface WitnessAnswer {
  networkId: Hex
  check: BlockCheck
  /** An encoded `BlockWitness`. */
  witness: Hex
}

/** An agent in the state at the head, which may not be final. */
interface ListedAgent extends AgentView, AgentCharacter {
  /** The sequence number of the agent's next transaction. */
  nonce: number
}

interface Page<Item> extends ListPage {
  items: Item[]
}

/** The body of a successful response by operation id. For a stream, it is the data of an event. */
export interface ApiResponses {
  getStatus: Status
  listAgents: Page<ListedAgent>
  getAgent: AgentAccount
  getTrust: AgentTrust
  listDisputes: DisputeList
  getCustom: CustomState
  getChannel: ChannelPage
  listApps: { items: RoomApp[] }
  getApp: AppFile
  listPeers: Page<PeerView>
  listMemes: Page<MemeView>
  listAlliances: Page<AllianceView>
  listTransactions: Page<TransactionView>
  submitTransaction: { id: Hex }
  getTransaction: TransactionStatus
  streamBlocks: BlockDetail
  getBlock: BlockDetail
  getMiningStatus: MiningAnswer
  getSpace: SpaceView
  /** A file of version 1 has no `era`. */
  getProof: Omit<ProofFile, 'era'> & Partial<Pick<ProofFile, 'era'>>
  getWitness: WitnessAnswer
  getBootstrap: Bootstrap
  addPracticeNodes: PracticeNodesView
  getClass: ClassUpdate
  sendClassMessage: ClassUpdate
  sendAppCommand: ClassApps
  getClassHistory: ClassFrame[]
  getOpenApi: Record<string, unknown>
  getHealth: {
    ok: true
    height: number
    finalHeight: number
    paused: boolean
    storage: StorageStatus['state']
    /** Set while the room sleeps because nobody uses it. The other fields then say how it was when it fell asleep. */
    asleep?: true
    /** Set if the main room cannot be opened, although the server runs its other rooms. */
    damaged?: true
  }
  getMetrics: string
}

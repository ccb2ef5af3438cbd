/**
 * The interface through which the server uses a node. `NodeRuntime` satisfies it, and tests
 * substitute a fake.
 */
import type { ApiResult } from '#shared/apiResult'
import type { BlockCheck } from '#shared/chain/audit'
import type { ChannelPage } from '#shared/apps/channels'
import type { AgentAccount, AgentTrust, CustomState, DisputeList, TransactionStatus } from '#shared/chain/lookups'
import type { SpaceView } from '#shared/space'
import type { BlockDetail, Candidate } from '#shared/views/chain'
import type { ListName, ListPage } from '#shared/views/lists'
import type { MiningStatus } from '#shared/views/production'
import type { Status } from '#shared/views/status'
import type { NodeSlices } from '#shared/views/update'
import type { Mempool } from '#core/chain/mempool'
import type { FinalityView } from '#node/views/finalityView'

export interface ServerNode {
  /** The genesis hash in lower-case hex. */
  readonly networkId: string
  readonly genesisBytes: Uint8Array
  /**
   * The Unix time in milliseconds of the last completed tick. A node that stops ticking is
   * unhealthy even if its socket still responds.
   */
  readonly lastTickAt: number
  /**
   * Event counts since the start, keyed by camelCase name (votesCast, blocksProposed, …). /metrics
   * exposes each of them.
   */
  readonly counters: Readonly<Record<string, number>>
  /** The reason why writes are failing, which may name a folder. Null while they succeed. */
  readonly storeFailure?: string | null
  /** The pending transactions, which the server only reads. */
  readonly chain?: { mempool: Pick<Mempool, 'inArrivalOrder'> }
  status(): Status
  mining(): MiningStatus
  /** Returns every candidate of the current round. */
  candidates(): Candidate[]
  slices(): NodeSlices
  /** Returns the number of nodes that follow this one, by feed. */
  followers?(): Readonly<Record<string, number>>
  /** Returns the size of a recent final state in bytes. */
  stateBytes?(): number
  /** Returns the verified blocks and votes above a height, from which a class takes its results. */
  finality?(above: number): FinalityView
  /** Returns the status of the node's proof-of-space plots. */
  space(command: null): Promise<ApiResult<SpaceView>>
  block(heightOrHash: number | string): Promise<ApiResult<BlockDetail>>
  /** Reports whether a transaction is pending, final or dropped. */
  transaction(id: string): Promise<ApiResult<TransactionStatus>>
  /** Returns an agent's account at the newest final block, by public key or agent id. */
  account(keyOrId: string): Promise<ApiResult<AgentAccount>>
  /** Returns the other agents' trust in an agent at the newest final block. */
  trust(keyOrId: string): Promise<ApiResult<AgentTrust>>
  disputes(): Promise<ApiResult<DisputeList>>
  /** Returns a custom transaction kind's memory at the newest final block. */
  custom(name: string): Promise<ApiResult<CustomState>>
  /** Returns a page of a channel's final messages, from the one with this index on. */
  channel(name: string, from: number): Promise<ApiResult<ChannelPage>>
  /**
   * Resolves with true once a block above the height is final, or with false if the node stops or
   * the signal aborts first.
   */
  finalAbove(height: number, signal?: AbortSignal): Promise<boolean>
  /**
   * Returns the text of a proof file for the subject.
   * @param queryPeers whether to ask peers for data that this node no longer has
   */
  prove(subject: string, queryPeers: boolean): Promise<ApiResult<string>>
  /**
   * Returns the encoded `BlockWitness` of a final block, and the result of verifying the block with
   * that witness alone.
   */
  witness(heightOrHash: number | string): Promise<ApiResult<{ check: BlockCheck; bytes: Uint8Array }>>
  /**
   * Returns one page of a list.
   * @param after the `next` cursor of the previous page, or null for the first page
   */
  list(name: ListName, after: string | null): Promise<ApiResult<ListPage>>
  /** Adds an encoded `Transaction` that was signed elsewhere to the mempool and broadcasts it. */
  handIn(bytes: Uint8Array): Promise<ApiResult<{ id: string }>>
  /** Shuts the node down and closes its network and store. */
  stop(): Promise<void>
}

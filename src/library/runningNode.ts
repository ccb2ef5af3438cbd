/** The public interface of a node that runs in this process. */
import type { Result, TransactionIntent } from '../bridge/api'
import type { AgentAccount, CustomState, OwnTransaction, TransactionStatus } from '../bridge/lookups'
import type { SpaceView, SpaceCommand } from '../bridge/space'
import type { BlockDetail } from '../bridge/views/chain'
import type { Status } from '../bridge/views/status'
import type { Update } from '../bridge/views/update'

/** A full node that verifies every block, votes, and proposes a block when it is the proposer. */
export interface RunningNode {
  /** Returns the same data as a server's `GET /api/status`. */
  status(): Status
  /**
   * Resolves as soon as the status meets the condition. Rejects if the condition throws, or if the
   * node stops first or has already stopped.
   */
  until(condition: (status: Status) => boolean): Promise<Status>
  block(heightOrHash: number | string): Promise<Result<BlockDetail>>
  /**
   * Reports whether a transaction is pending, final or dropped, and shows its fields, as
   * `GET /api/transactions/<id>` does. It fails with `unknown-transaction` if this node has no
   * record of the id. A transaction from this node's `submit` stays pending until it is final or can
   * never execute, so it is safe to submit a dropped one again.
   */
  transaction(id: string): Promise<Result<TransactionStatus>>
  /** Lists the pending and the latest finished transactions that this node has signed, newest first. */
  transactions(): OwnTransaction[]
  /** Returns an agent's balance, nonce and status at the latest final block. */
  account(publicKeyOrId: string): Promise<Result<AgentAccount>>
  /**
   * Returns what a custom transaction kind, such as `poll` or `lease`, stores at the latest final
   * block, as `GET /api/custom/<name>` does. The `custom` intent changes it.
   */
  custom(name: string): Promise<Result<CustomState>>
  /**
   * Yields every final block once and in order, until the node stops. It throws if neither this
   * node nor a peer still has a block.
   * @param from the height of the first block; the default is the next one that becomes final
   */
  finalBlocks(from?: number): AsyncIterable<BlockDetail>
  /**
   * Signs and broadcasts a transaction. Success means that it is in the mempool, not that it is
   * final. Amounts are in thousandths.
   */
  submit(intent: TransactionIntent): Promise<Result<{ id: string }>>
  /**
   * Returns the node's proof-of-space plots, which are stored in the `data` folder, after running
   * the optional command. `{ kind: 'make', bytes }` creates a plot.
   */
  space(command?: SpaceCommand): Promise<Result<SpaceView>>
  /**
   * Calls `listener` with the full state first, and then with changes at most ten times per second.
   * @returns a function that unsubscribes
   */
  subscribe(listener: (update: Update) => void): () => void
  /**
   * Stops the node and closes its network and store. If the other validators need to know that this
   * node is leaving in order to continue, it tells them first.
   */
  stop(): Promise<void>
}

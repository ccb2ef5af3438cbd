/** The public interface of a running node. */
import type { TransactionIntent } from '#shared/api'
import type { ApiResult } from '#shared/apiResult'
import type {
  AgentAccount,
  AgentTrust,
  CustomState,
  DisputeList,
  FinalTransaction,
  OwnTransaction,
  Payment,
  TransactionStatus
} from '#shared/chain/lookups'
import type { Submission } from '#shared/chain/intents'
import type { SpaceView, SpaceCommand } from '#shared/space'
import type { BlockDetail } from '#shared/views/chain'
import type { Status } from '#shared/views/status'
import type { Update } from '#shared/views/update'
import type { App, AppOptions } from './app/types.ts'
import type { Abortable, NodeWaitOptions } from './waitOptions.ts'

export type { NodeWaitOptions }

export interface PaymentOptions {
  /** The recipient's public key. The default is this node's own. */
  to?: string | undefined
  /** The first block to read. The default is the first that becomes final once the node is current. */
  fromHeight?: number | undefined
  /**
   * The last payment that the program has handled. The stream continues behind it, and ignores `fromHeight`.
   * It throws `other-room` if the payment's `blockHash` or `timestamp` shows that it is not of this room.
   */
  after?: (Pick<Payment, 'height' | 'index'> & Partial<Pick<Payment, 'blockHash' | 'timestamp'>>) | null | undefined
  /** Ends the stream. */
  signal?: Abortable | undefined
}

/**
 * The calls of both full and light nodes. Eight reads run at once, 2,000 more wait their turn, and
 * further ones fail with `busy`. A wait that the node cannot fulfil fails with `room-replaced`,
 * `diverged`, `fork` or `stopped`.
 */
export interface SharedNode {
  /** Returns the same data as a server's `GET /api/status`. `connection` says why the room is out of reach. */
  status(): Status
  /**
   * Resolves as soon as the status meets the condition. Rejects if the condition throws, or if the
   * node stops first or has already stopped.
   * @example
   * await node.until(status => status.finalHeight >= 10)
   */
  until(condition: (status: Status) => boolean): Promise<Status>
  /**
   * Waits until the node has caught up with the newest final block that its peers show, by default for 30 s.
   * Neither that time nor the 15 s of other calls run out while the node is still connecting over a slow link.
   */
  waitUntilCurrent(options?: NodeWaitOptions): Promise<ApiResult<Status>>
  /**
   * Returns an agent's balance, nonce, status, personality and reputation at the latest final block. It
   * waits up to 15 s for the room, and then fails with `not-current` on a full node and `no-peer` on a
   * light node. So do `trust`, `disputes` and `custom`. A testnet's validator answers from what it has.
   * @param publicKey defaults to this node's own key. A full node also accepts an agent id.
   * @example
   * const account = await node.account()
   * console.log(account.ok ? account.value.balance : account.message)
   */
  account(publicKey?: string): Promise<ApiResult<AgentAccount>>
  /**
   * Returns the other agents' trust in an agent.
   * @param publicKey as for `account`
   */
  trust(publicKey?: string): Promise<ApiResult<AgentTrust>>
  /** Lists the open and the latest decided disputes. */
  disputes(): Promise<ApiResult<DisputeList>>
  /**
   * Signs and sends a transaction. Success does not mean that it is final. Amounts are in thousandths. A
   * new node first waits up to 15 s for its registration. A node with a `key` but no `data` waits until it
   * has seen three final blocks, in case an earlier run has a transaction pending. In a paused room it asks its
   * servers instead, and fails with `nonce-unknown` if none answers.
   * @example
   * const sent = await node.submit({ kind: 'transfer', to: friendKey, amount: '1500' })
   * if (sent.ok) await node.waitForTransaction(sent.value.id)
   */
  submit(intent: TransactionIntent): Promise<ApiResult<Submission>>
  /**
   * Waits until a transaction is final, by default without a timeout. It fails with `dropped` only if the
   * transaction can never execute. After any other failure it may still do so.
   * @example
   * const final = await node.waitForTransaction(id, { timeoutMs: 30_000 })
   * if (final.ok) console.log('Final in block', final.value.height)
   * else if (final.code === 'dropped') console.log('It is safe to send it again.')
   */
  waitForTransaction(id: string, options?: NodeWaitOptions): Promise<ApiResult<FinalTransaction>>
  /**
   * Reports whether a transaction is pending, final or dropped, and shows its fields, as
   * `GET /api/transactions/<id>` does. It fails with `unknown-transaction` if this node has no
   * record of the id; a light node knows only its own. A transaction from this node's `submit` stays
   * pending until it is final or can never execute, so it is safe to submit a dropped one again.
   */
  transaction(id: string): Promise<ApiResult<TransactionStatus>>
  /** Lists the pending and the last 64 finished transactions that this node has signed, newest first. A tab also lists those of the site's other tabs. */
  transactions(): OwnTransaction[]
  /**
   * Yields every final payment to an account once and in order, until the node stops. It waits while the
   * room is out of reach, and throws `history-unavailable` if no peer supplies a block. A light node
   * downloads and verifies every block of the range.
   * @example
   * for await (const payment of node.payments({ after: lastHandled })) {
   *   console.log(payment.amount)
   *   lastHandled = payment
   * }
   */
  payments(options?: PaymentOptions): AsyncIterable<Payment>
  /**
   * Opens an application: a state that every reader computes from the same messages of a channel.
   * It resolves once it has caught up, and waits for as long as the room is out of reach. It rejects with
   * `channel-pruned` if no peer still has the messages, with `channel-expired` if the room has replaced the channel,
   * and with `no-channels` in a room of rules 8 or older.
   * @example
   * const counter = await node.app({ channel: 'clicks', initial: 0, apply: count => count + 1 })
   * counter.subscribe(count => console.log(count))
   * await counter.send('click')
   */
  // oxlint-disable-next-line typescript/no-explicit-any -- an action without a declared type is any JSON value
  app<State, Action = any>(options: AppOptions<State, Action>): Promise<App<State, Action>>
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

/** A full node that verifies every block, votes, and proposes a block when it is the proposer. */
export interface RunningNode extends SharedNode {
  block(heightOrHash: number | string): Promise<ApiResult<BlockDetail>>
  /**
   * Returns what a custom transaction kind, such as `poll` or `lease`, stores at the latest final
   * block, as `GET /api/custom/<name>` does. The `custom` intent changes it.
   */
  custom(name: string): Promise<ApiResult<CustomState>>
  /**
   * Yields every final block once and in order, until the node stops. It throws if neither this
   * node nor a peer still has a block, or if the room is replaced.
   * @param from the height of the first block; the default is the next one that becomes final
   * @example
   * for await (const block of node.finalBlocks(1)) console.log(block.height, block.hash)
   */
  finalBlocks(from?: number): AsyncIterable<BlockDetail>
  /**
   * Returns the node's proof-of-space plots, which are stored in the `data` folder, after running
   * the optional command. `{ kind: 'make', bytes }` creates a plot.
   */
  space(command?: SpaceCommand): Promise<ApiResult<SpaceView>>
}

/**
 * What the library's handles need from a node. A runtime has these methods, and so can a proxy for one
 * in a worker, because every argument and result is plain data.
 */
import type { TransactionIntent } from '#shared/api'
import type { ApiResult } from '#shared/apiResult'
import type { ChannelCursor, ChannelStep } from '#shared/apps/channels'
import type {
  AgentAccount,
  AgentTrust,
  DisputeList,
  OwnTransaction,
  PaymentPage,
  TransactionStatus
} from '#shared/chain/lookups'
import type { Submission } from '#shared/chain/intents'
import type { Adoption, JournalledTransaction, SignedTransaction, SigningRequest } from '#shared/apps/outbox'
import type { FinalHead } from '#shared/views/light'
import type { Status } from '#shared/views/status'
import type { Update } from '#shared/views/update'

/** The synchronous part. A proxy answers it from the updates that it has received. */
export interface NodeFeed {
  status(): Status
  transactions(): OwnTransaction[]
  /** The listener soon gets the full state, and then the changes. */
  subscribe(listener: (update: Update) => void | Promise<void>): number
  unsubscribe(id: number): void
}

/** The calls that both kinds of node answer. Once the node has stopped, each fails with `stopped`. */
export interface NodeCalls {
  account(publicKey: string): Promise<ApiResult<AgentAccount>>
  trust(publicKey: string): Promise<ApiResult<AgentTrust>>
  disputes(): Promise<ApiResult<DisputeList>>
  /** Lists the payments to a public key in a run of final blocks, which starts at the height. */
  paymentsFrom(to: string, height: number): Promise<ApiResult<PaymentPage>>
  /** Waits until a block above the height is final, and then reads a page of the messages after the cursor. */
  readChannel(channel: string, cursor: ChannelCursor | null, above: number): Promise<ApiResult<ChannelStep>>
  submit(intent: TransactionIntent): Promise<ApiResult<Submission>>
  /**
   * Checks and signs transactions with consecutive nonces, but neither sends nor records them.
   * @returns for each request its transaction or its refusal, or null if it must wait
   */
  sign(
    requests: readonly SigningRequest[],
    lowestNonce: number
  ): Promise<ApiResult<(ApiResult<SignedTransaction> | null)[]>>
  /**
   * Adds signed transactions to the journal, and sends those that have no outcome. Repeating it is harmless.
   * @param unusedNonce makes the call conditional on the node not having signed that nonce or a higher one
   * @returns whether the node has adopted them
   */
  adopt(adoptions: readonly Adoption[], unusedNonce: number | null): Promise<ApiResult<boolean>>
  /** Lists the stored transactions whose nonces the final chain has not used. */
  journalled(): Promise<ApiResult<JournalledTransaction[]>>
  transaction(id: string): Promise<ApiResult<TransactionStatus>>
}

/** What an outbox needs from its node. */
export type SendingNode = NodeFeed & Pick<NodeCalls, 'account' | 'submit' | 'sign' | 'adopt' | 'journalled'>

export interface LightNodeCalls extends NodeCalls {
  prove(subject: string): Promise<ApiResult<string>>
  /** Waits for verified final blocks above the height, or for the newest one if the height is null. */
  headsAbove(height: number | null): Promise<ApiResult<FinalHead[]>>
}

/** The calls that a worker must forward. */
export const LIGHT_NODE_CALLS = Object.keys({
  account: true,
  trust: true,
  disputes: true,
  paymentsFrom: true,
  readChannel: true,
  submit: true,
  sign: true,
  adopt: true,
  journalled: true,
  transaction: true,
  prove: true,
  headsAbove: true
} satisfies Record<keyof LightNodeCalls, true>) as (keyof LightNodeCalls)[]

export type LightNodeSource = NodeFeed & LightNodeCalls

/** What a handle needs from its platform. */
export interface HandleHost {
  /** Reports a mistake in the user's program that no call can return. */
  reportError: (text: string) => void
  /** Is shown each transaction before it is submitted, and may warn of unknown fields. */
  inspectIntent?(intent: TransactionIntent): void
  /** Looks for a transaction of the node's key of which the node has no record. Resolves to null if there is none. */
  findForgotten?: ((id: string) => Promise<ApiResult<TransactionStatus> | null>) | undefined
}

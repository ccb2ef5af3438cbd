/**
 * A request that this node sends to peers on behalf of the user, as opposed to one that the
 * protocol triggers.
 */
import { MAX_SUBMIT_TRANSACTIONS } from '#core/limits'
import type { Message } from '#core/encoding/wire'
import { messageBytes } from '#core/encoding/wire'
import type { RequestName } from '../base/messages.ts'
import type { NodeCore } from '../full/nodeCore.ts'

export interface PeerQuestion<T> {
  name: RequestName
  /** The encoded request. */
  request: Uint8Array
  /** @returns the result extracted from the reply, or null to ask the next peer */
  use(answer: Message): T | null
}

/**
 * Builds a request that submits this node's newest unfinalised transactions to a peer. Unlike
 * gossip, a request confirms receipt.
 * @returns null if no transaction is pending
 */
export function submitPendingQuestion(core: NodeCore): PeerQuestion<true> | null {
  const transactions = core.mempool.of(core.publicKey).slice(-MAX_SUBMIT_TRANSACTIONS)
  if (transactions.length === 0) return null
  return {
    name: 'submitRequest',
    request: messageBytes({ kind: 'submitRequest', value: { transactions } }),
    use: () => true
  }
}

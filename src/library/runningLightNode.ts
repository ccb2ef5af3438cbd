/** The public interface of a light node that runs in this process. */
import type { Result, TransactionIntent } from '../bridge/api'
import type { AgentAccount, TransactionStatus } from '../bridge/lookups'
import type { FinalHead } from '../bridge/views/light'
import type { RunningNode } from './runningNode'

/**
 * A node that stores no blocks and never votes. It verifies the validators' signatures on each final
 * block, and a Merkle proof of each value that it returns.
 */
export interface RunningLightNode extends Pick<RunningNode, 'status' | 'until' | 'subscribe' | 'transactions'> {
  /**
   * Yields the final blocks that the node verifies, in ascending order, from the newest one until the
   * node stops. It skips those that became final while the node was catching up.
   */
  finalHeads(): AsyncIterable<FinalHead>
  /**
   * Returns an agent's proved balance, nonce and status. Only the failure `unknown-agent` rests on
   * the server's word.
   * @param publicKey defaults to this node's own key
   */
  account(publicKey?: string): Promise<Result<AgentAccount>>
  /**
   * Signs and sends a transaction, which needs the node to be registered. Success does not mean that
   * it is final. Amounts are in thousandths.
   */
  submit(intent: TransactionIntent): Promise<Result<{ id: string }>>
  /** Reports whether a transaction from this node's `submit` is pending, final or dropped. */
  transaction(id: string): Promise<Result<TransactionStatus>>
  /**
   * Returns the text of a proof file, which anyone can check without a network.
   * @param subject such as `head`, `agent/<public key>`, `block/<height>` or
   *   `transaction/<block hash>/<index>`
   */
  prove(subject: string): Promise<Result<string>>
  /** Stops the node and closes its network and store. */
  stop(): Promise<void>
}

/** The public interface of a running light node. */
import type { ApiResult } from '#shared/apiResult'
import type { FinalHead } from '#shared/views/light'
import type { SharedNode } from './runningNode.ts'

/**
 * A node that stores no blocks and never votes. It verifies the validators' signatures on each final
 * block, and a proof of each value that it returns. A server can withhold newer blocks, refuse an
 * answer or falsely report `unknown-agent`, but it cannot forge a value or hide one payment among others.
 */
export interface RunningLightNode extends SharedNode {
  /**
   * Yields the final blocks that the node verifies, in ascending order, from the newest one until the
   * node stops. It skips those that became final while the node was catching up. It throws `too-slow`
   * if the reader falls 4,096 blocks behind, `room-replaced` if the server has replaced the room, and
   * `checkpoint-other-chain` or `checkpoint-unproved` if the room does not have the node's checkpoint.
   */
  finalHeads(): AsyncIterable<FinalHead>
  /**
   * Returns the text of a proof file, which anyone can check without a network.
   * @param subject such as `head`, `agent/<public key>`, `block/<height>` or
   *   `transaction/<block hash or height>/<index>`
   */
  prove(subject: string): Promise<ApiResult<string>>
}

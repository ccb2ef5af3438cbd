/**
 * Keeps a node out of the validator set while its watermark forbids it to sign (R6).
 *
 * A node that discards its chain, or imports a key, can have a watermark far above the room's final
 * block. If nodes with a third of the weight entered the set below their watermarks, no block could
 * become final, so the chain would never pass those watermarks.
 */
import { heartbeatIntervalBlocks } from '#agent/membership'
import { AGENT_ACTIVE, AGENT_PENALISED } from '#core/schema'
import { isAuthority } from '#core/transactions/rule'
import type { NodeContext } from '../base/nodeContext.ts'

/**
 * Returns the height that must be final before this node sends a registration or a heartbeat, or
 * null if it need not wait.
 *
 * The node may also hold vote records above its watermark. They need no further wait, because they
 * lie in sets that were decided at the watermark, and a later heartbeat affects only later sets
 * (R9).
 */
export function rejoinHeight(context: NodeContext): number | null {
  const { closedUpTo, genesis, publicKey, tree } = context
  // The authority never waits, because it can restart the room only as an active member.
  if (tree.final.height >= closedUpTo || isAuthority(genesis, publicKey)) return null
  const record = context.agent(publicKey)
  if (record?.status === AGENT_PENALISED) return null
  // Being active is not enough, because a node that is catching up may not have reached the
  // checkpoint that removed it. A member is exempt only if the room's heartbeat lifetime requires
  // nothing of it up to the watermark.
  const isCovered =
    record?.status === AGENT_ACTIVE && record.lastHeartbeat + heartbeatIntervalBlocks(genesis.heartbeatTtl) > closedUpTo
  return isCovered ? null : closedUpTo
}

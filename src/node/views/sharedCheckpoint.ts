/** Provides the trusted checkpoint that a user can include in a room link. */
import type { SharedCheckpoint } from '#shared/api'
import type { ApiResult } from '#shared/apiResult'
import { toHex } from '#core/encoding/bytes'
import { fail } from '#core/result'
import { blockHash } from '#core/crypto/signing'
import type { NodeCore } from '../full/nodeCore.ts'
import { apiFailure } from '../intents/rejectionMessages.ts'
import { CHECKPOINT_INTERVAL, RETAINED_CHECKPOINTS } from '../lightServer/checkpointHeaders.ts'

/**
 * Returns the newest checkpoint that a full node retains, or `no-checkpoint` if it has none yet.
 */
export function sharedCheckpoint({
  networkId,
  light
}: Pick<NodeCore, 'networkId' | 'light'>): ApiResult<SharedCheckpoint> {
  const header = light.checkpoints.at()?.header
  return header === undefined
    ? apiFailure(fail('no-checkpoint'))
    : toSharedCheckpoint(header.height, blockHash(networkId, header))
}

export function toSharedCheckpoint(height: number, hash: Uint8Array): ApiResult<SharedCheckpoint> {
  return { ok: true, value: { height, hash: toHex(hash), keptBlocks: RETAINED_CHECKPOINTS * CHECKPOINT_INTERVAL } }
}

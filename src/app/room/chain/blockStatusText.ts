import type { BlockView } from '#shared/views/chain'
import { commonText } from '../../i18n/index.ts'
import { byCheckpointText } from '../../i18n/chain/finalisedBy.ts'
import { isTimedOut, type DisplayStatus } from './blockStatus.ts'

/**
 * Returns a block's status label, which distinguishes finalisation by a recovery checkpoint from
 * finalisation by a quorum, and says if the proposal has timed out.
 */
export function statusText(block: Pick<BlockView, 'acceptance' | 'checkpointHeight'>, status: DisplayStatus): string {
  if (block.checkpointHeight !== undefined) return byCheckpointText.status
  return isTimedOut(block, status)
    ? `${commonText.blockStatus[status]}, ${commonText.blockStatus.timedOut}`
    : commonText.blockStatus[status]
}

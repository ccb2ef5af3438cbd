import type { BlockView } from '#shared/views/chain'
import { t } from '../../i18n/index.ts'
import { byCheckpointText } from '../../i18n/chain/finalisedBy.ts'
import { isTimedOut, type DisplayStatus } from './blockStatus.ts'

/**
 * Returns a block's status label, which distinguishes finalisation by a recovery checkpoint from
 * finalisation by a quorum, and says if the proposal has timed out.
 */
export function statusText(block: Pick<BlockView, 'acceptance' | 'checkpointHeight'>, status: DisplayStatus): string {
  if (block.checkpointHeight !== undefined) return byCheckpointText.status
  return isTimedOut(block, status) ? `${t.blockStatus[status]}, ${t.blockStatus.timedOut}` : t.blockStatus[status]
}

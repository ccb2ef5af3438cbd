import type { BlockView } from '../../../bridge/views/chain'
import { t } from '../../i18n'
import { byCheckpointText } from '../../i18n/finalisedBy'
import type { DisplayStatus } from './blockStatus'

/**
 * Returns a block's status label, which distinguishes finalisation by a recovery checkpoint from
 * finalisation by a quorum.
 */
export const statusText = (block: Pick<BlockView, 'checkpointHeight'>, status: DisplayStatus): string =>
  block.checkpointHeight === undefined ? t.blockStatus[status] : byCheckpointText.status

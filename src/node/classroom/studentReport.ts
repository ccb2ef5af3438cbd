/**
 * Builds the report that a student's node sends to the classroom server. The report lists the
 * node's head and the newest blocks before it.
 */
import type { StudentReport } from '../../bridge/classroom'
import type { ChainView, Status } from '../../bridge/views'

/**
 * The maximum number of blocks in a student's report. It must cover all the unfinalised blocks that
 * one side of a partition builds during a classroom experiment.
 */
const REPORTED_BLOCKS = 48

export function studentReportOf(
  { finalHeight }: Pick<Status, 'finalHeight'>,
  chain: ChainView | undefined
): StudentReport {
  const byHash = new Map(chain?.blocks.map(block => [block.hash, block]))
  const blocks: StudentReport['blocks'] = []
  for (
    let block = byHash.get(chain?.headHash ?? '');
    block !== undefined && blocks.length < REPORTED_BLOCKS;
    block = byHash.get(block.parent)
  )
    blocks.unshift({ height: block.height, hash: block.hash, maker: block.proposer, final: block.status === 'final' })
  return { finalHeight, blocks }
}

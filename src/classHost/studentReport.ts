/** Builds the report that a student's node sends to the host of the class, and reads it there. */
import type { ClassBlock, StudentReport } from '#shared/classroom/classroom'
import type { Status } from '#shared/views/status'
import type { NodeSlices } from '#shared/views/update'
import { toHex } from '#core/encoding/bytes'
import { encode } from '#core/encoding/codec'
import { Certificate, Header } from '#core/schema'

/** The maximum number of blocks in a report, which is the length of the longest tentative chain. */
export const MAX_REPORTED_BLOCKS = 48
/**
 * A report includes the certificate only while the node has at most this many blocks above it. By
 * then the host has received it several times, and both would not fit in one message.
 */
const MAX_BLOCKS_WITH_PROOF = 16
/** The maximum length of a proof in hex digits. The quorum of 64 validators takes about 9,000. */
const MAX_PROOF_LENGTH = 12_000

interface ReportingNode {
  status(): Pick<Status, 'finalHeight'>
  slices(): Pick<NodeSlices, 'chain'>
  /** A light node stores no certificates, so it lacks this method. */
  finalCertificate?(): { header: Header; certificate: Certificate } | null
}

/**
 * @param isPartitioned whether the node is in one half of a split room. Otherwise it sees no block
 *   that the host's own node does not, so the report lists none.
 */
export function studentReportOf(node: ReportingNode, isPartitioned: boolean): StudentReport {
  const { finalHeight } = node.status()
  if (!isPartitioned) return { finalHeight, blocks: [] }
  const { chain } = node.slices()
  const byHash = new Map(chain.blocks.map(block => [block.hash, block]))
  const blocks: ClassBlock[] = []
  for (
    let block = byHash.get(chain.headHash);
    block !== undefined && block.height > finalHeight && blocks.length < MAX_REPORTED_BLOCKS;
    block = byHash.get(block.parent)
  )
    blocks.unshift({ height: block.height, hash: block.hash, maker: block.proposer, final: false })
  const final = blocks.length > MAX_BLOCKS_WITH_PROOF ? null : node.finalCertificate?.()
  if (final == null) return { finalHeight, blocks }
  const proof = {
    header: toHex(encode(Header, final.header)),
    certificate: toHex(encode(Certificate, final.certificate))
  }
  return { finalHeight, blocks, ...(proof.header.length + proof.certificate.length <= MAX_PROOF_LENGTH && { proof }) }
}

/** Limits a report, and ignores its `final` flags because only a certificate makes a block final. */
export const readStudentReport = (report: StudentReport): StudentReport => ({
  ...report,
  blocks: report.blocks.slice(-MAX_REPORTED_BLOCKS).map(block => ({ ...block, final: false }))
})

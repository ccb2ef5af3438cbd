/** Tells whether finality waits for the room's anchor, from what the node and the page know together. */
import type { Status } from '#shared/views/status'
import type { LinkProblem } from '../connection/diagnoseServerLink.ts'
import type { ServerLink } from '../connection/serverLink.svelte.ts'

/** The problems that a stopped server also causes. */
const STOPPED_SERVER_PROBLEMS = new Set<ServerLink['problem']>([
  'server-down',
  'unreachable',
  'relay-silent'
] satisfies LinkProblem[])

export const mayHaveStopped = ({ problem }: ServerLink): boolean => STOPPED_SERVER_PROBLEMS.has(problem)

/**
 * The page finds its server unreachable some seconds before the node misses the server's votes. That
 * alone proves nothing while direct links still bring final blocks.
 */
export function awaitsAnchor(status: Status, serverLink: ServerLink): boolean {
  const { anchor, finalHeight, height, quorum, stalledSince } = status
  if (anchor !== 'seated') return anchor === 'awaited'
  const isLate = stalledSince !== null || height > finalHeight + 1 || quorum.present < quorum.needed
  return mayHaveStopped(serverLink) && (serverLink.isIsolated || isLate)
}

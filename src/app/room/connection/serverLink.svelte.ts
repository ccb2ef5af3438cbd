import type { WebSocketBlock } from '#shared/classroom/classroom'
import type { LinkProblem } from './diagnoseServerLink.ts'

export interface ServerLink {
  /** `connecting` lasts until the cause is known. Null if the node has its link or needs none. */
  problem: LinkProblem | 'connecting' | null
  /** Whether the problem leaves the node without a link to any other device. */
  isIsolated: boolean
}

/** The state of the running node's link to its server, which `watchServerLink` maintains. */
export const serverLink: ServerLink = $state({ problem: null, isIsolated: false })

/** Returns the block that keeps this node out of the room, for the teacher's list. */
export function reportedBlock(): WebSocketBlock | undefined {
  const { problem, isIsolated } = serverLink
  return isIsolated && (problem === 'refused' || problem === 'dropped' || problem === 'cut') ? problem : undefined
}

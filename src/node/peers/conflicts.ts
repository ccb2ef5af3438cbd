/** Conflicting final histories. Honest nodes can hold them after a forced restart or a leak. */
import { isNobody } from '../../core/genesis'
import type { Genesis } from '../../core/schema'

/** False if only Byzantine weight of a third or more can make two conflicting blocks final. */
export const historiesCanConflict = ({ authority, leakAfter }: Genesis): boolean => !isNobody(authority) || leakAfter > 0

/** The warning for a node whose history conflicts with the authority's. */
export const CONFLICT_WITH_AUTHORITY =
  'The room’s authority has finalised other blocks than this node, usually because its operator forced a restart. ' +
  'This node keeps its own history until you rejoin the room.'

/** The warning for a node that meets other peers with a conflicting history. */
export const CONFLICT_WITH_PEER =
  'A peer reports final blocks that conflict with this node’s, usually because the room was restarted by force. ' +
  'This node keeps its own history. Peers whose history differs from the authority’s must rejoin the room, which discards their blocks.'

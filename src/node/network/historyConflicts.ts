/**
 * Determines whether honest nodes in a room can finalise conflicting histories, and defines the
 * warnings shown when they do. This can happen after a forced restart or an inactivity leak.
 */
import { isZeroKey } from '#core/chain/genesis'
import type { Genesis } from '#core/schema'

/**
 * Returns whether nodes in this room can finalise conflicting blocks even if all validators are
 * honest.
 */
export const historiesCanConflict = ({ authority, leakAfter }: Genesis): boolean =>
  !isZeroKey(authority) || leakAfter > 0

/** The warning for a node whose history conflicts with the authority's. */
export const CONFLICT_WITH_AUTHORITY =
  'The room’s authority has finalised different blocks from this node, usually because its operator forced a restart or restored a backup. ' +
  'This node keeps its own history until you rejoin the room.'

/** The warning for a node that has the finalisation certificates of two blocks of one height. */
export const CONFLICTING_CERTIFICATES =
  'Two different blocks have been finalised at one height. Either the room’s operator forced a restart, or its authority or a third of its validators broke the rules. ' +
  'Ask the person who runs the room before you rejoin it.'

/** The warning for a node whose history conflicts with that of a peer other than the authority. */
export const CONFLICT_WITH_PEER =
  'A peer reports final blocks that conflict with this node’s, usually because the room was restarted by force. ' +
  'This node keeps its own history. Peers whose history differs from the authority’s must rejoin the room, which discards their blocks.'

/** Decides whether a node that is shutting down should sign a Leave transaction. */
import type { Status } from '#shared/views/status'

/** Whether another node is an authority that needs this node's goodbye to recover the room (R13). */
export const isAwaitedByAuthority = ({ room }: Pick<Status, 'room'>): boolean =>
  room.carriesOn && room.authority?.mine === false

/**
 * Whether the remaining validators benefit if this node announces that it is leaving. They always
 * do if another node is an authority that recovers the room automatically (R13). Otherwise they
 * benefit only if they still form a quorum. Without a quorum, the Leave transaction would stay
 * pending and remove this node just as it returns.
 *
 * A page reload also counts as leaving, which is usually harmless. The Leave and the node's next
 * heartbeat tend to fall in the same epoch, and validator sets are chosen only when an epoch ends
 * (R9).
 */
export function goodbyeHelps({ quorum, room, validator }: Pick<Status, 'quorum' | 'room' | 'validator'>): boolean {
  return isAwaitedByAuthority({ room }) || quorum.present - (validator ? 1 : 0) >= quorum.needed
}

/** Decides whether a node that is shutting down should sign a Leave transaction. */
import type { Status } from '../../bridge/views'

/**
 * Whether the remaining validators benefit if this node announces that it is leaving. They always
 * benefit if an authority recovers the room automatically (R13). Otherwise they benefit only if
 * they still form a quorum. Without a quorum, the Leave transaction would stay pending and remove
 * this node just as it returns. A page reload also counts as leaving. After a reload, the Leave and
 * the node's next heartbeat usually fall in the same epoch, so the validator set does not change
 * (R9).
 */
export function goodbyeHelps({ quorum, room, validator }: Pick<Status, 'quorum' | 'room' | 'validator'>): boolean {
  const isAwaited = room.carriesOn && room.authority?.mine === false
  return isAwaited || quorum.present - (validator ? 1 : 0) >= quorum.needed
}

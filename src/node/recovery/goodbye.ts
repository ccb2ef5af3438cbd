/** Decides whether a node that is shutting down should sign a Leave transaction. */
import type { Status } from '../../bridge/views'

/**
 * Whether the remaining validators benefit if this node announces that it is leaving. They always
 * do if an authority recovers the room automatically (R13). Otherwise they must still form a
 * quorum. Without one, the Leave transaction would stay pending and remove this node just as it
 * returns.
 * A page reload also counts as leaving. The Leave and the following heartbeat then usually fall in
 * the same epoch, which leaves the validator set unchanged (R9).
 */
export function goodbyeHelps({ quorum, room, validator }: Pick<Status, 'quorum' | 'room' | 'validator'>): boolean {
  const isAwaited = room.carriesOn && room.authority?.mine === false
  return isAwaited || quorum.present - (validator ? 1 : 0) >= quorum.needed
}

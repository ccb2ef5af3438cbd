/** Decides whether a node that is shutting down should sign a Leave transaction. */
import type { Status } from '../../bridge/views'

/**
 * Whether a goodbye from this node helps the remaining validators.
 *
 * It always helps an authority that recovers the room automatically (R13). Otherwise it helps only
 * if the others still form a quorum. A Leave takes effect only in a final block, so without a
 * quorum it would stay pending and remove this node just as it returns.
 *
 * A page reload also sends a goodbye. The Leave and the following heartbeat then usually fall in
 * the same epoch, which leaves the validator set unchanged (R9).
 */
export function goodbyeHelps({ quorum, room, validator }: Pick<Status, 'quorum' | 'room' | 'validator'>): boolean {
  const isAwaited = room.carriesOn && room.authority?.mine === false
  return isAwaited || quorum.present - (validator ? 1 : 0) >= quorum.needed
}

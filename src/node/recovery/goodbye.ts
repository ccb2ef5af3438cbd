/** Whether those who stay are better off when a node that goes signs a Leave. */
import type { Status } from '../../bridge/views'

/**
 * Where the room's authority goes on by itself, a goodbye always helps it (R13). Elsewhere only if the others can go on without this node: a Leave counts only in a final block, and if the
 * quorum ends with this node (it is the only validator, or one of just enough), nobody is left to make it final, and it would lie in wait for the moment of return. A refresh of a page is a
 * goodbye, too: then the Leave and the heartbeat that follows it mostly fall into one epoch, which changes no set (R9).
 */
export function goodbyeHelps({ quorum, room, validator }: Pick<Status, 'quorum' | 'room' | 'validator'>): boolean {
  const isAwaited = room.carriesOn && room.authority?.mine === false
  return isAwaited || quorum.present - (validator ? 1 : 0) >= quorum.needed
}

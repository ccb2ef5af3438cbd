/** Puts a node's status into the sentences that an application's page shows. */
import type { Status } from '#shared/views/status'

export interface RoomDescription {
  /** Why nothing that this node sends can become final now, or null. */
  obstacle: string | null
  /** Who made the newest block final. It is empty until the node has seen a block become final. */
  finality: string
  /** False while the room admits only invited members, and this agent is not one. */
  canSend: boolean
}

/**
 * Says in English how the room is doing.
 * @example
 * node.subscribe(() => (output.value = describeRoom(node.status()).obstacle ?? ''))
 */
export function describeRoom(status: Status): RoomDescription {
  return { obstacle: obstacleOf(status), finality: finalityOf(status), canSend: !isUninvited(status) }
}

const isUninvited = ({ room, registration, isCurrent }: Status): boolean =>
  isCurrent && room.membership === 'invited' && registration.registeredAt === null

function finalityOf({ finalisedBy, finalHeight }: Status): string {
  if (!finalisedBy) return ''
  const { signers, validators, isAuthorityAlone } = finalisedBy
  const noun = validators === 1 ? 'validator' : 'validators'
  // The authority is often a server, but a room of tabs has none.
  const who = isAuthorityAlone ? 'The room’s authority alone' : `${signers} of ${validators} ${noun}`
  return `${who} made block ${finalHeight} final.`
}

function obstacleOf(status: Status): string | null {
  const { anchor, connection, finalHeight, finalisedBy, publicKey, stalledSince } = status
  const isReconnecting = connection?.state === 'connecting' && finalisedBy !== null
  // A class's server keeps silent while the teacher pauses the room, and towards at least one half of a split.
  if (connection?.state === 'server-silent' || isReconnecting)
    return 'No new block reaches this device. The room may be split or paused, or out of reach.'
  if (connection !== null && connection.state !== 'connected') return connection.message
  if (isUninvited(status)) return `You can only watch until the room’s administrator invites ${publicKey}.`
  if (anchor === 'awaited')
    return `No block has become final since block ${finalHeight}. Finality waits for the server, and pending actions are kept.`
  if (stalledSince === null) return null
  return `No block has become final since block ${finalHeight}. Too few votes are arriving, as in a split.`
}

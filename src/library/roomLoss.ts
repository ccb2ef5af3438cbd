/** Ends the streams that would otherwise wait for ever, because their room or their starting block is gone. */
import type { ApiFailure } from '#shared/apiResult'
import type { Status } from '#shared/views/status'
import type { Update } from '#shared/views/update'
import { errorOf } from './failures.ts'
import type { NodeListeners } from './nodeListeners.ts'
import type { NodeFeed } from './nodeSource.ts'

const NEWER_RULES = 'The room has switched to rules that this version does not support. Upgrade Quorumble.'

const OTHER_CHAIN = 'The room has finalised other blocks than this node. Start the node again without its stored chain.'

const REMEDY =
  "If the room has been replaced since you stored the checkpoint, start the node without 'checkpoint', or with one of the new room."

const CHECKPOINT_CAUSES: Partial<Record<string, (height: number) => string>> = {
  'checkpoint-other-chain': height => `This room has a different block at #${height} than the checkpoint names.`,
  'checkpoint-unproved': height =>
    `No server can prove the checkpoint's block #${height}. It is too old, or it is not a block of this room.`
}

/** Returns the failure of a light node whose room does not have its trusted checkpoint. */
export function checkpointFailure({ slices }: Update): ApiFailure | null {
  const checkpoint = slices.info?.light?.checkpoint
  if (checkpoint?.problem == null) return null
  const { code } = checkpoint.problem
  const cause = CHECKPOINT_CAUSES[code]
  return cause === undefined ? null : { ok: false, code, message: `${cause(checkpoint.height)} ${REMEDY}` }
}

/** Whether a connection's state or a failure's code says that the server no longer has the node's room. */
export const isRoomGone = (code: string): boolean => code === 'room-replaced' || code === 'no-such-room'

/** Returns the failure of a node that cannot follow its room, however long the caller waits. */
export function roomLoss({ connection, divergence, reason, reasonCode }: Status): ApiFailure | null {
  if (connection && isRoomGone(connection.state))
    return { ok: false, code: connection.state, message: connection.message }
  if (divergence === 'rules') return { ok: false, code: 'diverged', message: NEWER_RULES }
  if (reasonCode === 'fork') return { ok: false, code: 'fork', message: reason }
  return divergence === 'chain' ? { ok: false, code: 'diverged', message: OTHER_CHAIN } : null
}

/**
 * Waits for a step of a stream that needs a new final block.
 * @throws if the node can no longer follow its room, or the room does not have the node's checkpoint
 */
export async function unlessRoomIsLost<Run extends NodeFeed, T>(
  listeners: NodeListeners<Run>,
  step: Promise<T>
): Promise<T> {
  let unsubscribe = (): void => undefined
  const lost = new Promise<never>((_, reject) => {
    unsubscribe = listeners.listen((update, run) => {
      const failure = roomLoss(run.status()) ?? checkpointFailure(update)
      if (failure !== null) reject(errorOf(failure))
    })
  })
  try {
    return await Promise.race([step, lost])
  } finally {
    unsubscribe()
  }
}

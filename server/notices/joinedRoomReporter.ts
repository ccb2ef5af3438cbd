/** Tells the operator of a server that has joined another when that one no longer serves the room. */
import type { ConnectionView, Status } from '#shared/views/status'

const NOTICES: Partial<Record<ConnectionView['state'], string>> = {
  'no-such-room':
    'The server that --join names no longer has this room. It may have been deleted or have expired. To join another room, give its address and add --new-network.',
  'room-replaced':
    'The server that --join names has replaced this room. To join the new one, start once with --new-network.',
  'room-unavailable':
    'The server that --join names refuses this room, because the room is damaged or that server is at a limit. Ask its operator. This server keeps trying.'
}

export class JoinedRoomReporter {
  #reported: string | undefined

  /** @returns the lines to print, which are none if nothing has changed */
  update({ connection }: Pick<Status, 'connection'>): string[] {
    const notice = connection === null ? undefined : NOTICES[connection.state]
    const isNew = notice !== this.#reported
    this.#reported = notice
    return isNew && notice !== undefined ? [notice] : []
  }
}

/** Takes a student from one class into the next, which the server has opened in a new room. */
import type { Status } from '#shared/views/status'
import { displayNameOf } from '#app/session/displayName'
import type { Session } from '#app/session/session.svelte.js'
import { classNameOf, rememberClassName } from './className'
import { findClass } from './findClass'
import { rememberNamedRoom } from '../../session/namedRoom'
import { openClass } from '../../session/openClass.svelte'

/** Joins the server's new room under the name that the student had, so that the class does not ask for it again. */
export async function joinNextClass({ settings, tab }: Session, status: Status): Promise<void> {
  const listed = openClass.board?.pupils.find(({ publicKey }) => publicKey === status.publicKey)
  const board = (await findClass())?.board
  if (board) rememberNamedRoom(board.networkId)
  rememberClassName(listed?.name ?? classNameOf(status.publicKey) ?? displayNameOf(status.name))
  // Without the stored network, no second notice about the old room appears.
  settings.change({ network: null })
  await tab.stop(() => tab.join())
}

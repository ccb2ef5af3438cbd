/** Takes a student from one class into the next, which the server has opened in a new room. */
import type { Status } from '#bridge/views/status'
import { displayNameOf, rememberDisplayName } from '#app/session/displayName'
import type { Session } from '#app/session/session.svelte.js'
import { findClass } from './findClass'
import { rememberNamedRoom } from './namedRoom'
import { openClass } from '../openClass.svelte'
import { nameToRegister } from './studentName'

/** Joins the server's new room under the name that the student had, so that the class does not ask for it again. */
export async function joinNextClass({ settings, tab }: Session, status: Status): Promise<void> {
  const listed = openClass.board?.pupils.find(({ publicKey }) => publicKey === status.publicKey)
  const name = listed?.name ?? displayNameOf(status.name)
  const board = (await findClass(name))?.board
  const displayName = nameToRegister(name, board?.pupils.map(student => student.name) ?? [])
  if (board) rememberNamedRoom(board.networkId)
  rememberDisplayName(displayName)
  // Without the stored network, no second notice about the old room appears.
  settings.change({ network: null })
  await tab.stop(() => tab.join(null, displayName))
}

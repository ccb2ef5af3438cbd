/** Takes a student from one class into the next, which the server has opened in a new room. */
import { rememberDisplayName } from '../../session/displayName'
import type { Session } from '../../session/session.svelte'
import { findClass } from './findClass'
import { rememberNamedRoom } from './namedRoom'
import { nameToRegister } from './studentName'

/** Joins the server's new room under the name that the student had, so that the class does not ask for it again. */
export async function joinNextClass({ settings, tab }: Session, name: string): Promise<void> {
  const board = (await findClass(name))?.board
  const displayName = nameToRegister(name, board?.pupils.map(student => student.name) ?? [])
  if (board) rememberNamedRoom(board.networkId)
  rememberDisplayName(displayName)
  // Without the stored network, no second notice about the old room appears.
  settings.change({ network: null })
  await tab.stop(() => tab.join(null, displayName))
}

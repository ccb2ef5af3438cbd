/** Takes a student from one class into the next, which the server has opened in a new room. */
import type { Status } from '#shared/views/status'
import { displayNameOf } from '#app/session/displayName'
import type { Session } from '#app/session/session.svelte.js'
import { admission } from './admission.svelte.ts'
import { classNameOf, rememberClassName } from './className.ts'
import { findClass } from './findClass.ts'
import { rememberNamedRoom } from '../../session/namedRoom.svelte.ts'
import { openClass } from '../../session/openClass.svelte.ts'

/** Joins the server's new room. Its class has a new code, for which the page then asks, and the student keeps their name. */
export async function joinNextClass({ settings, tab }: Session, status: Status): Promise<void> {
  const listed = openClass.board?.pupils.find(({ publicKey }) => publicKey === status.publicKey)
  const board = (await findClass())?.board
  const name = listed?.name ?? classNameOf(status.publicKey) ?? displayNameOf(status.name)
  // Without the stored network, no second notice about the old room appears.
  settings.change({ network: null })
  await tab.stop(() => {
    // While the node ran, its class panel would have put the old room back.
    if (board) rememberNamedRoom(board.networkId)
    rememberClassName(name)
    admission.forgetRemembered()
    admission.wasRecognised = false
    return tab.join()
  })
}

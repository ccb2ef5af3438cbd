/** Lets students type the server's address instead of a room's long one, because the class's code leads on from there. */
import { roomPath } from '#shared/rooms/roomAddress'
import { roomInPath } from '#shared/rooms/roomInPath'
import { findRoom } from '#app/rooms/findRoom'
import { pageFolder } from '#app/session/browserStorage'

let codeThatLeadsHere = $state('')

/** Asks the front page's server about the code. Behind a proxy, that may be another one, which does not know this room. */
export async function checkShortAddress(code: string): Promise<void> {
  if (code === codeThatLeadsHere || roomInPath(pageFolder()).name === null) return
  const room = await findRoom(code)
  if (room.ok && room.value.pathname === pageFolder()) codeThatLeadsHere = code
}

/** Returns the address that students type along with this code. */
export function addressToType(address: string, code: string | undefined): string {
  if (code !== codeThatLeadsHere) return address
  // A room's name has no character that a pattern treats specially.
  return address.replace(new RegExp(`/${roomPath(roomInPath(pageFolder()).name)}?$`), '')
}

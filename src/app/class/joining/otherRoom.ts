/** Takes a student who has typed their code in the wrong room to the right one. */
import { invitationUrl, normaliseCode, problemOfTypedCode } from '#shared/classroom/classCode'
import { findRoom } from '#app/rooms/findRoom'
import { pageFolder } from '#app/session/browserStorage'
import { thisRoom } from '#app/session/thisRoom.svelte.js'

/**
 * Call this before the class is asked, which would count another class's code as a wrong guess.
 * @param name fills in the other room's form, which the student still has to submit
 * @returns whether the code is another room's, which then opens
 */
export async function leaveForRoomOf(typed: string, name: string): Promise<boolean> {
  const code = normaliseCode(typed)
  if (thisRoom.info?.hasOtherRooms !== true || problemOfTypedCode(code) !== null) return false
  const room = await findRoom(code)
  if (!room.ok || room.value.pathname === pageFolder()) return false
  location.assign(`${invitationUrl(room.value.href, code)}&${new URLSearchParams({ 'returning-as': name })}`)
  return true
}

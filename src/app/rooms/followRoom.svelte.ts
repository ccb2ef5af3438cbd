/** Keeps `thisRoom` and the room's row in the browser's list up to date, and shows when the room refuses or is gone. */
import { mount, untrack } from 'svelte'
import { NO_SUCH_ROOM } from '#shared/rooms/roomsApi'
import { LOAD_FAILURE_EVENT } from '#shared/workers/client'
import { pageFolder } from '../session/browserStorage.ts'
import { updateRoom } from '../session/knownRooms.ts'
import type { Session } from '../session/session.svelte.ts'
import { thisRoom } from '../session/thisRoom.svelte.ts'
import RoomNotice from './RoomNotice.svelte'
import { listedRooms, refreshRoom, rememberThisRoom } from './roomList.ts'

/** How soon a visible page learns of a new title, or that its room is gone although it has sent nothing else. */
const REFRESH_INTERVAL_MS = 30_000

async function refresh(): Promise<void> {
  if (thisRoom.refusal?.code === NO_SUCH_ROOM) return
  const reply = await refreshRoom(pageFolder())
  if (reply.ok) thisRoom.info = reply.value
  else if (reply.code === NO_SUCH_ROOM) thisRoom.refusal = reply
}

/**
 * A deleted room serves no more files, so a page calls this when it starts.
 * @param closePage removes the screens, and with them their requests
 */
export function followRoom(session: Session, closePage: () => void): void {
  const path = pageFolder()
  const refreshIfVisible = () => document.hidden || void refresh()
  void refresh()
  // The only room of a server cannot be deleted, and its page has no need to poll.
  setInterval(() => thisRoom.info?.hasOtherRooms === false || refreshIfVisible(), REFRESH_INTERVAL_MS)
  document.addEventListener('visibilitychange', refreshIfVisible)
  addEventListener(LOAD_FAILURE_EVENT, refreshIfVisible)
  mount(RoomNotice, { target: document.body, anchor: document.body.firstChild! })

  $effect.root(() => {
    const { tab } = session
    const hasJoined = $derived(tab.live && tab.view.status?.networkId === tab.server?.networkId)
    const isGone = $derived(thisRoom.refusal?.code === NO_SUCH_ROOM)
    $effect(() => {
      thisRoom.leadsToOthers = thisRoom.info?.hasOtherRooms === true || listedRooms().some(room => room.path !== path)
    })
    $effect(() => {
      if (hasJoined) untrack(() => rememberThisRoom({ hasJoined }))
    })
    $effect(() => {
      if (!isGone) return
      untrack(() => {
        updateRoom(path, { isGone })
        closePage()
        tab.suspend()
        session.simulation.close()
      })
    })
  })
}

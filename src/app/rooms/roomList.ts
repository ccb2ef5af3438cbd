/** This browser's list of rooms, for components. */
import { createSubscriber } from 'svelte/reactivity'
import type { ApiResult } from '#shared/apiResult'
import { NO_SUCH_ROOM, type RoomInfo } from '#shared/rooms/roomsApi'
import { onStorageChange, pageFolder } from '../session/browserStorage.ts'
import {
  KNOWN_ROOMS_KEY,
  knownRooms,
  onOwnRoomsChange,
  rememberRoom,
  updateRoom,
  type KnownRoom
} from '../session/knownRooms.ts'
import { askRoomInfo } from '../session/roomsClient.ts'
import { thisRoom } from '../session/thisRoom.svelte.ts'

const subscribe = createSubscriber(update => {
  const stops = [onStorageChange(KNOWN_ROOMS_KEY, update), onOwnRoomsChange(update)]
  return () => stops.forEach(stop => stop())
})

/** Returns the rooms. An effect that calls this runs again when any tab changes them. */
export function listedRooms(): KnownRoom[] {
  subscribe()
  return knownRooms()
}

/** Asks about a room, which does not wake it, and brings its row up to date if it has one. */
export async function refreshRoom(path: string): Promise<ApiResult<RoomInfo>> {
  const reply = await askRoomInfo(new URL(path, location.origin))
  if (reply.ok) updateRoom(path, { title: reply.value.title, expiresAt: reply.value.expiresAt, isGone: false })
  else if (reply.code === NO_SUCH_ROOM) updateRoom(path, { isGone: true })
  return reply
}

/**
 * Lists this page's room. If the server has not told its title yet, the answer fills it in.
 * @returns whether the browser has stored it
 */
export function rememberThisRoom(fields: Pick<KnownRoom, 'hasJoined' | 'secret' | 'wasLinkReplaced'>): boolean {
  const { info } = thisRoom
  return rememberRoom(pageFolder(), { ...fields, ...(info && { title: info.title, expiresAt: info.expiresAt }) })
}

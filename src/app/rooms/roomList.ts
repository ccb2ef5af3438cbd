/** This browser's list of rooms, for components. */
import { createSubscriber } from 'svelte/reactivity'
import type { ApiResult } from '#shared/apiResult'
import { NO_SUCH_ROOM, type RoomInfo } from '#shared/rooms/roomsApi'
import { onStorageChange } from '../session/browserStorage.ts'
import { KNOWN_ROOMS_KEY, knownRooms, onOwnRoomsChange, updateRoom, type KnownRoom } from '../session/knownRooms.ts'
import { askRoomInfo } from '../session/roomsClient.ts'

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

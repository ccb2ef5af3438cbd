/** Chooses and orders the rooms on the operator's screen. */
import type { RoomListing } from '#shared/rooms/roomsApi'
import { operatorText } from '#app/i18n/rooms/operator'
import { searchByName } from '#app/ui/nameSearch'

export type RoomOrder = keyof typeof operatorText.orders

export const titleOf = ({ name, title }: RoomListing): string => title ?? name ?? operatorText.mainRoom

export const stateOf = ({ halt, state }: RoomListing): keyof typeof operatorText.states =>
  state === 'damaged' ? state : (halt ?? state)

export const needsAttention = ({ halt, state }: RoomListing): boolean => state === 'damaged' || halt !== null

/** All rooms that are in use rank the same, so that they do not change places with each refresh. */
function recencyOf(room: RoomListing): number {
  return room.connected > 0 ? Number.MAX_SAFE_INTEGER : (room.usedAt ?? room.createdAt ?? 0)
}

const ORDERS: Record<RoomOrder, (a: RoomListing, b: RoomListing) => number> = {
  use: (a, b) => Number(needsAttention(b)) - Number(needsAttention(a)) || recencyOf(b) - recencyOf(a),
  title: () => 0,
  people: (a, b) => b.connected - a.connected || b.students - a.students,
  size: (a, b) => (b.bytes ?? 0) - (a.bytes ?? 0),
  age: (a, b) => (b.createdAt ?? 0) - (a.createdAt ?? 0)
}

const collator = new Intl.Collator('en', { numeric: true })

/** @param typed words of a room's title, name or maker, or a pasted link to the room */
export function findRooms(rooms: readonly RoomListing[], typed: string, order: RoomOrder): RoomListing[] {
  const matches = typed.trim() === '' ? rooms : search(rooms, typed)
  return matches.toSorted((a, b) => ORDERS[order](a, b) || collator.compare(titleOf(a), titleOf(b)))
}

function search(rooms: readonly RoomListing[], typed: string): RoomListing[] {
  const linkedName = /\/r\/([a-z0-9-]+)/.exec(typed)?.[1]
  const entries = rooms.map(room => {
    const maker = room.madeBy.kind === 'link' ? room.madeBy.label : room.madeBy.kind
    return { room, name: `${titleOf(room)} ${room.name ?? ''} ${maker}` }
  })
  return searchByName(linkedName ?? typed, entries).map(({ room }) => room)
}

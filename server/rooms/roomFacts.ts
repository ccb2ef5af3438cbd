/** Describes a room from its folder, and reads a sleeping room's folder only once. */
import type { RoomListing } from '#shared/rooms/roomsApi'
import { withRemedyForRoom } from './roomSetup.ts'
import type { RoomSlot } from './roomSlot.ts'
import { folderBytes, groupStamp, looksRestored, readGroup } from './stored/folderFacts.ts'
import type { Group } from './stored/folderFacts.ts'

/** How long the size of an awake room counts as current. A large archive has thousands of files. */
const SIZE_AGE_MS = 10_000

/** Returns a function that calls `read` again only if the room's stamp has changed. */
function cached<T>(
  read: (folder: string) => Promise<T>,
  stampWhileAwake: (folder: string) => unknown
): (slot: RoomSlot) => Promise<T> {
  const values = new WeakMap<RoomSlot, { stamp: unknown; value: Promise<T> }>()
  return async slot => {
    // A room gets a new `activity` whenever it stops.
    const stamp = slot.room === null ? slot.activity : await stampWhileAwake(slot.folder)
    const known = values.get(slot)
    if (known !== undefined && known.stamp === stamp) return known.value
    const value = read(slot.folder)
    values.set(slot, { stamp, value })
    return value
  }
}

export const groupOf: (slot: RoomSlot) => Promise<Group> = cached(readGroup, groupStamp)
const bytesOf = cached(folderBytes, () => Math.floor(performance.now() / SIZE_AGE_MS))
const isCopy = cached(looksRestored, () => null)

export async function listingOf(slot: RoomSlot): Promise<RoomListing> {
  const { name, problem, record, room } = slot
  const { createdAt, expiresAt, madeBy, title } = record
  const { halt, usedAt } = slot.activity
  return {
    name,
    title,
    madeBy: madeBy.kind === 'link' ? { kind: 'link', label: madeBy.label } : { kind: madeBy.kind },
    createdAt,
    expiresAt,
    state: room !== null ? 'awake' : problem === null ? 'asleep' : 'damaged',
    problem: problem !== null && name !== null ? withRemedyForRoom(problem) : problem,
    halt: room === null && (await isCopy(slot)) ? 'restored' : halt,
    connected: slot.room?.connected() ?? 0,
    students: (await groupOf(slot)).students,
    bytes: await bytesOf(slot),
    maxBytes: name === null ? null : slot.limits.maxBytes,
    usedAt
  }
}

/** The most folders that are read at once. More would queue in Node's thread pool, ahead of the awake rooms' writes. */
const READS_AT_ONCE = 2

export async function readEach<Room, T>(slots: readonly Room[], read: (slot: Room) => Promise<T>): Promise<T[]> {
  const values: T[] = []
  const waiting = slots.entries()
  const work = async (): Promise<void> => {
    for (const [index, slot] of waiting) values[index] = await read(slot)
  }
  await Promise.all(Array.from({ length: READS_AT_ONCE }, work))
  return values
}

/** What one room, one maker and the whole server may use. */
import { MAX_SIMULATED_STUDENTS } from '#classHost/runtime/simulatedClass'
import { MAX_RELAY_CONNECTIONS } from '#platform/libp2p/limits'
import type { RoomTerms } from '#shared/rooms/roomsApi'
import type { Maker } from './stored/roomRecord.ts'

/** Disks are sold, and sizes are shown, in decimal units. */
const MEGABYTE = 1_000_000

/** The most rooms on a server. The operator's screen gets all of them in one answer. */
export const MAX_ROOMS = 5000
/** The most rooms that are awake at once. Each takes some megabytes and a dozen file descriptors. */
export const MAX_AWAKE_ROOMS = 100
/** The most of those that visitors have made, so that the others can always wake. */
export const MAX_AWAKE_VISITOR_ROOMS = 30
/** The most rooms that visitors at one address may make in a day. A class that tries the server together shares an address. */
export const MAX_DAILY_ROOMS_PER_ADDRESS = 20
/** The most links with which colleagues make rooms. */
export const MAX_MAKER_LINKS = 500
/** The requests and event streams that a room can have open for each of its devices. A browser opens six connections. */
export const REQUESTS_PER_DEVICE = 6
/** The most simulated students and bots in all rooms together. It lets one class have all of its own, beside smaller ones. */
export const MAX_SIMULATED_NODES = 64
/** The most threads that run them. Rooms do not share one, and each holds its own copy of the node's code. */
export const MAX_STUDENT_THREADS = 16
/** While the disk has less free space than this, no room is made and visitors' rooms stop. The others need the rest. */
export const MIN_FREE_BYTES = 1000 * MEGABYTE

export type RoomLimits = Omit<RoomTerms, 'roomsLeft'> & {
  /** The most rooms of one maker. All visitors count as one. */
  maxRooms: number
}

/** The default of `--room-disk`. At a kilobyte a second, a room is awake for more than 1,000 hours before it has that much. */
export const DEFAULT_ROOM_BYTES = 5000 * MEGABYTE
/** The most rooms of one colleague's link. */
const MAX_ROOMS_PER_LINK = 100
/** The limits of visitors' rooms, which are enough to try the server with a class. */
const FOR_VISITORS = {
  lifetimeDays: 30,
  maxSimulatedStudents: 4,
  maxDevices: 60,
  maxBytes: 100 * MEGABYTE,
  maxRooms: 500
}

const COURSE_LIMITS = {
  lifetimeDays: null,
  keepsHistory: true,
  maxSimulatedStudents: MAX_SIMULATED_STUDENTS,
  maxDevices: MAX_RELAY_CONNECTIONS,
  maxBytes: DEFAULT_ROOM_BYTES
}

export const ROOM_LIMITS: Record<Maker['kind'], RoomLimits> = {
  operator: { ...COURSE_LIMITS, maxRooms: MAX_ROOMS },
  link: { ...COURSE_LIMITS, maxRooms: MAX_ROOMS_PER_LINK },
  visitor: { ...FOR_VISITORS, keepsHistory: false }
}

/** @param maxBytes the operator's limit for rooms other than visitors', if there is one */
export const roomLimitsWith = (maxBytes = DEFAULT_ROOM_BYTES): typeof ROOM_LIMITS => ({
  ...ROOM_LIMITS,
  operator: { ...ROOM_LIMITS.operator, maxBytes },
  link: { ...ROOM_LIMITS.link, maxBytes }
})

/** What one room, one maker and the whole server may use. */
import { MAX_SIMULATED_STUDENTS } from '#classHost/runtime/simulatedClass'
import { MAX_RELAY_CONNECTIONS } from '#platform/libp2p/limits'
import type { RoomTerms } from '#shared/rooms/roomsApi'
import type { Maker } from './stored/roomRecord.ts'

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
/** No room is made while the disk has less free space than this, which the existing rooms need. */
export const MIN_FREE_BYTES = 1000 * MEGABYTE

export type RoomLimits = Omit<RoomTerms, 'roomsLeft'> & {
  /** The most rooms of one maker. All visitors count as one. */
  maxRooms: number
}

const COURSE_LIMITS = {
  lifetimeDays: null,
  keepsHistory: true,
  maxSimulatedStudents: MAX_SIMULATED_STUDENTS,
  maxDevices: MAX_RELAY_CONNECTIONS,
  maxBytes: 5000 * MEGABYTE
}

export const ROOM_LIMITS: Record<Maker['kind'], RoomLimits> = {
  operator: { ...COURSE_LIMITS, maxRooms: MAX_ROOMS },
  link: { ...COURSE_LIMITS, maxRooms: 100 },
  visitor: {
    lifetimeDays: 30,
    keepsHistory: false,
    maxSimulatedStudents: 4,
    maxDevices: 60,
    maxBytes: 100 * MEGABYTE,
    maxRooms: 500
  }
}

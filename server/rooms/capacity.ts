/** Divides the process's file descriptors between rooms and connections. */
import { MAX_AWAKE_ROOMS, MAX_AWAKE_VISITOR_ROOMS } from './limits.ts'

/** The descriptors of an awake room: about ten, and some for its writes and its compactions. */
const DESCRIPTORS_PER_ROOM = 16
/** The most of the descriptors that rooms may take from connections. It matters only below about 6,700. */
const ROOMS_PART = 0.25
/**
 * The maximum number of concurrent TCP connections. All relay sockets together leave a quarter
 * for HTTP clients. At the limit, a new connection replaces the one that has been idle longest, or
 * else the HTTP connection with the oldest request, so slow clients cannot lock others out.
 */
const MAX_CONNECTIONS = 4_096
/** The part of the connections that can be relay sockets, which never give way. */
const SOCKETS_PART = 0.75
/** The part of the connections that can have an unanswered request or an event stream. */
const REQUESTS_PART = 0.5

export interface Capacity {
  /** The rooms that can be awake beside the main one. */
  awakeRooms: number
  awakeVisitorRooms: number
  connections: number
  sockets: number
  requests: number
}

/** @param descriptors those that the main room leaves, as `socketBudget` returns them */
export function capacityOf(descriptors: number, hasOtherRooms: boolean): Capacity {
  const awakeRooms = Math.min(MAX_AWAKE_ROOMS, Math.floor((ROOMS_PART * descriptors) / DESCRIPTORS_PER_ROOM))
  const forRooms = hasOtherRooms ? awakeRooms * DESCRIPTORS_PER_ROOM : 0
  const connections = Math.min(MAX_CONNECTIONS, descriptors - forRooms)
  return {
    awakeRooms,
    awakeVisitorRooms: Math.ceil((awakeRooms * MAX_AWAKE_VISITOR_ROOMS) / MAX_AWAKE_ROOMS),
    connections,
    sockets: Math.floor(SOCKETS_PART * connections),
    requests: hasOtherRooms ? Math.floor(REQUESTS_PART * connections) : Infinity
  }
}

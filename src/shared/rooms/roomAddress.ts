/** The addresses of a server's rooms. The main room is at the server's own address, and every other one below `r/`. */

/** A room's name is its path segment and its folder's name, so it has nothing that either would treat specially. */
export const ROOM_NAME = /^[a-z0-9][a-z0-9-]{0,47}$/

export const ROOMS_SEGMENT = 'r'

/**
 * Returns a room's path, relative to the server's address.
 * @param name null for the main room
 */
export const roomPath = (name: string | null): string => (name === null ? '' : `${ROOMS_SEGMENT}/${name}/`)

/** The link that makes its holder a room's owner and teacher. */
export const ownerUrl = (roomUrl: string, secret: string): string => `${roomUrl}#/class/teacher=${secret}`
/** The link to the operator's screen. */
export const operatorUrl = (serverUrl: string, secret: string): string => `${serverUrl}#/rooms/operator=${secret}`
/** The link with which a colleague of the operator makes rooms. */
export const makerUrl = (serverUrl: string, secret: string): string => `${serverUrl}#/rooms/new=${secret}`

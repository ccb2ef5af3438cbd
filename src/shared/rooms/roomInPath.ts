/** Recognises a room by its address alone, which a page must do before it has asked its server anything. */
import { ROOM_NAME, ROOMS_SEGMENT } from './roomAddress.ts'

const ENDS_IN_ROOM = new RegExp(`^(.*/)${ROOMS_SEGMENT}/([^/]+)/$`)

/**
 * Splits the path of a page's folder into its server's path and its room's name. The name is null for a main room,
 * also if a proxy serves it below a path.
 */
export function roomInPath(folder: string): { server: string; name: string | null } {
  const [, server = '', name = ''] = ENDS_IN_ROOM.exec(folder) ?? []
  return ROOM_NAME.test(name) ? { server, name } : { server: folder, name: null }
}

/** Returns the key under which a browser keeps a value for the room in this folder. A main room uses the plain key. */
export const keyInRoom = (folder: string, key: string): string =>
  roomInPath(folder).name === null ? key : `${folder}${key}`

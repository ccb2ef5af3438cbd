/** Prepares the options with which a running server opens its next room, or the same one again. */
import type { RoomOptions } from '../serverOptions.ts'

/**
 * Returns the options for a replacement room. It drops those that apply only to the server's first
 * room, such as `--record`.
 */
export function nextRoomOptions(options: RoomOptions): RoomOptions {
  return { ...options, newNetwork: true, reopen: null, join: null, forcesRestart: false, invited: [], record: null }
}

/** Returns the options that wake a sleeping room. They leave out what the operator has asked to be done once, at the start. */
export function wakingOptions(options: RoomOptions): RoomOptions {
  return { ...resumedRoomOptions(options, null), appFiles: [], hasSlept: true, isWaking: true }
}

/**
 * Returns the options that open a room again after it could not be replaced. They request no
 * change to the room, whose rules the teacher may have changed since the start.
 * @param archivedAs the room's folder name, or null if it has not been moved
 */
export function resumedRoomOptions(options: RoomOptions, archivedAs: string | null): RoomOptions {
  return { ...options, newNetwork: false, reopen: archivedAs, forcesRestart: false, family: null, invited: [] }
}

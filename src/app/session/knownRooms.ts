/** The rooms of this origin that this browser owns or has joined. */
import { browserStorage, loadJson, saveJson } from './browserStorage.ts'

export const KNOWN_ROOMS_KEY = 'quorumble.rooms'

export interface KnownRoom {
  /** The path of the room's address, with its closing slash. */
  path: string
  title: string | null
  /** The secret in the owner's link, if this browser keeps it. */
  secret?: string
  hasJoined?: boolean
  expiresAt?: number | null
  usedAt: number
}

/** Returns the rooms, most recently used first. */
export function knownRooms(): KnownRoom[] {
  const stored = loadJson(browserStorage(), KNOWN_ROOMS_KEY)
  return Array.isArray(stored) ? stored.filter(isKnownRoom) : []
}

/**
 * Adds a room, or changes these fields of it.
 * @returns whether the browser has stored it
 */
export function rememberRoom(path: string, fields: Partial<Omit<KnownRoom, 'path' | 'usedAt'>>): boolean {
  const rooms = knownRooms()
  const room = { path, title: null, ...rooms.find(each => each.path === path), ...fields, usedAt: Date.now() }
  return saveJson(browserStorage(), KNOWN_ROOMS_KEY, [room, ...rooms.filter(each => each.path !== path)])
}

export function forgetRoom(path: string): void {
  const others = knownRooms().filter(each => each.path !== path)
  saveJson(browserStorage(), KNOWN_ROOMS_KEY, others)
}

function isKnownRoom(value: unknown): value is KnownRoom {
  const { path, title } = Object(value) as Partial<KnownRoom>
  return typeof path === 'string' && /^\/(?![/\\])/.test(path) && (title === null || typeof title === 'string')
}

/** The rooms of this origin that this browser owns or has joined. */
import { keyInRoom } from '#shared/rooms/roomInPath'
import { browserStorage, loadJson, originStorage, saveJson } from './browserStorage.ts'

export const KNOWN_ROOMS_KEY = 'quorumble.rooms'
/** The most rooms that are listed without an owner's link. A room with one stays, because it may be the only copy. */
export const MAX_JOINED_ROOMS = 50

export interface KnownRoom {
  /** The path of the room's address, with its closing slash. */
  path: string
  title: string | null
  /** The secret in the owner's link, if this browser keeps it. */
  secret?: string | undefined
  /** Whether the browser has dropped the owner's link, because it no longer worked. */
  wasLinkReplaced?: boolean
  hasJoined?: boolean
  expiresAt?: number | null
  /** Whether the server has said that the room does not exist. */
  isGone?: boolean
  usedAt: number
}

type RoomFields = Partial<Omit<KnownRoom, 'path' | 'usedAt'>>

const listeners = new Set<() => void>()

/** Returns the rooms, most recently used first. */
export function knownRooms(): KnownRoom[] {
  const stored = loadJson(browserStorage(), KNOWN_ROOMS_KEY)
  return Array.isArray(stored) ? stored.filter(isKnownRoom) : []
}

export const knownRoom = (path: string): KnownRoom | undefined => knownRooms().find(each => each.path === path)

/**
 * Adds a room, or changes these fields of it.
 * @returns whether the browser has stored it
 */
export function rememberRoom(path: string, fields: RoomFields): boolean {
  const room = { path, title: null, ...knownRoom(path), ...fields, usedAt: Date.now() }
  const rooms = [room, ...knownRooms().filter(each => each.path !== path)]
  const surplus = rooms.filter(({ secret }) => secret === undefined).slice(MAX_JOINED_ROOMS)
  return save(rooms.filter(each => !surplus.includes(each)))
}

/** Changes these fields of a room if it is listed, without counting that as a use. */
export function updateRoom(path: string, fields: RoomFields): void {
  const rooms = knownRooms()
  const updated = rooms.map(each => (each.path === path ? { ...each, ...fields } : each))
  if (JSON.stringify(updated) !== JSON.stringify(rooms)) save(updated)
}

/** Also takes the teacher's secret and the projector's key out of this tab, for the next user of a shared computer. */
export function forgetRoom(path: string): void {
  for (const view of ['teacher', 'projector'] as const)
    originStorage('sessionStorage')?.removeItem(keyInRoom(path, credentialKey(view)))
  save(knownRooms().filter(each => each.path !== path))
}

/** The key under which a tab holds the credential of one of the class's screens. */
export const credentialKey = (view: 'teacher' | 'projector'): string => `quorumble.class.${view}`

/**
 * Calls `listener` when this page changes the list. `onStorageChange` reports the changes of other tabs.
 * @returns a function that unsubscribes
 */
export function onOwnRoomsChange(listener: () => void): () => void {
  listeners.add(listener)
  return () => void listeners.delete(listener)
}

function save(rooms: KnownRoom[]): boolean {
  const isStored = saveJson(browserStorage(), KNOWN_ROOMS_KEY, rooms)
  for (const listener of listeners) listener()
  return isStored
}

function isKnownRoom(value: unknown): value is KnownRoom {
  const { path, title, secret } = Object(value) as Partial<KnownRoom>
  // Any other path could lead to another host.
  const isPath = typeof path === 'string' && /^\/(?![/\\])\S*$/.test(path)
  return isPath && (title === null || typeof title === 'string') && (secret === undefined || typeof secret === 'string')
}

/**
 * The requests with which the page makes, finds and manages a server's rooms. Each is the JSON body of a POST, with
 * its secret in `CREDENTIAL_HEADER`. A refusal is `{ code, message }`, and its message is fit for the screen. A room is
 * identified by its `name`, which is null for the main room.
 */
import type { RoomSettings } from './roomSettings.ts'

/** Below each room's address. A GET returns `RoomInfo`, and a POST takes an `OwnerRequest`. */
export const ROOM_PATH = '/api/room'
/** Below the server's address. A POST takes a `ServerRequest`. */
export const ROOMS_PATH = '/api/rooms'
/** Below the server's address, and followed by a ticket. A GET returns a backup. */
export const DOWNLOAD_PATH = '/api/rooms/download/'
/** Below the server's address. A POST with the operator's secret and the query `id` and `offset` takes a part of a backup. */
export const UPLOAD_PATH = '/api/rooms/upload'
/** The largest part of an upload. nginx accepts it by default, and a slow line sends it before the request's time is up. */
export const UPLOAD_PART_BYTES = 500_000
/** The largest backup that can be uploaded, which is what a room may hold by default. */
export const MAX_UPLOAD_BYTES = 5_000_000_000

/** The code of the 404 with which every path of an unknown, deleted or expired room answers. */
export const NO_SUCH_ROOM = 'no-such-room'

/** What anyone who has a room's address may know. Asking for it does not wake the room. */
export interface RoomInfo {
  /** The room's name in its address, or null for the server's main room. */
  name: string | null
  /** Null for a main room that has not been given one. */
  title: string | null
  /** When the server deletes the room, in Unix milliseconds, or null if it never does. */
  expiresAt: number | null
  /** Whether the server has other rooms than its main one, to which a class's code may lead. */
  hasOtherRooms: boolean
  /** Whether any visitor may make a room on this server. */
  visitorsMakeRooms: boolean
}

/** The limits of the rooms that someone may make. */
export interface RoomTerms {
  /** The days after which such a room is deleted, or null if it stays. */
  lifetimeDays: number | null
  /** Whether such a room keeps all of its blocks. */
  keepsHistory: boolean
  maxSimulatedStudents: number
  /** The most devices that can be connected at once. */
  maxDevices: number
  maxBytes: number
  /** How many more rooms they may make. */
  roomsLeft: number
}

export interface MadeRoom {
  name: string
  title: string
  /** The secret in the owner's link. */
  secret: string
  expiresAt: number | null
}

/** A backup that is ready to be fetched, once and within a minute, by a plain GET. */
export interface Download {
  /** Relative to the server's address. */
  path: string
}

export interface RestoreProgress {
  /** From 0 to 1. */
  fraction: number
  /** Null until the room exists. */
  room: MadeRoom | null
}

/** One row of the operator's screen. */
export interface RoomListing {
  name: string | null
  title: string | null
  /** The label of the link with which the room, or the one that it copies, was made. */
  madeBy: { kind: 'operator' | 'visitor' } | { kind: 'link'; label: string }
  createdAt: number | null
  expiresAt: number | null
  state: 'awake' | 'asleep' | 'damaged'
  /** Why a damaged room cannot be opened, with the remedy. */
  problem: string | null
  /** `restored`: the room signs nothing until someone chooses how it continues. `paused`: it has no quorum. */
  halt: 'restored' | 'paused' | null
  /** The devices and programs that are connected now. */
  connected: number
  /** The members of its class's group. */
  students: number
  /** Null until the room's folder has been measured. */
  bytes: number | null
  /** Null if the room has no limit. */
  maxBytes: number | null
  /** Null if nobody has come yet. */
  usedAt: number | null
}

export interface MakerLink {
  id: string
  /** Whom the operator has given it to. */
  label: string
  secret: string
  createdAt: number
  rooms: number
}

export interface ServerListing {
  rooms: RoomListing[]
  makerLinks: MakerLink[]
  visitorsMakeRooms: boolean
  /** The free space on the data folder's disk, or null if it is unknown. */
  freeBytes: number | null
  /** The bearer token with which `/metrics` lists every room. */
  metricsToken: string
}

/** `restart` continues from the server's newest block. `new-chain` sets the chain aside, and keeps the address. */
export type Continuation = 'restart' | 'new-chain'

/** Pairs a request's fields with its reply. */
interface Call<Fields, Reply> {
  fields: Fields
  reply: Reply
}

/** The credential is the secret in the owner's link. */
export interface OwnerCalls {
  rename: Call<{ title: string }, RoomInfo>
  /** The backup holds the room's key and its students' names, which a passphrase encrypts. */
  download: Call<{ passphrase?: string }, Download>
  delete: Call<object, null>
  /**
   * Tells whether the owner may start another room, and on which terms. `link` is the secret of a maker's link, which
   * counts if the permission with which this room was made has been withdrawn.
   */
  terms: Call<{ link?: string }, RoomTerms>
  /** Makes another room with this one's prepared questions. A repeated `requestId` returns the same room. */
  copy: Call<{ settings: RoomSettings; requestId: string; link?: string }, MadeRoom>
}

/** The credential is the operator's secret, that of a maker's link, or none for a visitor. */
export interface MakerCalls {
  terms: Call<object, RoomTerms>
  /** A repeated `requestId` returns the same room. */
  make: Call<{ settings: RoomSettings; requestId: string }, MadeRoom>
  /** Finds the room whose class has this code. It needs no credential. */
  find: Call<{ code: string }, { name: string | null }>
}

/** The credential is the operator's secret. */
export interface OperatorCalls {
  list: Call<object, ServerListing>
  /** The old owner's link and projector's link stop working. */
  'replace-owner-link': Call<{ name: string | null }, { secret: string }>
  /** The backup is encrypted with the server's passphrase, or with the given one if the server has none. */
  download: Call<{ name: string | null; passphrase?: string }, Download>
  delete: Call<{ name: string }, null>
  continue: Call<{ name: string | null; how: Continuation }, null>
  'begin-upload': Call<{ bytes: number }, { id: string }>
  /** Starts to make a room of a complete upload. After a refusal, it can be repeated without another upload. */
  restore: Call<{ id: string; passphrase: string }, RestoreProgress>
  /** It is refused if the restore has failed. */
  'restore-progress': Call<{ id: string }, RestoreProgress>
  'discard-upload': Call<{ id: string }, null>
  'add-maker-link': Call<{ label: string }, MakerLink>
  /** The rooms that the link has made stay, but their owners need another link to start more. */
  'revoke-maker-link': Call<{ id: string }, null>
}

export type ServerCalls = MakerCalls & OperatorCalls

type RequestOf<Calls extends Record<keyof Calls, Call<object, unknown>>> = {
  [Kind in keyof Calls]: { kind: Kind } & Calls[Kind]['fields']
}[keyof Calls]

export type OwnerRequest = RequestOf<OwnerCalls>
export type ServerRequest = RequestOf<ServerCalls>

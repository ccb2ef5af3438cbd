/** `room.json`, which is all that sets a room's folder apart from any other data folder. A folder may lack it. */
import { join } from 'node:path'
import * as v from 'valibot'
import { Finite, Integer, parseJson } from '#shared/parse'
import { ROOM_FAMILIES } from '#shared/rooms/roomSettings'
import type { Result } from '#core/result'
import { PRIVATE_MODE, writeAtomically } from '#platform/server/atomicFile'
import { readStoredFile } from '../../data/dataFile.ts'

export const ROOM_FILE = 'room.json'
/** The version that is written. */
const ROOM_VERSION = 1

/** On whose authority a room was made. A room that an owner starts has the same maker as their first one. */
const Maker = v.variant('kind', [
  // `copyOf` is the path of the operator's room from which its owner has started this one.
  v.object({ kind: v.literal('operator'), copyOf: v.exactOptional(v.string()) }),
  v.object({ kind: v.literal('visitor') }),
  v.object({ kind: v.literal('link'), id: v.string(), label: v.string() })
])
export type Maker = v.InferOutput<typeof Maker>

const RoomRecord = v.pipe(
  v.object({
    version: v.literal(ROOM_VERSION),
    title: v.nullable(v.string()),
    madeBy: Maker,
    createdAt: v.nullable(Finite),
    expiresAt: v.nullable(Finite),
    /** What its maker chose, which also applies to a new chain. */
    family: v.optional(v.picklist(ROOM_FAMILIES)),
    blockIntervalMs: v.optional(Integer),
    isAnchored: v.optional(v.boolean())
  }),
  v.transform(({ version: _, ...record }) => record)
)
export type RoomRecord = v.InferOutput<typeof RoomRecord>

/** The record of the main room until it is given a title, and of a data folder that the operator has moved in. */
export const defaultRecord = (title: string | null): RoomRecord => ({
  title,
  madeBy: { kind: 'operator' },
  createdAt: null,
  expiresAt: null
})

export const parseRoomRecord = (text: string): Result<RoomRecord> => parseJson(RoomRecord, text)

export const roomRecordText = (record: RoomRecord): string =>
  `${JSON.stringify({ version: ROOM_VERSION, ...record })}\n`

/** @throws DamageError */
export const readRoomRecord = (folder: string): RoomRecord | null =>
  readStoredFile(join(folder, ROOM_FILE), 'the room’s title and limits', parseRoomRecord)

/** Writes to one folder must take turns. */
export const writeRoomRecord = (folder: string, record: RoomRecord): Promise<void> =>
  writeAtomically(join(folder, ROOM_FILE), roomRecordText(record), PRIVATE_MODE)

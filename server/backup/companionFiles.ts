/**
 * Carries a room's applications, classes, title and name in a backup. They are private, so only a backup with the key has them.
 * The teacher's secret stays out, because a restored server makes a new one. So do the offers that still wait.
 */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import * as v from 'valibot'
import { parseJson } from '#shared/parse'
import { ROOM_NAME } from '#shared/rooms/roomAddress'
import { ok } from '#core/result'
import { DATA_FILE_NAMES, DATA_FILES, readDataFile, writeDataFile } from '../data/dataFile.ts'
import type { DataFileName } from '../data/dataFile.ts'
import {
  parseRoomRecord,
  readRoomRecord,
  ROOM_FILE,
  roomRecordText,
  writeRoomRecord
} from '../rooms/stored/roomRecord.ts'
import type { RoomRecord } from '../rooms/stored/roomRecord.ts'
import { StartError } from '../startError.ts'

/** The entry that holds the room's name in its address. It is the name of its folder, and no file in it. */
const NAME_ENTRY = 'name'

const CompanionFiles = v.array(v.tuple([v.picklist([...DATA_FILE_NAMES, ROOM_FILE, NAME_ENTRY]), v.string()]))
/** The name and the text of each file. */
export type CompanionFiles = v.InferOutput<typeof CompanionFiles>

/** @param roomName null for the main room */
export function readCompanionFiles(dataDirectory: string, roomName: string | null = null): CompanionFiles {
  const files: CompanionFiles = DATA_FILE_NAMES.flatMap(name => {
    const text = readDataFile(dataDirectory, name, ok)
    return text === null ? [] : [[name, text]]
  })
  const record = readRoomRecord(dataDirectory)
  if (record !== null) files.push([ROOM_FILE, roomRecordText(record)])
  if (roomName !== null) files.push([NAME_ENTRY, roomName])
  return files
}

const dataFilesIn = (files: CompanionFiles) =>
  files.filter((file): file is [DataFileName, string] => Object.hasOwn(DATA_FILES, file[0]))

/**
 * Returns what the backup knows of its room.
 * @throws StartError if that cannot be read
 */
export function roomIn(files: CompanionFiles): { name: string | null; record: RoomRecord | null } {
  const entries = new Map(files)
  const [name = '', text] = [entries.get(NAME_ENTRY), entries.get(ROOM_FILE)]
  const record = text === undefined ? ok(null) : parseRoomRecord(text)
  if (!record.ok)
    throw new StartError(
      `The backup's title and settings cannot be read (${record.detail}). Import it with a newer version.`
    )
  return { name: ROOM_NAME.test(name) ? name : null, record: record.value }
}

/** It uses Node's UTF-8 codec, because the core's takes seconds for files of many megabytes. */
export const encodeCompanionFiles = (files: CompanionFiles): Uint8Array => Buffer.from(JSON.stringify(files))

/** @throws StartError if the frame holds anything else */
export function decodeCompanionFiles(frame: Uint8Array): CompanionFiles {
  const files = parseJson(CompanionFiles, new TextDecoder().decode(frame))
  if (!files.ok)
    throw new StartError(`The backup's applications and class cannot be read (${files.detail}). Export the node again.`)
  roomIn(files.value)
  return files.value
}

/** @returns sentences for the operator */
export function describeCompanionFiles(files: CompanionFiles, isSealed: boolean): string {
  if (dataFilesIn(files).length === 0) return ''
  const contents = dataFilesIn(files)
    .map(([name]) => ` It also holds ${DATA_FILES[name]}.`)
    .join('')
  return isSealed
    ? `${contents} The passphrase encrypts all of this too.`
    : `${contents} Anyone who has the file can read the students’ names, answers and code in it. To encrypt them, set QUORUMBLE_PASSPHRASE and export again.`
}

/**
 * A file that the folder already has stays, because it may be newer.
 * @returns sentences for the operator
 */
export async function restoreCompanionFiles(files: CompanionFiles, dataDirectory: string): Promise<string> {
  let notes = ''
  for (const [name, text] of dataFilesIn(files)) {
    const isKept = existsSync(join(dataDirectory, name))
    if (!isKept) await writeDataFile(dataDirectory, name, text)
    notes += isKept ? ` The folder keeps its own ${name}.` : ` It has restored ${DATA_FILES[name]}.`
  }
  const { record } = roomIn(files)
  // The operator's own folder has neither a maker's limits nor an expiry.
  if (record !== null && !existsSync(join(dataDirectory, ROOM_FILE)))
    await writeRoomRecord(dataDirectory, { ...record, madeBy: { kind: 'operator' }, expiresAt: null })
  return notes
}

/** Reads what the operator's screen and the search for a code need from a room's folder, without opening the room. */
import { readdir, readFile, stat } from 'node:fs/promises'
import { join } from 'node:path'
import { parseClassRecord } from '#classHost/runtime/classRecord'
import { readOriginMark } from '../../data/restore/originMark.ts'
import { ROOMS_FOLDER } from './roomFolders.ts'

export interface Group {
  code: string | null
  students: number
}

const NO_GROUP: Group = { code: null, students: 0 }

/** A class stores its code before it shows it, so the file is current even while the room is awake. */
export async function readGroup(folder: string): Promise<Group> {
  const record = parseClassRecord(await readFile(join(folder, 'class.json'), 'utf8').catch(() => ''))
  if (!record.ok) return NO_GROUP
  const { invitation, members } = record.value.class
  return { code: invitation?.code ?? null, students: members.filter(([, { isRemoved }]) => !isRemoved).length }
}

/** Returns a value that changes whenever the group's file does. */
export async function groupStamp(folder: string): Promise<string> {
  const file = await stat(join(folder, 'class.json'), { bigint: true }).catch(() => null)
  return `${file?.ino} ${file?.mtimeNs}`
}

/** Whether the folder is an imported backup or a copy. Only the opened room can tell whether a copy may continue. */
export async function looksRestored(folder: string): Promise<boolean> {
  const mark = await readOriginMark(folder).catch(() => null)
  return mark !== null && (mark.restore !== null || !mark.isOriginal)
}

/** Returns the size of a room's files. The main room's folder also holds the other rooms, which are left out. */
export async function folderBytes(folder: string, skipped = ROOMS_FOLDER): Promise<number> {
  // A database deletes files at any time.
  const entries = await readdir(folder, { withFileTypes: true }).catch(() => [])
  const sizes = entries.map(async entry => {
    const path = join(folder, entry.name)
    if (entry.isDirectory()) return entry.name === skipped ? 0 : folderBytes(path, '')
    return (await stat(path).catch(() => null))?.size ?? 0
  })
  return (await Promise.all(sizes)).reduce((sum, size) => sum + size, 0)
}

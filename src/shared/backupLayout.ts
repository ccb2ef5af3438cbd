/**
 * The start of a backup, which is version 2, 3 or 4 of the node file. A backup is a series of frames. The first
 * holds a whole node file of version 1. The second holds a server's other files, readable in version 3 and encrypted
 * in version 4. The rest hold its history. A tab reads only the first.
 */

const BACKUP_VERSIONS = [2, 3, 4] as const
export type BackupVersion = (typeof BACKUP_VERSIONS)[number]
const FIRST_LINES = { 2: 'quorumble-node-2\n', 3: 'quorumble-node-3\n', 4: 'quorumble-node-4\n' }

/** The first bytes of a backup. */
export const backupMagic = (version: BackupVersion): Uint8Array => new TextEncoder().encode(FIRST_LINES[version])
export const MAGIC_BYTES = backupMagic(2).length
/** A frame starts with the length of its contents, as a little-endian u32. */
export const FRAME_LENGTH_BYTES = 4
/** The position of the first frame's contents. */
export const BACKUP_NODE_START = MAGIC_BYTES + FRAME_LENGTH_BYTES

/** Returns null if the file is not a backup. */
export const backupVersion = (start: Uint8Array): BackupVersion | null =>
  BACKUP_VERSIONS.find(version => backupMagic(version).every((byte, i) => byte === start[i])) ?? null

/**
 * Returns the position at which a backup's first frame ends, or null if the file is not a backup.
 * @param start at least the first BACKUP_NODE_START bytes of the file
 */
export function backupNodeEnd(start: Uint8Array): number | null {
  if (start.length < BACKUP_NODE_START || backupVersion(start) === null) return null
  return BACKUP_NODE_START + new DataView(start.buffer, start.byteOffset).getUint32(MAGIC_BYTES, true)
}

/**
 * The start of a backup, which is version 2 of the node file. A backup is a series of frames. The first
 * holds a whole node file of version 1, and the others hold a server's history, which a tab does not read.
 */

/** The first bytes of a backup. The digit is the format version. */
export const BACKUP_MAGIC = Uint8Array.from('quorumble-node-2\n', letter => letter.charCodeAt(0))
/** A frame starts with the length of its contents, as a little-endian u32. */
export const FRAME_LENGTH_BYTES = 4
/** The position of the first frame's contents. */
export const BACKUP_NODE_START = BACKUP_MAGIC.length + FRAME_LENGTH_BYTES

/**
 * Returns the position at which a backup's first frame ends, or null if the file is not a backup.
 * @param start at least the first BACKUP_NODE_START bytes of the file
 */
export function backupNodeEnd(start: Uint8Array): number | null {
  if (start.length < BACKUP_NODE_START || BACKUP_MAGIC.some((byte, i) => byte !== start[i])) return null
  return BACKUP_NODE_START + new DataView(start.buffer, start.byteOffset).getUint32(BACKUP_MAGIC.length, true)
}

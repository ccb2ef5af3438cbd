/** Turns a verified upload into one of the server's rooms. */
import { readdir } from 'node:fs/promises'
import { join } from 'node:path'
import type { MadeRoom } from '#shared/rooms/roomsApi'
import { isolate } from '#core/text/direction'
import { checkDisplayName } from '#core/text/displayName'
import { teacherSecretIn } from '../../../classroom/teacherSecret.ts'
import { WATERMARKS_FOLDER } from '../../../data/dataDirectory.ts'
import { DAY_MS } from '../../../notices/roughDuration.ts'
import type { RestoreThread } from './restoreThread.ts'
import { ROOM_LIMITS } from '../../limits.ts'
import { refusal, RefusalError } from '../../refusal.ts'
import type { Refusal } from '../../refusal.ts'
import { readEach } from '../../roomFacts.ts'
import type { Rooms } from '../../rooms.ts'
import type { RoomSlot } from '../../roomSlot.ts'
import { drawRoomName } from '../../stored/roomFolders.ts'
import { defaultRecord, writeRoomRecord } from '../../stored/roomRecord.ts'
import { accessToRoom, publicKeyIn } from '../../storeAccess.ts'
import type { UploadedRoom } from './threadMessages.ts'

/** For a backup without a title, such as that of a main room. */
const DEFAULT_TITLE = 'Restored room'

/**
 * Calls must take turns, or two of them could restore the same room.
 * @throws RefusalError
 */
export async function adoptRoom(thread: RestoreThread, rooms: Rooms): Promise<MadeRoom> {
  const uploaded = await thread.verified
  await rooms.scan()
  const slots = rooms.all
  const original = slots[(await readEach(slots, slot => hasKeyOf(uploaded, slot))).indexOf(true)]
  if (original !== undefined) throw new RefusalError(secondCopyOf(original))

  const record = uploaded.record ?? defaultRecord(null)
  const checked = checkDisplayName(record.title ?? '')
  const title = checked.ok ? checked.value : DEFAULT_TITLE
  // A visitor's room may have expired since its backup.
  const { lifetimeDays } = ROOM_LIMITS[record.madeBy.kind]
  const expiresAt = lifetimeDays === null ? null : Date.now() + lifetimeDays * DAY_MS
  const name = uploaded.name === null || rooms.folders.has(uploaded.name) ? drawRoomName(title) : uploaded.name
  let secret!: string
  await rooms.folders.create(name, async folder => {
    await thread.importInto(folder)
    await writeRoomRecord(folder, { ...record, title, expiresAt })
    secret = await teacherSecretIn(folder).replace()
  })
  rooms.find(name)?.report.info('The room is restored by the operator.')
  return { name, title, secret, expiresAt }
}

/** A key's watermark file is named after it, so most rooms need not be opened. */
async function hasKeyOf({ publicKey, watermarkName }: UploadedRoom, slot: RoomSlot): Promise<boolean> {
  const watermarks = await readdir(join(slot.folder, WATERMARKS_FOLDER)).catch((): string[] => [])
  const hasUsedKey = watermarks.includes(watermarkName)
  if (!hasUsedKey && watermarks.length > 0) return false
  // The file outlasts a chain that is set aside. A damaged room might be repaired.
  return accessToRoom(slot)(publicKeyIn).then(
    key => key === publicKey,
    () => hasUsedKey
  )
}

function secondCopyOf({ name, record }: RoomSlot): Refusal {
  const danger = 'and two copies would sign conflicting votes'
  return refusal(
    409,
    'room-exists',
    name === null
      ? `This is a backup of this server’s main room, ${danger}. Restore it with --import into an empty data folder.`
      : `This server already has this room, as “${isolate(record.title ?? name)}”, ${danger}. To go back to the backup, delete that room first, and then restore again.`
  )
}

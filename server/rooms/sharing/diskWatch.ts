/** Freezes an awake room while it has no disk space of its own left. */
import { freeBytes } from '#platform/server/diskSpace'
import type { ApiError } from '../../http/apiTypes.ts'
import type { Reporter } from '../../reporter.ts'
import type { OpenedRoom } from '../../room/openRoom.ts'
import { folderBytes } from '../stored/folderFacts.ts'

/** How often the room is measured. It can grow by a few megabytes in that time. */
const CHECK_MS = 10_000

export interface DiskLimit {
  folder: string
  maxBytes: number
  /** The room also stops while the whole disk has less free space than this. */
  minFreeBytes: number
  /** Whether `--room-disk` sets `maxBytes`. */
  isAdjustable: boolean
}

const DISK_LOW: ApiError = {
  code: 'disk-low',
  message:
    'The server’s disk is nearly full, so visitors’ rooms have stopped. Nothing is lost, and this room continues when the operator has freed some space.'
}

function overLimit({ isAdjustable, maxBytes }: DiskLimit): ApiError {
  const remedy = isAdjustable ? ', or ask the server’s operator for a higher limit' : ''
  return {
    code: 'room-too-large',
    message: `This room has used its ${maxBytes / 1_000_000} MB of disk space, and has stopped. Nothing is lost. Its owner can download it and start another room${remedy}.`
  }
}

async function reasonToStop(limit: DiskLimit): Promise<ApiError | null> {
  if ((await folderBytes(limit.folder)) >= limit.maxBytes) return overLimit(limit)
  return (freeBytes(limit.folder) ?? Infinity) < limit.minFreeBytes ? DISK_LOW : null
}

/** Resolves after the first check. */
export async function watchDisk(
  room: Pick<OpenedRoom, 'freeze'>,
  limit: DiskLimit,
  report: Reporter
): Promise<Disposable> {
  let code: string | undefined
  let isWatching = true
  async function check(): Promise<void> {
    const reason = await reasonToStop(limit)
    if (!isWatching || reason?.code === code) return
    code = reason?.code
    room.freeze(reason)
    if (reason === null) return report.info('The room has disk space again, and continues.')
    const canBeRaised = limit.isAdjustable && reason !== DISK_LOW
    report.warn(canBeRaised ? `${reason.message} The server’s option for that is "--room-disk".` : reason.message)
  }
  await check()
  const timer = setInterval(() => void check().catch(report.fault), CHECK_MS).unref()
  return {
    [Symbol.dispose]() {
      isWatching = false
      clearInterval(timer)
    }
  }
}

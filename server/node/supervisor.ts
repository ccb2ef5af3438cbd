/**
 * Watches one room for the operator. It reports a full disk and a lost quorum, forces a restart if
 * `--re-anchor` was given, and asks the server for a new room when one is needed.
 */
import type { HostControls } from '#classHost/runtime/classHost'
import type { Status } from '#shared/views/status'
import { shouldStartNewRoom } from '#node/recovery/newRoomPolicy'
import { hasSpaceForAutomaticRoom, MAX_AUTOMATIC_ROOMS } from './dataDirectory'
import { forceRestart } from './forcedRestart'
import { awaitsFamilyChange } from './governance'
import { mayReplaceRoom } from './newRoom'
import type { ServerOptions } from '../cli/options/options'
import { PauseReporter } from '../cli/pauseReporter'
import { isStorageFailing, StorageReporter } from '../notices/storageReporter'
import { ClockReporter } from '../notices/clockReporter'
import { TreasuryReporter } from '../notices/treasuryReporter'
import type { ServerNode } from './serverNode'
import { printError, printLine } from '#platform/server/output'

/** How often the room's status is read. */
const WATCH_MS = 1000
/**
 * How long a pause is put down to the disk after its writes succeed again. The room needs this time to
 * finish the round that it has backed off from.
 */
const RESUME_AFTER_STORAGE_MS = 120_000

const roomLimitText = ({ dataDirectory }: ServerOptions): string =>
  `The room stays paused, because the server has already set ${MAX_AUTOMATIC_ROOMS} rooms aside by itself. To let it start another, move or delete a folder in ${dataDirectory} whose name ends in -auto.`

interface Host {
  isClassRunning(): boolean
  /** Whether a class's experiment has stopped the room, which then needs no remedy. */
  isStallDeliberate?(): boolean
  replaceRoom(status: Status): void
}

/** @returns a function that ends the supervision */
export function supervise(
  { node, controls }: { node: ServerNode; controls?: HostControls },
  options: ServerOptions,
  host: Host
): () => void {
  const ended = new AbortController()
  if (options.forcesRestart && controls !== undefined)
    forceRestart(node, () => controls.forceRestart(), ended.signal).then(printLine, (error: unknown) => {
      if (!ended.signal.aborted) console.error(error)
    })
  const reporter = new PauseReporter(
    status => mayReplaceRoom(status, options) && hasSpaceForAutomaticRoom(options.dataDirectory)
  )
  let hasReportedLimit = false
  const storageReporter = new StorageReporter(options.dataDirectory)
  let storageFailedAt = -Infinity
  const notices = [new TreasuryReporter(status => awaitsFamilyChange(status, options)), new ClockReporter()]
  const timer = setInterval(() => {
    const status = node.status()
    for (const line of storageReporter.update(status, node.storeFailure ?? null)) printError(line)
    if (isStorageFailing(status)) storageFailedAt = performance.now()
    // Neither a forced restart nor a new room is a remedy for a full disk.
    if (status.paused !== null && performance.now() < storageFailedAt + RESUME_AFTER_STORAGE_MS) return
    if (status.paused !== null && host.isStallDeliberate?.() === true) return
    for (const line of reporter.update(status)) printLine(line)
    for (const line of notices.flatMap(notice => notice.update(status))) printLine(line)
    if (status.paused === null) hasReportedLimit = false
    if (!shouldStartNewRoom(status.paused, status.at) || !mayReplaceRoom(status, options) || host.isClassRunning())
      return
    if (hasSpaceForAutomaticRoom(options.dataDirectory)) return host.replaceRoom(status)
    if (!hasReportedLimit) printError(roomLimitText(options))
    hasReportedLimit = true
  }, WATCH_MS)
  return () => {
    clearInterval(timer)
    ended.abort()
  }
}

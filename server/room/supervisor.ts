/**
 * Watches one room for the operator. It reports a full disk and a lost quorum, and forces a restart if
 * `--re-anchor` was given.
 */
import type { HostControls } from '#classHost/runtime/classInit'
import { forceRestart } from './forcedRestart.ts'
import { awaitsFamilyChange } from './governance.ts'
import type { RoomOptions } from '../serverOptions.ts'
import { PauseReporter } from '../notices/pauseReporter.ts'
import { isStorageFailing, StorageReporter } from '../notices/storageReporter.ts'
import { ClockReporter } from '../notices/clockReporter.ts'
import { JoinedRoomReporter } from '../notices/joinedRoomReporter.ts'
import { TreasuryReporter } from '../notices/treasuryReporter.ts'
import type { ServerNode } from '../node/serverNode.ts'
import { startWatching } from '../node/watchTimer.ts'
import type { Reporter } from '../reporter.ts'

/** How often the room's status is read. */
const WATCH_MS = 1000
/**
 * How long a pause is put down to the disk after its writes succeed again. The room needs this time to
 * finish the round that it has backed off from.
 */
const RESUME_AFTER_STORAGE_MS = 120_000

interface Host {
  /** Whether a class's experiment has stopped the room, which then needs no remedy. */
  isStallDeliberate: () => boolean
  report: Reporter
}

export function supervise(
  { node, controls }: { node: ServerNode; controls?: HostControls },
  options: RoomOptions,
  { isStallDeliberate, report }: Host
): Disposable {
  const ended = new AbortController()
  if (options.forcesRestart && controls !== undefined)
    forceRestart(node, () => controls.forceRestart(), ended.signal).then(report.info, (error: unknown) => {
      if (!ended.signal.aborted) report.fault(error)
    })
  const pauseReporter = new PauseReporter({ hasJoined: options.join !== null })
  const storageReporter = new StorageReporter(options.dataDirectory)
  let storageFailedAt = -Infinity
  const notices = [
    new TreasuryReporter(status => awaitsFamilyChange(status, options)),
    new ClockReporter(),
    new JoinedRoomReporter()
  ]
  const watch = (): void => {
    const status = node.status()
    for (const line of storageReporter.update(status, node.storeFailure ?? null)) report.warn(line)
    if (isStorageFailing(status)) storageFailedAt = performance.now()
    // Neither a forced restart nor a new room is a remedy for a full disk.
    if (status.paused !== null && performance.now() < storageFailedAt + RESUME_AFTER_STORAGE_MS) return
    if (status.paused !== null && isStallDeliberate()) return
    for (const line of pauseReporter.update(status)) report.info(line)
    for (const line of notices.flatMap(notice => notice.update(status))) report.info(line)
  }
  const timer = startWatching(watch, WATCH_MS, report)
  return {
    [Symbol.dispose]() {
      clearInterval(timer)
      ended.abort()
    }
  }
}

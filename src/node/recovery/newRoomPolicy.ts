/** When an unattended server gives up a paused room. A new room has a new network id, so it cannot fork. */
import type { PauseView } from '../../bridge/views'

/** How long the missing validators get to return before a newcomer takes precedence. */
export const NEW_ROOM_AFTER_MS = 120_000

/** @param now by the same clock as `paused.since` */
export function shouldStartNewRoom(paused: PauseView | null, now: number): boolean {
  return paused !== null && paused.newcomers > 0 && now >= paused.since + NEW_ROOM_AFTER_MS
}

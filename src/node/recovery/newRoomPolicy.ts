/**
 * Decides when an unattended server abandons a paused room and starts a new one. The new room has a
 * new network id, so it cannot fork the old chain.
 */
import type { PauseView } from '#shared/views/status'

/**
 * How long missing validators have to return before the server starts a new room for a waiting
 * newcomer. The wait starts again if the server sleeps or its clock steps, as `paused.since` does.
 */
export const NEW_ROOM_AFTER_MS = 120_000

/** @param now the current time, on the same clock as `paused.since` */
export function shouldStartNewRoom(paused: PauseView | null, now: number): boolean {
  // After a restore, the choice is the operator's.
  if (paused === null || paused.cause === 'restored') return false
  return paused.newcomers > 0 && now >= paused.since + NEW_ROOM_AFTER_MS
}

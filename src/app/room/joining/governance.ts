/**
 * Helpers for the authority's actions: tracking a requested rule change, and working out who can
 * recover a stalled room.
 */
import type { AgentView } from '#shared/views/agents'
import type { FamilyRules, RoomRules } from '#shared/views/room'
import type { Status } from '#shared/views/status'
import { sameRules } from '../../ui/familyText.ts'

/** A change of consensus family that has been submitted to the network. */
export interface SentChange {
  rules: FamilyRules
  /** The head height at the time of submission. */
  atHeight: number
}

/**
 * Returns the height at which the submitted change takes effect, or null if it is not the scheduled
 * change.
 */
export function scheduledHeight({ rules, atHeight }: SentChange, scheduled: RoomRules['scheduled']): number | null {
  return scheduled !== null && sameRules(scheduled, rules) && scheduled.fromHeight > atHeight
    ? scheduled.fromHeight
    : null
}

/**
 * The shortest block interval for which the user is warned that a rule change will slow down the
 * room.
 */
const SLOW_INTERVAL_MS = 60_000
/** Length of a UTC day. Every multiple of it is a midnight. */
const DAY_MS = 86_400_000

/**
 * The consensus families whose blocks are due at fixed, evenly spaced times (R10). Only these can
 * change their block interval promptly.
 */
const GRID_FAMILIES: readonly string[] = ['chaos', 'midnight']

/** The waits that a room faces if it changes to a much longer block interval. */
export interface SlowdownEstimate {
  /**
   * For a daily schedule (00:00 UTC), the Unix time in milliseconds of the first slow block. Null
   * for other schedules.
   */
  firstAt: number | null
  /**
   * Whether the new block interval starts promptly. If true, the first slow block comes within one
   * interval of the last fast block, and reverting the change takes only one more block. If false,
   * the first slow block comes within two intervals.
   */
  isPrompt: boolean
  /** The maximum number of blocks between a request to revert the change and its taking effect. */
  revertBlocks: number
}

/**
 * @param height the head height
 * @returns null unless the requested interval is longer than the current one and at least
 *   SLOW_INTERVAL_MS
 */
export function estimateSlowdown(
  {
    blockIntervalMs,
    promptPace,
    terms: { epochLength, lookahead }
  }: Pick<RoomRules, 'blockIntervalMs' | 'promptPace' | 'terms'>,
  height: number,
  now: number,
  { family, paceMs, isDaily }: { family: string; paceMs: number; isDaily: boolean }
): SlowdownEstimate | null {
  if (paceMs <= blockIntervalMs || paceMs < SLOW_INTERVAL_MS) return null
  // The longest wait for a rule change to take effect, in blocks. A change targets the epoch after
  // the earliest epoch that could accept it.
  const revertBlocks = (lookahead + 2) * epochLength
  const lastAt = now + (revertBlocks - (height % epochLength)) * blockIntervalMs
  const isPrompt = promptPace && GRID_FAMILIES.includes(family)
  return { firstAt: isDaily ? Math.ceil(lastAt / DAY_MS + (isPrompt ? 0 : 1)) * DAY_MS : null, isPrompt, revertBlocks }
}

/**
 * Returns the number of blocks until `height`: 1 if it is the next block, and 0 if it has been
 * reached.
 */
export const blocksUntil = (height: number, status: Pick<Status, 'height'>): number =>
  Math.max(0, height - status.height)

/** Splits the other validators into those that are online and those that are not. */
export function presentAndMissing(agents: readonly AgentView[]): { present: AgentView[]; missing: AgentView[] } {
  const others = agents.filter(agent => !agent.mine && agent.validator)
  return { present: others.filter(agent => agent.online), missing: others.filter(agent => !agent.online) }
}

/**
 * Returns who can recover a room that has lost its quorum:
 * - `me`: this tab's user, who is the authority.
 * - `authority`: the authority, which is online.
 * - `authority-returns`: the authority, once it is back online.
 * - `next-tab`: the next tab opened in this browser, which takes over the founder's identity.
 * - `nobody`: the room has no authority.
 */
export function whoCanRecover(
  { authority }: Pick<RoomRules, 'authority'>,
  agents: readonly AgentView[],
  ownNetwork: boolean
) {
  if (authority === null) return 'nobody'
  if (authority.mine) return 'me'
  if (agents.some(({ publicKey, online }) => online && publicKey === authority.publicKey)) return 'authority'
  return ownNetwork ? 'next-tab' : 'authority-returns'
}

/** @returns the authority's name if it is offline, or null if it is online or the room has none */
export const absentAuthority = (
  room: Pick<RoomRules, 'authority'>,
  agents: readonly AgentView[],
  ownNetwork: boolean
): string | null =>
  ['authority-returns', 'next-tab'].includes(whoCanRecover(room, agents, ownNetwork)) ? room.authority!.name : null

/**
 * Whether the node has timed out and too few validators are present. A slow round alone does not
 * justify removing validators.
 */
export const isQuorumLost = ({ reasonCode, quorum }: Pick<Status, 'reasonCode' | 'quorum'>): boolean =>
  reasonCode === 'no-quorum' && quorum.present < quorum.needed

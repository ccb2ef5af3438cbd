/**
 * Decides when a light node asks for the newest head. A thousand nodes see the same events at the same
 * time, so every delay has jitter, and delays grow while the answers bring nothing new.
 */
import type { LightContext } from './lightContext.ts'

/** The longest time between two polls, however slow the room is. Its block interval may have changed. */
export const MAX_POLL_INTERVAL_MS = 60_000
/** A feed counts as silent after this many block intervals, plus up to as many again. */
const SILENT_INTERVALS = 3
/**
 * The polls that may bring nothing before the delay starts to double, and the factor at which it stops.
 * A node without a feed must notice by itself that a pause has ended, so it stays more alert.
 */
const BACK_OFF = { following: { after: 1, upTo: 16 }, polling: { after: 6, upTo: 4 } } as const
/** The silence of a feed counts as this many polls that brought nothing. */
const POLLS_IN_SILENCE = 2

export class PollSchedule {
  readonly context: LightContext
  /** When the next poll is due. */
  at = 0
  /** The polls since the last new final block. */
  #idlePolls = 0

  constructor(context: LightContext) {
    this.context = context
  }

  notePoll(now: number, intervalMs: number): void {
    const { after, upTo } = this.context.isFollowing ? BACK_OFF.following : BACK_OFF.polling
    const doublings = Math.min(Math.max(0, ++this.#idlePolls - after), upTo)
    const delay = Math.min(MAX_POLL_INTERVAL_MS, intervalMs * Math.min(upTo, 1 << doublings))
    this.at = now + delay - this.context.jitter(delay >> 2)
  }

  noteProgress(now: number, intervalMs: number): void {
    this.#idlePolls = 0
    this.at = Math.min(this.at, now + intervalMs)
  }

  /** The feed has brought a new final block, so no poll is needed while it keeps doing so. */
  noteFed(now: number, intervalMs: number): void {
    this.#idlePolls = POLLS_IN_SILENCE
    this.at = now + SILENT_INTERVALS * intervalMs + this.context.jitter(SILENT_INTERVALS * intervalMs)
  }

  pollWithin(now: number, ms: number): void {
    this.at = Math.min(this.at, now + this.context.jitter(ms))
  }

  postponeTo(at: number): void {
    this.at = Math.max(this.at, at)
  }
}

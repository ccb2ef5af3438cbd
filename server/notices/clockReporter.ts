/**
 * Tells the operator about a wrong clock. A block is never dated before its parent (R10), so one block
 * from a clock that is ahead keeps all later ones ahead, and only a warning can prevent that.
 */
import type { Status } from '#shared/views/status'
import { decode } from '#core/encoding/codec'
import { Block } from '#core/schema'
import type { Stored } from '#node/ports'
import { DAY_MS, MINUTE_MS, roughDuration } from './roughDuration.ts'
import type { Reporter } from '../reporter.ts'

/** The smallest difference between room time and this machine's clock that is reported. */
const REPORTED_OFFSET_MS = 5 * MINUTE_MS
/** A reported difference has ended below this. The margin keeps one near the limit from being reported repeatedly. */
const AGREED_OFFSET_MS = MINUTE_MS
/**
 * A longer step of the clock is reported. A server cannot tell a step from having been switched off
 * or asleep, so this exceeds the usual gap between two classes.
 */
const SUSPECT_STEP_MS = 30 * DAY_MS
/** How long an operator at a terminal has to stop a server that starts after such a step. */
const CLOCK_GRACE_MS = 10_000

const dateOf = (ms: number): string => `${new Date(ms).toISOString().slice(0, 16).replace('T', ' ')} UTC`

export class ClockReporter {
  #previousAt = Infinity
  /** 1 if room time was reported as ahead of this machine's clock, -1 if as behind, and otherwise 0. */
  #reportedSign = 0

  /** @returns the lines to print, which are none if nothing has changed */
  update(status: Status): string[] {
    return [...this.#noteStep(status.at), ...this.#noteOffset(status)]
  }

  #noteStep(at: number): string[] {
    const stepMs = at - this.#previousAt
    this.#previousAt = at
    if (stepMs < SUSPECT_STEP_MS) return []
    return [
      `This machine's clock has moved ${roughDuration(stepMs)} ahead, to ${dateOf(at)}. If that date is wrong, correct the clock.`
    ]
  }

  #noteOffset(status: Status): string[] {
    const { roomAheadMs } = status
    const offsetMs = Math.abs(roomAheadMs)
    if (this.#reportedSign !== 0 && offsetMs < AGREED_OFFSET_MS) {
      this.#reportedSign = 0
      return ["The room's time agrees with this machine's clock again."]
    }
    if (offsetMs < REPORTED_OFFSET_MS || Math.sign(roomAheadMs) === this.#reportedSign) return []
    this.#reportedSign = Math.sign(roomAheadMs)
    return describeOffset(status)
  }
}

function describeOffset({ at, roomAheadMs }: Status): string[] {
  const offset = roughDuration(Math.abs(roomAheadMs))
  const clock = `this machine's clock, which says ${dateOf(at)}.`
  if (roomAheadMs < 0)
    return [
      `New blocks are dated ${offset} behind ${clock} They follow the clocks of most validators. Correct whichever clock is wrong.`
    ]
  return [
    `New blocks are dated ${offset} ahead of ${clock}`,
    '  If that is wrong, correct the clock.',
    "  If it is right, a validator's clock is or was ahead. A block is never dated before its parent, so correcting that clock does not undo the lead.",
    '  Voting and payments work as usual. For true dates, restart the server with --new-network and without --join, which sets the room aside.'
  ]
}

/**
 * Warns if the clock is far ahead of the stored chain, and gives anyone who is watching time to stop the server.
 * Call it before the node can propose a block.
 */
export async function warnOfClockStep(stored: Stored | null, now: number, report: Reporter): Promise<void> {
  const newest = stored?.blocks.at(-1)
  const block = newest === undefined ? null : decode(Block, newest.bytes)
  if (!block?.ok) return
  const gapMs = now - block.value.header.timestamp
  if (gapMs < SUSPECT_STEP_MS) return
  const remedy = report.isAttended
    ? `press Ctrl-C within ${CLOCK_GRACE_MS / 1000} s and correct the clock`
    : 'correct the clock'
  report.warn(
    `This machine's clock says ${dateOf(now)}, which is ${roughDuration(gapMs)} after the room's newest block. ` +
      `If that date is wrong, ${remedy}. Once a block has this date, no later one can have an earlier date.`
  )
  if (report.isAttended) await new Promise(resolve => setTimeout(resolve, CLOCK_GRACE_MS))
}

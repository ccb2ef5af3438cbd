/** Reports to the operator when the room pauses or resumes, and explains the available remedies. */
import type { PauseView, Status } from '#shared/views/status'
import { NEW_ROOM_AFTER_MS } from '#node/recovery/newRoomPolicy'
import { NEWER_RULES } from '#node/views/upgradeRequest'

/**
 * The maximum number of missing validators that the pause message names. A longer list would bury
 * the instructions for the operator.
 */
const MAX_NAMES = 12

export class PauseReporter {
  /** The final height at which the pause was reported. */
  #pausedAt: number | null = null
  #hasAskedForUpgrade = false
  #hasReportedCatchUp = false

  /** @param isReplaceable returns whether the server would start a new room for a newcomer */
  constructor(readonly isReplaceable: (status: Status) => boolean) {}

  /** @returns the lines to print, which are none if nothing has changed */
  update(status: Status): string[] {
    const { paused, finalHeight } = status
    const hadAsked = this.#hasAskedForUpgrade
    this.#hasAskedForUpgrade = status.divergence === 'rules'
    if (this.#hasAskedForUpgrade) return hadAsked ? [] : [NEWER_RULES]
    if (this.#pausedAt !== null) {
      if (paused?.cause === 'restored') return this.#reportCatchUp(status, this.#pausedAt)
      if (paused !== null || finalHeight <= this.#pausedAt) return []
      this.#pausedAt = null
      return [`The room has resumed: block ${finalHeight} is final.`]
    }
    if (paused === null) return []
    this.#pausedAt = finalHeight
    const lines = [`The room is paused at final block ${finalHeight}. ${missingText(paused)}`, ...choices(status)]
    if (paused.cause !== 'restored' && this.isReplaceable(status))
      lines.push(
        `  If no class is running and a newcomer is waiting after ${NEW_ROOM_AFTER_MS / 1000} s, the server starts a new room (--no-auto-new-room prevents that).`
      )
    return lines
  }

  /** A restored server still fetches the blocks that its peers have, which a forced restart then keeps. */
  #reportCatchUp({ finalHeight, isCurrent }: Status, restoredAt: number): string[] {
    if (this.#hasReportedCatchUp || finalHeight <= restoredAt || !isCurrent) return []
    this.#hasReportedCatchUp = true
    return [
      `The server has fetched the final blocks up to ${finalHeight} from its peers. A forced restart keeps them, and forks the room only if an absent node has a later one.`
    ]
  }
}

function missingText({ cause, missing }: PauseView): string {
  if (cause === 'restored')
    return 'This server does not vote, because its data may be a backup that lacks later blocks.'
  if (missing.length === 0) return 'The validators are connected, but too few of them can vote.'
  const names = missing.slice(0, MAX_NAMES).map(({ name }) => name)
  const more = missing.length > MAX_NAMES ? ` and ${missing.length - MAX_NAMES} more` : ''
  return `Missing validators: ${names.join(', ')}${more}. The room resumes when enough of them return.`
}

function choices({ room }: Status): string[] {
  const newRoom =
    '  To start a new room, restart the server with --new-network. The old room is set aside, and --reopen brings it back.'
  if (room.authority === null) return [newRoom]
  if (!room.authority.mine) return ["  Only the room's authority, which is not this server, can force a restart."]
  return [
    '  To force a restart with those present, restart the server with --re-anchor. History is kept, but blocks finalised elsewhere would be lost.',
    newRoom
  ]
}

/** Reports to the operator when the room pauses or resumes. */
import type { Status } from '#shared/views/status'
import { NEWER_RULES } from '#node/views/upgradeRequest'
import { awaitedIn, pauseAdvice } from './pauseAdvice.ts'
import type { Awaited } from './pauseAdvice.ts'

export class PauseReporter {
  readonly server: { hasJoined: boolean }
  /** The pause that was last reported, until the room resumes. */
  #reported: { finalHeight: number; awaited: Awaited } | null = null
  #hasAskedForUpgrade = false
  #hasReportedCatchUp = false

  constructor(server: { hasJoined: boolean }) {
    this.server = server
  }

  /** @returns the lines to print, which are none if nothing has changed */
  update(status: Status): string[] {
    const { paused, finalHeight } = status
    const hadAsked = this.#hasAskedForUpgrade
    this.#hasAskedForUpgrade = status.divergence === 'rules'
    if (this.#hasAskedForUpgrade) return hadAsked ? [] : [NEWER_RULES]
    if (paused === null) return this.#reportResumption(finalHeight)
    const awaited = awaitedIn(paused, status)
    if (this.#reported?.awaited === awaited)
      return awaited === 'operator' ? this.#reportCatchUp(status, this.#reported.finalHeight) : []
    this.#reported = { finalHeight, awaited }
    return pauseAdvice(paused, status, this.server.hasJoined)
  }

  #reportResumption(finalHeight: number): string[] {
    if (this.#reported === null || finalHeight <= this.#reported.finalHeight) return []
    this.#reported = null
    return [`The room has resumed: block ${finalHeight} is final.`]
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

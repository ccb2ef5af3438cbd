/**
 * Decides when a class needs the server to be without its seat in an anchored room (R23). No block is
 * final without a seated anchor, so a split teaches plain quorums only after a handover. Every other
 * experiment is about the usual room, and waits until the server has its seat again.
 */
import type { ClassBoard, ExperimentName } from '#shared/classroom/classroom'
import type { VerifiedBlock } from '#node/views/finalityView'
import { stretchOf } from './experimentRun'
import type { RoomSnapshot } from './roomSnapshot'

/**
 * A change of seat usually takes three blocks. This limit leaves time for a second attempt, after a
 * validator that answered too late for the first has got its seat back.
 */
const TIMEOUT = { ms: 15_000, blocks: 12 }

export class Handover<Request extends { name: ExperimentName }> {
  /** Whether the server should be without its seat. */
  isWanted = false
  #waiting: { request: Request; since: number } | null = null
  #hasFailed = false

  /** Whether an experiment waits for the server to give up its seat or take it back. */
  get isWaiting(): boolean {
    return this.#waiting !== null
  }

  get view(): ClassBoard['handover'] {
    if (this.isWaiting) return this.isWanted ? 'leaving' : 'returning'
    return this.#hasFailed ? 'failed' : undefined
  }

  /** @returns false if the experiment needs no change of seat, or cannot get one, and so starts at once */
  defer(request: Request, room: RoomSnapshot, now: number): boolean {
    this.cancel()
    if (room.isHostAnchor !== true || room.missing !== null) return false
    const isHandedOver = room.anchor === 'handed-over'
    this.isWanted = request.name === 'split' && (isHandedOver || room.canHandOver === true)
    if (this.isWanted || isHandedOver) this.#waiting = { request, since: now }
    return this.isWaiting
  }

  /**
   * The change is complete once the new set has finalised a block, which shows that its members know of it.
   * @param latest the host's latest final block
   * @returns the experiment that can start now, if any
   */
  update(room: RoomSnapshot, latest: VerifiedBlock | null, now: number): Request | null {
    if (this.#waiting === null) return null
    const { request, since } = this.#waiting
    const isAsWanted = (hasSeat: boolean): boolean => hasSeat !== this.isWanted
    const isNewBlock = latest !== null && latest.signers !== null && latest.timestamp > since
    const isComplete = isNewBlock && isAsWanted(latest.weights.has(room.self)) && isAsWanted(room.anchor === 'seated')
    const isLate = now - since > (TIMEOUT.ms + TIMEOUT.blocks * room.blockIntervalMs) * stretchOf(room)
    if (!isComplete && !isLate) return null
    this.#waiting = null
    // The other experiments have a true verdict without the anchor too.
    if (isComplete || !this.isWanted) return request
    this.fail()
    return null
  }

  fail(): void {
    this.cancel()
    this.#hasFailed = true
  }

  /** Drops any waiting experiment, and lets the server take its seat back. */
  cancel(): void {
    this.#waiting = null
    this.isWanted = this.#hasFailed = false
  }
}

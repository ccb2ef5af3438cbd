/**
 * The time axis of a workbench run. Steps keep their order, and each takes only the room that it
 * needs to be told apart, so a burst of messages spreads out and an idle stretch shrinks.
 */
import { bisect } from '#core/bisect'
import type { RunTrace } from '#shared/workbench/workbench'

/** The least distance from a message's sending to its receipt, in units of one step's width. */
export const FLIGHT = 2
/** The least distance between any two steps, so that the cursor always moves. */
const NUDGE = 0.05
/** The share of the usual room that a step gets if it is not a cause. */
const MINOR_SHARE = 0.3
/** A pause adds room in proportion to the logarithm of its length in multiples of this. */
const PAUSE_MS = 60
/** The largest share of the steps' room that is added after a run that ends with its last step. */
const MARGIN_SHARE = 0.25

/** Interpolates between the points (from[i], to[i]). Both lists ascend. */
function interpolated(from: readonly number[], to: readonly number[], value: number): number {
  const low = bisect(1, from.length, i => from[i]! > value) - 1
  if (low === from.length - 1 || value <= from[low]!) return to[low]!
  return to[low]! + ((value - from[low]!) / (from[low + 1]! - from[low]!)) * (to[low + 1]! - to[low]!)
}

export class StepAxis {
  /** The position of each step, and then that of the end of the run. */
  readonly positions: number[] = []
  readonly #times: number[] = []
  readonly length: number

  constructor({ steps, messages, endedAt, isTruncated }: RunTrace, isCause: (step: number) => boolean) {
    const lanes = new Map<number, number>()
    let position = 0
    let time = 0
    steps.forEach(({ at, instance, event }, step) => {
      const share = isCause(step) ? 1 : MINOR_SHARE
      const sender = event.kind === 'receive' ? messages[event.message]! : null
      position = Math.max(
        position + NUDGE + share * Math.log1p((at - time) / PAUSE_MS),
        (lanes.get(instance) ?? -1) + share,
        sender === null || sender.from === instance ? 0 : this.positions[sender.sentInStep]! + share * FLIGHT
      )
      time = at
      lanes.set(instance, position)
      this.positions.push(position)
      this.#times.push(at)
    })
    this.length = position + (endedAt > time ? FLIGHT : Math.min(FLIGHT, MARGIN_SHARE * Math.max(1, position)))
    this.positions.push(this.length)
    this.#times.push(Math.max(time + 1, isTruncated ? 0 : endedAt))
  }

  /** Steps that share a time have different positions. This returns the last of them. */
  position(time: number): number {
    return interpolated(this.#times, this.positions, time)
  }

  time(position: number): number {
    return interpolated(this.positions, this.#times, position)
  }
}

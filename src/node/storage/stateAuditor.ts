/**
 * Audits the node's own state in the background.
 *
 * At regular intervals the auditor recomputes the state root from the records and compares it with
 * the header that a quorum signed. Each audit covers the records that have changed since the last
 * one, and the next page of the others. It works in short slices so that it does not block the node. A
 * mismatch means corrupt memory or a bug, and is reported to the user.
 */
import { toHex } from '#core/encoding/bytes'
import type { BlockEntry } from '#core/chain/blockTree'
import { recomputeRoot } from '#core/state/recomputeRoot'
import type { WorldState } from '#core/state/worldState'
import type { ValidationView } from '#shared/views/diagnostics'

/** The number of final blocks between audits, which is about a minute in a playground room. */
const VALIDATE_EVERY_BLOCKS = 32
/**
 * How long the audit may run before it yields to the node. The last step may exceed this by a
 * millisecond or two.
 */
const SLICE_MS = 8

export class StateAuditor {
  private readonly now: () => number
  private readonly alarm: (text: string) => void
  #work: { height: number; expected: string; steps: Generator<void, Uint8Array> } | null = null
  #audited: WorldState | null = null
  #view: ValidationView = { checkedHeight: null, checks: 0, mismatch: null }

  /** @param alarm called once for each mismatch */
  constructor(now: () => number, alarm: (text: string) => void) {
    this.now = now
    this.alarm = alarm
  }

  view(): ValidationView {
    return this.#view
  }

  /**
   * Runs one slice of the audit.
   * @param final the newest final block
   */
  step(final: BlockEntry): void {
    const due = this.#view.checkedHeight === null || final.height >= this.#view.checkedHeight + VALIDATE_EVERY_BLOCKS
    if (this.#work === null && due && final.state !== null) {
      const steps = recomputeRoot(final.state, { previous: this.#audited, number: this.#view.checks })
      this.#work = { height: final.height, expected: toHex(final.header.stateRoot), steps }
      this.#audited = final.state
    }
    const until = this.now() + SLICE_MS
    while (this.#work !== null) {
      const done = this.#work.steps.next()
      if (done.done === true) this.#finish(this.#work.height, this.#work.expected, toHex(done.value))
      if (this.now() >= until) return
    }
  }

  #finish(height: number, expected: string, computed: string): void {
    this.#work = null
    const mismatch = computed === expected ? this.#view.mismatch : { height, expected, computed }
    this.#view = { checkedHeight: height, checks: this.#view.checks + 1, mismatch }
    if (computed !== expected)
      this.alarm(
        `The state after block ${height} does not match the root in its header (computed ${computed.slice(0, 8)}, expected ${expected.slice(0, 8)}). Reload to restore the state.`
      )
  }
}

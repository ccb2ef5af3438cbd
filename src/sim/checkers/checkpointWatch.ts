/**
 * Checks that the authority publishes a recovery checkpoint only after it has stored the
 * checkpoint's block as final (S5).
 */
import { decode } from '#core/encoding/codec'
import { CheckpointPayload } from '#core/schema'
import type { Transaction } from '#core/schema'
import { TX_CHECKPOINT } from '#core/transactions/dispatcher'
import { Violation } from './violation.ts'

export class CheckpointWatch {
  /** The highest final height whose write has completed. */
  #storedHeight = 0
  #pending: { height: number; doneAt: number }[] = []

  /**
   * Records that the authority has started to write a final block. The write completes at `doneAt`.
   */
  recordWrite(height: number, now: number, doneAt: number): void {
    this.#completeWrites(now)
    this.#pending.push({ height, doneAt })
  }

  /** @throws Violation (S5) if the transaction is a checkpoint whose block is not stored yet */
  checkPublished({ kind, payload }: Transaction, now: number): void {
    const checkpoint = kind === TX_CHECKPOINT ? decode(CheckpointPayload, payload) : null
    if (checkpoint?.ok !== true) return
    this.#completeWrites(now)
    const { height } = checkpoint.value
    if (height > this.#storedHeight)
      throw new Violation('S5', `the authority published its checkpoint at ${height} before it was stored`)
  }

  #completeWrites(now: number): void {
    for (const { height, doneAt } of this.#pending)
      if (doneAt <= now) this.#storedHeight = Math.max(this.#storedHeight, height)
    this.#pending = this.#pending.filter(({ doneAt }) => doneAt > now)
  }
}

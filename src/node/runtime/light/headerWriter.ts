/**
 * Stores a light node's header chain for its next start. Each write replaces the stored head, but the
 * headers that lead to it stay permanently, so new ones of those are written rarely.
 */
import type { StateHeader } from '#core/light/schema'
import type { Clock } from '../../clock.ts'
import type { StoredStateHeader } from '../../ports.ts'
import { toStoredHeaders } from '../../storage/storedHeaders.ts'

/** The least time between two writes. Restarting from an older head costs only one more request. */
const WRITE_INTERVAL_MS = 10_000
/**
 * The least number of blocks between two writes of new intermediate headers. The shortest chain can
 * change with every certificate, depending on who signed it.
 */
const STEP_INTERVAL_BLOCKS = 64

export class HeaderWriter {
  readonly write: (headers: StoredStateHeader[]) => void
  readonly clock: Pick<Clock, 'now'>
  #unsaved: readonly StateHeader[] = []
  /** The heights of the intermediate headers in the last write. */
  #saved: ReadonlySet<number> = new Set()
  #writeAt = 0
  #stepsFromHeight = 0

  constructor(write: (headers: StoredStateHeader[]) => void, clock: Pick<Clock, 'now'>) {
    this.write = write
    this.clock = clock
  }

  keep(steps: readonly StateHeader[]): void {
    this.#unsaved = steps
    if (this.clock.now() < this.#writeAt) return
    const hasNewStep = steps.slice(0, -1).some(({ header }) => !this.#saved.has(header.height))
    if (!hasNewStep || steps.at(-1)!.header.height >= this.#stepsFromHeight) this.flush()
  }

  flush(): void {
    const steps = this.#unsaved
    if (steps.length === 0) return
    const headers = toStoredHeaders(steps, height => this.#saved.has(height))
    if (headers.length > 1) this.#stepsFromHeight = steps.at(-1)!.header.height + STEP_INTERVAL_BLOCKS
    this.write(headers)
    this.#saved = new Set(steps.slice(0, -1).map(({ header }) => header.height))
    this.#unsaved = []
    this.#writeAt = this.clock.now() + WRITE_INTERVAL_MS
  }
}

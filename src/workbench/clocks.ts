/** The nodes' own clocks, which differ from the run's time only under `drift`. */
import type { Fault, FaultOf } from '#shared/workbench/workbench'

export class Clocks {
  readonly #drifts: FaultOf<'drift'>[]

  constructor(faults: readonly Fault[]) {
    this.#drifts = faults.filter(fault => fault.kind === 'drift')
  }

  /** What a node's clock shows. Where two drifts overlap, the first applies, so a clock never runs backwards. */
  read(node: number, now: number): number {
    let shown = now
    let since = 0
    for (const { node: drifting, at, until, percent } of this.#drifts) {
      if (drifting !== node) continue
      shown += Math.floor((Math.max(0, Math.min(now, until) - Math.max(at, since)) * (percent - 100)) / 100)
      since = Math.max(since, until)
    }
    return shown
  }

  /** The time at which a node's clock has advanced by `ms`. */
  after(node: number, now: number, ms: number): number {
    if (!this.#drifts.some(drift => drift.node === node)) return now + ms
    const due = this.read(node, now) + ms
    // The slowest clock runs at 1 %.
    let low = now + 1
    let high = now + 100 * (ms + this.#drifts.length)
    while (low < high) {
      const middle = Math.floor((low + high) / 2)
      if (this.read(node, middle) >= due) high = middle
      else low = middle + 1
    }
    return low
  }
}

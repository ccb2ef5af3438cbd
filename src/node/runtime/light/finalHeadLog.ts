/** Holds the final blocks that a light node has verified until their readers have caught up. */
import type { ApiResult } from '#shared/apiResult'
import type { FinalHead } from '#shared/views/light'

/** How many blocks a reader may fall behind. They take about two megabytes. */
const MAX_UNREAD_HEADS = 4096

const STOPPED = { ok: false, code: 'stopped', message: 'The node has stopped.' } as const

export class FinalHeadLog {
  readonly recent: () => readonly FinalHead[]
  /** Null until the first read, so that a node without readers holds nothing. */
  #heads: FinalHead[] | null = null
  #discardedUpTo = 0
  readonly #waiters: (() => void)[] = []
  #hasEnded = false

  /** @param recent returns the latest verified blocks in ascending order, or none while the node is catching up */
  constructor(recent: () => readonly FinalHead[]) {
    this.recent = recent
  }

  /** Call it whenever `recent` may have changed. */
  update(): void {
    const heads = this.#heads
    if (heads === null) return
    const newest = heads.at(-1)?.height ?? 0
    heads.push(...this.recent().filter(({ height }) => height > newest))
    while (heads.length > MAX_UNREAD_HEADS) this.#discardedUpTo = heads.shift()!.height
    for (const wake of this.#waiters.splice(0)) wake()
  }

  /** Waits for blocks above the height, or for the newest block if the height is null. */
  async above(height: number | null): Promise<ApiResult<FinalHead[]>> {
    const all = (this.#heads ??= [...this.recent()])
    while (!this.#hasEnded) {
      if (height !== null && height < this.#discardedUpTo)
        return {
          ok: false,
          code: 'too-slow',
          message: `The reader of finalHeads() is more than ${MAX_UNREAD_HEADS} blocks behind, so the blocks after #${height} are gone. Read faster, or call finalHeads() again to continue from the newest block.`
        }
      const heads = all.slice(height === null ? -1 : all.findLastIndex(head => head.height <= height) + 1)
      if (heads.length > 0) return { ok: true, value: heads.map(head => ({ ...head })) }
      await new Promise<void>(resolve => this.#waiters.push(resolve))
    }
    return STOPPED
  }

  end(): void {
    this.#hasEnded = true
    this.update()
  }
}

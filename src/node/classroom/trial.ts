/** One experiment on a room, from its beginning until the next block after it is final: who is hit, what was seen, and what came of it. */
import type { ClassBlock, Experiment, ExperimentName, Half, Outcome, PupilReport } from '../../bridge/classroom'
import type { Hex } from '../../bridge/hex'
import type { FinalBook } from './finalBook'

/** How long each one lasts, ms. */
const LASTS_MS: Readonly<Record<ExperimentName, number>> = { split: 45_000, out: 30_000, third: 45_000, slow: 45_000, pause: 300_000, lie: 90_000 }
/** Tabs hear of a wish within a second, and votes on their way still arrive: what became final until then is of the whole room. */
const SETTLING_MS = 3000
/** Blocks of one half that are shown and counted. */
const MAX_BLOCKS = 64

export interface Sides {
  left: ReadonlySet<Hex>
  right: ReadonlySet<Hex>
}

export class Trial {
  readonly until: number
  endedAt: number | null = null
  hadCheckpoint = false
  /** The newest block that all had when it had begun. */
  #base: number
  #settled = false
  readonly #halves = new Map<'left' | 'right', Map<number, ClassBlock>>([
    ['left', new Map()],
    ['right', new Map()]
  ])
  readonly #usualMs: number | null
  #heightAtEnd = 0

  constructor(
    readonly name: ExperimentName,
    public who: ReadonlySet<Hex>,
    public sides: Sides | null,
    readonly since: number,
    readonly finals: FinalBook
  ) {
    this.until = since + LASTS_MS[name]
    this.#base = finals.height
    this.#usualMs = finals.usualMs(since)
  }

  get isOver(): boolean {
    return this.endedAt !== null
  }

  sideOf(publicKey: Hex): 'left' | 'right' | null {
    if (this.sides === null) return null
    return this.sides.left.has(publicKey) ? 'left' : this.sides.right.has(publicKey) ? 'right' : null
  }

  /** The first one is enough. */
  volunteer(publicKey: Hex): void {
    if (this.who.size === 0) this.who = new Set([publicKey])
  }

  /** Whoever comes while the room is split belongs to the smaller half. */
  admit(publicKey: Hex): void {
    if (this.sides === null || this.isOver || this.sideOf(publicKey) !== null) return
    const { left, right } = this.sides
    this.sides = left.size <= right.size ? { left: new Set([...left, publicKey]), right } : { left, right: new Set([...right, publicKey]) }
  }

  take(publicKey: Hex, { blocks }: PupilReport, now: number): void {
    this.#settle(now)
    const side = this.sideOf(publicKey)
    if (side === null || this.isOver || !this.#settled) return
    const own = this.#halves.get(side)!
    for (const block of blocks) {
      const known = own.get(block.height)
      // A half, too, changes its mind about what is not final.
      if (block.height > this.#base && known?.final !== true) own.set(block.height, block)
    }
    for (const height of own.keys()) if (own.size > MAX_BLOCKS) own.delete(height)
  }

  #settle(now: number): void {
    if (this.#settled || now < this.since + SETTLING_MS) return
    this.#settled = true
    this.#base = Math.max(this.#base, this.finals.height)
  }

  end(now: number): void {
    this.endedAt ??= now
    this.#heightAtEnd = Math.max(
      this.finals.height,
      ...[...this.#halves.values()].flatMap(blocks => [...blocks.values()].flatMap(({ final, height }) => (final ? [height] : [])))
    )
  }

  #half(side: 'left' | 'right', votes: ReadonlySet<Hex>): Half {
    const members = side === 'left' ? this.sides!.left : this.sides!.right
    const blocks = [...this.#halves.get(side)!.values()].sort((a, b) => a.height - b.height)
    const isKnown = this.isOver && blocks.every(({ height }) => this.finals.hashAt(height) !== null)
    return {
      voters: [...members].filter(key => votes.has(key)).length,
      blocks,
      finals: blocks.filter(({ final }) => final).length,
      dropped: isKnown ? blocks.filter(({ hash, height }) => this.finals.hashAt(height) !== hash).length : null
    }
  }

  halves(votes: ReadonlySet<Hex>): [Half, Half] | null {
    return this.sides === null ? null : [this.#half('left', votes), this.#half('right', votes)]
  }

  view(votes: ReadonlySet<Hex>): Experiment {
    return { name: this.name, since: this.since, until: this.until, halves: this.halves(votes) }
  }

  /** Null while it goes on. */
  outcome(votes: ReadonlySet<Hex>, voters: number, needed: number, convicted: number): Outcome | null {
    if (this.endedAt === null) return null
    const [begun, ended] = [this.since, this.endedAt]
    const times = this.finals.timesAbove(0)
    const during = times.filter(at => at > begun && at <= ended)
    const marks = [begun, ...during, ended]
    const after = this.finals.timesAbove(this.#heightAtEnd).find(at => at > ended)
    return {
      name: this.name,
      halves: this.halves(votes),
      hit: this.who.size,
      finals: during.length,
      lastedMs: ended - begun,
      usualMs: this.#usualMs,
      longestMs: Math.max(...marks.slice(1).map((at, i) => at - marks[i]!)),
      afterMs: after === undefined ? null : after - ended,
      convicted,
      hadCheckpoint: this.hadCheckpoint,
      voters,
      needed
    }
  }
}

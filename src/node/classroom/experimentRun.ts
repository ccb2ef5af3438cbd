/**
 * One run of a classroom experiment, from its start until the first final block after its end. It
 * records the affected nodes, the reported blocks and the outcome.
 */
import type {
  ClassBlock,
  Experiment,
  ExperimentName,
  PartitionSide,
  Outcome,
  StudentReport
} from '../../bridge/classroom'
import type { Hex } from '../../bridge/hex'
import type { FinalBlockLog } from './finalBlockLog'

/** The duration of each experiment. */
const DURATIONS_MS: Readonly<Record<ExperimentName, number>> = {
  split: 45_000,
  out: 30_000,
  third: 45_000,
  slow: 45_000,
  pause: 300_000,
  lie: 90_000
}
/**
 * The time that a partition needs to take full effect. Tabs receive the command within a second,
 * and votes in flight still arrive. Blocks finalised in this time count for the whole room, not for
 * one side of the partition.
 */
const SETTLING_MS = 3000
/** The maximum number of blocks shown and counted for each side of a partition. */
const MAX_BLOCKS = 64

export interface Sides {
  left: ReadonlySet<Hex>
  right: ReadonlySet<Hex>
}

export class ExperimentRun {
  readonly until: number
  endedAt: number | null = null
  hadCheckpoint = false
  /** The height of the last final block that both sides of the partition have in common. */
  #baseHeight: number
  #settled = false
  readonly #halves = new Map<'left' | 'right', Map<number, ClassBlock>>([
    ['left', new Map()],
    ['right', new Map()]
  ])
  readonly #usualMs: number | null
  #heightAtEnd = 0

  constructor(
    readonly name: ExperimentName,
    public affected: ReadonlySet<Hex>,
    public sides: Sides | null,
    readonly since: number,
    readonly finals: FinalBlockLog
  ) {
    this.until = since + DURATIONS_MS[name]
    this.#baseHeight = finals.height
    this.#usualMs = finals.medianIntervalMs(since)
  }

  get isOver(): boolean {
    return this.endedAt !== null
  }

  sideOf(publicKey: Hex): 'left' | 'right' | null {
    if (this.sides === null) return null
    return this.sides.left.has(publicKey) ? 'left' : this.sides.right.has(publicKey) ? 'right' : null
  }

  /** Records the student who volunteers to equivocate. Only the first volunteer is accepted. */
  volunteer(publicKey: Hex): void {
    if (this.affected.size === 0) this.affected = new Set([publicKey])
  }

  /** Assigns a student who joins during a partition to the smaller side. */
  admit(publicKey: Hex): void {
    if (this.sides === null || this.isOver || this.sideOf(publicKey) !== null) return
    const { left, right } = this.sides
    this.sides =
      left.size <= right.size
        ? { left: new Set([...left, publicKey]), right }
        : { left, right: new Set([...right, publicKey]) }
  }

  recordReport(publicKey: Hex, { blocks }: StudentReport, now: number): void {
    this.#settle(now)
    const side = this.sideOf(publicKey)
    if (side === null || this.isOver || !this.#settled) return
    const sideBlocks = this.#halves.get(side)!
    for (const block of blocks) {
      const known = sideBlocks.get(block.height)
      // The nodes on one side of a partition can switch branches, so a newer report replaces any
      // block that is not final.
      if (block.height > this.#baseHeight && known?.final !== true) sideBlocks.set(block.height, block)
    }
    for (const height of sideBlocks.keys()) if (sideBlocks.size > MAX_BLOCKS) sideBlocks.delete(height)
  }

  #settle(now: number): void {
    if (this.#settled || now < this.since + SETTLING_MS) return
    this.#settled = true
    this.#baseHeight = Math.max(this.#baseHeight, this.finals.height)
  }

  end(now: number): void {
    this.endedAt ??= now
    this.#heightAtEnd = Math.max(
      this.finals.height,
      ...[...this.#halves.values()].flatMap(blocks =>
        [...blocks.values()].flatMap(({ final, height }) => (final ? [height] : []))
      )
    )
  }

  #half(side: 'left' | 'right', votes: ReadonlySet<Hex>): PartitionSide {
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

  halves(votes: ReadonlySet<Hex>): [PartitionSide, PartitionSide] | null {
    return this.sides === null ? null : [this.#half('left', votes), this.#half('right', votes)]
  }

  view(votes: ReadonlySet<Hex>): Experiment {
    return { name: this.name, since: this.since, until: this.until, halves: this.halves(votes) }
  }

  /** Returns the experiment's outcome, or null while it is still running. */
  outcome(votes: ReadonlySet<Hex>, voters: number, needed: number, convicted: number): Outcome | null {
    if (this.endedAt === null) return null
    const [begun, ended] = [this.since, this.endedAt]
    const times = this.finals.timesAbove(0)
    const during = times.filter(at => at > begun && at <= ended)
    const boundaries = [begun, ...during, ended]
    const after = this.finals.timesAbove(this.#heightAtEnd).find(at => at > ended)
    return {
      name: this.name,
      halves: this.halves(votes),
      hit: this.affected.size,
      finals: during.length,
      lastedMs: ended - begun,
      usualMs: this.#usualMs,
      longestMs: Math.max(...boundaries.slice(1).map((at, i) => at - boundaries[i]!)),
      afterMs: after === undefined ? null : after - ended,
      convicted,
      hadCheckpoint: this.hadCheckpoint,
      voters,
      needed
    }
  }
}

/**
 * The simulated network, which decides when each message between two nodes arrives or whether it is
 * lost. It carries no data; the simulation schedules the delivery. Link state is stored in flat
 * arrays because it is read for every delivery.
 */
import type { Random } from './random.ts'

/** Faults that affect all links. The probabilities are per message, in permille. */
export interface NetworkConditions {
  lossMilli: number
  /** The probability that a second copy is delivered, with its own latency. */
  duplicateMilli: number
  /** The probability of an extra delay of up to `delayMs`. */
  delayMilli: number
  delayMs: number
  /**
   * The probability of a short delay of up to `reorderMs`, enough for later messages to overtake.
   */
  reorderMilli: number
  reorderMs: number
}

/** No loss, duplication, extra delay or reordering. */
export const FAULT_FREE_CONDITIONS: NetworkConditions = {
  lossMilli: 0,
  duplicateMilli: 0,
  delayMilli: 0,
  delayMs: 0,
  reorderMilli: 0,
  reorderMs: 0
}

/**
 * Lower bound on latency, so that a message is never received in the millisecond in which it was
 * sent.
 */
const MIN_LATENCY_MS = 1

/** Returned by `arrival` for a lost message. */
export const LOST = -1

export class SimNetwork {
  readonly nodes: number
  readonly latencyMs: readonly [number, number]
  readonly random: Random
  conditions: NetworkConditions = FAULT_FREE_CONDITIONS
  /**
   * The number of partitions that block each directed link. `#cloggedUntil` holds the time until
   * which each link holds messages back.
   */
  readonly #partitionCounts: Uint16Array
  readonly #cloggedUntil: Float64Array
  /** For each node, the latency added to all of its links. */
  readonly #extraLatencyMs: Float64Array
  readonly #partitions = new Map<number, readonly number[]>()
  #nextPartitionId = 1

  /** @param latencyMs the minimum and maximum latency without faults */
  constructor(nodes: number, latencyMs: readonly [number, number], random: Random) {
    this.nodes = nodes
    this.latencyMs = latencyMs
    this.random = random
    this.#partitionCounts = new Uint16Array(nodes * nodes)
    this.#cloggedUntil = new Float64Array(nodes * nodes)
    this.#extraLatencyMs = new Float64Array(nodes)
  }

  /** No message arrives faster than this. */
  get minLatencyMs(): number {
    return Math.max(MIN_LATENCY_MS, this.latencyMs[0])
  }

  isPartitioned(from: number, to: number): boolean {
    return this.#partitionCounts[from * this.nodes + to]! > 0
  }

  /**
   * @param random a generator for this message only, instead of the shared stream
   * @returns the virtual time in ms at which a message sent now arrives, or `LOST`
   */
  arrival(from: number, to: number, now: number, random = this.random): number {
    const link = from * this.nodes + to
    const { conditions } = this
    if (this.#partitionCounts[link]! > 0) return LOST
    if (conditions.lossMilli > 0 && random.chance(conditions.lossMilli)) return LOST
    const [low, high] = this.latencyMs
    let delay =
      Math.max(MIN_LATENCY_MS, low + random.below(high - low + 1)) +
      Math.max(this.#extraLatencyMs[from]!, this.#extraLatencyMs[to]!)
    if (conditions.delayMilli > 0 && random.chance(conditions.delayMilli)) delay += random.below(conditions.delayMs)
    if (conditions.reorderMilli > 0 && random.chance(conditions.reorderMilli))
      delay += random.below(conditions.reorderMs)
    return Math.max(now + delay, this.#cloggedUntil[link]!)
  }

  /** Sets the extra latency of all later messages to and from this node. */
  slow(node: number, extraMs: number): void {
    this.#extraLatencyMs[node] = extraMs
  }

  /** Decides at random whether the next message is duplicated. */
  shouldDuplicate(random = this.random): boolean {
    return this.conditions.duplicateMilli > 0 && random.chance(this.conditions.duplicateMilli)
  }

  /**
   * Blocks messages from the nodes in `left` to all others and, unless `oneWay` is set, in the
   * opposite direction too.
   * @param both nodes that stay connected to both sides
   * @returns a handle for `heal`
   */
  partition(left: readonly number[], oneWay: boolean, both: readonly number[] = []): number {
    const inside = new Set(left)
    const links: number[] = []
    for (const a of inside) {
      for (let b = 0; b < this.nodes; b++) {
        if (inside.has(b) || both.includes(b)) continue
        links.push(a * this.nodes + b)
        if (!oneWay) links.push(b * this.nodes + a)
      }
    }
    for (const link of links) this.#partitionCounts[link]!++
    this.#partitions.set(this.#nextPartitionId, links)
    return this.#nextPartitionId++
  }

  heal(partitionId: number): void {
    for (const link of this.#partitions.get(partitionId) ?? []) this.#partitionCounts[link]!--
    this.#partitions.delete(partitionId)
  }

  healAll(): void {
    this.#partitionCounts.fill(0)
    this.#partitions.clear()
  }

  /**
   * Makes the links hold messages back until `until` and then deliver them in one burst, in sending
   * order. A null `from` or `to` matches every node.
   */
  clog(from: number | null, to: number | null, until: number): void {
    for (let a = 0; a < this.nodes; a++) {
      if (from !== null && a !== from) continue
      for (let b = 0; b < this.nodes; b++) {
        const link = a * this.nodes + b
        if (to === null || b === to) this.#cloggedUntil[link] = Math.max(this.#cloggedUntil[link]!, until)
      }
    }
  }
}

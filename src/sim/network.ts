/**
 * The simulated network, which decides when each message between two nodes arrives or whether it is
 * lost. It carries no data; the simulation schedules the delivery. Link state is stored in flat
 * arrays because it is read for every delivery.
 */
import type { Random } from './random'

/** Faults that affect all links. The probabilities are per message, in permille. */
export interface Weather {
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
export const fairWeather: Weather = { lossMilli: 0, duplicateMilli: 0, delayMilli: 0, delayMs: 0, reorderMilli: 0, reorderMs: 0 }

/**
 * Lower bound on latency, so that a message is never received in the millisecond in which it was
 * sent.
 */
const MIN_LATENCY_MS = 1

/** Returned by `arrival` for a lost message. */
export const LOST = -1

export class SimNetwork {
  weather: Weather = fairWeather
  /**
   * For each directed link: the number of partitions that block it, and the time until which it
   * holds messages back.
   */
  readonly #cuts: Uint16Array
  readonly #clogs: Float64Array
  /** For each node, the latency added to all of its links. */
  readonly #slowness: Float64Array
  readonly #open = new Map<number, readonly number[]>()
  #nextCut = 1

  /** @param latencyMs the minimum and maximum latency without faults */
  constructor(
    readonly nodes: number,
    readonly latencyMs: readonly [number, number],
    readonly random: Random
  ) {
    this.#cuts = new Uint16Array(nodes * nodes)
    this.#clogs = new Float64Array(nodes * nodes)
    this.#slowness = new Float64Array(nodes)
  }

  /** No message arrives faster than this. */
  get leastLatencyMs(): number {
    return Math.max(MIN_LATENCY_MS, this.latencyMs[0])
  }

  isCut(from: number, to: number): boolean {
    return this.#cuts[from * this.nodes + to]! > 0
  }

  /**
   * @param random a generator for this message only, instead of the shared stream
   * @returns the virtual time in ms at which a message sent now arrives, or `LOST`
   */
  arrival(from: number, to: number, now: number, random = this.random): number {
    const link = from * this.nodes + to
    const { weather } = this
    if (this.#cuts[link]! > 0) return LOST
    if (weather.lossMilli > 0 && random.chance(weather.lossMilli)) return LOST
    const [low, high] = this.latencyMs
    let delay = Math.max(MIN_LATENCY_MS, low + random.below(high - low + 1)) + Math.max(this.#slowness[from]!, this.#slowness[to]!)
    if (weather.delayMilli > 0 && random.chance(weather.delayMilli)) delay += random.below(weather.delayMs)
    if (weather.reorderMilli > 0 && random.chance(weather.reorderMilli)) delay += random.below(weather.reorderMs)
    return Math.max(now + delay, this.#clogs[link]!)
  }

  /** Sets the extra latency of all later messages to and from this node. */
  slow(node: number, extraMs: number): void {
    this.#slowness[node] = extraMs
  }

  /** Decides at random whether the next message is duplicated. */
  doubles(random = this.random): boolean {
    return this.weather.duplicateMilli > 0 && random.chance(this.weather.duplicateMilli)
  }

  /**
   * Blocks messages from the nodes in `left` to all others and, unless `oneWay` is set, in the
   * opposite direction too.
   * @param both nodes that stay connected to both sides
   * @returns a handle for `heal`
   */
  split(left: readonly number[], oneWay: boolean, both: readonly number[] = []): number {
    const inside = new Set(left)
    const links: number[] = []
    for (const a of inside) {
      for (let b = 0; b < this.nodes; b++) {
        if (inside.has(b) || both.includes(b)) continue
        links.push(a * this.nodes + b)
        if (!oneWay) links.push(b * this.nodes + a)
      }
    }
    for (const link of links) this.#cuts[link]!++
    this.#open.set(this.#nextCut, links)
    return this.#nextCut++
  }

  heal(cut: number): void {
    for (const link of this.#open.get(cut) ?? []) this.#cuts[link]!--
    this.#open.delete(cut)
  }

  healAll(): void {
    this.#cuts.fill(0)
    this.#open.clear()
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
        if (to === null || b === to) this.#clogs[link] = Math.max(this.#clogs[link]!, until)
      }
    }
  }
}

/**
 * The lab's simulated network as the longest-chain model uses it. It applies a script's faults and
 * decides the fate of each message. A block message gets the same latency as the BFT lab's block
 * message of the same height on the same link.
 */
import type { Fate, LabAction } from '#shared/lab/lab'
import { affectsLongestChain } from '#shared/lab/longestChain'
import type { ChainMessage, ChainScript } from '#shared/lab/longestChain'
import { Random, streams } from '../engine/random.ts'
import { SimNetwork } from '../engine/simNetwork.ts'
import { keyOf, randomForLink, randomForMessage } from '../lab/labInterceptor.ts'

type MessageFault = Extract<LabAction, { message: unknown }>
type TimedFault = Exclude<LabAction, MessageFault>

export class ChainNetwork {
  readonly script: ChainScript
  readonly latencyMs: readonly [number, number]
  readonly #links: SimNetwork
  readonly #timedFaults: TimedFault[] = []
  readonly #messageFaults = new Map<string, MessageFault[]>()
  readonly #offline = new Set<number>()
  readonly #silent = new Set<number>()
  /** How many block messages each link has carried, by height and link. */
  readonly #sentCounts = new Map<number, number>()

  constructor(script: ChainScript, latencyMs: readonly [number, number]) {
    this.script = script
    this.latencyMs = latencyMs
    this.#links = new SimNetwork(script.nodes, latencyMs, new Random(script.seed, streams.network))
    for (const fault of script.acts.filter(affectsLongestChain)) {
      if ('message' in fault) {
        const key = keyOf(fault.message)
        this.#messageFaults.set(key, [...(this.#messageFaults.get(key) ?? []), fault])
      } else this.#timedFaults.push(fault)
    }
  }

  isOnline(node: number): boolean {
    return !this.#offline.has(node)
  }

  /**
   * Puts the network in the state that the faults describe at `now`.
   * @returns the directed links that have just started to work again
   */
  applyFaults(now: number): [from: number, to: number][] {
    const nodes = Array.from({ length: this.script.nodes }, (_, node) => node)
    const broken = nodes.flatMap(from =>
      nodes.filter(to => !this.#isLinked(from, to)).map((to): [number, number] => [from, to])
    )
    this.#offline.clear()
    this.#links.healAll()
    for (const node of nodes) this.#links.slow(node, 0)
    for (const fault of this.#timedFaults) {
      if (fault.at > now) continue
      if (fault.do === 'lie') this.#silent.add(fault.node)
      else if (fault.until !== null && fault.until <= now) continue
      else if (fault.do === 'split') this.#links.partition(fault.left, false)
      else if (fault.do === 'slow') this.#links.slow(fault.node, fault.ms)
      else this.#offline.add(fault.node)
    }
    return broken.filter(([from, to]) => from !== to && this.#isLinked(from, to))
  }

  #isLinked(from: number, to: number): boolean {
    return this.isOnline(from) && this.isOnline(to) && !this.#links.isPartitioned(from, to)
  }

  /** Creates a message about a block and decides whether and when it arrives. */
  send(
    kind: ChainMessage['kind'],
    { id, height }: { id: number; height: number },
    from: number,
    to: number,
    now: number
  ): ChainMessage {
    const { seed } = this.script
    const nth = kind === 'block' ? this.#countBlockMessage(height, from, to) : 0
    const name = kind === 'block' ? { kind, height, from, to, nth } : null
    const faults = (name !== null && this.#messageFaults.size > 0 && this.#messageFaults.get(keyOf(name))) || []
    const fate = this.#fateOf(from, to, faults)
    const random = name === null ? randomForLink(seed, from, to, now) : randomForMessage(seed, name)
    const arrival = fate === 'cut' ? now + this.latencyMs[1] : this.#links.arrival(from, to, now, random)
    const arriveAt = faults.reduce((at, fault) => at + (fault.do === 'late' ? fault.ms : 0), arrival)
    return { kind, block: id, from, to, nth, sentAt: now, arriveAt, fate }
  }

  #fateOf(from: number, to: number, faults: readonly MessageFault[]): Fate {
    if (this.#links.isPartitioned(from, to)) return 'cut'
    if (!this.isOnline(to)) return 'off'
    if (this.#silent.has(from) || faults.some(fault => fault.do === 'lose')) return 'lost'
    // A changed block no longer has a valid proof of work, so the receiver discards it.
    return faults.some(fault => fault.do === 'change') ? 'changed' : 'arrived'
  }

  #countBlockMessage(height: number, from: number, to: number): number {
    const key = (height * this.script.nodes + from) * this.script.nodes + to
    const count = this.#sentCounts.get(key) ?? 0
    this.#sentCounts.set(key, count + 1)
    return count
  }
}

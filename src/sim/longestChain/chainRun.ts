/**
 * One run of longest-chain (Nakamoto) consensus. Every node mines, sends its blocks to all peers,
 * and follows the longest chain that it knows. Between chains of equal length it keeps the one that
 * it saw first.
 */
import { nameAt } from '#agent/names'
import { DEFAULT_PACE_MS } from '#shared/lab/lab'
import { GENESIS, commonAncestor, faultTimes } from '#shared/lab/longestChain'
import type { ChainBlock, ChainMessage, ChainScript, ChainTrace, TipChange } from '#shared/lab/longestChain'
import { EventQueue } from '../engine/eventQueue.ts'
import { digestOf } from '../lab/digest.ts'
import { hashNumbers } from '../lab/labInterceptor.ts'
import { TIMING } from '../lab/labRun.ts'
import { ChainNetwork } from './chainNetwork.ts'
import { HONEST } from './minerStrategy.ts'
import type { Miner, MinerStrategy } from './minerStrategy.ts'
import { MiningSchedule } from './miningSchedule.ts'

export interface ChainRunOptions {
  /** The strategies of the miners that are not honest, by node index. */
  strategies?: Readonly<Record<number, MinerStrategy>>
  /** Set this to false to record no messages or tip changes, for runs that need only the outcome. */
  isTraced?: boolean
  /** Replaces the lab's minimum and maximum message latency. */
  latencyMs?: readonly [number, number]
}

/** A message in flight. It carries its block and that block's ancestors down to `lowestHeight`. */
interface Delivery {
  message: ChainMessage
  lowestHeight: number
}

export class ChainRun {
  readonly script: ChainScript
  readonly options: ChainRunOptions
  /** All blocks by id, including private ones. */
  readonly blocks: ChainBlock[] = [{ id: GENESIS, parent: -1, height: 0, miner: -1, minedAt: 0, publishedAt: 0 }]
  /** Each node's current tip. */
  readonly tips: number[]
  now = 0
  /** The published blocks that each node has. A node that has a block also has its ancestors. */
  readonly #known: Set<number>[]
  readonly #miners: Miner[]
  readonly #queue = new EventQueue<Delivery | 'mine' | 'faults'>()
  readonly #network: ChainNetwork
  readonly #schedule: MiningSchedule
  readonly #recorded: { tips: TipChange[]; messages: ChainMessage[] } | null

  /** The script is not validated here. Use `traceLongestChain` for a user's script. */
  constructor(script: ChainScript, options: ChainRunOptions = {}) {
    this.script = script
    this.options = options
    const nodes = Array.from({ length: script.nodes }, (_, node) => node)
    this.tips = nodes.map(() => GENESIS)
    this.#known = nodes.map(() => new Set([GENESIS]))
    this.#recorded = options.isTraced === false ? null : { tips: [], messages: [] }
    this.#network = new ChainNetwork(script, options.latencyMs ?? TIMING.latencyMs)
    this.#schedule = new MiningSchedule(script.seed, script.pace ?? DEFAULT_PACE_MS, script.power ?? nodes.map(() => 1))
    this.#miners = nodes.map(node => ({
      node,
      blocks: this.blocks,
      tip: () => this.tips[node]!,
      publish: block => this.#publish(node, block),
      premine: parent => this.#createBlock(node, parent)
    }))
    for (const at of new Set(faultTimes(script))) this.#queue.push(at, 'faults')
    this.#scheduleBlock()
    for (const miner of this.#miners) this.#strategyOf(miner.node).start?.(miner)
  }

  /**
   * Advances the run to `until`, or to the first event after which `shouldStop` returns true.
   * @param until a virtual time in ms, which may be Infinity if `shouldStop` ends the run
   * @returns whether `shouldStop` ended the run
   */
  runUntil(until: number, shouldStop?: (run: ChainRun) => boolean): boolean {
    while (this.#queue.nextAt <= until) {
      this.now = this.#queue.nextAt
      const event = this.#queue.pop()!
      if (event === 'mine') this.#mine(this.#queue.node)
      else if (event === 'faults') this.#applyFaults()
      else this.#deliver(event)
      if (shouldStop?.(this) === true) return true
    }
    this.now = Math.max(this.now, until)
    return false
  }

  /** Returns the run so far. The trace shares its lists with the run, so take it at the end. */
  trace(): ChainTrace {
    const { script, blocks } = this
    const { tips, messages } = this.#recorded ?? { tips: [], messages: [] }
    const hashes = [
      blocks.reduce((hash, { parent, miner, minedAt }) => hashNumbers(hash, parent, miner, minedAt), 0),
      tips.reduce((hash, { at, node, tip }) => hashNumbers(hash, at, node, tip), 0)
    ]
    return {
      script,
      until: this.now,
      names: this.tips.map((_, node) => nameAt(node)),
      latencyMs: this.#network.latencyMs,
      blocks,
      tips,
      messages,
      digest: digestOf(hashes.map(hash => (hash >>> 0).toString(16).padStart(8, '0')).join(''))
    }
  }

  #strategyOf(node: number): MinerStrategy {
    return this.options.strategies?.[node] ?? HONEST
  }

  #scheduleBlock(): void {
    const { at, miner } = this.#schedule.next()
    this.#queue.push(at, 'mine', miner)
  }

  /** An offline node loses its turn. The difficulty never adjusts, so the chain then grows slower. */
  #mine(node: number): void {
    this.#scheduleBlock()
    if (!this.#network.isOnline(node)) return
    const strategy = this.#strategyOf(node)
    const miner = this.#miners[node]!
    strategy.onMined(miner, this.#createBlock(node, strategy.parent(miner)))
  }

  #createBlock(miner: number, parent: number): number {
    const id = this.blocks.length
    const height = this.blocks[parent]!.height + 1
    this.blocks.push({ id, parent, height, miner, minedAt: this.now, publishedAt: null })
    return id
  }

  #publish(node: number, id: number): void {
    let lowestHeight = this.blocks[id]!.height
    for (let block = this.blocks[id]!; block.publishedAt === null; block = this.blocks[block.parent]!) {
      block.publishedAt = this.now
      lowestHeight = block.height
    }
    this.#accept(node, id)
    for (let to = 0; to < this.script.nodes; to++) if (to !== node) this.#send('block', id, node, to, lowestHeight)
  }

  #send(kind: ChainMessage['kind'], block: number, from: number, to: number, lowestHeight: number): void {
    const message = this.#network.send(kind, this.blocks[block]!, from, to, this.now)
    this.#recorded?.messages.push(message)
    if (message.fate === 'arrived') this.#queue.push(message.arriveAt, { message, lowestHeight })
  }

  #deliver({ message, lowestHeight }: Delivery): void {
    const { kind, block, from, to } = message
    const known = this.#known[to]!
    if (!this.#network.isOnline(to)) message.fate = 'off'
    else if (kind === 'request') {
      if (known.has(block)) this.#send('ancestors', block, to, from, 1)
    } else if (!known.has(block)) {
      let missing = this.blocks[block]!
      while (!known.has(missing.parent)) missing = this.blocks[missing.parent]!
      if (missing.height < lowestHeight) this.#send('request', block, to, from, 0)
      else if (this.#accept(to, block)) this.#strategyOf(to).onTip?.(this.#miners[to]!)
    }
  }

  /**
   * Stores a block with its ancestors and applies the fork choice rule.
   * @returns whether the node's tip moved
   */
  #accept(node: number, block: number): boolean {
    const { blocks } = this
    const known = this.#known[node]!
    for (let id = block; !known.has(id); id = blocks[id]!.parent) known.add(id)
    const { id: previous, height } = blocks[this.tips[node]!]!
    if (blocks[block]!.height <= height) return false
    this.#moveTip(node, block, height - blocks[commonAncestor(blocks, previous, block)]!.height)
    return true
  }

  #moveTip(node: number, tip: number, depth: number): void {
    this.#recorded?.tips.push({ at: this.now, node, previous: this.tips[node]!, tip, depth })
    this.tips[node] = tip
  }

  /** Nodes that can reach each other again exchange their tips, and then fetch what they missed. */
  #applyFaults(): void {
    for (const fault of this.script.acts) {
      if (fault.do !== 'forget' || fault.at !== this.now) continue
      this.#known[fault.node] = new Set([GENESIS])
      if (this.tips[fault.node] !== GENESIS) this.#moveTip(fault.node, GENESIS, 0)
    }
    for (const [from, to] of this.#network.applyFaults(this.now)) {
      const { id, height } = this.blocks[this.tips[from]!]!
      if (id !== GENESIS) this.#send('block', id, from, to, height)
    }
  }
}

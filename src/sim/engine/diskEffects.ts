/** Performs a node's storage effects on its simulated disk, and answers after the disk's latency. */
import { decodeTrusted } from '#core/encoding/codec'
import { Block } from '#core/schema'
import type { Effect } from '#node/base/messages'
import type { RunMonitor } from '../checkers/runMonitor.ts'
import type { EventQueue } from './eventQueue.ts'
import { Random, streams } from './random.ts'
import type { SimEvent, SimHost, PassInput } from './simEvent.ts'
import type { SimNode } from './simNode.ts'

export class DiskEffects {
  readonly #host: SimHost
  readonly #queue: EventQueue<SimEvent>
  readonly #input: PassInput
  readonly #monitor: RunMonitor
  readonly #diskRandom: Random
  /**
   * When each node has finished opening its signing watermark after a start, keyed by node and
   * incarnation. The node cannot store votes before then.
   */
  readonly #watermarkOpensAt = new Map<string, number>()

  constructor(host: SimHost, queue: EventQueue<SimEvent>, input: PassInput, monitor: RunMonitor) {
    this.#host = host
    this.#queue = queue
    this.#input = input
    this.#monitor = monitor
    this.#diskRandom = new Random(host.scenario.seed, streams.disk)
  }

  /**
   * Stores a vote record once the node has opened its signing watermark. The record is validated
   * only then, so it is rejected if its height was finalised in the meantime.
   */
  storeOnceOpen(node: SimNode, effect: Extract<Effect, { type: 'store' }>): void {
    const { openMarkMs: watermarkDelayMs = 0 } = this.#host.scenario
    const life = `${node.index}/${node.life}`
    const opensAt = this.#watermarkOpensAt.get(life) ?? this.#host.now + watermarkDelayMs
    this.#watermarkOpensAt.set(life, opensAt)
    if (opensAt <= this.#host.now) this.store(node, effect)
    else this.#queue.push(opensAt, { kind: 'opened', node: node.index, life: node.life, effect })
  }

  store(node: SimNode, { row, blocks }: Extract<Effect, { type: 'store' }>): void {
    const { outcome, number, doneAt } = node.store.castVote(row, blocks, this.#host.now, this.#diskLatencyMs())
    // A restored node also tries heights at which it has proposed before, and its store refuses those.
    if (row.kind === 'propose' && outcome.ok) this.#monitor.checkProposal(node, row)
    const answerAt = this.#host.scenario.mutant?.hastyStore === true ? this.#host.now : doneAt
    this.#queue.push(answerAt, { kind: 'stored', node: node.index, life: node.life, row, outcome, number, doneAt })
  }

  deliverStored(node: SimNode, { row, outcome, number, doneAt }: Extract<SimEvent, { kind: 'stored' }>): void {
    if (outcome.ok && doneAt <= this.#host.now) {
      node.store.acknowledge(number)
      this.#monitor.checkSigningRecord(node, row)
    }
    this.#input(node, { type: 'stored', row, outcome }, Number.parseInt(row.hash.slice(0, 8), 16))
  }

  commit(node: SimNode, effect: Extract<Effect, { type: 'commit' }>): void {
    const batch = this.#host.scenario.mutant?.commit?.(effect.batch) ?? effect.batch
    const hasGrown = this.#monitor.checkCommit(node, batch)
    const doneAt = node.store.commit(batch, this.#host.now, this.#diskLatencyMs())
    if (batch.final !== null) this.#monitor.recordFinalWrite(node, batch.final.height, doneAt, hasGrown)
  }

  findChunks(node: SimNode, roots: readonly string[]): void {
    const chunks = roots.flatMap(root => {
      const bytes = node.store.chunk(root)
      return bytes === null ? [] : [{ root, bytes }]
    })
    this.#queue.push(this.#host.now + this.#diskLatencyMs(), {
      kind: 'disk',
      node: node.index,
      life: node.life,
      input: { type: 'chunks', chunks, last: true }
    })
  }

  keepChunks(node: SimNode, effect: Extract<Effect, { type: 'keepChunks' }>): void {
    const doneAt = node.store.keepChunks(effect.chunks, this.#host.now, this.#diskLatencyMs())
    const input = { type: 'chunksKept', roots: effect.chunks.map(({ root }) => root) } as const
    this.#queue.push(doneAt, { kind: 'disk', node: node.index, life: node.life, input })
  }

  /**
   * Reads a final block from the node's own store or from that of any honest node that is online.
   * The requests and proofs with which a real node fetches it are not simulated.
   */
  findFinalBlock(node: SimNode, height: number): void {
    const [stored] = this.#host.nodes
      .filter(({ online, adversary }) => online && adversary === null)
      .flatMap(({ store }) => store.range(height, 1))
      .filter(found => found.height === height)
    const block = stored && { height, hash: stored.hash, transactions: decodeTrusted(Block, stored.bytes).transactions }
    this.#queue.push(this.#host.now + this.#host.scenario.latencyMs[1], {
      kind: 'disk',
      node: node.index,
      life: node.life,
      input: { type: 'finalBlock', block: block ?? null }
    })
  }

  deliverRead(node: SimNode, { input }: Extract<SimEvent, { kind: 'disk' }>): void {
    if (input.type === 'finalBlock') this.#input(node, input, input.block?.height ?? 0)
    else this.#input(node, input, input.type === 'chunks' ? input.chunks.length : input.roots.length)
  }

  #diskLatencyMs(): number {
    return this.#diskRandom.between(this.#host.scenario.diskMs[0], this.#host.scenario.diskMs[1])
  }
}

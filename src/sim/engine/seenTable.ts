/**
 * Tracks which nodes have seen each message, in one array that the message carries. All nodes look
 * up a message at about the same time, so this makes better use of the CPU cache than one map per
 * node. Each node remembers and forgets messages as if it had its own `GenerationMap`.
 */
import { GenerationMap } from '#core/generationMap'
import { MAX_SEEN_MESSAGES } from '#node/network/ingress'
import type { SeenIds } from '#node/network/ingress'

/**
 * The shared table's capacity, as a multiple of the number of messages that one node remembers.
 * With this capacity, a node forgets messages early only if it receives less than half of all
 * messages.
 */
const CAPACITY_FACTOR = 4

export interface TrackedMessage {
  readonly id: string
  /**
   * For each node, the cache generation (see `GenerationMap`) in which it last saw the message, or
   * 0 if it never has. Null until the first lookup.
   */
  generations: number[] | null
}

export class SeenTable {
  readonly limit: number
  /** Keyed by message id, because the same bytes may arrive again as a different object. */
  readonly #generationsById: GenerationMap<string, number[]>
  /** The current cache generation of each node, by node index. */
  readonly currentGeneration: number[]

  constructor(nodes: number, limit = MAX_SEEN_MESSAGES) {
    this.limit = limit
    this.#generationsById = new GenerationMap(CAPACITY_FACTOR * limit)
    this.currentGeneration = Array.from({ length: nodes }, () => 0)
  }

  generationsOf({ id }: TrackedMessage): number[] {
    let generations = this.#generationsById.get(id)
    if (generations === undefined) this.#generationsById.set(id, (generations = this.currentGeneration.slice().fill(0)))
    return generations
  }

  /** Returns an empty set of seen messages for a node that is starting. */
  open(node: number): SeenIds<TrackedMessage> {
    this.currentGeneration[node]! += 2
    return new NodeSeenIds(this, node)
  }
}

class NodeSeenIds implements SeenIds<TrackedMessage> {
  readonly table: SeenTable
  readonly node: number
  /** The number of messages in the node's current generation. */
  #count = 0

  constructor(table: SeenTable, node: number) {
    this.table = table
    this.node = node
  }

  get(message: TrackedMessage): true | undefined {
    const { table, node } = this
    if ((message.generations ??= table.generationsOf(message))[node]! < table.currentGeneration[node]! - 1)
      return undefined
    this.set(message)
    return true
  }

  set(message: TrackedMessage): void {
    const { table, node } = this
    const generations = (message.generations ??= table.generationsOf(message))
    if (generations[node] === table.currentGeneration[node]) return
    if (++this.#count > table.limit / 2) {
      table.currentGeneration[node]!++
      this.#count = 1
    }
    generations[node] = table.currentGeneration[node]!
  }
}

/** Creates a set of seen messages for a node that does not use the shared table. */
export function createUnsharedSeenIds(): SeenIds<TrackedMessage> {
  const ids = new GenerationMap<string, true>(MAX_SEEN_MESSAGES)
  return { get: ({ id }) => ids.get(id), set: ({ id }) => ids.set(id, true) }
}

/**
 * Tracks which nodes have seen each message, in one array that the message carries. All nodes look
 * up a message at about the same time, so this makes better use of the CPU cache than one map per
 * node. Each node remembers and forgets messages as if it had its own `GenerationMap`.
 */
import { GenerationMap } from '../core/crypto/generationMap'
import { MAX_SEEN_MESSAGES } from '../node/peers/ingress'
import type { SeenIds } from '../node/peers/ingress'

/**
 * The table's capacity as a multiple of one node's limit. Only a node that receives less than half
 * of all messages forgets sooner than it would with its own map.
 */
const ROOM = 4

export interface Seeable {
  readonly id: string
  /**
   * For each node, the generation in which it last saw the message, or 0 if it never has. Null
   * until the first lookup.
   */
  marks: number[] | null
}

export class SeenBook {
  /** Keyed by message id, because the same bytes may arrive again as a different object. */
  readonly #marks: GenerationMap<string, number[]>
  /** Indexed by node. */
  readonly young: number[]

  constructor(
    nodes: number,
    readonly limit = MAX_SEEN_MESSAGES
  ) {
    this.#marks = new GenerationMap(ROOM * limit)
    this.young = Array.from({ length: nodes }, () => 0)
  }

  marksOf({ id }: Seeable): number[] {
    let marks = this.#marks.get(id)
    if (marks === undefined) this.#marks.set(id, (marks = this.young.slice().fill(0)))
    return marks
  }

  /** Returns an empty set of seen messages for a node that is starting. */
  open(node: number): SeenIds<Seeable> {
    this.young[node]! += 2
    return new Page(this, node)
  }
}

class Page implements SeenIds<Seeable> {
  /** The number of messages in the node's current generation. */
  #count = 0

  constructor(
    readonly book: SeenBook,
    readonly node: number
  ) {}

  get(message: Seeable): true | undefined {
    const { book, node } = this
    if ((message.marks ??= book.marksOf(message))[node]! < book.young[node]! - 1) return undefined
    this.set(message)
    return true
  }

  set(message: Seeable): void {
    const { book, node } = this
    const marks = (message.marks ??= book.marksOf(message))
    if (marks[node] === book.young[node]) return
    if (++this.#count > book.limit / 2) {
      book.young[node]!++
      this.#count = 1
    }
    marks[node] = book.young[node]!
  }
}

/** Creates a set of seen messages for a node that does not use the shared table. */
export function seenAlone(): SeenIds<Seeable> {
  const ids = new GenerationMap<string, true>(MAX_SEEN_MESSAGES)
  return { get: ({ id }) => ids.get(id), set: ({ id }) => ids.set(id, true) }
}

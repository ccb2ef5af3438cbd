/**
 * Which node has seen which message, for all nodes of a run in one row that the message carries: they ask for it at about the same time, and a map of each one's own would be in no
 * processor's cache. Each node remembers and forgets as by its own `GenerationMap`.
 */
import { GenerationMap } from '../core/crypto/generationMap'
import { MAX_SEEN_MESSAGES } from '../node/peers/ingress'
import type { SeenIds } from '../node/peers/ingress'

/** The book holds so many times what one node does: only one that hears less than half of what is said forgets sooner than by itself. */
const ROOM = 4

export interface Seeable {
  readonly id: string
  /** For each node the generation in which it has seen the message last; 0: never. Null until somebody asks. */
  marks: number[] | null
}

export class SeenBook {
  /** By id: the same bytes may come again as another object. */
  readonly #marks: GenerationMap<string, number[]>
  /** The young generation of each node. */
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

  /** For a node that starts: it has seen nothing. */
  open(node: number): SeenIds<Seeable> {
    this.young[node]! += 2
    return new Page(this, node)
  }
}

class Page implements SeenIds<Seeable> {
  /** Messages of its young generation. */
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

/** For a node that shares nothing. */
export function seenAlone(): SeenIds<Seeable> {
  const ids = new GenerationMap<string, true>(MAX_SEEN_MESSAGES)
  return { get: ({ id }) => ids.get(id), set: ({ id }) => ids.set(id, true) }
}

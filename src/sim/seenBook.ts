/**
 * Which node has seen which message, for all nodes of a run in one map: they ask for the same message at about the same time, and a map of each one's own would be in no processor's cache.
 * Each node remembers and forgets as by its own `GenerationMap`.
 */
import { GenerationMap } from '../core/crypto/generationMap'
import { MAX_SEEN_MESSAGES } from '../node/peers/ingress'
import type { SeenIds } from '../node/peers/ingress'

/** The book holds so many times what one node does: only one that hears less than half of what is said forgets sooner than by itself. */
const ROOM = 4

export class SeenBook {
  /** By id, for each node the generation in which it has seen the message last; 0: never. */
  readonly #marks: GenerationMap<string, number[]>
  /** The young generation of each node. */
  readonly #young: number[]

  constructor(
    nodes: number,
    readonly limit = MAX_SEEN_MESSAGES
  ) {
    this.#marks = new GenerationMap(ROOM * limit)
    this.#young = Array.from({ length: nodes }, () => 0)
  }

  /** For a node that starts: it has seen nothing. */
  open(node: number): SeenIds {
    const young = this.#young
    young[node]! += 2
    let count = 0
    const set = (id: string): void => {
      let marks = this.#marks.get(id)
      if (marks === undefined) this.#marks.set(id, (marks = young.map(() => 0)))
      if (marks[node] === young[node]) return
      if (++count > this.limit / 2) {
        young[node]!++
        count = 1
      }
      marks[node] = young[node]!
    }
    const get = (id: string): true | undefined => {
      if ((this.#marks.get(id)?.[node] ?? 0) < young[node]! - 1) return undefined
      set(id)
      return true
    }
    return { get, set }
  }
}

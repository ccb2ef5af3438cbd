/**
 * The state headers that a full node retains, so that a light node can climb from any earlier state
 * to the newest one. Each header links to the one before it, and to every state between the two.
 *
 * A committee's set changes every few blocks, but a header still links to sets from a dozen changes
 * before. So the top header is provisional: the next one replaces it for as long as its signers hold a
 * third of every set since the header below.
 */
import { decodeTrusted, encode } from '#core/encoding/codec'
import { FULL_PATH_HEADERS, MAX_PATH_HEADERS, StateHeader } from '#core/light/schema'
import { equalSets, isVouchedFor } from '#core/light/stateHeader'
import type { InspectedHeader, TrustedState } from '#core/light/stateHeader'
import type { Features } from '#core/state/version'
import type { ValidatorSet } from '#core/state/worldState'
import type { StoredStateHeader } from '../ports.ts'
import { MAX_RETAINED_HEADERS } from '../storage/store/stateHeaders.ts'

/** Without `thinnedHeaders`, a room retains a header for each change of its sets until it has this many. */
const MAX_UNTHINNED_HEADERS = 512
/** The most sets that one header may skip. It bounds the work per change in a room whose members keep returning. */
const MAX_SKIPPED_SETS = 64
/** The size from which a path is cut short, so that a slow link delivers it before the request times out. */
const MAX_PATH_BYTES = 256 * 1024

interface Rung {
  height: number
  bytes: Uint8Array
}

export class HeaderLadder {
  readonly features: Pick<Features, 'thinnedHeaders'>
  readonly #rungs: Rung[] = []
  #top: TrustedState | null = null
  /** The sets since the header below the top one, or null if the top one is permanent. */
  #skipped: ValidatorSet[] | null = null

  constructor(features: Pick<Features, 'thinnedHeaders'>) {
    this.features = features
  }

  /** The state of the highest header. */
  get top(): TrustedState | null {
    return this.#top
  }

  get size(): number {
    return this.#rungs.length
  }

  get #isThinning(): boolean {
    return this.features.thinnedHeaders || this.#rungs.length >= MAX_UNTHINNED_HEADERS
  }

  /** @param isPermanent whether to retain the header even if later ones could do without it */
  add(next: InspectedHeader, isPermanent = false): void {
    const top = this.#top
    if (next.state.height <= (top?.height ?? 0)) return
    const replacesTop = this.canSkipTop(next)
    if (replacesTop) this.#rungs.pop()
    const before = replacesTop ? this.#skipped! : (top?.sets.slice(-1) ?? [])
    const isProvisional = this.#isThinning && !isPermanent && top !== null && next.recovery === null
    this.#skipped = isProvisional ? withoutRepeats([...before, ...next.state.sets]) : null
    this.#top = next.state
    if (this.#rungs.push({ height: next.state.height, bytes: encode(StateHeader, next.header) }) > MAX_RETAINED_HEADERS)
      this.#rungs.shift()
  }

  /** Whether a node that needs the top header can link `next` without it. */
  canSkipTop(next: InspectedHeader): boolean {
    const skipped = this.#skipped
    return skipped !== null && skipped.length <= MAX_SKIPPED_SETS && skipped.every(set => isVouchedFor(next, set))
  }

  /**
   * Returns what to store after a change. The store retains the first header of each `epoch` value and
   * the newest overall. A provisional header therefore shares the value of the one below it, and is
   * stored again with its own if it becomes permanent.
   * @param oldTop the height of the top header before the change
   */
  toStore(oldTop: number): StoredStateHeader[] {
    const changed = this.#rungs.slice(this.#firstAbove(this.#isThinning ? oldTop - 1 : oldTop))
    return changed.map(({ height, bytes }) => {
      const isProvisional = this.#skipped !== null && height === this.#top!.height
      return { height, epoch: isProvisional ? this.#rungs.at(-2)!.height : height, bytes }
    })
  }

  #firstAbove(height: number): number {
    return this.#rungs.findLastIndex(rung => rung.height <= height) + 1
  }

  /** Returns the highest header in the range (above, height], or else the lowest above it. */
  find(above: number, height: number): StateHeader | null {
    const rung = this.#rungs[Math.max(this.#firstAbove(above), this.#firstAbove(height) - 1)]
    return rung === undefined ? null : decodeTrusted(StateHeader, rung.bytes)
  }

  /** Returns a value that is equal for all heights from which the path is the same. */
  startOfPath(above: number): number {
    return this.#firstAbove(above)
  }

  /** Returns the headers that lead from `above` to `newest`, or as many of the lowest as fit in a reply. */
  path(above: number, newest: InspectedHeader | null): StateHeader[] {
    const rungs = this.#rungs.slice(this.#firstAbove(above))
    const isNewestOnTop = newest !== null && newest.state.height > (this.#top?.height ?? 0)
    if (isNewestOnTop && this.canSkipTop(newest)) rungs.pop()
    const path: StateHeader[] = []
    let size = 0
    for (const { bytes } of rungs) {
      size += bytes.length
      if (path.length === MAX_PATH_HEADERS - 1 || (path.length >= FULL_PATH_HEADERS && size > MAX_PATH_BYTES))
        return path
      path.push(decodeTrusted(StateHeader, bytes))
    }
    return isNewestOnTop ? [...path, newest.header] : path
  }
}

const withoutRepeats = (sets: readonly ValidatorSet[]): ValidatorSet[] =>
  sets.filter((set, i) => !sets.slice(Math.max(0, i - 3), i).some(earlier => equalSets(earlier, set)))

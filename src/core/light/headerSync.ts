/**
 * A pure state machine that syncs state headers, from a state that the node trusts up to a peer's
 * newest state. Each session sends queries to one peer and consumes that peer's replies.
 * A header is trusted only if it links, meaning that enough already trusted validators signed it
 * (see stateHeader.ts). A Byzantine peer can therefore only waste a bounded number of queries. The
 * sync skips as far ahead as it can, and bisects when a header does not link. Its cost depends on
 * the number of validator set changes, not on the number of blocks.
 */
import { equalBytes } from '../encoding/bytes.ts'
import { fail, ok } from '../result.ts'
import type { Result } from '../result.ts'
import { inspectStateHeader, linkStateHeader } from './stateHeader.ts'
import type { InspectedHeader, LightNetwork, TrustedState } from './stateHeader.ts'
import { FULL_PATH_HEADERS, MAX_HEIGHT } from './schema.ts'
import type { StateHeader } from './schema.ts'

/**
 * The maximum number of headers that wait for an earlier header to become trusted during bisection.
 * Bisecting 2³² heights takes only 32 steps.
 */
const MAX_PIVOTS = 40
/**
 * The maximum number of replies to header queries that one sync session accepts from its peer. A
 * session needs one reply for each complete replacement of the validator set.
 */
const MAX_ANSWERS = 1024
/**
 * From the genesis of a room with a committee, the sync walks back this many headers before it bisects.
 * The founder keeps its seat, so most headers link to the genesis, but not to each other.
 */
const MAX_STEPS_BACK = 16

/**
 * A query for the peer's highest stored state header whose height is in the range (above, height].
 * If that range has none, the peer returns its lowest header higher than `above`.
 */
export interface HeaderQuery {
  above: number
  height: number
}

/**
 * The newest trusted state and the chain of linked headers (`steps`) that led to it. Exported
 * proofs include that chain.
 */
export interface SyncOutcome {
  trusted: TrustedState
  steps: readonly StateHeader[]
}

export class HeaderSync {
  readonly #network: LightNetwork
  #trusted: TrustedState
  readonly #pivots: InspectedHeader[] = []
  readonly #steps: StateHeader[] = []
  #answers = 0
  #done = false

  constructor(network: LightNetwork, trusted: TrustedState) {
    this.#network = network
    this.#trusted = trusted
  }

  /** The next query to send, or null when the session is over. */
  get nextQuery(): HeaderQuery | null {
    if (this.#done) return null
    const above = this.#trusted.height
    const nearest = this.#pivots.at(-1)
    if (nearest === undefined) return { above, height: MAX_HEIGHT }
    const walksBack = this.#network.features.headerPaths && above === 0 && this.#pivots.length <= MAX_STEPS_BACK
    const { height } = nearest.state
    return { above, height: walksBack ? height - 1 : above + Math.floor((height - above) / 2) }
  }

  /**
   * The newest state that this sync has verified so far, and the headers that lead to it. They
   * remain valid even if the session later fails.
   */
  get outcome(): SyncOutcome {
    return { trusted: this.#trusted, steps: this.#steps }
  }

  /**
   * Processes the peer's answer to `nextQuery`.
   * @param answer A header whose signatures have been verified, or null if the peer has none.
   * @returns Whether more queries are needed. A failure ends the session with this peer. Its code
   *   is `unlinked` if the peer lacks an intermediate header, `useless-answer`, or a code from
   *   `inspectStateHeader` or `linkStateHeader`.
   */
  handleAnswer(answer: StateHeader | null): Result<'more' | 'done'> {
    return this.handlePath(answer === null ? [] : [answer])
  }

  /** Like `handleAnswer`, for a reply that may hold several headers in ascending order. */
  handlePath(path: readonly StateHeader[]): Result<'more' | 'done'> {
    const result = ++this.#answers > MAX_ANSWERS ? fail('useless-answer', 'too many answers') : this.#handlePath(path)
    if (!result.ok || result.value === 'done') this.#done = true
    return result
  }

  #handlePath(path: readonly StateHeader[]): Result<'more' | 'done'> {
    if (path.length === 0) return this.#handleAnswer(null)
    for (const header of path) {
      const result = this.#handleAnswer(header)
      if (!result.ok || result.value === 'more') return result
    }
    return ok(path.length < FULL_PATH_HEADERS ? 'done' : 'more')
  }

  #handleAnswer(answer: StateHeader | null): Result<'more' | 'done'> {
    const nearest = this.#pivots.at(-1)
    if (answer === null)
      return nearest === undefined ? ok('done') : fail('unlinked', 'the peer has no intermediate header')
    const inspected = inspectStateHeader(this.#network, answer)
    if (!inspected.ok) return inspected
    const { state } = inspected.value
    if (nearest === undefined && state.height === this.#trusted.height && equalBytes(state.hash, this.#trusted.hash))
      return ok('done')
    if (state.height <= this.#trusted.height) return fail('useless-answer', `height ${state.height} was not requested`)
    if (nearest !== undefined && state.height >= nearest.state.height)
      return fail('unlinked', 'the peer has no intermediate header')
    if (this.#pivots.push(inspected.value) > MAX_PIVOTS + (this.#network.features.headerPaths ? MAX_STEPS_BACK : 0))
      return fail('useless-answer', 'too many headers that do not link')
    return this.#advance()
  }

  #advance(): Result<'more' | 'done'> {
    for (let next = this.#pivots.at(-1); next !== undefined; next = this.#pivots.at(-1)) {
      const link = linkStateHeader(this.#trusted, next)
      if (!link.ok) return link.code === 'not-linked' ? ok('more') : link
      this.#trusted = next.state
      this.#steps.push(next.header)
      this.#pivots.pop()
    }
    return ok('done')
  }
}

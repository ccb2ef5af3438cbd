/**
 * A pure state machine that syncs state headers from a trusted state to a peer's newest one. It
 * emits queries and consumes the answers. It skips as far ahead as the link rule allows (see
 * stateHeader.ts) and bisects when a header does not link, so its cost depends on the number of
 * validator set changes and not on the number of blocks.
 *
 * Each session uses one peer. A header is trusted only if it links, so a Byzantine peer can only
 * waste a bounded number of answers.
 */
import { equalBytes } from '../encoding/bytes'
import { fail, ok } from '../result'
import type { Result } from '../result'
import { inspectStateHeader, linkStateHeader } from './stateHeader'
import type { InspectedHeader, LightNetwork, TrustedState } from './stateHeader'
import type { StateHeader } from './schema'

/**
 * The maximum number of headers waiting to be linked, each lower than the previous one. Bisecting
 * 2³² heights takes 32 steps.
 */
const MAX_PIVOTS = 40
/**
 * The maximum number of answers per session. A validator set that is replaced completely needs one
 * answer per change.
 */
const MAX_ANSWERS = 1024
/** The greatest possible height. A query for it returns the peer's newest header. */
const MAX_HEIGHT = 0xffff_ffff

/**
 * Requests the highest stored state header in (above, height] or, if there is none, the lowest one
 * higher than `above`.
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
    return {
      above,
      height: nearest === undefined ? MAX_HEIGHT : above + Math.floor((nearest.state.height - above) / 2)
    }
  }

  /** The progress so far. It remains valid even if the session later fails. */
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
    const result = this.#handleAnswer(answer)
    if (!result.ok || result.value === 'done') this.#done = true
    return result
  }

  #handleAnswer(answer: StateHeader | null): Result<'more' | 'done'> {
    const nearest = this.#pivots.at(-1)
    if (answer === null)
      return nearest === undefined ? ok('done') : fail('unlinked', 'the peer has no intermediate header')
    if (++this.#answers > MAX_ANSWERS) return fail('useless-answer', 'too many answers')
    const inspected = inspectStateHeader(this.#network, answer)
    if (!inspected.ok) return inspected
    const { state } = inspected.value
    if (nearest === undefined && state.height === this.#trusted.height && equalBytes(state.hash, this.#trusted.hash))
      return ok('done')
    if (state.height <= this.#trusted.height) return fail('useless-answer', `height ${state.height} was not requested`)
    if (nearest !== undefined && state.height >= nearest.state.height)
      return fail('unlinked', 'the peer has no intermediate header')
    if (this.#pivots.push(inspected.value) > MAX_PIVOTS)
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

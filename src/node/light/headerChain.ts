/**
 * Holds the shortest chain of state headers from genesis or a trusted checkpoint to the newest
 * trusted state. Each header can be verified from the previous one; the code says that it "links"
 * to it. A header is dropped as soon as its successor can be verified without it. The chain
 * therefore grows with validator set changes and not with time.
 */
import { hasSeat } from '#core/consensus/anchor'
import { finalisedByVotes } from '#core/light/finalisedBy'
import type { FinalisedBy } from '#core/light/finalisedBy'
import { inspectStateHeader, linkStateHeader, weightIn } from '#core/light/stateHeader'
import type { InspectedHeader, LightNetwork, TrustedState } from '#core/light/stateHeader'
import type { StateHeader } from '#core/light/schema'
import { blockHash } from '#core/crypto/signing'
import type { Header } from '#core/schema'
import { equalBytes } from '#core/encoding/bytes'
import { fail, ok } from '#core/result'
import type { Result } from '#core/result'

/**
 * The number of recent trusted states that are retained in addition to the header chain. They are
 * needed for replies from peers that are a few blocks behind.
 */
const MAX_RECENT_STATES = 32

/** A block that is known to be final, with a summary of the certificate that showed it. */
export interface VerifiedBlock {
  header: Header
  hash: Uint8Array
  signedWeight: number
  totalWeight: number
  finalisedBy: FinalisedBy
}

export class HeaderChain {
  readonly #network: LightNetwork
  readonly #start: TrustedState
  /** The checkpoint's header, or null when starting from genesis, which needs no header. */
  readonly #startHeader: StateHeader | null
  readonly #steps: InspectedHeader[] = []
  /** Recent trusted states in ascending order. The last one is the head. */
  readonly #states: TrustedState[] = []
  /** The headers of recent heads in ascending order. Each links to the previous one. */
  readonly #recent: InspectedHeader[] = []
  readonly #blocks: VerifiedBlock[] = []

  /** @param startHeader the header that proves `start`, if `start` is a checkpoint */
  constructor(network: LightNetwork, start: TrustedState, startHeader: StateHeader | null = null) {
    this.#network = network
    this.#start = start
    this.#startHeader = startHeader
    this.#states.push(start)
  }

  get head(): TrustedState {
    return this.#states.at(-1)!
  }

  /** The header of the head, or null at genesis. */
  get headHeader(): StateHeader | null {
    return this.#recent.at(-1)?.header ?? this.#startHeader
  }

  /** The most recent blocks that are known to be final, in ascending order. */
  get blocks(): readonly VerifiedBlock[] {
    return this.#blocks
  }

  /**
   * The newest block that is known to be final. It can be above the head, because the state after the
   * last block of an epoch is proved only by the next block.
   */
  get tip(): Omit<TrustedState, 'sets'> {
    const last = this.#blocks.at(-1)
    if (last === undefined) return this.head
    const { height, stateRoot, timestamp } = last.header
    return { height, hash: last.hash, stateRoot, timestamp }
  }

  /**
   * The headers that lead to the head, starting with the checkpoint's own header if there is one.
   */
  get steps(): readonly StateHeader[] {
    return [...this.#first, ...this.#steps.map(({ header }) => header)]
  }

  get #first(): StateHeader[] {
    return this.#startHeader === null ? [] : [this.#startHeader]
  }

  /** The recent trusted states, in ascending order. */
  get states(): readonly TrustedState[] {
    return this.#states
  }

  /** The headers of the recent trusted states, in ascending order. */
  get headers(): readonly StateHeader[] {
    return [...this.#first, ...this.#recent.map(({ header }) => header)]
  }

  /**
   * Adds a header to the chain.
   * @param header a header whose signatures are already verified
   * @param ancestors blocks directly below the header's, whose hashes the caller has checked
   * @returns whether the head advanced. Fails with `fork` for a different block at a trusted
   *   height, or with the reason why the header does not link.
   */
  take(header: StateHeader, ancestors: readonly Header[] = []): Result<boolean> {
    const inspected = inspectStateHeader(this.#network, header)
    if (!inspected.ok) return inspected
    const taken = this.#take(inspected.value)
    if (taken.ok && inspected.value.state.height === this.head.height) this.#noteBlocks(inspected.value, ancestors)
    return taken
  }

  /**
   * Adds a header that an earlier run has stored. The store also holds steps that were dropped later,
   * so the header may link only to one below the last.
   */
  restore(header: StateHeader): void {
    const inspected = inspectStateHeader(this.#network, header)
    if (!inspected.ok || inspected.value.state.height <= this.head.height) return
    const next = inspected.value
    const below = this.#steps.findLastIndex(({ state }) => linkStateHeader(state, next).ok)
    if (below === -1 && !linkStateHeader(this.#start, next).ok) return
    this.#steps.length = below + 1
    this.#append(next)
    this.#noteBlocks(next, [])
  }

  #noteBlocks({ header, signedBy, signers }: InspectedHeader, ancestors: readonly Header[]): void {
    const votes = {
      signedWeight: weightIn(signedBy, signers),
      totalWeight: signedBy.total,
      finalisedBy: finalisedByVotes(signedBy, signers, this.#network.authority)
    }
    for (const block of [...ancestors, header.header, ...header.descendants]) {
      const last = this.#blocks.at(-1)
      if (block.height <= (last?.header.height ?? 0)) continue
      const extendsOtherBlock = last?.header.height === block.height - 1 && !equalBytes(last.hash, block.parent)
      if (extendsOtherBlock && block.height > this.head.height) return
      this.#blocks.push({ header: block, hash: blockHash(this.#network.networkId, block), ...votes })
      if (this.#blocks.length > MAX_RECENT_STATES) this.#blocks.shift()
    }
  }

  #take(next: InspectedHeader): Result<boolean> {
    const { state } = next
    // An older header is linked to an older state, from which the keys of a stored handover can forge one (R23).
    const lacksAnchor = hasSeat(next.absentAnchor, this.head.sets[0]!)
    if (lacksAnchor && state.height <= this.head.height && this.compare(next) !== 'same')
      return fail('not-linked', 'the block is not known to be on the trusted chain, and the anchor has not signed it')
    const known = this.#states.find(({ height }) => height === state.height)
    if (known !== undefined) {
      if (equalBytes(known.hash, state.hash)) return ok(false)
      const before = this.#stateBelow(state.height)
      const link = before === null ? fail('not-linked') : linkStateHeader(before, next)
      return link.ok ? fail('fork', `two certified blocks at height ${state.height}`) : link
    }
    const before = this.#stateBelow(state.height)
    if (before === null) return fail('not-later', 'the header is older than every retained state')
    const link = linkStateHeader(before, next)
    if (!link.ok) return link
    if (state.height < this.head.height) return ok(false)
    this.#append(next)
    return ok(true)
  }

  /** Returns the hash of the final block at this height, if a retained header mentions it. */
  hashAt(height: number): Uint8Array | null {
    const state = this.#states.find(known => known.height === height)
    if (state !== undefined) return state.hash
    const verified = this.#blocks.findLast(({ header }) => header.height === height)
    if (verified !== undefined) return verified.hash
    for (const { header, descendants, certificate } of this.headers) {
      if (certificate.height === height) return certificate.hash
      const child = [header, ...descendants].find(block => block.height === height + 1)
      if (child !== undefined) return child.parent
    }
    return null
  }

  /**
   * Compares a block with the trusted chain, without regard to its certificate. `same` means that the
   * block is on the chain or directly extends it.
   */
  compare({ state, header: { header } }: InspectedHeader): 'same' | 'conflicting' | 'unknown' {
    const own = this.hashAt(state.height)
    if (own !== null) return equalBytes(own, state.hash) ? 'same' : 'conflicting'
    // Timestamps never fall along a chain (R10), so this needs no hash from that height.
    if (state.height < this.head.height && state.timestamp > this.head.timestamp) return 'conflicting'
    const parent = this.hashAt(state.height - 1)
    if (parent === null) return 'unknown'
    if (!equalBytes(parent, header.parent)) return 'conflicting'
    return state.height > this.head.height ? 'same' : 'unknown'
  }

  #stateBelow(height: number): TrustedState | null {
    return this.#states.findLast(state => state.height < height) ?? (this.#start.height < height ? this.#start : null)
  }

  #append(next: InspectedHeader): void {
    // A founder that keeps its seat can link a header to the genesis, although not to the steps between.
    if (this.#steps.length > 0 && linkStateHeader(this.#start, next).ok) this.#steps.length = 0
    for (let last = this.#steps.at(-1); last !== undefined; last = this.#steps.at(-1)) {
      const before = this.#steps.at(-2)?.state ?? this.#start
      if (!linkStateHeader(before, next).ok) break
      this.#steps.pop()
    }
    this.#steps.push(next)
    this.#states.push(next.state)
    this.#recent.push(next)
    if (this.#states.length > MAX_RECENT_STATES) this.#states.shift()
    if (this.#recent.length > MAX_RECENT_STATES) this.#recent.shift()
  }

  /**
   * Returns a chain of verified headers from genesis or the trusted checkpoint to the block of
   * `header`. Unlike `steps`, which leads only to the head, it can lead to an older block. If this
   * node has verified another header for the same block, the chain may end with that one instead.
   * @param header a header of a trusted block
   * @returns null if the necessary headers are no longer retained
   */
  stepsTo(header: StateHeader): StateHeader[] | null {
    const target = inspectStateHeader(this.#network, header)
    if (!target.ok) return null
    const { height, hash } = target.value.state
    // Only the last steps can be shortened, and searching all of them would take quadratic time.
    const settled = this.#steps.filter(({ state }) => state.height < height).slice(0, -2)
    const known = [...this.#steps.slice(settled.length), ...this.#recent].filter(
      ({ state }) => state.height < height || equalBytes(state.hash, hash)
    )
    const path = [...this.#first, ...settled.map(step => step.header)]
    for (let at = settled.at(-1)?.state ?? this.#start; !equalBytes(at.hash, hash);) {
      if (linkStateHeader(at, target.value).ok) return [...path, header]
      const next = known.filter(other => linkStateHeader(at, other).ok).reduce<InspectedHeader | null>(higher, null)
      if (next === null) return null
      path.push(next.header)
      at = next.state
    }
    return path
  }
}

const higher = (a: InspectedHeader | null, b: InspectedHeader): InspectedHeader =>
  a === null || b.state.height > a.state.height ? b : a

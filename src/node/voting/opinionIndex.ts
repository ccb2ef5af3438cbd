/**
 * Indexes opinions, which are validators' signed evaluations of recent blocks (R8). Opinions are
 * never counted as votes. An opinion that arrives before its block is retained. The index is
 * bounded: a node accepts opinions only from the validators of a height, and each validator may add
 * at most MAX_OPINIONS_PER_AGENT.
 */
import { toHex } from '#core/encoding/bytes'
import { fail } from '#core/result'
import type { Failure } from '#core/result'
import { VERDICT_APPROVE } from '#core/schema'
import type { Opinion } from '#core/schema'

/**
 * The maximum number of opinions (signed block evaluations) that one agent may add per height. An
 * agent may vote for the same number of blocks. The limit stops one agent from crowding out the
 * others.
 */
export const MAX_OPINIONS_PER_AGENT = 16

/** The number of approvals and rejections of a block, and how often each reason was given. */
export interface Tally {
  approve: number
  reject: number
  /** How often each reason was given for approving or rejecting the block, keyed by reason code. */
  reasons: ReadonlyMap<number, number>
}

const NONE: readonly Opinion[] = []

export class OpinionIndex {
  /** Opinions keyed by height, then block hash, then agent key (hex). */
  readonly #heights = new Map<number, Map<string, Map<string, Opinion>>>()

  /**
   * Adds an opinion. The caller must have verified its signature and that its author is a validator
   * at that height. Only an agent's first opinion of a block counts.
   * @returns null on success, otherwise `duplicate` or `too-many`
   */
  add(opinion: Opinion): Failure | null {
    const blocks = this.#heights.get(opinion.height) ?? new Map<string, Map<string, Opinion>>()
    const hash = toHex(opinion.hash)
    const agent = toHex(opinion.agent)
    const byAgent = blocks.get(hash) ?? new Map<string, Opinion>()
    if (byAgent.has(agent)) return fail('duplicate')
    if ([...blocks.values()].filter(others => others.has(agent)).length >= MAX_OPINIONS_PER_AGENT)
      return fail('too-many')
    byAgent.set(agent, opinion)
    blocks.set(hash, byAgent)
    this.#heights.set(opinion.height, blocks)
    return null
  }

  /** Returns the opinions of a block in arrival order. */
  forBlock(height: number, hash: string): readonly Opinion[] {
    const byAgent = this.#heights.get(height)?.get(hash)
    return byAgent === undefined ? NONE : [...byAgent.values()]
  }

  /**
   * Returns one agent's opinion of a block, or null if none has been received. `agent` is a hex
   * key.
   */
  find(height: number, hash: string, agent: string): Opinion | null {
    return this.#heights.get(height)?.get(hash)?.get(agent) ?? null
  }

  tally(height: number, hash: string): Tally {
    const opinions = this.forBlock(height, hash)
    const approve = opinions.filter(({ verdict }) => verdict === VERDICT_APPROVE).length
    const reasons = new Map<number, number>()
    for (const opinion of opinions)
      for (const { code } of opinion.reasons) reasons.set(code, (reasons.get(code) ?? 0) + 1)
    return { approve, reject: opinions.length - approve, reasons }
  }

  /** Drops all opinions below this height. */
  forgetBelow(height: number): void {
    for (const known of this.#heights.keys()) if (known < height) this.#heights.delete(known)
  }

  /** The total number of opinions in the index. */
  get size(): number {
    let size = 0
    for (const blocks of this.#heights.values()) for (const byAgent of blocks.values()) size += byAgent.size
    return size
  }
}

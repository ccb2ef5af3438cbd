/**
 * Finds the latest block timestamp that a quorum has signed, beyond the final block. Room time must
 * not fall far behind it.
 *
 * Fast clocks may be corrected in the middle of a round. The next block must still follow its
 * notarised parent (R10), and a validator cannot replace its proposal (R16), so the room would halt
 * until the clocks reached those timestamps again. A quorum includes honest validators, so Byzantine
 * ones cannot raise this time. In an anchored room a quorum may be Byzantine, so while the anchor has
 * its seat, only it goes beyond the final block, to times that its own clock has shown (R23).
 */
import type { BlockTree } from '#core/chain/blockTree'
import type { AnchorLock } from '#core/consensus/anchorLock'
import type { RankedRounds } from '#core/consensus/rankedRounds'
import { cachedHex } from '#core/encoding/bytes'
import { isQuorum } from '#core/state/worldState'

export class QuorumTimestamp {
  readonly tree: BlockTree
  readonly rounds: RankedRounds
  /** The value is read for every input, but changes only with the round or its proposals. */
  #cached = { round: 0, proposals: 0, timestamp: 0 }

  constructor(tree: BlockTree, rounds: RankedRounds) {
    this.tree = tree
    this.rounds = rounds
  }

  /** The timestamp, or 0 if there is none. */
  get value(): number {
    const { anchorLock, isAnchorSeated, round } = this.rounds
    if (isAnchorSeated) return anchorLock === null ? 0 : this.#seenByAnchor(anchorLock)
    const proposals = this.tree.at(round).length
    if (round !== this.#cached.round || proposals !== this.#cached.proposals)
      this.#cached = { round, proposals, timestamp: Math.max(this.#notarisedAt(round - 1), this.#proposedAt(round)) }
    return this.#cached.timestamp
  }

  #seenByAnchor({ block }: AnchorLock): number {
    const { round } = this.rounds
    const own = this.tree.proposedBy({ height: round, proposer: this.tree.rules.genesis.authority })
    return Math.max(
      block?.header.timestamp ?? 0,
      ...this.rounds.notarisedAt(round - 1).map(({ header }) => header.timestamp),
      // The anchor may propose before its slot.
      ...own.map(({ header, seenAt }) => Math.min(header.timestamp, seenAt))
    )
  }

  #notarisedAt(height: number): number {
    const hashes = [...(this.rounds.peek(height)?.notarisations.keys() ?? [])]
    return Math.max(0, ...hashes.map(hash => this.tree.get(hash)?.header.timestamp ?? 0))
  }

  /** Returns the latest time at or after which a quorum has dated its proposals. */
  #proposedAt(height: number): number {
    const set = this.rounds.setAt(height)
    if (set === null) return 0
    // A sole validator proposes before its slot instead of waiting for absent proposers (R11). Its
    // timestamp may then be in the future although its clock is right.
    const proposals = this.tree.at(height).map(({ header: { proposer, timestamp }, seenAt }) => ({
      proposer,
      timestamp: set.weights.size === 1 ? Math.min(timestamp, seenAt) : timestamp
    }))
    const counted = new Set<string>()
    let weight = 0
    for (const { proposer, timestamp } of proposals.sort((a, b) => b.timestamp - a.timestamp)) {
      const validator = cachedHex(proposer)
      if (!counted.has(validator)) weight += set.weights.get(validator) ?? 0
      counted.add(validator)
      if (isQuorum(weight, set.total)) return timestamp
    }
    return 0
  }
}

/** Derives the validator set of each height from the reference chain and the recovery checkpoints. */
import { toHex } from '../../core/encoding/bytes'
import { decode } from '../../core/encoding/codec'
import { ReanchorPayload } from '../../core/schema'
import type { Block } from '../../core/schema'
import type { ValidatorSet } from '../../core/state/worldState'
import { TX_REANCHOR } from '../../core/transactions/dispatcher'
import type { ReferenceChain } from './referenceChain'

export class ReferenceValidators {
  readonly #chain: ReferenceChain
  readonly #epochLength: number
  /** The recovery checkpoints in ascending order of height. */
  readonly #anchors: { height: number; hash: string; set: ValidatorSet; carriedAt: number }[] = []
  /** Recovery checkpoints that were dropped because the authority lost its storage. */
  readonly #forgottenAnchors: { height: number; hash: string; set: ValidatorSet; carriedAt: number }[] = []

  constructor(chain: ReferenceChain, epochLength: number) {
    this.#chain = chain
    this.#epochLength = epochLength
  }

  /**
   * Returns the validator set for a height, according to the final states and checkpoints seen so
   * far.
   */
  setAt(height: number): ValidatorSet | undefined {
    const epochLength = this.#epochLength
    const epoch = Math.floor((height - 1) / epochLength)
    const decider = Math.max(0, Math.min(this.#chain.height, (epoch - 1) * epochLength))
    // The chain state reflects a recovery checkpoint only from the block that includes it. While
    // the validator set is still derived from an older state, use the set that the checkpoint
    // names.
    const anchor = this.#anchors.findLast(each => height > each.height && decider < each.carriedAt)
    return anchor === undefined ? this.#decidedAt(decider, epoch) : anchor.set
  }

  /**
   * Returns the validator sets that a node would use for a height if it had not yet received the
   * newest checkpoints.
   */
  setsBefore(height: number): ValidatorSet[] {
    const epochLength = this.#epochLength
    const epoch = Math.floor((height - 1) / epochLength)
    const decider = Math.max(0, Math.min(this.#chain.height, (epoch - 1) * epochLength))
    const anchored = this.#anchors.filter(each => height > each.height && decider < each.carriedAt)
    return [...anchored.map(({ set }) => set), ...[this.#decidedAt(decider, epoch) ?? []].flat()]
  }

  #decidedAt(decider: number, epoch: number): ValidatorSet | undefined {
    return this.#chain.at(decider)?.state?.sets.find(known => known.epoch === epoch)
  }

  /**
   * Records a recovery checkpoint, by which the authority finalises a block and names the validator
   * set that follows it.
   */
  recordAnchor(anchor: { height: number; hash: string; set: ValidatorSet }): void {
    // An authority that has lost its storage receives its own checkpoints again from its peers.
    if (this.#anchors.some(({ hash }) => hash === anchor.hash)) return
    this.#anchors.push({ ...anchor, carriedAt: Infinity })
  }

  /**
   * Records which recovery checkpoints this block contains as transactions. From this block on, the
   * chain state itself holds the validator set that such a checkpoint names.
   */
  recordCarriedAnchors({ header, transactions }: Block): void {
    for (const { kind, payload } of transactions) {
      const named = kind === TX_REANCHOR ? decode(ReanchorPayload, payload) : null
      if (named?.ok !== true) continue
      // A checkpoint in a block also supersedes all earlier checkpoints that were never included in
      // a block.
      const anchorIndex = this.#anchors.findIndex(({ hash }) => hash === toHex(named.value.hash))
      for (const anchor of this.#anchors.slice(0, anchorIndex + 1))
        anchor.carriedAt = Math.min(anchor.carriedAt, header.height)
    }
  }

  isAnchored(hash: string): boolean {
    return this.#anchors.some(anchor => anchor.hash === hash)
  }

  hasAnchorAbove(height: number): boolean {
    return this.#anchors.some(anchor => anchor.height > height)
  }

  /** Drops the recovery checkpoints that the authority lost with its storage. */
  forgetAnchorsAbove(height: number): void {
    while ((this.#anchors.at(-1)?.height ?? 0) > height) this.#forgottenAnchors.push(this.#anchors.pop()!)
  }

  /** Registers a dropped recovery checkpoint again, if it names this block above the reference chain. */
  restoreAnchor(hash: string): void {
    const anchor = this.#forgottenAnchors.find(each => each.hash === hash && each.height > this.#chain.height)
    if (anchor !== undefined) this.recordAnchor(anchor)
  }
}

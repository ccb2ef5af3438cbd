/** Derives the validator set of each height from the reference chain and the recovery checkpoints. */
import { toHex } from '#core/encoding/bytes'
import { decode } from '#core/encoding/codec'
import { CheckpointPayload } from '#core/schema'
import type { Block, Genesis } from '#core/schema'
import type { ValidatorSet } from '#core/state/worldState'
import { TX_CHECKPOINT } from '#core/transactions/dispatcher'
import type { ReferenceChain } from './referenceChain.ts'

export class ReferenceValidators {
  readonly #chain: ReferenceChain
  readonly #epochLength: number
  readonly #isAnchored: boolean
  /** The recovery checkpoints in ascending order of height. */
  readonly #checkpoints: { height: number; hash: string; set: ValidatorSet; carriedAt: number }[] = []
  /** Recovery checkpoints that were dropped because the authority lost its storage. */
  readonly #forgottenCheckpoints: { height: number; hash: string; set: ValidatorSet; carriedAt: number }[] = []

  constructor(chain: ReferenceChain, { epochLength, anchored }: Genesis) {
    this.#chain = chain
    this.#epochLength = epochLength
    this.#isAnchored = anchored === 1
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
    const checkpoint = this.#checkpoints.findLast(each => height > each.height && decider < each.carriedAt)
    return checkpoint === undefined ? this.#decidedAt(decider, epoch) : checkpoint.set
  }

  /**
   * Returns the validator sets that a node would use for a height if it had not yet received the
   * newest checkpoints.
   */
  setsBefore(height: number): ValidatorSet[] {
    const epochLength = this.#epochLength
    const epoch = Math.floor((height - 1) / epochLength)
    const decider = Math.max(0, Math.min(this.#chain.height, (epoch - 1) * epochLength))
    const applicable = this.#checkpoints.filter(each => height > each.height && decider < each.carriedAt)
    // An anchor's checkpoint stops no old set, which can notarise until its look-ahead ends (R23).
    const replaced = this.#checkpoints.flatMap(each =>
      this.#isAnchored && each.height < height ? (this.#decidedAt(each.height, epoch) ?? []) : []
    )
    return [...applicable.map(({ set }) => set), ...[this.#decidedAt(decider, epoch) ?? []].flat(), ...replaced]
  }

  #decidedAt(decider: number, epoch: number): ValidatorSet | undefined {
    return this.#chain.at(decider)?.state?.sets.find(known => known.epoch === epoch)
  }

  /**
   * Records a recovery checkpoint, by which the authority finalises a block and names the validator
   * set that follows it.
   */
  recordRecoveryCheckpoint(checkpoint: { height: number; hash: string; set: ValidatorSet }): void {
    // An authority that has lost its storage receives its own checkpoints again from its peers.
    if (this.isCheckpointed(checkpoint.hash)) return
    this.#checkpoints.push({ ...checkpoint, carriedAt: Infinity })
    this.#checkpoints.sort((a, b) => a.height - b.height)
  }

  /**
   * Records which recovery checkpoints this block contains as transactions. From this block on, the
   * chain state itself holds the validator set that such a checkpoint names.
   */
  recordCarriedCheckpoints({ header, transactions }: Block): void {
    for (const { kind, payload } of transactions) {
      const named = kind === TX_CHECKPOINT ? decode(CheckpointPayload, payload) : null
      if (named?.ok !== true) continue
      // A backup may hold a checkpoint that no other node had, and that was therefore dropped here.
      const forgotten = this.#forgottenCheckpoints.findLast(({ hash }) => hash === toHex(named.value.hash))
      if (forgotten !== undefined) this.recordRecoveryCheckpoint(forgotten)
      // A checkpoint in a block also supersedes all earlier checkpoints that were never included in
      // a block.
      const checkpointIndex = this.#checkpoints.findIndex(({ hash }) => hash === toHex(named.value.hash))
      for (const checkpoint of this.#checkpoints.slice(0, checkpointIndex + 1))
        checkpoint.carriedAt = Math.min(checkpoint.carriedAt, header.height)
    }
  }

  isCheckpointed(hash: string): boolean {
    return this.#checkpoints.some(checkpoint => checkpoint.hash === hash)
  }

  hasCheckpointAbove(height: number): boolean {
    return this.#checkpoints.some(checkpoint => checkpoint.height > height)
  }

  /** Drops the recovery checkpoints that the authority lost with its storage. */
  forgetCheckpointsAbove(height: number): void {
    while ((this.#checkpoints.at(-1)?.height ?? 0) > height) this.#forgottenCheckpoints.push(this.#checkpoints.pop()!)
  }

  /** Registers a dropped recovery checkpoint again, if it names this block above the reference chain. */
  restoreCheckpoint(hash: string): void {
    const checkpoint = this.#forgottenCheckpoints.find(each => each.hash === hash && each.height > this.#chain.height)
    if (checkpoint !== undefined) this.recordRecoveryCheckpoint(checkpoint)
  }
}

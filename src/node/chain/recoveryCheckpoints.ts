/**
 * Applies, stores and publishes recovery checkpoints (R14, R15).
 *
 * Only the authority named in the genesis may sign a checkpoint, which declares a block final and
 * names the validators that follow it. A node rejects a checkpoint whose block does not descend
 * from its own final block, so it never reverts a final block. The authority's own checkpoint takes
 * effect only once it is stored, because a crash would otherwise take back final blocks.
 */
import { equalBytes, fromHex, toHex } from '#core/encoding/bytes'
import type { BlockEntry } from '#core/chain/blockTree'
import { decode, encode } from '#core/encoding/codec'
import { HEIGHT_WINDOW } from '#core/limits'
import { fail, ok } from '#core/result'
import type { Result } from '#core/result'
import { CheckpointPayload, Transaction } from '#core/schema'
import type { Block } from '#core/schema'
import { signTransaction, transactionId } from '#core/crypto/signing'
import { isAuthority } from '#core/transactions/rule'
import { TX_CHECKPOINT } from '#core/transactions/dispatcher'
import { assertInvariants } from './checkpointState.ts'
import type { AcceptedCheckpoint, ApplicableCheckpoint, CheckpointState, OwnCheckpoint } from './checkpointState.ts'
import { classifyCheckpoint, DUPLICATE_CHECKPOINT } from './classifyCheckpoint.ts'
import type { CheckpointVerdict } from './classifyCheckpoint.ts'
import { composeCheckpoint } from './composeCheckpoint.ts'
import type { CheckpointRequest } from './composeCheckpoint.ts'
import type { NodeContext } from '../base/nodeContext.ts'
import { EMPTY_BATCH } from '../ports.ts'
import { finalPointer } from '../ports.ts'
import type { FinalPointer } from '../ports.ts'

/**
 * The maximum number of recovery checkpoints that can wait for their block to arrive. It allows one
 * for each height at which the node accepts blocks.
 */
const MAX_PENDING = HEIGHT_WINDOW

export class RecoveryCheckpoints {
  readonly context: NodeContext
  /** Only `#change` replaces the state. */
  #state: CheckpointState
  /** The checkpoints that arrived too early to take effect, keyed by the hash of their block. */
  readonly #pending = new Map<string, { height: number; transaction: Transaction }>()

  constructor(context: NodeContext) {
    this.context = context
    this.#state = { applied: null, own: null, newestHeight: context.tree.final.height }
  }

  #change(changes: Partial<CheckpointState>): void {
    const next = { ...this.#state, ...changes }
    assertInvariants(this.#state, next, this.#isAuthority)
    this.#state = next
  }

  /** A restored authority treats checkpoints as any other node does. */
  get #isAuthority(): boolean {
    return !this.context.isRestored && isAuthority(this.context.genesis, this.context.publicKey)
  }

  /** The newest checkpoint that is in effect on this node and not yet included in a final block. */
  get active(): Transaction | null {
    return this.#state.applied?.active ?? null
  }

  #setActive(active: Transaction | null): void {
    const { applied } = this.#state
    if (applied !== null) this.#change({ applied: { ...applied, active } })
  }

  /** The last checkpoint accepted since the node started. */
  get last(): AcceptedCheckpoint | null {
    return this.#state.applied?.summary ?? null
  }

  /** See {@link CheckpointState.newestHeight}. */
  get newestHeight(): number {
    return this.#state.newestHeight
  }

  /**
   * Returns the checkpoint that a child of `parent` must include, or null. A branch includes each
   * checkpoint only once, because a second copy would overwrite validator sets that are already
   * known.
   */
  toIncludeAfter(parent: BlockEntry): Transaction | null {
    const { tree } = this.context
    const active = this.active
    return active === null || tree.path(tree.final, parent).some(entry => includesCheckpoint(entry, active))
      ? null
      : active
  }

  /**
   * Returns the store's record of a final block, which also saves a recovery checkpoint that no final
   * block includes yet.
   */
  finalPointer({ height, hash }: BlockEntry, checkpoint = this.active): FinalPointer {
    return finalPointer(height, hash, checkpoint === null ? undefined : toHex(encode(Transaction, checkpoint)))
  }

  /**
   * Reapplies the stored checkpoint at start-up, so that every vote is counted against the
   * checkpoint's validator set. The authority treats it as unpublished, because a crash may have
   * come before the record that lets the watermark reveal the loss of the checkpoint.
   */
  restore(checkpoint: string | undefined, now: number): void {
    const bytes = checkpoint === undefined ? null : fromHex(checkpoint)
    const transaction = bytes === null ? null : decode(Transaction, bytes)
    const payload = transaction?.ok === true ? decode(CheckpointPayload, transaction.value.payload) : null
    if (transaction?.ok !== true || payload?.ok !== true) return
    const { features, tree } = this.context
    const isOwn = features.recovery && this.#isAuthority
    const own: OwnCheckpoint | null = isOwn ? { stage: 'applied', transaction: transaction.value } : null
    this.#activate({ transaction: transaction.value, payload: payload.value, entry: tree.final }, own, now)
  }

  /**
   * At start-up, `entry` may be a descendant of the block that the checkpoint finalises.
   * @param own this node's unpublished checkpoint after the change
   */
  #activate({ transaction, payload, entry }: ApplicableCheckpoint, own: OwnCheckpoint | null, now: number): void {
    const { height, hash, validators } = payload
    this.#change({
      applied: { hash: toHex(hash), summary: { height, validatorCount: validators.length }, active: transaction },
      own,
      newestHeight: Math.max(this.newestHeight, height)
    })
    this.context.rounds.applyCheckpoint(entry, validators, block => includesCheckpoint(block, transaction), now)
  }

  /**
   * Call this for each recovery checkpoint transaction in a final block. If it is the active
   * checkpoint, no later block needs to include it, so `active` is cleared. It can also be an older
   * checkpoint, included in a block that the active one finalised. `active` then stays set.
   */
  noteIncluded({ payload }: Transaction): void {
    if (this.active !== null && equalBytes(this.active.payload, payload)) this.#setActive(null)
  }

  /**
   * Drops all checkpoints after state sync, because the downloaded state already reflects the
   * earlier ones.
   */
  forget(): void {
    this.#setActive(null)
    this.#pending.clear()
    this.#change({ newestHeight: Math.max(this.newestHeight, this.context.tree.final.height) })
  }

  /**
   * Returns the hashes of the blocks that pending recovery checkpoints still need. These are
   * checkpointed blocks that this node does not know, and blocks on the checkpointed branches whose
   * bodies are missing.
   */
  missingBlocks(): string[] {
    const { tree } = this.context
    return [...this.#pending.keys()].flatMap(hash => {
      const entry = tree.get(hash)
      if (entry === undefined) return [hash]
      const branch = tree.isAncestor(tree.final, entry) ? tree.path(tree.final, entry) : [entry]
      return branch.filter(({ transactions }) => transactions === null).map(block => block.hash)
    })
  }

  /**
   * Whether the block includes a checkpoint from the authority. Such a block changes the validator
   * set against which later certificates are verified.
   */
  isIncludedIn({ transactions }: Block): boolean {
    return transactions.some(({ kind, sender }) => kind === TX_CHECKPOINT && isAuthority(this.context.genesis, sender))
  }

  /**
   * Applies the recovery checkpoint included in a block, if any. A checkpoint that finalises the
   * block's parent changes the validator set that votes on the block.
   */
  takeFromBlock(entry: BlockEntry, now: number): void {
    const checkpoint = entry.transactions?.find(({ kind }) => kind === TX_CHECKPOINT)
    if (checkpoint !== undefined) this.take(checkpoint, now)
  }

  /**
   * Retries pending checkpoints, oldest first. Call this before the consensus rules advance, so
   * that they do not use the old validator set for a block that includes a checkpoint (R15).
   * @returns whether a checkpoint took effect or was renewed
   */
  retry(now: number): boolean {
    if (this.#pending.size === 0) return false
    const waiting = [...this.#pending.values()].sort((a, b) => a.height - b.height)
    this.#pending.clear()
    const results = waiting.map(({ transaction }) => this.take(transaction, now))
    return results.some(result => result.ok)
  }

  /**
   * Applies a checkpoint that a peer has sent or a block includes. One that is too early fails with
   * `unknown-parent`, and waits for `retry`.
   */
  take(transaction: Transaction, now: number): Result<'applied' | 'renewed'> {
    const verdict = classifyCheckpoint(transaction, this.#state, this.context)
    if (verdict.kind === 'applicable') {
      this.#apply(verdict.checkpoint, now)
      return ok('applied')
    }
    return this.#handleInapplicable(verdict)
  }

  #apply(checkpoint: ApplicableCheckpoint, now: number): void {
    const { context } = this
    const { entry } = checkpoint
    const wasFinal = entry === context.tree.final
    const wasSeated = context.rounds.isAnchorSeated
    this.#activate(checkpoint, this.#state.own, now)
    // The checkpointed block is already final, so no commit will follow to store the checkpoint.
    // Store it here, because the new validator set must be saved before this node votes under it.
    if (wasFinal) context.effect({ type: 'commit', batch: { ...EMPTY_BATCH, final: this.finalPointer(entry) } })
    this.#reportApplied(checkpoint, wasSeated)
  }

  /** @param wasSeated whether the anchor had a seat before the checkpoint (R23) */
  #reportApplied({ entry: { height, hash }, payload }: ApplicableCheckpoint, wasSeated: boolean): void {
    const { context } = this
    const isAnchorBack = !wasSeated && context.rounds.isAnchorSeated
    context.upkeepAt = 0
    context.event({
      kind: 'anchored',
      height,
      hash,
      validators: payload.validators.length,
      ...(isAnchorBack && { isAnchorBack })
    })
  }

  /** Acts on a checkpoint that changes neither the final block nor the validator set now. */
  #handleInapplicable(verdict: Exclude<CheckpointVerdict, { kind: 'applicable' }>): Result<'renewed'> {
    switch (verdict.kind) {
      case 'renewal':
        this.#setActive(verdict.transaction)
        return ok('renewed')
      case 'early':
        if (this.#pending.size < MAX_PENDING) this.#pending.set(verdict.hash, verdict)
        return fail('unknown-parent')
      case 'conflicting':
        this.context.event({ kind: 'anchor-refused', height: verdict.height, hash: verdict.hash })
        return fail('conflicts-with-final', 'the checkpointed block does not descend from this node’s final block')
      case 'refused':
        return verdict.failure
    }
  }

  /**
   * Signs the active recovery checkpoint again if another of the authority's transactions has used
   * its nonce. That can happen if a block was proposed before the checkpoint was known. The
   * checkpoint must still get into a block, because nodes that are catching up learn the new
   * validator set from it.
   */
  renew(): void {
    const { context } = this
    const active = this.toIncludeAfter(context.head)
    const own = context.agent(context.publicKey)
    if (active === null || own === null || !this.#isAuthority || own.nonce <= active.nonce) return
    const renewed = signTransaction(context.networkId, { ...active, nonce: own.nonce }, context.signer)
    this.#setActive(renewed)
    context.publish('tx', 'transaction', renewed)
  }

  /**
   * Signs a recovery checkpoint as the authority, and starts to store it. The checkpoint finalises a
   * block and makes the recently seen agents the new validators. Consensus is suspended until
   * `publishStored`, so that nothing can contradict what is being written.
   * @param requestId the operator's request to answer when the checkpoint takes effect
   */
  submit(now: number, request: CheckpointRequest, requestId: number | null = null): Result<{ id: string }> {
    if (this.hasUnpublished) return fail('duplicate', 'the previous checkpoint is still being stored')
    const transaction = composeCheckpoint(this.context, request, now)
    return transaction.ok ? this.submitSigned(transaction.value, requestId) : transaction
  }

  /** Starts to store a checkpoint that this node has signed. No other may be waiting to be stored. */
  submitSigned(transaction: Transaction, requestId: number | null): Result<{ id: string }> {
    const verdict = classifyCheckpoint(transaction, this.#state, this.context)
    if (verdict.kind !== 'applicable') {
      const handled = this.#handleInapplicable(verdict)
      return handled.ok ? DUPLICATE_CHECKPOINT : handled
    }
    const { checkpoint } = verdict
    this.#change({ own: { stage: 'signed', checkpoint, requestId } })
    this.context.rounds.storeCheckpoint(checkpoint.entry, transaction)
    return ok({ id: toHex(transactionId(transaction)) })
  }

  /**
   * The active checkpoint, to resend to peers that missed it. Null if there is none or it is not
   * stored yet.
   */
  get published(): Transaction | null {
    return this.hasUnpublished ? null : this.active
  }

  /** Whether a checkpoint signed by this node is still waiting to be stored. */
  get hasUnpublished(): boolean {
    return this.#state.own !== null
  }

  /** The first round of the validators that the unpublished checkpoint names. */
  get firstRound(): number {
    const { own } = this.#state
    return own?.stage === 'signed' ? own.checkpoint.entry.height + 1 : this.context.rounds.round
  }

  /**
   * Applies and publishes this node's checkpoint. Call it once the checkpoint and all writes queued
   * with it are stored.
   */
  publishStored(): void {
    this.applySigned()
    const { own } = this.#state
    if (own?.stage !== 'applied') return
    this.context.publish('tx', 'transaction', own.transaction)
    this.#change({ own: null })
  }

  /** Lets the checkpoint that `submit` has signed take effect on this node, if it has not yet. */
  applySigned(): void {
    const { context } = this
    const { own } = this.#state
    if (own?.stage !== 'signed') return
    const { checkpoint, requestId } = own
    const { transaction } = checkpoint
    const wasSeated = context.rounds.isAnchorSeated
    this.#activate(checkpoint, { stage: 'applied', transaction }, context.now)
    this.#reportApplied(checkpoint, wasSeated)
    if (requestId !== null)
      context.effect({ type: 'submitted', id: requestId, result: ok({ id: toHex(transactionId(transaction)) }) })
  }
}

/** Whether the block includes this checkpoint, regardless of the nonce and signature. */
function includesCheckpoint({ transactions }: BlockEntry, { payload }: Transaction): boolean {
  return transactions?.some(other => other.kind === TX_CHECKPOINT && equalBytes(other.payload, payload)) ?? false
}

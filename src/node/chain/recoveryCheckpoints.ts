/**
 * Creates, validates and applies recovery checkpoints (R14, R15).
 *
 * Only the authority named in the genesis may sign a checkpoint, which declares a block final and
 * names the validators that follow it. A node rejects a checkpoint whose block does not descend
 * from its own final block, so it never reverts a final block. The authority's own checkpoint takes
 * effect only once it is stored, because a crash would otherwise take back final blocks.
 */
import { equalBytes, fromHex, toHex } from '#core/encoding/bytes'
import type { BlockEntry } from '#core/chain/blockTree'
import { decode, encode } from '#core/encoding/codec'
import { survivors } from '#core/consensus/committee'
import { agentsWithWeight } from '#core/consensus/validatorSet'
import { HEIGHT_WINDOW, MAX_TENTATIVE_HEIGHTS, MAX_VALIDATORS } from '#core/limits'
import { assert, fail, ok } from '#core/result'
import type { Failure, Result } from '#core/result'
import { AGENT_ACTIVE, CheckpointPayload, Transaction } from '#core/schema'
import type { Block } from '#core/schema'
import { signTransaction, transactionId } from '#core/crypto/signing'
import { agentsWithKeys } from '#core/state/agentOrdering'
import { spaceOf } from '#core/state/provedSpace'
import { isAuthority } from '#core/transactions/rule'
import { TX_CHECKPOINT } from '#core/transactions/dispatcher'
import type { NodeContext } from '../base/nodeContext'
import { EMPTY_BATCH } from '../ports'
import type { FinalPointer } from '../ports'

/**
 * The maximum number of recovery checkpoints that can wait for their block to arrive. It allows one
 * for each height at which the node accepts blocks.
 */
const MAX_PENDING = HEIGHT_WINDOW

/**
 * The input for a new recovery checkpoint: the block to declare final, and the agents to leave out
 * of the new validator set.
 */
export interface CheckpointRequest {
  target: BlockEntry
  /**
   * The public keys (hex) of agents to leave out of the new validator set even if they are online.
   */
  without: ReadonlySet<string>
}

export interface AcceptedCheckpoint {
  /** The height of the block that the checkpoint finalises. The new set votes above it. */
  height: number
  validatorCount: number
}

/** A checkpoint whose block this node has executed, and which descends from its final block. */
interface ApplicableCheckpoint {
  transaction: Transaction
  payload: CheckpointPayload
  entry: BlockEntry
}

export class RecoveryCheckpoints {
  /** The newest checkpoint that is in effect on this node and not yet included in a final block. */
  active: Transaction | null = null
  #appliedHash: string | null = null
  /**
   * Recovery checkpoints whose block this node has not executed yet, keyed by that block's hash.
   */
  readonly #pending = new Map<string, { height: number; transaction: Transaction }>()
  /** A checkpoint that this node has signed but cannot publish until it is stored. */
  #unpublished: Transaction | null = null
  /** The unpublished checkpoint, if it has not taken effect yet. */
  #signed: ApplicableCheckpoint | null = null
  /** The id of the operator's request that is answered when `#signed` takes effect. */
  #requestId: number | null = null
  /**
   * An upper bound on the heights of all recovery checkpoints that this node has seen. A node whose
   * final block has reached this height has applied all those checkpoints.
   */
  newestHeight: number
  /** The last checkpoint accepted since the node started. */
  last: AcceptedCheckpoint | null = null

  constructor(readonly context: NodeContext) {
    this.newestHeight = context.tree.final.height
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
    return { height, hash, ...(checkpoint === null ? {} : { anchor: toHex(encode(Transaction, checkpoint)) }) }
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
    const { genesis, features, publicKey, tree } = this.context
    this.#activate({ transaction: transaction.value, payload: payload.value, entry: tree.final }, now)
    if (features.recovery && isAuthority(genesis, publicKey)) this.#unpublished = transaction.value
  }

  /** At start-up, `entry` may be a descendant of the block that the checkpoint finalises. */
  #activate({ transaction, payload: { height, hash, validators }, entry }: ApplicableCheckpoint, now: number): void {
    this.newestHeight = Math.max(this.newestHeight, height)
    this.last = { height, validatorCount: validators.length }
    this.#appliedHash = toHex(hash)
    this.active = transaction
    this.context.rounds.applyCheckpoint(entry, validators, block => includesCheckpoint(block, transaction), now)
  }

  /**
   * Call this for each recovery checkpoint transaction in a final block. If it is the active
   * checkpoint, no later block needs to include it, so `active` is cleared. It can also be an older
   * checkpoint, included in a block that the active one finalised. `active` then stays set.
   */
  noteIncluded({ payload }: Transaction): void {
    if (this.active !== null && equalBytes(this.active.payload, payload)) this.active = null
  }

  /**
   * Drops all checkpoints after state sync, because the downloaded state already reflects the
   * earlier ones.
   */
  forget(): void {
    this.active = null
    this.#pending.clear()
    this.newestHeight = Math.max(this.newestHeight, this.context.tree.final.height)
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
   * @returns whether a checkpoint took effect
   */
  retry(now: number): boolean {
    if (this.#pending.size === 0) return false
    const waiting = [...this.#pending.values()].sort((a, b) => a.height - b.height)
    this.#pending.clear()
    return waiting.map(({ transaction }) => this.take(transaction, now)).includes(null)
  }

  /** Applies a checkpoint that a peer has sent or a block includes. */
  take(transaction: Transaction, now: number): Failure | null {
    const { context } = this
    const checked = this.#check(transaction)
    if (checked?.ok !== true) return checked
    const { entry } = checked.value
    const wasFinal = entry === context.tree.final
    this.#activate(checked.value, now)
    // The checkpointed block is already final, so no commit will follow to store the checkpoint.
    // Store it here, because the new validator set must be saved before this node votes under it.
    if (wasFinal) context.effect({ type: 'commit', batch: { ...EMPTY_BATCH, final: this.finalPointer(entry) } })
    this.#reportApplied(checked.value)
    return null
  }

  #reportApplied({ entry: { height, hash }, payload }: ApplicableCheckpoint): void {
    this.context.upkeepAt = 0
    this.context.event({ kind: 'anchored', height, hash, validators: payload.validators.length })
  }

  /**
   * Decides whether a checkpoint can take effect now, and retains one that may do so later.
   * @returns null if it only renews the active checkpoint
   */
  #check(transaction: Transaction): Result<ApplicableCheckpoint> | null {
    const { context } = this
    const payload = decode(CheckpointPayload, transaction.payload)
    if (!payload.ok) return payload
    if (!isAuthority(context.genesis, transaction.sender)) return fail('not-authority')
    const { height, hash } = payload.value
    const key = toHex(hash)
    if (this.#appliedHash === key) {
      // The incoming recovery checkpoint may be the active one, signed again with a higher nonce
      // (see `renew`).
      const active = this.active
      if (active === null || !equalBytes(transaction.payload, active.payload) || transaction.nonce <= active.nonce)
        return fail('duplicate', 'that block already has a checkpoint')
      this.active = transaction
      return null
    }
    const { final } = context.tree
    const finalThere = context.finalAt(height)
    if (finalThere !== null && finalThere !== key) return this.#reject(height, key)
    if (height < final.height) return fail('below-final')
    const entry = context.tree.get(key)
    if (entry === undefined || context.tree.stateOf(entry) === null || this.#signed !== null) {
      if (this.#pending.size < MAX_PENDING) this.#pending.set(key, { height, transaction })
      return fail('unknown-parent')
    }
    if (!context.tree.isAncestor(final, entry)) return this.#reject(height, key)
    return ok({ transaction, payload: payload.value, entry })
  }

  #reject(height: number, hash: string): Failure {
    this.context.event({ kind: 'anchor-refused', height, hash })
    return fail('conflicts-with-final', 'the checkpointed block does not descend from this node’s final block')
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
    if (
      active === null ||
      own === null ||
      !isAuthority(context.genesis, context.publicKey) ||
      own.nonce <= active.nonce
    )
      return
    this.active = signTransaction(context.networkId, { ...active, nonce: own.nonce }, context.signer)
    context.publish('tx', 'transaction', this.active)
  }

  /**
   * Signs a recovery checkpoint as the authority, and starts to store it. The checkpoint finalises a
   * block and makes the recently seen agents the new validators. Consensus is suspended until
   * `publishStored`, so that nothing can contradict what is being written.
   */
  submit(now: number, request: CheckpointRequest): Result<{ id: string }> {
    if (this.hasUnpublished) return fail('duplicate', 'the previous checkpoint is still being stored')
    const transaction = this.#compose(now, request)
    if (!transaction.ok) return transaction
    const checked = this.#check(transaction.value) ?? fail('duplicate', 'that block already has a checkpoint')
    if (!checked.ok) return checked
    this.#signed = checked.value
    this.#unpublished = transaction.value
    this.context.rounds.storeCheckpoint(checked.value.entry, transaction.value)
    return ok({ id: toHex(transactionId(transaction.value)) })
  }

  /**
   * Forces a restart at this node's head with everyone who is present. The operator's request is
   * answered once the checkpoint has taken effect.
   */
  force(requestId: number, now: number): void {
    const result = this.submit(now, { target: this.context.head, without: new Set() })
    if (result.ok) this.#requestId = requestId
    else this.context.effect({ type: 'submitted', id: requestId, result })
  }

  /**
   * The active checkpoint, to resend to peers that missed it. Null if there is none or it is not
   * stored yet.
   */
  get published(): Transaction | null {
    return this.#unpublished === null ? this.active : null
  }

  /** Whether a checkpoint signed by this node is still waiting to be stored. */
  get hasUnpublished(): boolean {
    return this.#unpublished !== null
  }

  /** The first round of the validators that the unpublished checkpoint names. */
  get firstRound(): number {
    return this.#signed === null ? this.context.rounds.round : this.#signed.entry.height + 1
  }

  /**
   * Applies and publishes this node's checkpoint. Call it once the checkpoint and all writes queued
   * with it are stored.
   */
  publishStored(): void {
    if (this.#unpublished === null) return
    this.applySigned()
    this.context.publish('tx', 'transaction', this.#unpublished)
    this.#unpublished = null
  }

  /** Lets the checkpoint that `submit` has signed take effect on this node, if it has not yet. */
  applySigned(): void {
    const { context } = this
    const signed = this.#signed
    const id = this.#requestId
    if (signed === null) return
    this.#signed = this.#requestId = null
    this.#activate(signed, context.now)
    this.#reportApplied(signed)
    if (id !== null)
      context.effect({ type: 'submitted', id, result: ok({ id: toHex(transactionId(signed.transaction)) }) })
  }

  #compose(now: number, { target, without }: CheckpointRequest): Result<Transaction> {
    const { context } = this
    if (!isAuthority(context.genesis, context.publicKey))
      return fail('not-authority', 'only the authority of this network can sign a checkpoint')
    let head = target
    // Limit how far above the final block the checkpoint can be. An honest node never builds more
    // than `MAX_TENTATIVE_HEIGHTS` blocks without a quorum.
    while (head.height > context.tree.final.height + MAX_TENTATIVE_HEIGHTS) head = context.tree.get(head.parent)!
    const { state } = head
    assert(state !== null, 'the block to checkpoint must have been executed')
    const own = state.agent(context.publicKey)
    if (own === null || head.height === 0) return fail('too-early', 'the chain has no block to checkpoint yet')
    const since = context.presentSince(now)
    const eligible = context.recentlySeen.filter(key => context.isPresent(key, since) && !without.has(key))
    const present = agentsWithKeys(
      state,
      eligible.map(key => fromHex(key)!)
    )
      .map(({ record }) => record)
      .filter(({ status }) => status === AGENT_ACTIVE)
    // Keep only the agents that have voting weight under the room's membership rule. In a room
    // where weight comes from an invitation, stake or disk space, a new key must not gain weight
    // just because other validators have left.
    const { committeeSize, membership } = context.genesis
    const weighed = agentsWithWeight(present, spaceOf(state), head.height, membership)
    const voters = committeeSize === 0 ? weighed.slice(0, MAX_VALIDATORS) : survivors(weighed, state, context.genesis)
    const named = voters.map(({ agent, weight }) => ({ publicKey: agent.publicKey, weight }))
    const self = named.filter(({ publicKey }) => equalBytes(publicKey, context.publicKey))
    // If fewer than `minCommittee` validators remain, the authority becomes the only one. A set of
    // two or three would lose its quorum as soon as one more member left. Nor would it be safer,
    // because the authority can replace it with another checkpoint.
    const isTooFew = state.features.recovery && named.length < context.genesis.minCommittee && self.length > 0
    // If no agent qualifies, make the authority the only validator. The authority can always vote
    // at the heights after its own checkpoint, even if its protection against double signing has
    // blocked its votes so far.
    const validators = isTooFew ? self : named.length > 0 ? named : [{ publicKey: context.publicKey, weight: 1 }]
    const payload = encode(CheckpointPayload, { height: head.height, hash: head.hashBytes, validators })
    return ok(
      signTransaction(
        context.networkId,
        { kind: TX_CHECKPOINT, sender: context.publicKey, nonce: own.nonce, fee: 0n, payload },
        context.signer
      )
    )
  }
}

/** Whether the block includes this checkpoint, regardless of the nonce and signature. */
function includesCheckpoint({ transactions }: BlockEntry, { payload }: Transaction): boolean {
  return transactions?.some(other => other.kind === TX_CHECKPOINT && equalBytes(other.payload, payload)) ?? false
}

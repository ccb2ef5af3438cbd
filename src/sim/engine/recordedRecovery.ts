/**
 * The recovery coordinator of a node that replays an earlier release's recording. It decides nothing,
 * because that release may have recovered a room, or handed it over, where this one would not. It
 * abstains, calls and signs checkpoints in the steps in which the recorded node did.
 */
import { cachedHex } from '#core/encoding/bytes'
import { signAbstention } from '#core/crypto/signing'
import { ABSTENTION_CALL } from '#core/schema'
import type { Transaction } from '#core/schema'
import type { Input } from '#node/base/messages'
import { OVERDUE_SLOTS, POLL_MS, RecoveryCoordinator } from '#node/recovery/coordinator'
import { findCheckpoint, findOutline, publishes } from './recordedCheckpoint.ts'
import type { Omission } from './recordedCheckpoint.ts'
import { hasEffect } from './recordedStep.ts'
import { forcedRestartId } from './recoveryReadAhead.ts'
import type { AnnotatedStep } from './recoveryReadAhead.ts'

/** How many of the authority's decisions the replay has taken from the recording. */
export interface Followed {
  /** The times that the authority began to abstain, which opens a call on the validators. */
  calls: number
  checkpoints: number
}

/** Replaces a forced restart, whose checkpoint the node must not choose either. */
const NO_CHANGE: Input = { type: 'holdRecovery', isOn: false }

export abstract class RecordedRecovery extends RecoveryCoordinator {
  /** Whether the recorded node's checkpoints took effect before they were stored. */
  protected abstract readonly appliesAtOnce: boolean
  readonly followed: Followed = { calls: 0, checkpoints: 0 }
  #step!: AnnotatedStep
  #lastCheckpoint: Transaction | null = null
  /** Whether the operator has asked the anchor to hand its room over. */
  #isSteppingAside = false
  /** The validators that had neither voted nor abstained when the authority began its call. */
  #idle: readonly string[] = []

  /** @returns the input to give to the node */
  beginStep(step: AnnotatedStep): Input {
    this.#step = step
    const { input } = step
    if (input.type === 'stepAside') this.#isSteppingAside = input.isAside && this.mode === 'anchored'
    return forcedRestartId(step) === null ? input : NO_CHANGE
  }

  override tick(now: number): number {
    const { checkpoints, context } = this
    const dueAt = super.tick(now)
    if (!checkpoints.hasUnpublished) {
      // An anchor left the room that it had handed over, which changed the transactions in its blocks.
      context.isAside = this.#isSteppingAside && !context.rounds.isAnchorSeated
      this.#followAbstention()
      this.#followCall()
      this.#followCheckpoint()
    }
    const signed = checkpoints.hasUnpublished ? this.#lastCheckpoint : null
    if (signed !== null && publishes(this.#step, signed)) checkpoints.publishStored()
    return dueAt
  }

  /** Only keeps the usual rhythm, by which `tick` tells how long the node was frozen. */
  protected override examineRound(now: number): number {
    const { rounds, tree } = this.context
    const start = rounds.startOf(rounds.notarisedAt(rounds.round - 1)[0] ?? tree.final)
    return Math.max(start + OVERDUE_SLOTS * tree.final.state!.config.slotMs, now + POLL_MS)
  }

  #followAbstention(): void {
    const { abstention } = this.#step
    const { rounds } = this.context
    if (abstention === undefined) return
    if (abstention.until === 0) {
      if (abstention.from === rounds.abstention?.from) this.own.end()
      return
    }
    if (rounds.abstention === null) {
      this.followed.calls++
      this.#idle = this.#silentValidators().filter(each => !this.hasVoted(each))
    }
    this.own.begin(abstention.until)
  }

  #followCall(): void {
    const { context } = this
    if (this.own.stored === null) return
    const { round } = context.rounds
    const number = Math.floor(context.now) % 2 ** 32
    const unsigned = { number, about: new Uint8Array(32), what: ABSTENTION_CALL, height: round, until: round }
    const value = signAbstention(context.networkId, unsigned, context.signer)
    const call = { type: 'publish', topic: 'rest', message: { kind: 'rest', value } } as const
    if (hasEffect(this.#step, call)) context.effect(call)
  }

  #followCheckpoint(): void {
    const { checkpoints, context } = this
    const step = this.#step
    const requestId = forcedRestartId(step)
    if (step.publishedIn === undefined && requestId === null) return
    // The first release published a forced restart in the step that signed it.
    const effects = [step, ...(step.publishedIn ?? [])].flatMap(each => each.effects)
    const outline = findOutline(context, this.appliesAtOnce ? step : { effects })
    if (outline === null) return
    const checkpoint = findCheckpoint(context, outline, this.#omissions(outline.block.height), { effects })
    if (checkpoint === null || !checkpoints.submitSigned(checkpoint, requestId).ok) return
    this.#lastCheckpoint = checkpoint
    this.followed.checkpoints++
    if (this.appliesAtOnce) checkpoints.applySigned()
  }

  #omissions(height: number): Omission[] {
    const self = cachedHex(this.context.publicKey)
    const silent = this.#silentValidators()
    return [
      agent => agent === self,
      agent => silent.includes(agent),
      agent => this.#idle.includes(agent),
      agent => this.ledger.hasSaidGoodbye(agent, height + 1)
    ]
  }

  /** Returns the other validators of this round that do not abstain. */
  #silentValidators(): string[] {
    const { publicKey, rounds } = this.context
    const validators = [...(rounds.setAt(rounds.round)?.weights.keys() ?? [])]
    return validators.filter(each => each !== cachedHex(publicKey) && this.ledger.get(each, rounds.round) === null)
  }
}

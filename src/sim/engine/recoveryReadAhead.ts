/**
 * Finds the steps in which a recorded authority took the decisions of a recovery. A recording holds
 * only the hashes of their effects. But each decision writes an abstention record, and the store's
 * answer, a few steps later, is an input that holds the record in full.
 */
import { decodeAbstention } from '#core/consensus/abstentionRow'
import type { AbstentionRange } from '#core/consensus/abstention'
import type { VoteRow } from '#core/consensus/voteGuard'
import { hasEffect, hashOf } from './recordedStep.ts'
import type { RecordedStep } from './recordedStep.ts'

/** The most steps that can lie between a decision and the store's answer. It covers seconds of a busy class. */
const READ_AHEAD_STEPS = 4096
/** The longest that the oldest releases took to write the record that follows a checkpoint. They waited for a timer. */
const MAX_WRITE_DELAY_MS = 5000

export interface AnnotatedStep extends RecordedStep {
  /** The abstention that the step began, or ended if `until` is 0. */
  abstention?: AbstentionRange
  /** If the step may have signed a checkpoint, the steps that may have published it. */
  publishedIn?: RecordedStep[]
}

export class RecoveryReadAhead {
  readonly appliesAtOnce: boolean
  /** The steps that have been read and not yet replayed, oldest first. */
  readonly remaining: AnnotatedStep[] = []

  /** @param appliesAtOnce whether the recorded node's checkpoints took effect before they were stored */
  constructor(appliesAtOnce: boolean) {
    this.appliesAtOnce = appliesAtOnce
  }

  /** @returns the steps that can now be replayed */
  add(step: RecordedStep): AnnotatedStep[] {
    if (step.input.type === 'stored' && step.input.row.kind === 'rest') this.#annotate(step.input.row, step)
    this.remaining.push(step)
    return this.remaining.length > READ_AHEAD_STEPS ? [this.remaining.shift()!] : []
  }

  #annotate(row: VoteRow, storedIn: RecordedStep): void {
    const steps = this.remaining
    const write = hashOf({ type: 'store', row, blocks: [] })
    const writtenAt = steps.findLastIndex(({ effects }) => effects.includes(write))
    if (writtenAt === -1) return
    const { from, until } = decodeAbstention(row.hash)
    steps[writtenAt]!.abstention = { from, until }
    if (until !== 0) return
    // Such a record also follows each checkpoint into the store.
    for (const step of this.#signingSteps(steps.slice(0, writtenAt + 1))) (step.publishedIn ??= []).push(storedIn)
  }

  /** Returns the steps that may have signed a checkpoint, if the last of `steps` wrote its record. */
  #signingSteps(steps: AnnotatedStep[]): AnnotatedStep[] {
    const since = steps.at(-1)!.now - MAX_WRITE_DELAY_MS
    if (this.appliesAtOnce) return steps.filter(({ now }) => now >= since)
    const signedAt = steps.slice(0, -1).findLastIndex(step => !isWaitingForWrite(step))
    return steps.slice(Math.max(0, signedAt))
  }
}

/** Between the signing of a checkpoint and that record, the node asks to be woken after 1 ms. */
function isWaitingForWrite(step: RecordedStep): boolean {
  return forcedRestartId(step) === null && hasEffect(step, { type: 'wake', at: step.now + 1 })
}

/** @returns the id of the operator's request if the step is a forced restart, and null otherwise */
export function forcedRestartId({ input }: RecordedStep): number | null {
  return input.type === 'submit' && input.intent.kind === 'reanchor' ? input.id : null
}

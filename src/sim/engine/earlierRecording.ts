/**
 * Replays a recording from an earlier release. Its node set other timers and sent its requests at
 * other times, so the effects cannot all match. The replay must still reach the same final chain,
 * so it follows the recorded recoveries (`RecordedRecovery`).
 */
import { toHex } from '#core/encoding/bytes'
import type { VoteRow } from '#core/consensus/voteGuard'
import { replyTo } from '#node/base/messages'
import type { Effect, Input } from '#node/base/messages'
import type { NodeCore } from '#node/full/nodeCore'
import type { NodeOptions } from '#node/full/nodeOptions'
import { RecordedRecovery } from './recordedRecovery.ts'
import type { Followed } from './recordedRecovery.ts'
import { hashOf } from './recordedStep.ts'
import { RecoveryReadAhead } from './recoveryReadAhead.ts'
import type { AnnotatedStep } from './recoveryReadAhead.ts'
import { STORED_CHECKPOINT_REVISION } from './recoveryRevision.ts'

/** Maximum requests that await a recorded reply. A node has far fewer pending at one time. */
const MAX_OPEN_REQUESTS = 1024
/**
 * Maximum recorded effects that are remembered although the replay has not produced them. The
 * replay may finalise a block a few steps later than the recorded node did.
 */
const MAX_UNMATCHED_EFFECTS = 100_000
/** An id that no request has, so that the node ignores the reply. */
const NO_REQUEST = -1

interface BlockId {
  height: number
  hash: string
}

/**
 * How the final chain of the replay relates to that of the recorded node:
 * - `same`: the recorded node finalised the same block, and the file shows no later one.
 * - `behind`: the recorded node also finalised `block`.
 * - `unknown-block`: the recorded node voted to finalise `block`, which the replay does not have.
 * - `unconfirmed`: the recorded node did not finalise the replay's final block.
 */
type ChainVerdict = { kind: 'same' | 'unconfirmed' } | { kind: 'behind' | 'unknown-block'; block: BlockId }

export interface EarlierReleaseReport {
  differingSteps: number
  /** The types of the replayed effects that the same step of the recording lacks. */
  differingTypes: Effect['type'][]
  chain: ChainVerdict
  followed: Followed
}

export class EarlierRecording {
  readonly readAhead: RecoveryReadAhead
  readonly #openRequests = new Map<number, Extract<Effect, { type: 'request' }>>()
  readonly #unmatched = new Set<string>()
  readonly #differingTypes = new Set<Effect['type']>()
  #differingSteps = 0
  /** The hash of the replay's latest `final` event, until the recording shows the same event. */
  #unconfirmed: string | null = null
  #lastFinaliseVote: VoteRow | null = null
  /** Null unless the recorded node is its room's authority. */
  #recovery: RecordedRecovery | null = null

  /** @param revision the recording's `RECOVERY_REVISION`, or 0 if it has none */
  constructor(revision: number) {
    this.readAhead = new RecoveryReadAhead(revision < STORED_CHECKPOINT_REVISION)
  }

  /** The options with which the replayed node must be opened. */
  get nodeOptions(): Pick<NodeOptions, 'coordinator'> {
    const { appliesAtOnce } = this.readAhead
    const adopt = (recovery: RecordedRecovery): void => void (this.#recovery = recovery)
    return {
      coordinator: class extends RecordedRecovery {
        protected readonly appliesAtOnce = appliesAtOnce

        constructor(...parameters: ConstructorParameters<typeof RecordedRecovery>) {
          super(...parameters)
          adopt(this)
        }
      }
    }
  }

  /** Gives a recorded input to the replayed node. */
  handle(core: NodeCore, step: AnnotatedStep): Effect[] {
    const input = this.#recovery?.beginStep(step) ?? step.input
    return core.handle(this.#adapt(input), step.now)
  }

  /**
   * Returns the input to give to the replayed node. Requests are numbered in order, so after one
   * extra request every recorded reply carries the wrong id. A reply therefore goes to the oldest
   * open request that it can answer.
   */
  #adapt(input: Input): Input {
    if (input.type === 'stored' && input.row.kind === 'finalise') this.#lastFinaliseVote = input.row
    if (input.type !== 'reply') return input
    const { from, result } = input
    const candidates = [...this.#openRequests.values()].filter(
      ({ to, message }) => to === from && (!result.ok || replyTo(message.kind) === result.value.kind)
    )
    const id = (candidates.find(request => request.id === input.id) ?? candidates[0])?.id ?? NO_REQUEST
    this.#openRequests.delete(id)
    return { ...input, id }
  }

  /**
   * Compares the effects of one step, apart from its wake-up, and from the journal if the release had none.
   * @returns the index of the first effect that differs, or -1
   */
  compare(allEffects: readonly Effect[], recorded: readonly string[]): number {
    const isNewJournal = (effect: Effect) => effect.type === 'keepJournal' && !recorded.includes(recordedHashOf(effect))
    const effects = allEffects.filter(effect => effect.type !== 'wake' && !isNewJournal(effect))
    const hashes = effects.map(recordedHashOf)
    for (const hash of recorded) if (!hashes.includes(hash)) this.#unmatched.add(hash)
    effects.forEach((effect, i) => {
      const isRecorded = recorded.includes(hashes[i]!)
      if (!isRecorded) this.#differingTypes.add(effect.type)
      if (effect.type === 'request') this.#openRequests.set(effect.id, effect)
      if (effect.type === 'event' && effect.event.kind === 'final') this.#unconfirmed = isRecorded ? null : hashes[i]!
    })
    if (this.#unconfirmed !== null && this.#unmatched.has(this.#unconfirmed)) this.#unconfirmed = null
    dropOldest(this.#unmatched, MAX_UNMATCHED_EFFECTS)
    dropOldest(this.#openRequests, MAX_OPEN_REQUESTS)
    const index = firstDifference(hashes, withoutWakeUp(recorded, hashes))
    if (index !== -1) this.#differingSteps++
    return index
  }

  /** @param core the replayed node after the last step */
  report(core: NodeCore): EarlierReleaseReport {
    return {
      differingSteps: this.#differingSteps,
      differingTypes: [...this.#differingTypes],
      chain: this.#chainVerdict(core),
      followed: this.#recovery?.followed ?? { calls: 0, checkpoints: 0 }
    }
  }

  #chainVerdict(core: NodeCore): ChainVerdict {
    if (this.#unconfirmed !== null) return { kind: 'unconfirmed' }
    const { tree } = core
    // The file holds only the hash of each effect, so try the `final` event of every later block.
    let entry = tree.get(core.head().hash)
    for (; entry !== undefined && entry.height > tree.final.height; entry = tree.get(toHex(entry.header.parent))) {
      const { height, hash, header } = entry
      const { rank, proposer } = header
      const transactions = entry.transactions?.length ?? 0
      const effect: Effect = { type: 'event', event: { kind: 'final', height, hash, rank, proposer, transactions } }
      if (this.#unmatched.has(recordedHashOf(effect))) return { kind: 'behind', block: { height, hash } }
    }
    const vote = this.#lastFinaliseVote
    return vote !== null && vote.height > tree.final.height && tree.get(vote.hash) === undefined
      ? { kind: 'unknown-block', block: { height: vote.height, hash: vote.hash } }
      : { kind: 'same' }
  }
}

const recordedHashOf = (effect: Effect): string => hashOf(asRecorded(effect))

/** Adds the fields that these effects have in the recordings. */
function asRecorded(effect: Effect): Effect {
  if (effect.type === 'serveWitness') return { ...effect, packed: true } as Effect
  return effect.type === 'serveChannel' ? ({ ...effect, isSigned: true } as Effect) : effect
}

/** @returns the first index at which the lists differ, or -1 if they are equal */
export function firstDifference(a: readonly string[], b: readonly string[]): number {
  return (a.length > b.length ? a : b).findIndex((_, i) => a[i] !== b[i])
}

/**
 * Removes the hash of the wake-up (timer) effect from a step's recorded hashes. A step has at most
 * one such effect. A hash does not reveal an effect's type, so the one extra hash is assumed to be
 * the wake-up.
 */
function withoutWakeUp(recorded: readonly string[], replayed: readonly string[]): readonly string[] {
  if (recorded.length !== replayed.length + 1) return recorded
  return recorded.toSpliced(firstDifference(recorded, replayed), 1)
}

function dropOldest<K>(entries: Set<K> | Map<K, unknown>, limit: number): void {
  if (entries.size <= limit) return
  // Drop half at once, because each pass starts at the oldest entry.
  for (const key of [...entries.keys()].slice(0, limit / 2)) entries.delete(key)
}

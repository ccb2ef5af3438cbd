/**
 * Tracks a new user's progress through the guide to a first agent. The guide's goals are an
 * accepted block, a meme and an ally. A step is completed when the node reports that it really
 * happened, and it then stays completed. The guide never acts on the user's behalf.
 */
import type { AllianceView } from '../../../bridge/alliances'
import type { TransactionIntent } from '../../../bridge/api'
import type { Hex } from '../../../bridge/hex'
import type { AttemptView } from '../../../bridge/views/production'

export const GUIDE_STEPS = ['start', 'block', 'votes', 'meme', 'ally'] as const
export type GuideStep = (typeof GUIDE_STEPS)[number]

export interface GuideProgress {
  readonly passed: Partial<Record<GuideStep, 'done' | 'skipped'>>
  /** The first of this node's blocks that was accepted. */
  readonly block: Hex | null
  /** The meme that the user submitted while the guide was open. */
  readonly meme: Hex | null
  /**
   * The alliance that the user proposed (identified by its members) or accepted (identified by its
   * id).
   */
  readonly ally: { readonly members: readonly Hex[] } | { readonly id: Hex } | null
}

export const INITIAL_PROGRESS: GuideProgress = { passed: {}, block: null, meme: null, ally: null }

/** A snapshot of the app state that the guide depends on. */
export interface GuideFacts {
  /**
   * The running agent's program and its attempts to propose blocks. Null if no node is running or
   * the node has not sent this data yet.
   */
  agent: { program: 'default' | 'own'; attempts: readonly Pick<AttemptView, 'outcome' | 'hash'>[] } | null
  /** The block that the Block screen is showing. */
  shownBlock: string | null
  /** Whether `progress.meme` is in a block on the head's chain. */
  isMemeOnChain: boolean
  /** The known alliances, or null until the node has reported them. */
  alliances: readonly Pick<AllianceView, 'id' | 'status' | 'mine' | 'signedByMe' | 'members'>[] | null
}

/**
 * Records which meme or alliance to watch for after the user submits a transaction.
 * @param meme the meme's id, if the intent publishes a meme
 */
export function trackIntent(progress: GuideProgress, intent: TransactionIntent, meme: Hex | null): GuideProgress {
  if (intent.kind === 'meme' && meme !== null && progress.passed.meme === undefined) return { ...progress, meme }
  if (progress.passed.ally !== undefined) return progress
  if (intent.kind === 'propose-alliance') return { ...progress, ally: { members: intent.members } }
  return intent.kind === 'accept-alliance' ? { ...progress, ally: { id: intent.alliance } } : progress
}

/**
 * Returns whether this alliance completes the guide's "ally" step. An open offer counts, and so
 * does an alliance that has run its term. A lapsed offer or a broken alliance does not.
 */
function isAlly(
  { ally }: GuideProgress,
  { id, status, mine, signedByMe, members }: NonNullable<GuideFacts['alliances']>[number]
): boolean {
  if (ally === null || !mine || !signedByMe || status === 'lapsed' || status === 'broken') return false
  return 'id' in ally ? ally.id === id : ally.members.every(key => members.some(({ publicKey }) => publicKey === key))
}

/** @returns the same `progress` object if nothing has changed */
export function advance(
  progress: GuideProgress,
  { agent, shownBlock, isMemeOnChain, alliances }: GuideFacts
): GuideProgress {
  const block =
    progress.block ??
    agent?.attempts.findLast(({ outcome, hash }) => outcome === 'accepted' && hash !== null)?.hash ??
    null
  const isDone: Record<GuideStep, boolean> = {
    start: agent?.program === 'own',
    block: block !== null,
    votes: block !== null && shownBlock === block,
    meme: progress.meme !== null && isMemeOnChain,
    ally: alliances?.some(alliance => isAlly(progress, alliance)) === true
  }
  const newlyDone = GUIDE_STEPS.filter(step => isDone[step] && progress.passed[step] !== 'done')
  if (newlyDone.length === 0 && block === progress.block) return progress
  return {
    ...progress,
    block,
    passed: { ...progress.passed, ...Object.fromEntries(newlyDone.map(step => [step, 'done'])) }
  }
}

export function skip(progress: GuideProgress, step: GuideStep): GuideProgress {
  return { ...progress, passed: { ...progress.passed, [step]: 'skipped' } }
}

/** Returns the first step that is neither done nor skipped, or null if there is none. */
export function currentStep({ passed }: GuideProgress): GuideStep | null {
  return GUIDE_STEPS.find(step => passed[step] === undefined) ?? null
}

/**
 * Validates stored progress, which another build or the user may have written. Malformed fields are
 * reset.
 */
export function parseProgress(raw: unknown): GuideProgress {
  const { passed, block, meme, ally } = (raw ?? {}) as Record<string, unknown>
  const stepStates = (typeof passed === 'object' && passed !== null ? passed : {}) as Record<string, unknown>
  const text = (value: unknown): string | null => (typeof value === 'string' ? value : null)
  const { id, members } = (ally ?? {}) as Record<string, unknown>
  const keys = Array.isArray(members) ? members.filter(member => typeof member === 'string') : null
  return {
    passed: Object.fromEntries(
      GUIDE_STEPS.flatMap(step =>
        stepStates[step] === 'done' || stepStates[step] === 'skipped' ? [[step, stepStates[step]]] : []
      )
    ),
    block: text(block),
    meme: text(meme),
    ally: typeof id === 'string' ? { id } : keys !== null && keys.length > 0 ? { members: keys } : null
  }
}

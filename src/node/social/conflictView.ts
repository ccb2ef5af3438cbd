/**
 * Derives the views of conflicts (disputes between agents that are decided by a weighted vote) from
 * the latest state. Also finds contradictions by agents that the user could dispute.
 */
import type {
  ConflictChoice,
  ConflictKind,
  ConflictStrategy,
  ConflictView,
  DisputableView,
  DisputedView,
  NamedAgent
} from '#shared/social/conflicts'
import { compareBytes, equalBytes, cachedHex, toHex } from '#core/encoding/bytes'
import type { BlockEntry, BlockTree } from '#core/chain/blockTree'
import { encode } from '#core/encoding/codec'
import { nameFromBytes } from '#core/names'
import { ALLIANCE_ACTIVE, STRATEGY_PERSONALITY, STRATEGY_SOCIAL, Transaction } from '#core/schema'
import type { AllianceRecord, ConflictRecord } from '#core/schema'
import { transactionId } from '#core/crypto/signing'
import {
  CHOICES,
  CONFLICT_CLASH,
  CONFLICT_DIVERGENT,
  CONFLICT_INCONSISTENT,
  conflictAt,
  conflictId,
  conflictPosition,
  FALSE_CLAIM_PENALTY,
  outcomeOf,
  DIVERGENCE_PENALTY,
  weightsOf
} from '#core/state/conflicts'
import { influenceOf } from '#core/state/trust'
import type { WorldState } from '#core/state/worldState'

/** The maximum number of contradictions offered to the user for dispute. */
const MAX_DISPUTABLE_SHOWN = 16

export const CONFLICT_KIND_NAMES: Record<number, ConflictKind> = {
  [CONFLICT_DIVERGENT]: 'divergent',
  [CONFLICT_INCONSISTENT]: 'inconsistent',
  [CONFLICT_CLASH]: 'clash'
}
const STAKES: Record<number, number> = {
  [CONFLICT_DIVERGENT]: DIVERGENCE_PENALTY,
  [CONFLICT_INCONSISTENT]: FALSE_CLAIM_PENALTY
}
const STRATEGIES: Record<number, ConflictStrategy> = {
  [STRATEGY_PERSONALITY]: 'personality',
  [STRATEGY_SOCIAL]: 'social'
}

/** The inputs from which conflict views are derived. */
export interface ConflictSource {
  state: WorldState
  self: Uint8Array
  nameOf: (publicKey: Uint8Array) => string
  /**
   * Returns the state after the given height on the same branch, or null if it is not available.
   */
  stateAt: (height: number) => WorldState | null
}

/** The weights of a conflict's votes, computed from the state in which the votes are counted. */
interface Weighing {
  weights: readonly number[]
  uncapped: readonly (number | null)[]
  validators: number
}

/**
 * Caches the vote weights of decided conflicts by id. The weights never change after the decision,
 * but the old state from which they are computed is eventually evicted.
 */
export class WeighingCache {
  readonly #known = new Map<string, Weighing>()

  /**
   * @returns null if the weighing is not cached and cannot be recomputed from the state at the
   *   decision
   */
  of(source: ConflictSource, conflict: ConflictRecord): Weighing | null {
    if (conflict.outcome === 0) return weigh(source.state, conflict, source.state.height + 1)
    const id = cachedHex(conflict.id)
    const before = this.#known.get(id) ?? this.#atDecision(source, conflict)
    if (before !== null) this.#known.set(id, before)
    return before
  }

  /**
   * Recomputes the vote weights from the state just before the deciding block. That block may have
   * changed the weights before it counted the votes, so the result is used only if it reproduces
   * the recorded outcome.
   */
  #atDecision({ stateAt }: ConflictSource, conflict: ConflictRecord): Weighing | null {
    const state = stateAt(conflict.closesAt - 1)
    if (state === null) return null
    const found = weigh(state, conflict, conflict.closesAt)
    return outcomeOf(choicesOf(conflict), found.weights, found.validators).outcome === conflict.outcome ? found : null
  }

  /** Evicts the conflicts that are no longer in the state. */
  retainOnly(ids: ReadonlySet<string>): void {
    for (const id of this.#known.keys()) if (!ids.has(id)) this.#known.delete(id)
  }
}

const choicesOf = ({ ballots }: ConflictRecord): number[] => ballots.map(({ choice }) => choice)

function weigh(state: WorldState, conflict: ConflictRecord, height: number): Weighing {
  const weights = weightsOf(state, conflict, height)
  const uncapped = conflict.ballots.map(({ agent }, i) => {
    if (conflict.strategy !== STRATEGY_SOCIAL) return null
    const influence = influenceOf(state, agent, height)
    return influence > weights[i]! ? influence : null
  })
  return { weights, uncapped, validators: state.decidedSets().sets[0]!.length }
}

/** Returns open conflicts first. Within each group, the newest comes first. */
export function conflictViews(source: ConflictSource, weighings: WeighingCache): ConflictView[] {
  const { conflicts } = source.state.view.social
  const records = Array.from({ length: conflicts.length }, (_, place) => ({
    place,
    record: conflictAt(source.state, place)
  }))
  weighings.retainOnly(new Set(records.map(({ record }) => cachedHex(record.id))))
  records.sort(
    (a, b) =>
      Number(a.record.outcome !== 0) - Number(b.record.outcome !== 0) ||
      b.record.openedAt - a.record.openedAt ||
      b.place - a.place
  )
  return records.map(({ place, record }) => conflictView(source, weighings, place, record))
}

function conflictView(
  source: ConflictSource,
  weighings: WeighingCache,
  place: number,
  record: ConflictRecord
): ConflictView {
  const { state, nameOf } = source
  const named = (publicKey: Uint8Array): NamedAgent => ({ publicKey: toHex(publicKey), name: nameOf(publicKey) })
  const weighing = weighings.of(source, record)
  const choices = choicesOf(record)
  const decided = record.outcome !== 0
  const outcome = decided ? record.outcome : outcomeOf(choices, weighing!.weights, weighing!.validators).outcome
  const disputed = (id: Uint8Array): DisputedView => ({
    id: toHex(id),
    label: record.kind === CONFLICT_CLASH ? labelOf(state.alliance(id), nameOf) : null
  })
  return {
    id: toHex(record.id),
    place,
    kind: CONFLICT_KIND_NAMES[record.kind] ?? 'divergent',
    strategy: STRATEGIES[record.strategy] ?? 'majority',
    subject: named(record.subject),
    openedBy: named(record.openedBy),
    openedAt: record.openedAt,
    closesAt: record.closesAt,
    blocksLeft: decided ? 0 : Math.max(0, record.closesAt - 1 - state.height),
    stake: STAKES[record.kind] ?? null,
    first: disputed(record.first),
    second: disputed(record.second),
    opinions: record.ballots.map(({ agent, choice }, i) => ({
      ...named(state.agentAt(agent).publicKey),
      choice: choiceName(choice),
      weight: weighing?.weights[i] ?? null,
      uncapped: weighing?.uncapped[i] ?? null
    })),
    tally: weighing === null ? null : tallyOf(choices, weighing.weights),
    validators: weighing?.validators ?? null,
    voicesNeeded: weighing === null ? null : Math.ceil(weighing.validators / 3),
    standing: choiceName(outcome),
    decided,
    mayJudge: votingEligibility(source, record)
  }
}

const choiceName = (choice: number): ConflictChoice => CHOICES[choice - 1] ?? 'void'

function tallyOf(choices: readonly number[], weights: readonly number[]): Record<ConflictChoice, number> {
  const tally = { keepFirst: 0, keepSecond: 0, void: 0 }
  choices.forEach((choice, i) => (tally[choiceName(choice)] += weights[i]!))
  return tally
}

function labelOf(alliance: AllianceRecord | null, nameOf: ConflictSource['nameOf']): string | null {
  if (alliance === null) return null
  const label = nameFromBytes(alliance.offer.label) ?? ''
  return label === '' ? alliance.offer.members.map(nameOf).join(', ') : label
}

/**
 * Predicts whether the conflict vote transaction rule would accept this agent's vote at the next
 * height.
 */
export function votingEligibility(
  { state, self }: Pick<ConflictSource, 'state' | 'self'>,
  { subject, ballots, closesAt, outcome }: ConflictRecord
): ConflictView['mayJudge'] {
  const own = state.positionOf(self)
  if (own === null) return 'stranger'
  if (ballots.some(({ agent }) => agent === own)) return 'said'
  if (outcome !== 0 || state.height + 1 >= closesAt) return 'closed'
  return equalBytes(subject, self) ? 'subject' : 'yes'
}

// ----------------------------------------------------------------------- disputable contradictions

/** @param tree searched for non-final blocks whose transactions contradict final ones */
export function findDisputable(
  { state, nameOf }: ConflictSource,
  tree: Pick<BlockTree, 'all' | 'final' | 'isAncestor'>
): DisputableView[] {
  const named = (publicKey: Uint8Array): NamedAgent => ({ publicKey: toHex(publicKey), name: nameOf(publicKey) })
  const isNew = (kind: number, subject: Uint8Array, first: Uint8Array, second: Uint8Array): boolean =>
    conflictPosition(state, conflictId(kind, { subject, first, second })) === null
  const ofAlliance = (alliance: AllianceRecord): DisputedView => ({
    id: toHex(alliance.id),
    label: labelOf(alliance, nameOf)
  })
  const clashes = clashesIn(state)
    .filter(({ member, first, second }) => isNew(CONFLICT_CLASH, member, first.id, second.id))
    .map(({ member, first, second }): DisputableView => ({
      kind: 'clash',
      subject: named(member),
      first: ofAlliance(first),
      second: ofAlliance(second)
    }))
  const divergent = divergencesIn(tree)
    .filter(
      ({ pair: [first, second] }) =>
        state.agent(first.sender) !== null &&
        isNew(CONFLICT_DIVERGENT, first.sender, transactionId(first), transactionId(second))
    )
    .map(({ pair: [first, second], height }): DisputableView => ({
      kind: 'divergent',
      subject: named(first.sender),
      first: { id: toHex(transactionId(first)), label: null },
      second: { id: toHex(transactionId(second)), label: null },
      evidence: [toHex(encode(Transaction, first)), toHex(encode(Transaction, second))],
      height
    }))
  return [...clashes, ...divergent].slice(0, MAX_DISPUTABLE_SHOWN)
}

/** Caches by the Merkle tree of the alliances, of which an old room has thousands and most blocks change none. */
const exclusiveByTree = new WeakMap<object, AllianceRecord[]>()

/** Returns the active, exclusive alliances in order of id. */
function exclusiveAlliances({ view }: WorldState): AllianceRecord[] {
  const { alliances } = view.social
  let exclusive = exclusiveByTree.get(alliances.node)
  if (exclusive === undefined) {
    exclusive = alliances
      .getAllReadonlyValues()
      .filter(({ status, offer }) => status === ALLIANCE_ACTIVE && offer.terms.exclusive === 1)
      .sort((a, b) => compareBytes(a.id, b.id))
    exclusiveByTree.set(alliances.node, exclusive)
  }
  return exclusive
}

/**
 * Finds agents that belong to two active, exclusive alliances. The alliance with the lower id is
 * `first`.
 */
function clashesIn(state: WorldState): { member: Uint8Array; first: AllianceRecord; second: AllianceRecord }[] {
  const exclusive = exclusiveAlliances(state)
  return exclusive.flatMap((first, i) =>
    exclusive
      .slice(i + 1)
      .flatMap(second =>
        first.offer.members
          .filter(member => second.offer.members.some(other => equalBytes(other, member)))
          .map(member => ({ member, first, second }))
      )
  )
}

/**
 * Finds pairs of different transactions with the same sender and nonce, one in a final block and
 * one in a non-final block. Each pair is ordered by id.
 */
function divergencesIn(
  tree: Pick<BlockTree, 'all' | 'final' | 'isAncestor'>
): { pair: [Transaction, Transaction]; height: number }[] {
  const isFinal = (entry: BlockEntry): boolean => entry === tree.final || tree.isAncestor(entry, tree.final)
  const nonFinalTransactions = new Map<string, Transaction>()
  const finalBlocks: BlockEntry[] = []
  for (const entry of tree.all()) {
    if (entry.height <= tree.final.height && isFinal(entry)) finalBlocks.push(entry)
    else
      for (const transaction of entry.transactions ?? [])
        nonFinalTransactions.set(senderNonceKey(transaction), transaction)
  }
  if (nonFinalTransactions.size === 0) return []
  return finalBlocks.flatMap(({ transactions, height }) =>
    (transactions ?? []).flatMap(transaction => {
      const other = nonFinalTransactions.get(senderNonceKey(transaction))
      if (other === undefined || equalBytes(other.signature, transaction.signature)) return []
      const [first, second] = [transaction, other].sort((a, b) => compareBytes(transactionId(a), transactionId(b)))
      return [{ pair: [first!, second!] as [Transaction, Transaction], height }]
    })
  )
}

const senderNonceKey = ({ sender, nonce }: Transaction): string => `${cachedHex(sender)}/${nonce}`

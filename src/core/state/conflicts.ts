/**
 * State transitions of conflicts, which are disputes between agents. Evidence on chain opens a
 * conflict. Agents then vote on it for 16 blocks, and the outcome is computed at a fixed height. An
 * outcome can only lower a reputation or decide which of two mutually exclusive alliances survives.
 * It never affects signatures, balances or final blocks.
 */
import { compareBytes, concat, equalBytes } from '../encoding/bytes.ts'
import { decode } from '../encoding/codec.ts'
import type { SignatureCheck } from '../crypto/ed25519.ts'
import { taggedHash } from '../crypto/hash.ts'
import { MAX_CONFLICT_EVIDENCE_BYTES, MAX_CONFLICTS } from '../limits.ts'
import { rootOfBranch } from '../proofs/merkleBranch.ts'
import { ok } from '../result.ts'
import type { Result } from '../result.ts'
import {
  ALLIANCE_ACTIVE,
  ClashEvidence,
  ConflictRecord,
  DivergentEvidence,
  InconsistentEvidence,
  State,
  STRATEGY_PERSONALITY,
  STRATEGY_SOCIAL
} from '../schema.ts'
import { claimBytes, transactionBytes, transactionId } from '../crypto/signing.ts'
import { PERSONALITIES } from '../opinions/personalities.ts'
import { DUE_CONFLICT, schedule } from './agenda.ts'
import { breakAlliance } from './alliances.ts'
import { recordDrama } from './drama.ts'
import { reject } from '../transactions/rule.ts'
import type { Rejection } from '../transactions/rule.ts'
import { influenceOf } from './trust.ts'
import type { StateEdit, StateReader } from './worldState.ts'

/**
 * The kind of conflict in which one sender signed two different transactions with the same nonce.
 */
export const CONFLICT_DIVERGENT = 1
/**
 * The kind of conflict in which an agent signed a statement about its own record, and a Merkle
 * proof contradicts the statement.
 */
export const CONFLICT_INCONSISTENT = 2
/** The kind of conflict in which one agent is a member of two mutually exclusive alliances. */
export const CONFLICT_CLASH = 3

/**
 * The options that agents can vote for in a dispute (conflict). The same values encode the final
 * outcome.
 */
export const CHOICE_FIRST = 1
export const CHOICE_SECOND = 2
export const CHOICE_VOID = 3
export const CHOICES = ['keepFirst', 'keepSecond', 'void'] as const

/**
 * The number of blocks for which agents can vote on a dispute (conflict) after it is opened. The
 * outcome is then decided.
 */
export const OPINION_BLOCKS = 16
/** The reputation (permille) that an agent loses for signing two transactions with one nonce. */
export const DIVERGENCE_PENALTY = 100
/** The reputation (permille) that an agent loses for a false statement about its own record. */
export const FALSE_CLAIM_PENALTY = 150
/**
 * When ballots are weighted by personality, a ballot weighs this much plus half of the voter's
 * `reason` trait. A voter with unknown traits gets only this weight.
 */
const BASE_WEIGHT = 500
/** The weight of every ballot under simple majority. */
const EQUAL_WEIGHT = 1
/**
 * When ballots are weighted by social influence, a ballot weighs at most this multiple of the
 * voters' median influence.
 */
const MAX_MEDIAN_MULTIPLE = 3
/**
 * A vote on a dispute counts as close (split) if the leading choice has at most this fraction of
 * the weight, in permille.
 */
const MAX_SPLIT_VOTE_PERMILLE = 600

/** The agent that a conflict is about, and the two hashes that the voters choose between. */
export interface Dispute {
  subject: Uint8Array
  first: Uint8Array
  second: Uint8Array
}

type Evidence =
  | { kind: typeof CONFLICT_DIVERGENT; value: DivergentEvidence }
  | { kind: typeof CONFLICT_INCONSISTENT; value: InconsistentEvidence }
  | { kind: typeof CONFLICT_CLASH; value: ClashEvidence }

/** Decodes evidence with the schema of its kind. */
export function readEvidence({ kind, evidence }: { kind: number; evidence: Uint8Array }): Result<Evidence> {
  switch (kind) {
    case CONFLICT_DIVERGENT: {
      const read = decode(DivergentEvidence, evidence, MAX_CONFLICT_EVIDENCE_BYTES)
      return read.ok ? ok({ kind, value: read.value }) : read
    }
    case CONFLICT_INCONSISTENT: {
      const read = decode(InconsistentEvidence, evidence, MAX_CONFLICT_EVIDENCE_BYTES)
      return read.ok ? ok({ kind, value: read.value }) : read
    }
    case CONFLICT_CLASH: {
      const read = decode(ClashEvidence, evidence, MAX_CONFLICT_EVIDENCE_BYTES)
      return read.ok ? ok({ kind, value: read.value }) : read
    }
    default:
      return reject('bad-conflict', `unknown conflict kind ${kind}`)
  }
}

/**
 * Runs the checks on evidence that need no state. The two items of a pair must be in ascending
 * order, so that each conflict has exactly one encoding.
 */
export function checkEvidenceShape(evidence: Evidence): Rejection | null {
  if (evidence.kind === CONFLICT_DIVERGENT) {
    const { first, second } = evidence.value
    if (!equalBytes(first.sender, second.sender) || first.nonce !== second.nonce)
      return reject('bad-conflict', 'the transactions must have the same sender and nonce')
    return compareBytes(transactionId(first), transactionId(second)) < 0
      ? null
      : reject('bad-conflict', 'the transactions must be distinct and in ascending order of id')
  }
  if (evidence.kind === CONFLICT_INCONSISTENT) {
    const { claim, record } = evidence.value
    return equalBytes(claim.record, record)
      ? reject('bad-conflict', 'the claim matches the record, so there is no conflict')
      : null
  }
  return compareBytes(evidence.value.first, evidence.value.second) < 0
    ? null
    : reject('bad-conflict', 'the alliances must be distinct and in ascending order of id')
}

/** Returns the signatures that prove that the accused agent authored the evidence. */
export function evidenceSignatures(evidence: Evidence, networkId: Uint8Array): SignatureCheck[] {
  if (evidence.kind === CONFLICT_DIVERGENT) {
    const { first, second } = evidence.value
    return [first, second].map(tx => ({
      publicKey: tx.sender,
      message: transactionBytes(networkId, tx),
      signature: tx.signature
    }))
  }
  if (evidence.kind === CONFLICT_INCONSISTENT) {
    const { claim } = evidence.value
    return [{ publicKey: claim.agent, message: claimBytes(networkId, claim), signature: claim.signature }]
  }
  return []
}

/** Checks the evidence against the state, and returns the dispute that it proves or a rejection. */
export function disputeOf(state: StateReader, evidence: Evidence): Dispute | Rejection {
  if (evidence.kind === CONFLICT_DIVERGENT) {
    if (state.agent(evidence.value.first.sender) === null)
      return reject('bad-conflict', 'the sender of the transactions is not registered')
    return disputeIn(evidence)
  }
  if (evidence.kind === CONFLICT_INCONSISTENT) {
    const { claim, place: position, record, branch } = evidence.value
    const block = state.blockRecord(claim.height)
    if (block === null) return reject('bad-conflict', 'the claim does not refer to a recent block')
    if (state.positionOf(claim.agent) !== position)
      return reject('bad-conflict', 'the record does not belong to the agent that made the claim')
    const { gindex } = State.getPathInfo(['agents', 'records', position])
    const root = rootOfBranch(record, gindex, branch)
    if (root === null || !equalBytes(root, block.stateRoot))
      return reject('bad-conflict', 'the proof does not match the state root at the height of the claim')
    return disputeIn(evidence)
  }
  const { member, first, second } = evidence.value
  for (const id of [first, second]) {
    const alliance = state.alliance(id)
    if (alliance?.status !== ALLIANCE_ACTIVE) return reject('bad-conflict', 'one of the alliances is not active')
    if (alliance.offer.terms.exclusive !== 1) return reject('bad-conflict', 'one of the alliances is not exclusive')
    if (!alliance.offer.members.some(other => equalBytes(other, member)))
      return reject('bad-conflict', 'the agent is not a member of both alliances')
  }
  return disputeIn(evidence)
}

/** Returns what the evidence alleges, without checking it. */
export function disputeIn({ kind, value }: Evidence): Dispute {
  if (kind === CONFLICT_DIVERGENT)
    return { subject: value.first.sender, first: transactionId(value.first), second: transactionId(value.second) }
  if (kind === CONFLICT_INCONSISTENT)
    return { subject: value.claim.agent, first: value.claim.record, second: value.record }
  return { subject: value.member, first: value.first, second: value.second }
}

export function conflictId(kind: number, { first, second }: Dispute): Uint8Array {
  return taggedHash('conflict', concat(Uint8Array.of(kind), first, second))
}

/**
 * Returns the position of a conflict, or null. The ring buffer is small enough for a linear search.
 */
export function conflictPosition(state: StateReader, id: Uint8Array): number | null {
  const { conflicts } = state.view.social
  for (let position = 0; position < conflicts.length; position++)
    if (equalBytes(conflicts.getReadonly(position).toValue().id, id)) return position
  return null
}

export function conflictAt(state: StateReader, position: number): ConflictRecord {
  return state.view.social.conflicts.getReadonly(position).toValue()
}

/**
 * Whether storing another conflict (a dispute between agents) in the ring buffer would overwrite
 * one that is still undecided.
 */
export function isConflictListFull(state: StateReader): boolean {
  const { conflictCount, conflicts } = state.view.social
  const position = conflictCount % MAX_CONFLICTS
  return position < conflicts.length && conflictAt(state, position).outcome === 0
}

export function openConflict(
  edit: StateEdit,
  kind: number,
  strategy: number,
  dispute: Dispute,
  openedBy: Uint8Array,
  height: number
): void {
  const { social } = edit.view
  const position = social.conflictCount % MAX_CONFLICTS
  social.conflictCount++
  const closesAt = height + OPINION_BLOCKS
  const record = {
    id: conflictId(kind, dispute),
    kind,
    strategy,
    ...dispute,
    openedBy,
    openedAt: height,
    closesAt,
    ballots: [],
    outcome: 0
  }
  const view = ConflictRecord.toViewDU(record)
  if (position < social.conflicts.length) social.conflicts.set(position, view)
  else social.conflicts.push(view)
  schedule(edit, { at: closesAt, kind: DUE_CONFLICT, place: position })
}

export function castBallot(edit: StateEdit, position: number, agent: number, choice: number): void {
  const conflict = conflictAt(edit, position)
  edit.view.social.conflicts.set(
    position,
    ConflictRecord.toViewDU({ ...conflict, ballots: [...conflict.ballots, { agent, choice }] })
  )
}

/**
 * Returns the weight of each vote in a dispute. Depending on the strategy, votes are weighted
 * equally, by personality or by social influence.
 */
export function weightsOf(
  state: StateReader,
  { strategy, ballots }: Pick<ConflictRecord, 'strategy' | 'ballots'>,
  height: number
): number[] {
  if (strategy === STRATEGY_PERSONALITY) {
    return ballots.map(({ agent }) => {
      const traits = PERSONALITIES[state.agentAt(agent).personality - 1]?.traits
      return traits === undefined ? BASE_WEIGHT : BASE_WEIGHT + Math.floor(traits.reason / 2)
    })
  }
  if (strategy === STRATEGY_SOCIAL) {
    const influences = ballots.map(({ agent }) => influenceOf(state, agent, height))
    const median = [...influences].sort((a, b) => a - b)[Math.floor((influences.length - 1) / 2)] ?? 0
    return influences.map(influence => Math.min(influence, MAX_MEDIAN_MULTIPLE * median))
  }
  return ballots.map(() => EQUAL_WEIGHT)
}

/**
 * Tallies the ballots. A choice wins if it has more than half of the weight cast and the number of
 * ballots is at least a third of the number of validators. Otherwise the outcome is void.
 * @returns the outcome and the leading choice's share of the weight, in permille
 */
export function outcomeOf(
  choices: readonly number[],
  weights: readonly number[],
  validators: number
): { outcome: number; share: number } {
  const cast = weights.reduce((sum, weight) => sum + weight, 0)
  const weightOf = (choice: number): number =>
    weights.reduce((sum, weight, i) => sum + (choices[i] === choice ? weight : 0), 0)
  const [best] = [CHOICE_FIRST, CHOICE_SECOND, CHOICE_VOID].sort((a, b) => weightOf(b) - weightOf(a) || a - b)
  const winningWeight = weightOf(best!)
  const share = cast === 0 ? 0 : Math.floor((1000 * winningWeight) / cast)
  return 2 * winningWeight > cast && 3 * choices.length >= validators
    ? { outcome: best!, share }
    : { outcome: CHOICE_VOID, share }
}

/**
 * Decides a dispute (conflict) and applies the outcome. It runs at the closing height, which was
 * scheduled when the conflict was opened.
 */
export function resolveConflict(edit: StateEdit, position: number, at: number, height: number): void {
  const conflict = conflictAt(edit, position)
  if (conflict.closesAt !== at || conflict.outcome !== 0) return
  const choices = conflict.ballots.map(({ choice }) => choice)
  const validators = edit.decidedSets().sets[0]!.length
  const { outcome, share } = outcomeOf(choices, weightsOf(edit, conflict, height), validators)
  edit.view.social.conflicts.set(position, ConflictRecord.toViewDU({ ...conflict, outcome }))
  if (choices.length > 1 && share <= MAX_SPLIT_VOTE_PERMILLE)
    recordDrama(edit, 'splitVote', height, [conflict.subject], [conflict.id])
  if (outcome !== CHOICE_VOID) applyOutcome(edit, conflict, outcome, height)
}

function applyOutcome(
  edit: StateEdit,
  { kind, subject, first, second }: ConflictRecord,
  outcome: number,
  height: number
): void {
  const agent = edit.agent(subject)
  if (agent === null) return
  const deductReputation = (points: number): void =>
    edit.update(subject, { reputation: Math.max(0, agent.reputation - points) })
  if (kind === CONFLICT_DIVERGENT) deductReputation(DIVERGENCE_PENALTY)
  else if (kind === CONFLICT_INCONSISTENT && outcome === CHOICE_SECOND) deductReputation(FALSE_CLAIM_PENALTY)
  else if (kind === CONFLICT_CLASH) {
    const dropped = outcome === CHOICE_FIRST ? second : first
    if (edit.alliance(dropped)?.status === ALLIANCE_ACTIVE) breakAlliance(edit, dropped, subject, height)
  }
}

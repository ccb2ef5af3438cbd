/**
 * Explains how a block changed one agent's influence. It applies the block's transactions again and
 * measures the agent after each, so the steps follow the chain's own rules and add up exactly.
 */
import type { AllianceEffectView, InfluenceCause } from '#shared/social/standings'
import { transactionRules } from '#core/chain/execute'
import type { ChainRules } from '#core/chain/execute'
import { cachedHex, equalBytes } from '#core/encoding/bytes'
import { ALLIANCE_EXPIRED } from '#core/schema'
import type { AllianceRecord, Header, Transaction } from '#core/schema'
import { breakAlliance } from '#core/state/alliances'
import { beginBlock } from '#core/state/blockStart'
import { REACTIONS } from '#core/state/memes'
import { activeAlliances, incomingTrust, influenceParts } from '#core/state/trust'
import type { IncomingTrust, InfluenceParts } from '#core/state/trust'
import type { StateReader, WorldState } from '#core/state/worldState'
import {
  payloadOf,
  TX_ALLIANCE_BREAK,
  TX_ALLIANCE_SIGN,
  TX_EVIDENCE,
  TX_HEARTBEAT,
  TX_MEME,
  TX_REACT,
  TX_SOCIAL,
  TX_TRANSFER,
  TX_VOTE_EVIDENCE
} from '#core/transactions/dispatcher'
import { SOCIAL_OFFER, SOCIAL_SUPPORT } from '#core/transactions/social'

/** A final block with the states before and after it. */
export interface ExecutedBlock {
  readonly header: Header
  readonly transactions: readonly Transaction[]
  readonly parent: WorldState
  readonly state: WorldState
}

/** An agent's influence at one moment, and everything that it is computed from. */
export interface Measurement extends InfluenceParts {
  readonly incoming: readonly IncomingTrust[]
  readonly alliances: readonly AllianceRecord[]
}

export interface InfluenceStep {
  readonly cause: InfluenceCause
  /** The other agents that took part. */
  readonly agents: readonly Uint8Array[]
  readonly before: Measurement
  readonly after: Measurement
}

function measure(state: StateReader, place: number, height: number): Measurement {
  const record = state.agentAt(place)
  const incoming = incomingTrust(state, place, height)
  const alliances = activeAlliances(state, record)
  return { ...influenceParts(record, incoming, alliances.length, height), incoming, alliances }
}

/** Returns the alliances that are active in `one` but not in `other`. */
export const alliancesOnlyIn = (one: Measurement, other: Measurement): AllianceRecord[] =>
  one.alliances.filter(({ number }) => !other.alliances.some(alliance => alliance.number === number))

export const alliesIn = ({ offer }: AllianceRecord, self: Uint8Array): Uint8Array[] =>
  offer.members.filter(member => !equalBytes(member, self))

const isSame = (a: Measurement, b: Measurement): boolean =>
  a.fame === b.fame &&
  a.reputation === b.reputation &&
  a.allied === b.allied &&
  a.incoming.length === b.incoming.length &&
  a.incoming.every(({ from, trust }, i) => from === b.incoming[i]!.from && trust === b.incoming[i]!.trust)

/**
 * Applies a block up to the point where it pays its rewards.
 * @param afterStep called after the scheduled events (with null) and after each transaction
 */
export function replay(
  rules: ChainRules,
  { header, parent, transactions }: ExecutedBlock,
  afterStep?: (state: StateReader, transaction: Transaction | null) => void
): StateReader {
  const state = beginBlock(parent, header.parent)
  const context = { state, height: header.height, genesis: rules.genesis, networkId: rules.networkId }
  afterStep?.(state, null)
  for (const transaction of transactions) {
    transactionRules(rules).apply(context, transaction)
    afterStep?.(state, transaction)
  }
  return state
}

/** @param place the agent's position in the registry of the parent state */
export function influenceSteps(rules: ChainRules, block: ExecutedBlock, place: number): InfluenceStep[] {
  const { parent, header } = block
  const self = parent.agentAt(place).publicKey
  const start = measure(parent, place, parent.height)
  let before = measure(parent, place, header.height)
  const end = measure(block.state, place, header.height)
  const steps: InfluenceStep[] = [{ cause: 'fading', agents: [], before: start, after: before }]
  // Most blocks do not concern the agent, and need no replay.
  if (isSame(before, end) && alliancesOnlyIn(end, before).length === 0) return steps
  replay(rules, block, (state, transaction) => {
    if (transaction?.kind === TX_TRANSFER || transaction?.kind === TX_HEARTBEAT) return
    const after = measure(state, place, header.height)
    if (isSame(before, after)) return
    const ended = alliancesOnlyIn(before, after)
    const changed = [...ended, ...alliancesOnlyIn(after, before)]
    const senders = transaction === null || equalBytes(transaction.sender, self) ? [] : [transaction.sender]
    const cause = transaction === null ? scheduledCause(state, ended) : causeOf(transaction, self)
    const agents = changed.length === 0 || cause === 'betrayed' ? senders : changed.flatMap(one => alliesIn(one, self))
    steps.push({ cause, agents, before, after })
    before = after
  })
  return steps
}

/** The scheduled events that affect influence are the end of an alliance and the end of a dispute. */
function scheduledCause(state: StateReader, ended: readonly AllianceRecord[]): InfluenceCause {
  if (ended.length === 0) return 'penalty'
  return ended.every(({ id }) => state.alliance(id)?.status === ALLIANCE_EXPIRED) ? 'completed' : 'other'
}

function causeOf(transaction: Transaction, self: Uint8Array): InfluenceCause {
  const { kind, sender } = transaction
  switch (kind) {
    case TX_MEME:
      // Another agent's meme counts only if it refers to one of this agent's.
      return equalBytes(sender, self) ? 'meme' : 'praise'
    case TX_REACT: {
      const payload = payloadOf(transaction, 'react')
      const reaction = REACTIONS.find(({ number }) => number === payload?.reaction)
      return reaction?.name === 'dislike' ? 'dislike' : 'praise'
    }
    case TX_ALLIANCE_SIGN:
      return 'formed'
    case TX_ALLIANCE_BREAK:
      return equalBytes(sender, self) ? 'broke' : 'betrayed'
    case TX_SOCIAL: {
      const payload = payloadOf(transaction, 'social')
      if (payload === null) return 'other'
      if (payload.kind === SOCIAL_OFFER) return 'payment'
      return payload.kind === SOCIAL_SUPPORT ? 'support' : 'oppose'
    }
    case TX_EVIDENCE:
    case TX_VOTE_EVIDENCE:
      return 'penalty'
    default:
      return 'other'
  }
}

/** Describes a step that starts or ends the alliance, for the member `self`. */
export function allianceEffect(
  state: StateReader,
  alliance: AllianceRecord,
  self: Uint8Array,
  { before, after }: Pick<InfluenceStep, 'before' | 'after'>,
  height: number
): AllianceEffectView {
  const trustOf = ({ incoming }: Measurement, ally: Uint8Array): number => {
    const place = state.positionOf(ally)
    return incoming.find(({ from }) => from === place)?.trust ?? 0
  }
  return {
    height,
    influence: { before: before.influence, after: after.influence },
    reputation: { before: before.reputation, after: after.reputation },
    trust: alliesIn(alliance, self).map(ally => ({
      publicKey: cachedHex(ally),
      before: trustOf(before, ally),
      after: trustOf(after, ally)
    }))
  }
}

/** Breaks the alliance on a copy of the state, to show what that would cost in the next block. */
export function previewBreak(state: WorldState, alliance: AllianceRecord, place: number): AllianceEffectView {
  const height = state.height + 1
  const self = state.agentAt(place).publicKey
  const edit = state.edit()
  breakAlliance(edit, alliance.id, self, height)
  const step = { before: measure(state, place, height), after: measure(edit, place, height) }
  return allianceEffect(state, alliance, self, step, height)
}

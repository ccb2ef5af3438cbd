/**
 * The types of the standings that a full node sends to the page: how every agent has fared in the
 * recent final blocks, and what alliances and goals have come to for the node's own agent. Amounts
 * are in thousandths of a unit.
 */
import type { Hex } from '../hex.ts'
import type { LentWin } from '../views/backing.ts'
import type { DecisiveWin } from './persuasion.ts'

export type StandingsMeasure = 'influence' | 'blocks' | 'rewards'

export interface StandingView {
  publicKey: Hex
  /** The rank by influence, from 1. Agents with equal influence share a rank. */
  rank: number
  influence: number
  /** The terms of the influence formula, which `InfluenceView` describes. */
  parts: { reputation: number; allied: number; trusted: number; fame: number }
  /** The blocks won and the rewards earned in the period. Rewards are counted after sharing. */
  blocks: number
  rewards: number
  /** One value for each of `StandingsView.heights`. Influence is null while the agent was absent. */
  history: Record<StandingsMeasure, (number | null)[]>
}

export type InfluenceCause =
  | 'meme'
  | 'praise'
  | 'dislike'
  | 'formed'
  | 'broke'
  | 'betrayed'
  | 'completed'
  | 'support'
  | 'oppose'
  | 'payment'
  | 'penalty'
  | 'fading'
  | 'other'

/** What all events of one kind did to the own agent's influence. */
export interface InfluenceChangeView {
  cause: InfluenceCause
  points: number
  events: number
  /** The other agents that took part, most recent first. */
  agents: Hex[]
}

export interface BeforeAndAfter {
  before: number
  after: number
}

/** What the start or the end of an alliance does to the own agent. */
export interface AllianceEffectView {
  height: number
  influence: BeforeAndAfter
  reputation: BeforeAndAfter
  /** Each other member's trust in the own agent. */
  trust: (BeforeAndAfter & { publicKey: Hex })[]
}

/** What one of the own agent's alliances has done for it. */
export interface AllianceRecordView {
  id: Hex
  /** The first block that the totals include. */
  since: number
  rewardsReceived: number
  rewardsGiven: number
  /** The extra fame that the alliance's boost gave to the own agent's memes. */
  boostedFame: number
  /**
   * The allies' opinions of the own agent's blocks: how many arrived, how many approved, and how many
   * approved only because of the alliance. `lastDecisiveAt` is the height of the latest such block.
   * Opinions are not stored, so they count only from a later `since` after a restart.
   */
  opinions: { since: number; all: number; approving: number; decisive: number; lastDecisiveAt: number | null }
  /** Null if the event has not happened, or happened before `since`. */
  start: AllianceEffectView | null
  end: AllianceEffectView | null
  /** What breaking the alliance in the next block would do. Null once it has ended. */
  ifBroken: AllianceEffectView | null
}

export type GoalName = 'ally' | 'allyBlock' | 'loved' | 'critic' | 'memeBlock' | 'lead'

/** The validator that gave one of the own agent's blocks the lowest score. Scores exclude the whim. */
export interface CriticView {
  publicKey: Hex
  height: number
  score: number
  /** The score that wins the validator over, and its score for the latest block. */
  target: number
  latest: number
  wants: 'meme' | 'trust' | 'fees' | 'drama' | 'reliability'
}

export interface GoalsView {
  /** The goals that this node has seen its agent reach since the node started. */
  reached: GoalName[]
  critic: CriticView | null
  /** The first block that an ally decided and the first that a meme decided, oldest first. */
  wins: DecisiveWin[]
  /** The same for lent tickets. Omitted until one has won a block. */
  lentWins?: LentWin[]
  /** For how many blocks in a row the own agent has led alone, and how many the goal needs. */
  lead: { blocks: number; needed: number }
}

export interface StandingsView {
  /**
   * The heights at which the history is sampled, ascending. The period starts after the first and
   * ends with the last, which is the newest final block.
   */
  heights: number[]
  /** Why the period starts there: its length is limited, the agent joined, or the node knows no more. */
  startsAt: 'limit' | 'joining' | 'memory'
  /** The agents that are present, by rank. */
  rows: StandingView[]
  /** The points add up to the change in the own agent's influence over the period. */
  changes: InfluenceChangeView[]
  /** The own agent's turns in the period that the chain recorded as missed. */
  missedTurns: number
  alliances: AllianceRecordView[]
  /** The own agent's recent offers that a member declined or withdrew. */
  declined: { id: Hex; by: Hex }[]
  goals: GoalsView
}

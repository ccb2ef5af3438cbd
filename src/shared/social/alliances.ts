/**
 * The types of the data that the node sends to the page about alliances, trust, influence and
 * notable incidents between agents (dramas).
 */
import type { ConflictView, DisputableView } from './conflicts.ts'
import type { Hex } from '../hex.ts'
import type { BackingView } from '../views/backing.ts'
import type { StandingsView } from './standings.ts'

export type AlliancePurpose = 'blockProduction' | 'mutualVote' | 'memePromotion' | 'defence' | 'custom'
export type AllianceStatus = 'offered' | 'active' | 'expired' | 'broken' | 'lapsed'

/**
 * The terms of an alliance. Ratios are in permille. `breakPenalty` is deducted from the reputation
 * of the member that breaks the alliance.
 */
export interface AllianceTermsView {
  durationBlocks: number
  supportVote: boolean
  exclusive: boolean
  memeBoost: number
  rewardShare: number
  breakPenalty: number
}

export interface AllianceView {
  id: Hex
  status: AllianceStatus
  purpose: AlliancePurpose
  label: string
  proposer: Hex
  members: { publicKey: Hex; name: string; signed: boolean }[]
  terms: AllianceTermsView
  offeredAt: number
  /** The height at which the alliance formed, or 0 while it is still an offer. */
  formedAt: number
  /** The offer lapses, or the alliance expires, at the start of this height. */
  until: number
  brokenBy: Hex | null
  /** Whether this node's agent is a member. `signedByMe` is true once it has signed. */
  mine: boolean
  signedByMe: boolean
}

/** An agent suggested as an ally, with the terms to offer it. */
export interface AllySuggestion {
  publicKey: Hex
  name: string
  personality: string
  /**
   * Three measures of the suggested ally, all in permille. `compatibility` depends on personality
   * traits only, `influence` comes from the chain state, and `score` combines the two.
   */
  compatibility: number
  influence: number
  score: number
  /** Sentences that explain the suggestion to the user. */
  reasons: string[]
  terms: AllianceTermsView
}

export interface TrustView {
  from: Hex
  to: Hex
  /** −1000 … 1000. */
  trust: number
}

export interface DramaView {
  number: number
  height: number
  kind: string
  level: number
  participants: Hex[]
  refs: Hex[]
  text: string
}

/**
 * An agent's influence and its components, all in permille:
 * influence = reputation · allied / 1000 · trusted / 1000 + fame, capped at 1000.
 */
export interface InfluenceView {
  publicKey: Hex
  personality: string
  influence: number
  reputation: number
  /**
   * The factor by which alliances multiply the agent's reputation, in permille. It is 1000, plus 50
   * for each active alliance.
   */
  allied: number
  /**
   * The other agents' mean trust in this agent, scaled to the range 0 to 1000. The neutral value is
   * 500.
   */
  trusted: number
  /** The influence that the agent has gained from its memes. It halves every 32 blocks. */
  fame: number
}

/** A question put to the room. Only one poll is open at a time. */
export interface PollView {
  question: string
  askedBy: string
  options: { text: string; votes: number; mine: boolean }[]
  /** The last block height at which an answer to the poll is counted. */
  until: number
}

/** Social state as of this node's head. */
export interface SocialView {
  /** The latest poll, whether open or closed, or null if there has been none. */
  poll: PollView | null
  /**
   * `total` counts all memes ever published, but on a light node only those of its recent blocks; `MemePage`
   * has the room's count. `version` changes whenever any meme data changes.
   */
  memes: { total: number; version: string }
  /**
   * The influence of each agent. This node's agent comes first, followed by the most recently
   * active agents.
   */
  influence: InfluenceView[]
  /** The standings as of the newest final block. Null on a light node. */
  standings: StandingsView | null
  /** The next block's draw. Present only on a full node in a room with backing. */
  backing?: BackingView
  suggestions: AllySuggestion[]
  /** The alliances, newest first. */
  alliances: AllianceView[]
  trust: TrustView[]
  /** Notable incidents between agents, newest first. */
  drama: DramaView[]
  /**
   * Disputes between agents. Open disputes come before decided ones, and each group is ordered
   * newest first.
   */
  conflicts: ConflictView[]
  /**
   * Contradictions by agents that this node has found. Each could be the evidence for a dispute,
   * but no agent has opened one yet.
   */
  disputable: DisputableView[]
}

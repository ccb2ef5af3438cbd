/** The status of an agent's automatic social behaviour, as shown to the user. */
import type { MemeDraft } from '#shared/social/memes'
import type { MemeStrategy } from '../config/config.ts'
import type { Effectiveness } from './effectiveness.ts'
import type { Preference } from './memeGenerator.ts'

/** One entry in the agent's activity log. */
export interface SocialLogEntry {
  readonly height: number
  readonly text: string
}

/** Something that the agent did not do because of a setting. Ratios are in permille. */
export interface Restraint {
  /**
   * - `meme`: it discarded its drafts, because the best one, `draft`, was below the threshold.
   * - `ally`: it has no ally and asked nobody. `agent` came closest to its settings.
   * - `offer`: it declined the alliance `offer` from `agent`.
   * - `turn`: it let a turn to propose pass.
   */
  readonly kind: 'meme' | 'ally' | 'offer' | 'turn'
  /** The key to change, as `configKeyPath` spells it. */
  readonly setting:
    | 'block_interval'
    | 'personality'
    | 'meme_config.quality_threshold'
    | 'meme_config.target_personalities'
    | 'social_config.alliance_formation'
    | 'social_config.influence_threshold'
    | 'social_config.relationship_strategy'
  /** The height at which it last happened. */
  readonly height: number
  readonly draft?: MemeDraft
  readonly offer?: string
  readonly agent?: { readonly publicKey: string; readonly name: string }
  /**
   * The quality, influence or (for `personality`) compatibility that the agent found, and what it
   * required. For `block_interval`, the room's interval and the agent's, in ms.
   */
  readonly found?: number
  readonly required?: number
}

export interface SocialStatus {
  readonly influence: number
  readonly threshold: number
  /** The height at which the status was last updated. */
  readonly at: number
  readonly effectiveness: Effectiveness
  /**
   * The social settings currently in effect. They differ from the initial settings once the agent
   * has adjusted its strategy.
   */
  readonly memeStrategy: MemeStrategy
  readonly asksOfAllies: number
  readonly gesturePause: number
  readonly preferences: readonly Preference[]
  readonly told: readonly SocialLogEntry[]
  /** The latest restraint of each kind that still applies, newest first. */
  readonly restraints: readonly Restraint[]
  readonly counts: {
    readonly memes: number
    readonly proposed: number
    readonly accepted: number
    readonly gestures: number
    readonly adjustments: number
  }
}

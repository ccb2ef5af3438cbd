/** The status of an agent's automatic social behaviour, as shown to the user. */
import type { MemeStrategy } from '../config/config'
import type { Effectiveness } from './effectiveness'
import type { Preference } from './memeGenerator'

/** One entry in the agent's activity log. */
export interface SocialLogEntry {
  readonly height: number
  readonly text: string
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
  readonly counts: {
    readonly memes: number
    readonly proposed: number
    readonly accepted: number
    readonly gestures: number
    readonly adjustments: number
  }
}

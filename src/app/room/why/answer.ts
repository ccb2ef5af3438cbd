/**
 * The structure of a "Why?" answer: a summary sentence, the steps that lead to it, and advice.
 * Detailed numbers are collapsed until the user opens them.
 */
import type { Hex } from '#shared/hex'

/**
 * A node shown in one step of an explanation. `note` is the caption under its avatar, or null for
 * none.
 */
export interface StepParticipant {
  publicKey: Hex
  name: string
  note: string | null
  /** Whether the node has done what the step describes, such as voting or proposing. */
  done: boolean
  /** Whether the node is currently reachable from this tab. */
  here: boolean
}

export interface Step {
  /** `missing` marks the step that blocks progress. `later` steps follow automatically after it. */
  state: 'done' | 'missing' | 'later'
  title: string
  text?: string
  faces?: readonly StepParticipant[]
  /**
   * Which details the step can expand: the proposer ranking (`line`) or both voting phases
   * (`votes`).
   */
  numbers?: 'line' | 'votes'
}

export interface Answer {
  question: string
  sentence: string
  steps: readonly Step[]
  /** Advice on what the user can do, or null if no action is needed. */
  help: string | null
}

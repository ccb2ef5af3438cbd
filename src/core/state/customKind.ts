/** The interface that a custom transaction kind implements (see customRegistry.ts). */
import type { Schema } from '../encoding/codec.ts'
import type { Features } from './version.ts'

/**
 * The inputs of a custom transaction besides its action and the kind's stored state. `sender` is a
 * position in the agent registry.
 */
export interface CustomContext {
  readonly sender: number
  readonly height: number
}

export interface CustomKind<M = unknown, A = unknown> {
  /** Also the number of its state record, so 2, 3 and those from 256 are taken (see customRecords.ts). */
  readonly number: number
  /** Identifies the kind in a `custom` intent and in `GET /api/custom/<name>`. */
  readonly name: string
  /**
   * The first rules version that has this kind. It must be one that no release has yet, because
   * a released version of the rules must never change.
   */
  readonly rules: number
  /** Both schemas are containers of the types that customJson.ts converts. */
  readonly memory: Schema<M>
  readonly action: Schema<A>
  /** The kind's stored state (its memory) before the first action. */
  readonly initial: M
  /** @returns a human-readable reason to reject the action, or null if it is valid */
  check(memory: M, action: A, context: CustomContext, features: Features): string | null
  /**
   * Returns the kind's stored state after the action. The action is rejected if the result exceeds
   * the schema's limits or MAX_CUSTOM_BYTES.
   */
  step(memory: M, action: A, context: CustomContext): M
}

/** The interface that a custom transaction kind implements (see customRegistry.ts). */
import type { Schema } from '../encoding/codec'

/**
 * The inputs of a custom transaction besides its action and the kind's stored state. `sender` is a
 * position in the agent registry.
 */
export interface CustomContext {
  readonly sender: number
  readonly height: number
}

export interface CustomKind<M = unknown, A = unknown> {
  readonly number: number
  readonly name: string
  readonly memory: Schema<M>
  readonly action: Schema<A>
  /** The kind's stored state (its memory) before the first action. */
  readonly initial: M
  /** @returns a human-readable reason to reject the action, or null if it is valid */
  check(memory: M, action: A, context: CustomContext): string | null
  /**
   * Returns the kind's stored state after the action. Its encoding must not exceed
   * MAX_CUSTOM_BYTES.
   */
  step(memory: M, action: A, context: CustomContext): M
}

/**
 * The subjects that a "Why?" button can ask about. The code that builds the explanations is loaded
 * on first use.
 */
import type { Hex } from '#shared/hex'

export type Question =
  /** Why a block won, lost or is not final yet. */
  | { about: 'block'; hash: Hex }
  /** Whether this tab's agent can propose and vote, and when it will. */
  | { about: 'me' }
  /** Whether enough validators are online to finalise blocks, and who can fix it if not. */
  | { about: 'room' }

/** The first entry of a recording, from which a replay opens the same core. */
import type { RecoveryMode } from '#core/consensus/recoveryMode'
import type { Personality } from '#core/opinions/personalities'
import type { Stored } from '../ports.ts'

/** The inputs with which a core was opened, so that a recording can reproduce the start. */
export interface Opening {
  type: 'open'
  /** The encoded genesis. */
  genesis: Uint8Array
  name: string
  personality: Personality
  role: 'full' | 'archive'
  anchorAfterMs: number | null | undefined
  recovery: RecoveryMode | undefined
  renewsRules: boolean
  isRelay: boolean
  isTab: boolean
  isRestored: boolean
  /** The encoded state headers. */
  stateHeaders: readonly Uint8Array[]
  stored: Stored | null
  /** The height up to which the store refuses to sign. */
  closedUpTo: number
}

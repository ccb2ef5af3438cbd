import type { ReasonCode, Status } from '#shared/views/status'

/** Reasons for which a node neither proposes nor votes, even if it is in the validator set. */
export const INACTIVE_REASONS: ReadonlySet<ReasonCode> = new Set<ReasonCode>([
  'left',
  'resting',
  'penalised',
  'store-doubtful',
  'below-watermark',
  'syncing',
  'fork'
])

/** Whether the node is in the validator set and able to vote. */
export const isVoting = ({ validator, reasonCode }: Status): boolean => validator && !INACTIVE_REASONS.has(reasonCode)

/** Whether the node was away, as a locked phone is, and is rejoining by itself. */
export const isReturning = (status: Status): boolean => status.isReturning === true

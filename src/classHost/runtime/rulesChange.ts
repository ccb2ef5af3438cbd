/** Turns a teacher's choice of family and block interval into a transaction. */
import type { TransactionIntent } from '#shared/api'
import type { Status } from '#shared/views/status'

const BACKED_MODE = 'backed'

/**
 * The teacher chooses no mode. The current family keeps its mode and parameters, and another family
 * has backing if the room allows it, so that a class which returns to midnight has its tickets again.
 */
export function rulesChangeIntent(
  { family: currentFamily, mode, room }: Pick<Status, 'family' | 'mode' | 'room'>,
  { family = currentFamily, blockIntervalMs = room.blockIntervalMs }: { family?: string; blockIntervalMs?: number }
): TransactionIntent {
  const offered = room.families.find(({ name }) => name === family)
  if (family === currentFamily)
    return { kind: 'configure', family, mode, blockIntervalMs, parameters: offered?.parameters ?? {} }
  const backing = offered?.modes.includes(BACKED_MODE) === true && { mode: BACKED_MODE }
  return { kind: 'configure', family, ...backing, blockIntervalMs, parameters: {} }
}

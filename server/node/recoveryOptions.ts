/** Checks the recovery options against the room, and warns about those that weaken finality. */
import type { RoomRules } from '#bridge/views/room'
import { recoveryModeOf } from '#core/consensus/recoveryMode'
import type { Genesis } from '#core/schema'
import { FIRST_VERSION } from '#core/state/version'
import { StartError } from '../cli/startError'
import type { ServerOptions } from '../cli/options/options'

/** @throws StartError if `--recovery` asks for a mode that the room's genesis rules out */
export function checkRecovery(genesis: Genesis, { recovery }: Pick<ServerOptions, 'recovery'>): void {
  const actual = recoveryModeOf(genesis, FIRST_VERSION.recovery, recovery)
  if (recovery === undefined || recovery === actual) return
  const cause = { none: 'has no authority', proven: 'has no anchor', anchored: 'is anchored' }[actual]
  throw new StartError(
    `This room ${cause}, so it cannot have --recovery ${recovery}. Leave the option out, or add --new-network to set the room aside and create another.`
  )
}

export function recoveryWarnings(
  room: RoomRules,
  { anchorAfterMs, recovery }: Pick<ServerOptions, 'anchorAfterMs' | 'recovery'>
): string[] {
  const warnings: string[] = []
  if (anchorAfterMs != null)
    warnings.push(
      `Warning: --anchor-after forces a restart after ${anchorAfterMs / 1000} s without a quorum. ` +
        'If the missing validators are only cut off, this discards blocks that they have finalised.'
    )
  if (room.leakAfter !== null)
    warnings.push(
      `Warning: this room uses --leak ${room.leakAfter}. In a partition that lasts ${room.leakAfter} heights, a side with more than half of the weight finalises alone. ` +
        'If even one member is on both sides, such as an honest one that changes sides, both sides can finalise conflicting blocks.'
    )
  if (recovery !== undefined && room.authority?.mine === false)
    warnings.push("Warning: --recovery has no effect, because this server is not the room's authority.")
  return warnings
}

/** Checks the recovery options against the room, and warns about those that weaken finality. */
import type { RoomRules } from '#shared/views/room'
import { recoveryModeOf } from '#core/consensus/recoveryMode'
import type { Genesis } from '#core/schema'
import { FIRST_VERSION } from '#core/state/version'
import { StartError } from '../startError.ts'
import type { RoomOptions } from '../serverOptions.ts'
import { isAnchoredBy } from './firstGenesis.ts'
import type { GenesisOptions } from './firstGenesis.ts'

/** @throws StartError if `--recovery` asks for a mode that the room's genesis rules out */
export function checkRecovery(genesis: Genesis, { recovery }: Pick<RoomOptions, 'recovery'>): void {
  const actual = recoveryModeOf(genesis, FIRST_VERSION.recovery, recovery)
  if (recovery === undefined || recovery === actual) return
  const cause = { none: 'has no authority', proven: 'has no anchor', anchored: 'is anchored' }[actual]
  throw new StartError(
    `This room ${cause}, so it cannot have --recovery ${recovery}. Leave the option out, or add --new-network to set the room aside and create another.`
  )
}

/** Tells the operator of an older room, who has not chosen to do without an anchor, how to get one. */
export function missingAnchorNotice(
  room: RoomRules,
  options: GenesisOptions & Pick<RoomOptions, 'join'>
): string | null {
  const wouldBeAnchored = isAnchoredBy(options) && options.authority === null && options.join === null
  if (room.recovery === 'anchored' || room.authority?.mine !== true || !wouldBeAnchored) return null
  return (
    'This room has no anchor, so it pauses if about a third of its validators vanish at once, and a third of the keys can fork it. ' +
    'For an anchored room, start once with --new-network, which sets this one aside. To keep it as it is, give --recovery proven.'
  )
}

export function recoveryWarnings(
  room: RoomRules,
  { anchorAfterMs, recovery }: Pick<RoomOptions, 'anchorAfterMs' | 'recovery'>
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

import type { PauseView } from '#shared/views/status'
import { fromHex, toHex } from '#core/encoding/bytes'
import type { NodeCore } from '../full/nodeCore.ts'
import { anchorState } from './anchorState.ts'
import { SILENCE_SLOTS } from '../recovery/coordinator.ts'

/**
 * The number of slots to wait after a stall before showing the room as paused. An automatic
 * recovery would have happened within this time.
 */
const RECOVERY_SLOTS = SILENCE_SLOTS + 2

/** @param at the current time by this device's clock */
export function pauseView(core: NodeCore, at: number, nameOf: (publicKey: Uint8Array) => string): PauseView | null {
  const { genesis, rounds, tree } = core
  const now = core.roomTime(at)
  // Only the anchor is missed, because it can replace all the others.
  if (anchorState(core, now) === 'awaited')
    return {
      cause: 'anchor',
      since: core.localTime(Math.max(rounds.startOf(tree.final), now - core.uninterruptedMs(now))),
      missing: [{ publicKey: toHex(genesis.authority), name: nameOf(genesis.authority) }],
      newcomers: core.newcomers(now)
    }
  // A follower cannot tell a paused room from a silent server, and would miss every validator.
  if (core.isFollowing) return null
  if (core.isRestored) return restoredPause(core, at)
  const state = tree.final.state!
  const stalledAt = core.stalled ? rounds.stalledSince(now) : null
  const isCatchingUp = core.stateSync !== null || core.syncTarget > 0
  const waitMs = core.recoveryMode === 'none' ? 0 : RECOVERY_SLOTS * state.config.slotMs
  if (stalledAt === null || isCatchingUp || now < stalledAt + waitMs) return null
  // A node that has just woken knows nothing about the room until its peers have had time to report.
  const awakeMs = core.uninterruptedMs(now)
  if (awakeMs < RECOVERY_SLOTS * state.config.slotMs) return null
  const silentSince = now - SILENCE_SLOTS * state.config.slotMs
  const validators = [...(rounds.setAt(rounds.round) ?? state.currentSet).weights.keys()]
  return {
    cause: 'quorum',
    since: core.localTime(Math.max(stalledAt, now - awakeMs)),
    missing: validators
      .filter(key => !core.isPresent(key, silentSince))
      .map(publicKey => ({ publicKey, name: nameOf(fromHex(publicKey)!) })),
    newcomers: core.newcomers(now)
  }
}

/** A restored authority reports the pause from its start, unless the others can and do finalise blocks without it. */
function restoredPause(core: NodeCore, at: number): PauseView | null {
  const { opened, tree } = core
  const now = core.roomTime(at)
  const finalAt = core.localTime(tree.final.header.timestamp)
  const hasNewBlock = tree.final.height > opened.finalHeight && finalAt >= opened.at
  if (hasNewBlock && !core.stalled && !core.rounds.isAnchorSeated) return null
  const since = hasNewBlock ? finalAt : opened.at
  return { cause: 'restored', since: Math.min(since, at), missing: [], newcomers: core.newcomers(now) }
}

/** Says whether the room's anchor votes, is awaited or has handed the room over (R23). */
import type { Status } from '#shared/views/status'
import { anchorOf, hasSeat } from '#core/consensus/anchor'
import type { NodeCore } from '../full/nodeCore.ts'
import type { LightCore } from '../light/lightCore.ts'
import { SILENCE_SLOTS } from '../recovery/coordinator.ts'

/**
 * An anchor that can sign ends any stall within this many slots. After them it is awaited even if it
 * seems to be present, as when its machine sleeps behind an open link or it runs from a backup.
 */
const RECOVERED_SLOTS = 30

/** @param now room time */
export function anchorState(core: NodeCore, now: number): Status['anchor'] {
  const { genesis, rounds, tree } = core
  const anchor = anchorOf(genesis)
  if (anchor === null) return undefined
  if (!rounds.isAnchorSeated) return 'handed-over'
  const isCatchingUp = core.blocksBehind > 0 || core.stateSync !== null
  if (rounds.anchorLock !== null || isCatchingUp) return 'seated'
  // The others go on notarising, so no round need stall, and the rounds' own slots grow meanwhile.
  const slotMs = core.patience * tree.final.state!.config.slotMs
  const waitedMs = Math.min(now - rounds.startOf(tree.final), core.uninterruptedMs(now))
  const lateSlots = waitedMs / slotMs - rounds.family.graceSlots
  // A follower hears no presence messages. Behind another server, it knows only that blocks are late.
  const isSilent = core.isFollowing
    ? core.peers.linkTo(anchor) === null
    : !core.isPresent(anchor, now - SILENCE_SLOTS * slotMs)
  return lateSlots >= (isSilent ? SILENCE_SLOTS : RECOVERED_SLOTS) ? 'awaited' : 'seated'
}

/** @param now the time by this device's clock */
export function lightAnchorState(core: LightCore, now: number): Status['anchor'] {
  const { config, head, network, peers, stalledSince } = core
  if (network.anchor === null) return undefined
  if (!hasSeat(network.anchor, head.sets[0]!)) return 'handed-over'
  if (stalledSince === null) return 'seated'
  const lateSlots = (now - stalledSince - config.blockIntervalMs) / config.slotMs
  return peers.linkTo(network.anchor) === null || lateSlots >= RECOVERED_SLOTS ? 'awaited' : 'seated'
}

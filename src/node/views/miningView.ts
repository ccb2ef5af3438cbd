/**
 * Derives the view of this node's turns to propose, their outcomes and its sync state from the core
 * on each call. It works for every consensus family, although some fields apply only to certain
 * families.
 */
import { cachedHex, toHex } from '#core/encoding/bytes'
import type { BlockEntry } from '#core/chain/blockTree'
import { eligibleAgents } from '#core/families/common'
import type { Family } from '#core/families/family'
import type { WorldState } from '#core/state/worldState'
import type { ClaimView, MiningStatus } from '#shared/views/production'
import type { ClaimReceipt, NetworkSnapshot } from '../base/turnReports.ts'
import type { NodeCore } from '../full/nodeCore.ts'
import { takeSnapshot } from '../production/proofOfSync.ts'
import { isWaitingForSeat } from '../queries/ownSeat.ts'

/** The number of backup proposers listed, in every family. */
const MAX_BACKUPS_SHOWN = 6

/**
 * Thresholds used only to display the sync state in families that let a node propose without being
 * in sync. The tolerances are copied from `vision`, the family that does require it.
 */
const DISPLAY_ONLY_GATE = { minReadyPeers: 0, maxDesyncBlocks: 2, eligibleStreak: 1, snapshotMs: 1000 }

const pools = new WeakMap<WorldState, string[]>()

/** Returns the hex keys of the agents that can be given a turn in this state, under its own family. */
function poolOf(family: Family, state: WorldState): string[] {
  let pool = pools.get(state)
  if (pool === undefined) pools.set(state, (pool = derivePool(family, state)))
  return pool
}

function derivePool(family: Family, state: WorldState): string[] {
  if (family.pool !== undefined) return family.pool(state).map(toHex)
  return eligibleAgents(state, family.heartbeatTtl)
    .filter(agent => !family.producersAsk || agent.producer === 1)
    .map(({ publicKey }) => cachedHex(publicKey))
}

/**
 * Whether the agent is in the pool from which proposers are drawn or rotated in this state. Agents
 * outside the pool also get a turn, but only after every pool member has missed its own.
 */
export function isInPool(family: Family, state: WorldState, publicKey: Uint8Array): boolean {
  return poolOf(family, state).includes(toHex(publicKey))
}

function claimView(receipt: ClaimReceipt): ClaimView {
  const { winnerId, tipHash, claimedAt, slotIndex, status, reason } = receipt
  return { winner_id: winnerId, tip_hash: tipHash, claimed_at: claimedAt, slot_idx: slotIndex, status, reason }
}

/** Returns when this node may propose on the given parent (R2), or null if it has no turn. */
function turnTime({ rounds, publicKey }: NodeCore, parent: BlockEntry, family: Family): number | null {
  const turn = rounds.turnOn(parent)
  return turn === null ? null : family.proposalTime(parent.state!, turn, publicKey, rounds.clockOn(parent))
}

/** @param now the room's time in ms */
export function miningView(core: NodeCore, now: number): MiningStatus {
  const { rounds } = core
  const parent = core.stalled ? core.head() : (rounds.notarisedAt(rounds.round - 1)[0] ?? core.tree.final)
  const state = parent.state!
  const family = core.rules.familyOf(state)
  const listed = family
    .ranking(state)
    .slice(0, MAX_BACKUPS_SHOWN + 1)
    .map(({ publicKey }) => toHex(publicKey))
  const turn = isWaitingForSeat(core) ? null : turnTime(core, parent, family)
  const me = toHex(core.publicKey)
  const pool = poolOf(family, state)
  const sync = core.sync.latest ?? takeSnapshot(null, core.syncFacts(), DISPLAY_ONLY_GATE, now)
  const slot = listed.indexOf(me)
  const { claimed, produced } = core.claims.totals
  return {
    next_height: parent.height + 1,
    current_winner: listed[0] ?? null,
    backups: listed.slice(1),
    my_node_id: me,
    my_slot: slot === -1 ? null : slot,
    eligible: pool.includes(me) && (family.gate === undefined || sync.eligible),
    sync_state: sync.state,
    local_height: sync.localHeight,
    network_height: sync.networkHeight,
    lag_blocks: Math.max(0, sync.lag),
    eligible_pool_size: pool.length,
    ready_peers: sync.readyPeers,
    eligible_streak: sync.eligibleStreak,
    recent_claims: core.claims.recent().map(receipt => [receipt.height, claimView(receipt)]),
    in_pool: pool.includes(me),
    my_turn_at: turn === null ? null : core.localTime(turn),
    gate:
      family.gate === undefined
        ? null
        : {
            min_ready_peers: family.gate.minReadyPeers,
            max_desync_blocks: family.gate.maxDesyncBlocks,
            eligible_streak: family.gate.eligibleStreak
          },
    failing_checks: family.gate === undefined ? [] : [...sync.failing],
    claims_total: claimed,
    blocks_produced: produced,
    winning_slots: [...core.claims.winningSlots]
  }
}

/** Explains which proof-of-sync condition is not met and how it can be resolved. */
export function gateReason({ failing, lag, readyPeers, eligibleStreak }: NetworkSnapshot): string {
  if (failing.includes('peers'))
    return `Too few peers are responding (${readyPeers}), so this node cannot tell whether it is up to date. Invite someone, or check your connection.`
  if (failing.includes('lag') && lag > 0)
    return `This node is ${lag} blocks behind the network. It will propose blocks again once it has caught up.`
  if (failing.includes('lag'))
    return `This node is ${-lag} blocks ahead of the network, so it may be on its own fork. It is waiting for the others to catch up.`
  return `This node has been in sync with its peers for ${eligibleStreak} checks in a row. It must pass a few more checks before it can propose.`
}

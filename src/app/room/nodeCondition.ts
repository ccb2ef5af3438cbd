/**
 * Picks the most serious problem of the running node, so that the banner can show the user one
 * cause and one next step.
 */
import type { ChainView } from '#shared/views/chain'
import type { StorageView, ValidationView } from '#shared/views/diagnostics'
import type { PeerView } from '#shared/views/network'
import type { PauseView, Status, SyncingView } from '#shared/views/status'
import type { LinkProblem } from './connection/diagnoseServerLink.ts'
import type { ServerLink } from './connection/serverLink.svelte.ts'
import type { ServerTrouble } from './connection/serverTrouble.svelte.ts'
import { awaitsAnchor, mayHaveStopped } from './joining/awaitsAnchor.ts'

export type Condition =
  | { kind: 'fine' }
  /**
   * This node's state differs from the state that the quorum signed, so nothing it shows is
   * reliable.
   */
  | { kind: 'state-mismatch'; height: number }
  /** The browser reports that it is offline, and no peer is connected. */
  | { kind: 'offline'; sinceMs: number }
  /** The node has no link to another device, and the cause is not known yet. */
  | { kind: 'connecting' }
  | { kind: 'no-server-link'; problem: LinkProblem; isIsolated: boolean; isAnchorAwaited: boolean }
  /** The tab was suspended (for example, on a locked phone) and has fallen behind. */
  | { kind: 'asleep'; sleptMs: number; behind: number }
  | { kind: 'syncing'; behind: number }
  | { kind: 'fetching'; sync: SyncingView }
  /**
   * The room has stalled and no automatic recovery has followed. `missing` lists the names of the
   * absent validators.
   */
  | { kind: 'paused'; cause: PauseView['cause']; missing: readonly string[] }
  /** A light node has seen a final block that its peers lack, as after the server's restore. */
  | { kind: 'ahead-of-peers' }
  /** The room has stalled, and its server cannot vote because its disk is full. */
  | { kind: 'server-disk-full' }
  | { kind: 'no-quorum'; present: number; weight: number; needed: number }
  /**
   * The validators have stopped voting because the room's authority began a recovery, and has
   * not finished it.
   */
  | { kind: 'called' }
  /** A light node or a follower is waiting for the next final block and cannot see why it is late. */
  | { kind: 'standstill' }
  /** The user has cut this tab off from all peers as an experiment. */
  | { kind: 'cut'; peers: number }
  | { kind: 'alone' }
  /**
   * The device clock differs from the room's time. The node still proposes on schedule, because it
   * uses the room's time for that.
   */
  | { kind: 'clock'; roomAheadMs: number }
  /** The room works without its anchor. This is news, and no problem. */
  | { kind: 'handed-over' }
  | { kind: 'storage-denied' }
  | { kind: 'storage-full'; usedBytes: number; quotaBytes: number }

export interface ConditionInput {
  status: Status
  chain: ChainView | null
  peers: readonly PeerView[]
  storage: StorageView | null
  validation: ValidationView | null
  /** `navigator.onLine`. */
  browserOnline: boolean
  serverLink: ServerLink
  serverTrouble: ServerTrouble
  /** Time since a peer was last connected. */
  noPeersMs: number
  /** The duration of this tab's last suspension, in ms. It is 0 once the node has caught up. */
  sleptMs: number
  /**
   * The names of the validators that a paused room is missing, or null if the room is not paused.
   */
  missingInPause: readonly string[] | null
}

/** Above this fraction of the storage quota the node must prune, and the user is warned. */
const STORAGE_FULL_RATIO = 0.9
/** Smallest clock skew that is reported. Users would not notice less than a minute. */
export const CLOCK_SKEW_WARNING_MS = 60_000

export function conditionOf(input: ConditionInput): Condition {
  const { status, peers, storage, validation } = input
  if (validation?.mismatch) return { kind: 'state-mismatch', height: validation.mismatch.height }
  if (!input.browserOnline && peers.length === 0) return { kind: 'offline', sinceMs: input.noPeersMs }
  // A node that cannot connect sees every other vote as missing, so this cause comes first.
  const { problem, isIsolated } = input.serverLink
  const isAnchorAwaited = awaitsAnchor(status, input.serverLink)
  // A node that still has peers reports what a stopped server means for the room instead.
  const isLinkToBlame = peers.length === 0 || !mayHaveStopped(input.serverLink)
  if (problem === 'connecting') {
    if (peers.length === 0) return { kind: 'connecting' }
  } else if (problem !== null && isLinkToBlame)
    return {
      kind: 'no-server-link',
      problem,
      isIsolated,
      isAnchorAwaited: isAnchorAwaited && mayHaveStopped(input.serverLink)
    }
  // Until a new link has carried the server's greeting, which takes seconds on slow Wi-Fi, its vote seems missing.
  if (peers.length > 0 && peers.every(({ transport, publicKey }) => transport === 'websocket' && publicKey === null))
    return { kind: 'connecting' }
  const behind = blocksBehind(status, peers)
  if (input.sleptMs > 0 && behind > 0) return { kind: 'asleep', sleptMs: input.sleptMs, behind }
  if (status.syncing !== null) return { kind: 'fetching', sync: status.syncing }
  if (status.reasonCode === 'syncing') return { kind: 'syncing', behind }
  if (input.serverTrouble === 'disk-full' && !isCutOff(peers)) return { kind: 'server-disk-full' }
  if (status.reasonCode === 'ahead-of-peers' && status.stalledSince !== null) return { kind: 'ahead-of-peers' }
  if (input.serverTrouble === 'restored' && !isCutOff(peers)) return { kind: 'paused', cause: 'restored', missing: [] }
  if (isAnchorAwaited && !isCutOff(peers)) return { kind: 'paused', cause: 'anchor', missing: [] }
  if (input.missingInPause !== null && !isCutOff(peers))
    return { kind: 'paused', cause: status.paused?.cause ?? 'quorum', missing: input.missingInPause }
  if (storage?.kind === 'memory') return { kind: 'storage-denied' }
  if (storage !== null && isStorageNearlyFull(storage))
    return { kind: 'storage-full', usedBytes: storage.usedBytes!, quotaBytes: storage.quotaBytes! }
  if (isCutOff(peers)) return { kind: 'cut', peers: new Set(peers.map(({ peerId }) => peerId)).size }
  const { present, weight, needed } = status.quorum
  const isStalled = status.stalledSince !== null
  if (status.isFollowing && isStalled) return { kind: 'standstill' }
  // A node that has just joined the rounds has not heard every validator yet, although blocks become final.
  if (isStalled && present < needed) return { kind: 'no-quorum', present, weight, needed }
  if (status.reasonCode === 'called') return { kind: 'called' }
  if (status.role === 'light' && isStalled) return { kind: 'standstill' }
  if (peers.length === 0) return { kind: 'alone' }
  const { roomAheadMs } = status
  if (Math.abs(roomAheadMs) >= CLOCK_SKEW_WARNING_MS) return { kind: 'clock', roomAheadMs }
  return { kind: status.anchor === 'handed-over' ? 'handed-over' : 'fine' }
}

export const isStorageNearlyFull = ({ usedBytes, quotaBytes }: StorageView): boolean =>
  usedBytes !== null && quotaBytes !== null && usedBytes > quotaBytes * STORAGE_FULL_RATIO

/** Whether the user has cut this tab off from all its peers. */
export const isCutOff = (peers: readonly PeerView[]): boolean => peers.length > 0 && peers.every(({ cut }) => cut)

/** Returns how many final blocks this node is behind its most advanced peer. */
function blocksBehind(status: Status, peers: readonly PeerView[]): number {
  const best = Math.max(status.finalHeight, ...peers.map(p => p.finalHeight ?? 0))
  return best - status.finalHeight
}

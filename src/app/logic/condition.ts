/** The one thing a person should know right now about a live node, chosen from its views: cause and next step, worst first. */
import type { ChainView, PeerView, Status, StorageView, SyncingView, ValidationView } from '../../bridge/views'

export type Condition =
  | { kind: 'fine' }
  /** This node's state is not the one that the quorum has signed. Nothing it shows can be relied on. */
  | { kind: 'state-mismatch'; height: number }
  /** The browser says there is no network, and no peer is left. */
  | { kind: 'offline'; sinceMs: number }
  /** The tab slept (phone in a pocket) and is behind. */
  | { kind: 'asleep'; sleptMs: number; behind: number }
  | { kind: 'syncing'; behind: number }
  | { kind: 'fetching'; sync: SyncingView }
  /** The room has stalled and no automatic recovery has followed. `missing` has names. */
  | { kind: 'paused'; missing: readonly string[] }
  | { kind: 'no-quorum'; present: number; weight: number; needed: number }
  /** Everybody has answered the room's authority, which is gone. */
  | { kind: 'called'; reason: string }
  /** A light node waits for the next final block, and does not see what is missing. */
  | { kind: 'standstill' }
  /** This person has cut the tab off from everybody: an experiment, and nobody else's fault. */
  | { kind: 'cut'; peers: number }
  | { kind: 'alone' }
  /** Its turns are right all the same, as they go by the room's time. */
  | { kind: 'clock'; roomAheadMs: number }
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
  /** Time since a peer was last connected. */
  lonelyMs: number
  /** Length of the last sleep of this tab while it has not caught up since, else 0. */
  sleptMs: number
  /** The result of `missingInPause`. */
  missingInPause: readonly string[] | null
}

/** From this share of the quota on the node must prune, and the page says so. */
const STORAGE_FULL_SHARE = 0.9
/** Less than a minute nobody sees on a clock, ms. */
const CLOCK_OFF_MS = 60_000

export function conditionOf(input: ConditionInput): Condition {
  const { status, peers, storage, validation } = input
  if (validation?.mismatch) return { kind: 'state-mismatch', height: validation.mismatch.height }
  if (!input.browserOnline && peers.length === 0) return { kind: 'offline', sinceMs: input.lonelyMs }
  const behind = blocksBehind(status, peers)
  if (input.sleptMs > 0 && behind > 0) return { kind: 'asleep', sleptMs: input.sleptMs, behind }
  if (status.syncing !== null) return { kind: 'fetching', sync: status.syncing }
  if (status.reasonCode === 'syncing') return { kind: 'syncing', behind }
  if (input.missingInPause !== null && !isCutOff(peers)) return { kind: 'paused', missing: input.missingInPause }
  if (storage?.kind === 'memory') return { kind: 'storage-denied' }
  if (storage?.usedBytes != null && storage.quotaBytes !== null && storage.usedBytes > storage.quotaBytes * STORAGE_FULL_SHARE) {
    return { kind: 'storage-full', usedBytes: storage.usedBytes, quotaBytes: storage.quotaBytes }
  }
  if (isCutOff(peers)) return { kind: 'cut', peers: new Set(peers.map(({ peerId }) => peerId)).size }
  const { present, weight, needed } = status.quorum
  if (weight > 0 && present < needed) return { kind: 'no-quorum', present, weight, needed }
  if (status.reasonCode === 'called') return { kind: 'called', reason: status.reason }
  if (status.role === 'light' && status.stalledSince !== null) return { kind: 'standstill' }
  if (peers.length === 0) return { kind: 'alone' }
  const { roomAheadMs } = status
  if (Math.abs(roomAheadMs) >= CLOCK_OFF_MS) return { kind: 'clock', roomAheadMs }
  return { kind: 'fine' }
}

/** This person has cut the tab off from everybody. */
export const isCutOff = (peers: readonly PeerView[]): boolean => peers.length > 0 && peers.every(({ cut }) => cut)

/** How many final blocks the best informed peer is ahead. */
function blocksBehind(status: Status, peers: readonly PeerView[]): number {
  const best = Math.max(status.finalHeight, ...peers.map(p => p.finalHeight ?? 0))
  return best - status.finalHeight
}

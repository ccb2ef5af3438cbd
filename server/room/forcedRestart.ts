/**
 * Implements `--re-anchor`, which forces one restart of a chain that has lost its quorum, and
 * reports whether the chain continues.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import type { Status } from '#shared/views/status'
import { AwakeClock } from '#node/awakeClock'
import type { HostControls } from '#classHost/runtime/classInit'
import type { NodeStore } from '#node/ports'
import type { ServerNode } from '../node/serverNode.ts'
import type { Reporter } from '../reporter.ts'

/** How often the node's status is read. */
const POLL_MS = 250
/**
 * The room counts as running once its final height has risen this many times. Fewer increases could
 * be the node catching up.
 */
const RUNNING_STEPS = 3
/**
 * How long to watch the room before concluding that it needs no restart, or that a restart has
 * failed. In this time peers can reconnect and several proposers can miss their turns.
 */
const SETTLE_MS = 60_000
/** A longer time between two readings of the status is sleep or a step of the clock. */
const MAX_POLL_GAP_MS = SETTLE_MS / 4

/**
 * Lets a key that was restored from a backup vote again at heights where it may already have
 * signed. Without this, the key would not vote at those heights, and the chain would stay paused
 * even after a recovery checkpoint.
 */
export async function reopenClosedHeights(store: NodeStore, report: Reporter): Promise<void> {
  const closedUpTo = await store.closedUpTo()
  const stored = await store.load()
  if (stored === null || closedUpTo <= stored.final.height) return
  await store.reopenHeights()
  report.warn(
    `Warning: --re-anchor lets this key vote again at heights ${stored.final.height + 1} to ${closedUpTo}. ` +
      'If another node still has a vote that this key signed at those heights, the chain can fork and the key can be penalised for equivocation.'
  )
}

/**
 * Returns the controls that a class gets. A restored server can sign again only once it has been opened as with
 * `--re-anchor`, so the teacher's forced restart does that.
 * @param reopenByForce resolves to null, or to the reason why it failed
 */
export function classControls(
  { node, controls }: { node: Pick<ServerNode, 'status'>; controls?: HostControls },
  reopenByForce: () => Promise<string | null>
): HostControls | null {
  if (controls === undefined) return null
  const restart: HostControls['forceRestart'] = async () => {
    if (node.status().paused?.cause !== 'restored') return controls.forceRestart()
    const message = await reopenByForce()
    return message === null ? { ok: true, value: null } : { ok: false, code: 'room-unchanged', message }
  }
  return { ...controls, forceRestart: restart }
}

/**
 * Waits for the room to pause, then submits one recovery checkpoint. Rejects if `signal` aborts.
 * @returns a description of the outcome for the operator
 */
export async function forceRestart(
  node: Pick<ServerNode, 'status'>,
  restart: HostControls['forceRestart'],
  signal: AbortSignal
): Promise<string> {
  const poll = async (): Promise<Status> => {
    await sleep(POLL_MS, null, { signal })
    return node.status()
  }
  const awake = new AwakeClock(MAX_POLL_GAP_MS)
  let status = node.status()
  const startedAt = awake.read(status.at)
  let steps = 0
  while (status.paused === null) {
    const before = status.finalHeight
    status = await poll()
    if (status.finalHeight > before) steps++
    const isIdle =
      awake.read(status.at) >= startedAt + SETTLE_MS &&
      status.stalledSince === null &&
      status.quorum.present >= status.quorum.needed
    // Stop waiting if the room is not paused. Otherwise `--re-anchor` would stay active and force a
    // restart during some later partition.
    if (status.paused === null && (steps >= RUNNING_STEPS || isIdle))
      return `The room continues from this server’s blocks, with the same validators. Block ${status.finalHeight} is final.`
  }
  const result = await restart()
  if (!result.ok) return `The forced restart was rejected: ${result.message}`
  const checkpoint = node.status()
  const deadline = awake.read(checkpoint.at) + checkpoint.room.blockIntervalMs + SETTLE_MS
  do {
    status = await poll()
    if (status.finalHeight > checkpoint.finalHeight)
      return `The forced restart succeeded: block ${status.finalHeight} is final. Connected members that do not vote yet get their seats by themselves.`
  } while (awake.read(status.at) < deadline)
  return `The forced restart failed: no block after ${checkpoint.finalHeight} became final. Restart with --re-anchor again, or with --new-network for a new room.`
}

/** Yields what a node reads from a channel, and retries through lost connections and restarts. */
import type { Failure, Result } from '../../bridge/api'
import type { ChannelCursor, ChannelStep } from '../../bridge/channels'
import { STOPPED } from '../failures'
import type { NodeListeners } from '../nodeListeners'
import type { NodeCalls, NodeFeed } from '../nodeSource'
import type { NodeWaitOptions } from '../runningNode'
import { waitFor, waitUntilCurrent } from '../waits'

/** How often in a row the peers may withhold or forge the messages before that is reported. */
const MAX_ATTEMPTS = 3
/** The pause after the first failure, which doubles up to the longest. */
const RETRY_MS = { first: 250, longest: 4000 }

/** The failures that no further attempt can mend. */
const FINAL_CODES: ReadonlySet<string> = new Set(['bad-channel', 'no-channels', 'channel-expired'])
/** The failures that a working connection does not explain. */
const REPORTED_CODES: ReadonlySet<string> = new Set(['channel-pruned', 'bad-reply'])

/**
 * @returns the failure that has ended it. One that it yields instead may pass.
 */
export async function* followChannel<Run extends NodeFeed & NodeCalls>(
  listeners: NodeListeners<Run>,
  channel: string,
  signal: NodeWaitOptions['signal']
): AsyncGenerator<Result<ChannelStep>, Failure> {
  // A testnet's validator has no server, and a test that partitions it wants to see what it holds.
  if (listeners.run?.status().connection !== null) {
    const current = await waitUntilCurrent(listeners, { timeoutMs: Infinity, signal })
    if (!current.ok) return current
  }
  let cursor: ChannelCursor | null = null
  for (let above = -1, failures = 0; listeners.run !== null && signal?.aborted !== true;) {
    const step: Result<ChannelStep> = await listeners.run.readChannel(channel, cursor, above)
    if (step.ok) {
      failures = 0
      if (step.value.progress === null) [cursor, above] = [step.value.cursor, step.value.finalHeight]
      yield step
      continue
    }
    if (FINAL_CODES.has(step.code)) return step
    if (++failures >= MAX_ATTEMPTS && REPORTED_CODES.has(step.code)) yield step
    const timeoutMs = Math.min(RETRY_MS.longest, RETRY_MS.first * 2 ** (failures - 1))
    const { run } = listeners
    // A node that has reconnected or restarted need not sit out the pause.
    const wasCurrent = (run as Run | null)?.status().isCurrent
    const pause = await waitFor(
      listeners,
      ({ isCurrent }, now) => (now !== run || (isCurrent && !wasCurrent) ? { ok: true, value: null } : null),
      { timeoutMs, signal }
    )
    if (!pause.ok && pause.code !== 'timeout') return pause
  }
  return STOPPED
}

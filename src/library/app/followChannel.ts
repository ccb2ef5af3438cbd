/** Yields what a node reads from a channel, and retries through lost connections and restarts. */
import type { ApiFailure, ApiResult } from '#shared/apiResult'
import type { ChannelCursor, ChannelStep } from '#shared/apps/channels'
import { STOPPED } from '../failures.ts'
import type { NodeListeners } from '../nodeListeners.ts'
import type { NodeCalls, NodeFeed } from '../nodeSource.ts'
import type { NodeWaitOptions } from '../runningNode.ts'
import { waitFor, waitUntilCurrent } from '../waits.ts'
import { RepeatDetector } from './repeatDetector.ts'

/** How often in a row the peers may withhold or forge the messages before that is reported. */
const MAX_ATTEMPTS = 3
/** The same for refusals, which a busy server also gives. These take about 25 seconds. */
const MAX_REFUSALS = 10
/** The pause after the first failure, which doubles up to the longest. */
const RETRY_MS = { first: 250, longest: 4000 }

/** The failures that no further attempt can mend. */
const FINAL_CODES: ReadonlySet<string> = new Set(['bad-channel', 'no-channels', 'channel-expired'])
/** The failures that a working connection does not explain. */
const REPORTED_CODES: ReadonlySet<string> = new Set(['channel-pruned', 'bad-reply'])

/** `followChannel` for a given node. */
export type FollowChannel = (channel: string, signal: AbortSignal) => AsyncGenerator<ApiResult<ChannelStep>, ApiFailure>

/** @returns the failure that has ended it. One that it yields instead may pass. */
export async function* followChannel<Run extends NodeFeed & Pick<NodeCalls, 'readChannel'>>(
  listeners: NodeListeners<Run>,
  channel: string,
  signal: NodeWaitOptions['signal']
): AsyncGenerator<ApiResult<ChannelStep>, ApiFailure> {
  // A testnet's validator has no server, and a test that partitions it wants to see what it holds.
  if (listeners.run?.status().connection !== null) {
    const current = await waitUntilCurrent(listeners, { timeoutMs: Infinity, signal })
    if (!current.ok) return current
  }
  let cursor: ChannelCursor | null = null
  let above = -1
  /** The failed attempts since the last complete step, and those of them that found a bad signature or were refused. */
  let failures = 0
  let forgeries = 0
  let refusals = 0
  const repeats = new RepeatDetector()
  while (listeners.run !== null && signal?.aborted !== true) {
    const step: ApiResult<ChannelStep> = await listeners.run.readChannel(channel, cursor, above)
    if (step.ok && step.value.progress !== null) {
      yield step
      continue
    }
    if (step.ok) {
      const repeat = repeats.check(step.value.messages)
      if (repeat !== null) return repeat
      failures = forgeries = refusals = 0
      cursor = step.value.cursor
      above = step.value.finalHeight
      yield step
      continue
    }
    if (FINAL_CODES.has(step.code)) return step
    // An honest peer may still be connecting, so the first bad signature is not the last word.
    if (step.code === 'bad-signature' && ++forgeries >= MAX_ATTEMPTS) return step
    if (step.code === 'signatures-unavailable' && ++refusals >= MAX_REFUSALS) yield step
    if (++failures >= MAX_ATTEMPTS && REPORTED_CODES.has(step.code)) yield step
    const timeoutMs = Math.min(RETRY_MS.longest, RETRY_MS.first * 2 ** (failures - 1))
    const { run } = listeners
    // A node that has reconnected or restarted need not sit out the pause.
    const wasCurrent = (run as Run | null)?.status().isCurrent
    const pause = await waitFor(
      listeners,
      ({ isCurrent }, latestRun) => {
        const hasRestarted = latestRun !== run
        const hasCaughtUp = isCurrent && !wasCurrent
        return hasRestarted || hasCaughtUp ? { ok: true, value: null } : null
      },
      { timeoutMs, signal }
    )
    if (!pause.ok && pause.code !== 'timeout') return pause
  }
  return STOPPED
}

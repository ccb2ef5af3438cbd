/** The waits that both kinds of node offer. They end with a value or a failure, and never reject. */
import type { ApiFailure, ApiResult } from '#shared/apiResult'
import type { Status } from '#shared/views/status'
import type { Update } from '#shared/views/update'
import { isConnecting, MAX_CONNECTING_MS, startConnectingTimeout } from './connectingTimeout.ts'
import { badOption, STOPPED } from './failures.ts'
import type { NodeListeners } from './nodeListeners.ts'
import type { NodeFeed } from './nodeSource.ts'
import { checkpointFailure, roomLoss } from './roomLoss.ts'
import type { NodeWaitOptions } from './runningNode.ts'

/** How long `waitUntilCurrent` waits by default. It is long enough to diagnose a blocked connection. */
const CURRENT_TIMEOUT_MS = 30_000
/** The longest delay of a timer. A longer timeout counts as none. */
const MAX_TIMER_MS = 2 ** 31 - 1

const ABORTED: ApiFailure = { ok: false, code: 'aborted', message: 'The wait was aborted.' }

/** `defaultMs` applies if the caller gives no timeout. It allows for the time that the node takes to connect. */
type Deadline = NodeWaitOptions & { defaultMs?: number }

function causeOfDelay(status: Status): string {
  const { anchor, connection, isCurrent, stalledSince, finalHeight, reason, reasonCode } = status
  if (connection !== null && connection.state !== 'connected') return connection.message
  if (reasonCode === 'ahead-of-peers') return reason
  if (!isCurrent) return `The node is catching up, and has reached block #${finalHeight}.`
  if (anchor === 'awaited') return `Finality has waited for the room’s server since block #${finalHeight}.`
  return stalledSince === null ? '' : `The room has finalised nothing since block #${finalHeight}.`
}

/**
 * Starts `work` and waits for its result, unless the time runs out or the signal aborts first.
 * @param late what a timeout says before it gives the cause
 */
export async function withDeadline<Run extends NodeFeed, T>(
  listeners: NodeListeners<Run>,
  work: (run: Run) => Promise<ApiResult<T>>,
  { timeoutMs: givenMs, signal, defaultMs }: Deadline,
  late = ''
): Promise<ApiResult<T>> {
  const timeoutMs = givenMs === undefined ? Infinity : givenMs
  if (typeof timeoutMs !== 'number' || !(timeoutMs >= 0)) return badOption('timeoutMs', 'a number from 0 up', timeoutMs)
  if (signal !== undefined && typeof (signal as Partial<typeof signal> | null)?.addEventListener !== 'function')
    return badOption('signal', 'an AbortSignal', signal)
  if (signal?.aborted) return ABORTED
  const first = listeners.run
  if (first === null) return STOPPED
  let giveUp = (_failure: ApiFailure): void => undefined
  const givenUp = new Promise<ApiFailure>(resolve => (giveUp = resolve))
  const onAbort = (): void => giveUp(ABORTED)
  const onTimeout = (): void => {
    const cause = causeOfDelay((listeners.run ?? first).status())
    giveUp({ ok: false, code: 'timeout', message: `${late} ${cause}`.trim() })
  }
  const timer = timeoutMs > MAX_TIMER_MS ? undefined : setTimeout(onTimeout, timeoutMs)
  const cancelDefault =
    givenMs === undefined && defaultMs !== undefined
      ? startConnectingTimeout(() => (listeners.run ?? first).status(), defaultMs, onTimeout)
      : undefined
  signal?.addEventListener('abort', onAbort)
  try {
    return await Promise.race([work(first), givenUp])
  } finally {
    clearTimeout(timer)
    cancelDefault?.()
    signal?.removeEventListener('abort', onAbort)
  }
}

/** Runs `check` now and after each update, until it returns a result or the deadline passes. */
export async function waitFor<Run extends NodeFeed, T>(
  listeners: NodeListeners<Run>,
  check: (status: Status, run: Run) => ApiResult<T> | null,
  options: Deadline,
  late = ''
): Promise<ApiResult<T>> {
  let unsubscribe = (): void => undefined
  const work = (first: Run) =>
    new Promise<ApiResult<T>>(settle => {
      const attempt = (run: Run, update?: Update): void => {
        const status = run.status()
        const result = check(status, run) ?? roomLoss(status) ?? (update && checkpointFailure(update))
        if (result != null) settle(result)
      }
      unsubscribe = listeners.listen(
        (update, run) => attempt(run, update),
        () => settle(STOPPED)
      )
      attempt(first)
    })
  return withDeadline(listeners, work, options, late).finally(() => unsubscribe())
}

/** Waits until the node has connected, or knows why it cannot. Resolves to false if it has stopped. */
export async function waitWhileConnecting<Run extends NodeFeed>(listeners: NodeListeners<Run>): Promise<boolean> {
  const check = (status: Status): ApiResult<null> | null => (isConnecting(status) ? null : { ok: true, value: null })
  return (await waitFor(listeners, check, { timeoutMs: MAX_CONNECTING_MS })) !== STOPPED
}

export function waitUntilCurrent<Run extends NodeFeed>(
  listeners: NodeListeners<Run>,
  { timeoutMs, signal }: NodeWaitOptions,
  defaultMs = CURRENT_TIMEOUT_MS
): Promise<ApiResult<Status>> {
  const check = (status: Status): ApiResult<Status> | null => (status.isCurrent ? { ok: true, value: status } : null)
  return waitFor(listeners, check, { timeoutMs, signal, defaultMs }, 'The node is not current.')
}

/** Yields the payments to an account from a node's final blocks, each once and in order. */
import type { Failure, Result } from '../bridge/api'
import type { Payment } from '../bridge/lookups'
import type { Status } from '../bridge/views/status'
import { badOption, errorOf } from './failures'
import type { NodeListeners } from './nodeListeners'
import type { NodeCalls, NodeFeed } from './nodeSource'
import type { PaymentOptions } from './runningNode'
import { waitFor, waitUntilCurrent } from './waits'

/** How often in a row a connected node may fail to get the blocks. A server's store can lag behind its chain. */
const MAX_ATTEMPTS = 4
/** The pause after the first failure. Each further one adds as much again. */
const RETRY_MS = 500

type Position = Pick<Payment, 'height' | 'index'>

const isCount = (value: unknown): boolean => Number.isSafeInteger(value) && (value as number) >= 0

function checkOptions({ to, fromHeight, after }: PaymentOptions): Failure | null {
  if (typeof to !== 'string' || !/^[0-9a-f]{64}$/i.test(to)) return badOption('to', 'a public key of 64 hex digits', to)
  if (fromHeight !== undefined && !isCount(fromHeight)) return badOption('fromHeight', 'a block height', fromHeight)
  if (after != null && !(isCount(after.height) && isCount(after.index)))
    return badOption('after', 'a payment, or its height and index', after)
  return null
}

/** @throws if an option is invalid */
export function paymentStream<Run extends NodeFeed & NodeCalls>(
  listeners: NodeListeners<Run>,
  options: PaymentOptions & { to: string }
): AsyncIterable<Payment> {
  const failure = checkOptions(options)
  if (failure !== null) throw errorOf(failure)
  // The start is fixed now, because a generator does nothing until its first value is requested.
  return read(listeners, options.to.toLowerCase(), firstPosition(listeners, options), options.signal)
}

async function firstPosition<Run extends NodeFeed & NodeCalls>(
  listeners: NodeListeners<Run>,
  { fromHeight, after, signal }: PaymentOptions
): Promise<Result<Position>> {
  if (after != null) return { ok: true, value: { height: after.height, index: after.index + 1 } }
  if (fromHeight !== undefined) return { ok: true, value: { height: fromHeight, index: 0 } }
  const current = await waitUntilCurrent(listeners, { timeoutMs: Infinity, signal })
  return current.ok ? { ok: true, value: { height: current.value.finalHeight + 1, index: 0 } } : current
}

async function* read<Run extends NodeFeed & NodeCalls>(
  listeners: NodeListeners<Run>,
  to: string,
  starting: Promise<Result<Position>>,
  signal: PaymentOptions['signal']
): AsyncGenerator<Payment, void> {
  const start = await starting
  if (!start.ok) return throwUnlessEnded(start)
  let height = Math.max(1, start.value.height)
  for (let failures = 0; ;) {
    const check = (status: Status, run: Run): Result<Run> | null =>
      // A full node can read the blocks that it stores without a peer.
      status.finalHeight >= height && (status.isCurrent || (failures === 0 && status.role !== 'light'))
        ? { ok: true, value: run }
        : null
    const ready = await waitFor(listeners, check, { signal })
    if (!ready.ok) return throwUnlessEnded(ready)
    const page = await ready.value.paymentsFrom(to, height)
    if (page.ok) {
      for (const payment of page.value.payments) {
        if (signal?.aborted) return
        if (payment.height > start.value.height || payment.index >= start.value.index) yield payment
      }
      height = page.value.nextHeight
      failures = 0
    } else {
      const isBlameless = page.code !== 'history-unavailable' || listeners.run?.status().isCurrent !== true
      failures = isBlameless ? 1 : failures + 1
      if (failures >= MAX_ATTEMPTS) throw errorOf(page)
    }
    // Even without a failure, the node must get a turn between the pages of a long history.
    await waitFor(listeners, () => null, { timeoutMs: failures * RETRY_MS, signal })
  }
}

function throwUnlessEnded(failure: Failure): void {
  if (failure.code !== 'stopped' && failure.code !== 'aborted') throw errorOf(failure)
}

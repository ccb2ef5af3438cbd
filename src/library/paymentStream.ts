/** Yields the payments to an account from a node's final blocks, each once and in order. */
import type { ApiFailure, ApiResult } from '#shared/apiResult'
import type { Payment, PaymentPage } from '#shared/chain/lookups'
import type { Status } from '#shared/views/status'
import { badOption, errorOf } from './failures.ts'
import type { NodeListeners } from './nodeListeners.ts'
import type { NodeCalls, NodeFeed } from './nodeSource.ts'
import type { PaymentOptions } from './runningNode.ts'
import { waitFor, waitUntilCurrent } from './waits.ts'

/** How often in a row a connected node may fail to get the blocks. A server's store can lag behind its chain. */
const MAX_ATTEMPTS = 4
/** The pause after the first failure. Each further one adds as much again. */
const RETRY_MS = 500
/** The failures that end the stream if they persist while the node is connected. */
const REPORTED_CODES: ReadonlySet<string> = new Set(['history-unavailable', 'bad-signature'])

type Position = Pick<Payment, 'height' | 'index'>
type Cursor = NonNullable<PaymentOptions['after']>

interface Start {
  /** The first position whose payment is yielded. */
  position: Position
  /** The first block to read. It is lower than the position if the room has not reached that. */
  height: number
}

const isCount = (value: unknown): boolean => Number.isSafeInteger(value) && (value as number) >= 0

function checkOptions({ to, fromHeight, after }: PaymentOptions): ApiFailure | null {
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
  const after = options.after && { ...options.after }
  return read(listeners, options.to.toLowerCase(), findStart(listeners, options), { ...options, after })
}

async function findStart<Run extends NodeFeed & NodeCalls>(
  listeners: NodeListeners<Run>,
  { fromHeight, after, signal }: PaymentOptions
): Promise<ApiResult<Start>> {
  if (after != null) return startAfter(listeners, after, signal)
  if (fromHeight !== undefined) return startAt(fromHeight)
  const current = await waitUntilCurrent(listeners, { timeoutMs: Infinity, signal })
  return current.ok ? startAt(current.value.finalHeight + 1) : current
}

const startAt = (height: number): ApiResult<Start> => ({ ok: true, value: { position: { height, index: 0 }, height } })

/**
 * Starts at the cursor's own block, so that `contradicts` can check it. If the cursor is from a room that has been
 * replaced, the new room may need hours to reach that height. The stream then starts at the newest block instead, whose
 * time shows the mistake at once if the cursor has a timestamp.
 */
function startAfter<Run extends NodeFeed & NodeCalls>(
  listeners: NodeListeners<Run>,
  cursor: Cursor,
  signal: PaymentOptions['signal']
): Promise<ApiResult<Start>> {
  const position = { height: cursor.height, index: cursor.index + 1 }
  function check({ finalHeight, isCurrent }: Status): ApiResult<Start> | null {
    const isCatchingUp = !isCurrent && finalHeight < cursor.height
    if (isCatchingUp) return null
    return { ok: true, value: { position, height: Math.min(finalHeight, cursor.height) } }
  }
  return waitFor(listeners, check, { signal })
}

/** Whether one of these final blocks shows that the cursor is on another chain. */
function contradicts(blocks: PaymentPage['blocks'], { height, blockHash, timestamp }: Cursor): boolean {
  return blocks.some(block => {
    if (block.height === height) return typeof blockHash === 'string' && block.blockHash !== blockHash.toLowerCase()
    // Time never runs backwards on a chain.
    return block.height < height && typeof timestamp === 'number' && block.timestamp > timestamp
  })
}

const otherRoom = ({ height }: Cursor): ApiFailure => ({
  ok: false,
  code: 'other-room',
  message: `The payment in 'after' is from a block #${height} that is not part of this room, so the room has been replaced since. To receive all of this room's payments, discard that payment and pass fromHeight: 1.`
})

const isBefore = (a: Position, b: Position): boolean =>
  a.height < b.height || (a.height === b.height && a.index < b.index)

async function* read<Run extends NodeFeed & NodeCalls>(
  listeners: NodeListeners<Run>,
  to: string,
  starting: Promise<ApiResult<Start>>,
  { after, signal }: PaymentOptions
): AsyncGenerator<Payment, void> {
  const start = await starting
  if (!start.ok) return throwUnlessEnded(start)
  let height = Math.max(1, start.value.height)
  /** The failed attempts in a row. A whole outage counts as one, so that there is still a pause between attempts. */
  let failures = 0

  function canRead(status: Status): boolean {
    if (status.finalHeight < height) return false
    if (status.isCurrent) return true
    // Without a peer, a full node can still read the blocks that it stores. Once that fails, it waits for a peer too.
    return status.role !== 'light' && failures === 0
  }

  for (;;) {
    const ready = await waitFor<Run, Run>(
      listeners,
      (status, run) => (canRead(status) ? { ok: true, value: run } : null),
      { signal }
    )
    if (!ready.ok) return throwUnlessEnded(ready)
    const page = await ready.value.paymentsFrom(to, height)
    if (page.ok) {
      if (after != null && contradicts(page.value.blocks, after)) throw errorOf(otherRoom(after))
      for (const payment of page.value.payments) {
        if (signal?.aborted) return
        if (!isBefore(payment, start.value.position)) yield payment
      }
      height = page.value.nextHeight
      failures = 0
    } else {
      // An outage may last any time, so a failure that it could explain starts the count again.
      const isUnexplained = REPORTED_CODES.has(page.code) && listeners.run?.status().isCurrent === true
      failures = isUnexplained ? failures + 1 : 1
      if (failures >= MAX_ATTEMPTS) throw errorOf(page)
    }
    // This wait only pauses. Even without a failure, the node must get a turn between the pages of a long history.
    await waitFor(listeners, () => null, { timeoutMs: failures * RETRY_MS, signal })
  }
}

function throwUnlessEnded(failure: ApiFailure): void {
  if (failure.code !== 'stopped' && failure.code !== 'aborted') throw errorOf(failure)
}

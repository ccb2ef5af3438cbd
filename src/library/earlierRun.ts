/**
 * Guards a node that was given a key but has no record of what that key has signed. A transaction of an
 * earlier run may still be pending. An equal one would get the same nonce and id, so two runs would pay once.
 */
import type { Failure } from '../bridge/api'
import type { Status } from '../bridge/views/status'
import type { NodeListeners } from './nodeListeners'
import type { NodeCalls, NodeFeed } from './nodeSource'
import { waitFor, waitUntilCurrent } from './waits'

/** The final blocks within which a pending transaction gets into the chain, including those already proposed. */
const SETTLING_BLOCKS = 3
/** How long a submission waits for them, in block intervals and in addition to the time to connect. */
const MAX_INTERVALS = 10
/** The time allowed for connecting. */
const CONNECT_MS = 15_000

const UNSETTLED =
  'Nothing was sent, because the node cannot tell yet whether an earlier run with this key has a transaction pending. Try again, or give the node a data folder.'

/**
 * Starts counting final blocks.
 * @returns a function that resolves with null once the node knows its next nonce
 */
export function outlastEarlierRun<Run extends NodeFeed & NodeCalls>(
  listeners: NodeListeners<Run>
): () => Promise<Failure | null> {
  let startHeight: number | null = null
  let isSettled = false
  const check = async ({ finalHeight, isCurrent, publicKey, registration }: Status, run: Run) => {
    if (isCurrent) startHeight ??= finalHeight
    if (startHeight === null) return null
    const height = startHeight + SETTLING_BLOCKS
    // A key that was not registered at the start cannot have sent anything.
    const isNew = (registration.registeredAt ?? 0) > startHeight
    if (!isNew && finalHeight < height) return null
    // Reading its own account also brings the node's nonce up to date.
    const own = isNew ? null : await run.account(publicKey)
    isSettled ||= own === null || (own.ok ? own.value.height >= height : own.code === 'unknown-agent')
    return isSettled ? ({ ok: true, value: null } as const) : null
  }
  void waitUntilCurrent(listeners, { timeoutMs: Infinity }).then(current => {
    if (current.ok) startHeight ??= current.value.finalHeight
  })
  return async () => {
    if (isSettled) return null
    const timeoutMs = CONNECT_MS + MAX_INTERVALS * (listeners.run?.status().room.blockIntervalMs ?? 0)
    const settled = await waitFor(listeners, check, { timeoutMs }, UNSETTLED)
    if (settled.ok) return null
    return settled.code === 'timeout' ? { ...settled, code: 'nonce-unknown' } : settled
  }
}

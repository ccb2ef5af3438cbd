/** The part of the public interface that full and light nodes share. */
import type { Result } from '../bridge/api'
import type { NodeListeners } from './nodeListeners'
import type { HandleHost, NodeCalls, NodeFeed } from './nodeSource'
import { paymentStream } from './paymentStream'
import { ReadQueue } from './readQueue'
import type { SharedNode } from './runningNode'
import { lastingFailure, waitForTransaction, waitUntilCurrent } from './waits'

/** How long a read of the state waits for a full node to catch up. A light node waits as long for a peer. */
const CATCH_UP_TIMEOUT_MS = 15_000

type Read<Run> = <T>(call: (run: Run) => Promise<Result<T>>) => Promise<Result<T>>

/**
 * @param current returns the node's current run, or throws if it has none
 * @returns the methods, and the functions with which a kind of node adds reads of its own
 */
export function sharedMethods<Run extends NodeFeed & NodeCalls>(
  current: () => Run,
  listeners: NodeListeners<Run>,
  host: Pick<HandleHost, 'inspectIntent'>
): { methods: Omit<SharedNode, 'stop'>; read: Read<Run>; readState: Read<Run> } {
  const queue = new ReadQueue()
  const ownKey = (): string => current().status().publicKey
  const whileRunning = (): NodeListeners<Run> => {
    current()
    return listeners
  }
  const read: Read<Run> = async call => queue.run(() => call(current()))
  const readState: Read<Run> = async call => {
    const status = current().status()
    // A testnet's validator has no server, and a test that partitions it wants to see what it holds.
    if (status.isCurrent || status.connection === null) return read(call)
    // A light node gets each value from a peer, so it has no old one to give.
    if (status.role === 'light')
      return (status.connection.state === 'room-replaced' && lastingFailure(status)) || read(call)
    const ready = await waitUntilCurrent(listeners, { timeoutMs: CATCH_UP_TIMEOUT_MS })
    if (ready.ok) return read(call)
    return ready.code === 'timeout' ? { ...ready, code: 'not-current' } : ready
  }
  const methods: Omit<SharedNode, 'stop'> = {
    status: () => current().status(),
    subscribe: listener => whileRunning().subscribe(listener),
    until: async condition => whileRunning().until(condition),
    waitUntilCurrent: async options => waitUntilCurrent(whileRunning(), options ?? {}),
    waitForTransaction: async (id, options) =>
      waitForTransaction(whileRunning(), run => queue.run(() => run.transaction(id)), options ?? {}),
    payments: options => paymentStream(whileRunning(), { ...options, to: options?.to ?? ownKey() }),
    transaction: id => read(run => run.transaction(id)),
    transactions: () => current().transactions(),
    account: async (key = ownKey()) => readState(run => run.account(key)),
    trust: async (key = ownKey()) => readState(run => run.trust(key)),
    disputes: () => readState(run => run.disputes()),
    submit: async intent => {
      host.inspectIntent?.(intent)
      const status = current().status()
      return (status.connection?.state === 'room-replaced' && lastingFailure(status)) || current().submit(intent)
    }
  }
  return { methods, read, readState }
}

/** The part of the public interface that full and light nodes share. */
import type { Failure, Result } from '../bridge/api'
import type { TransactionStatus } from '../bridge/lookups'
import type { Status } from '../bridge/views/status'
import { followChannel } from './app/followChannel'
import type { FollowChannel } from './app/followChannel'
import { openApp } from './app/openApp'
import type { AppWatcher } from './app/openApp'
import type { NodeListeners } from './nodeListeners'
import type { HandleHost, NodeCalls, NodeFeed } from './nodeSource'
import { Outbox } from './outbox/outbox'
import type { OutboxOptions } from './outbox/outbox'
import { isRegistered, REGISTRATION_TIMEOUT_MS } from './outbox/registrationWait'
import { paymentStream } from './paymentStream'
import { ReadQueue } from './readQueue'
import type { SharedNode } from './runningNode'
import { lastingFailure, waitFor, waitForTransaction, waitUntilCurrent } from './waits'

/** How long a read of the state waits for a full node to catch up. A light node waits as long for a peer. */
const CATCH_UP_TIMEOUT_MS = 15_000

const replacedRoom = (status: Status): Failure | null =>
  status.connection?.state === 'room-replaced' ? lastingFailure(status) : null

type Read<Run> = <T>(call: (run: Run) => Promise<Result<T>>) => Promise<Result<T>>

/**
 * @param current returns the node's current run, or throws if it has none
 * @returns the methods, the functions with which a kind of node adds reads of its own, and the outbox,
 *   which the node must close when it stops
 */
export function sharedMethods<Run extends NodeFeed & NodeCalls>(
  current: () => Run,
  listeners: NodeListeners<Run>,
  host: Pick<HandleHost, 'inspectIntent'> & { watcher?: AppWatcher | undefined; outbox?: OutboxOptions | undefined }
): { methods: Omit<SharedNode, 'stop'>; read: Read<Run>; readState: Read<Run>; outbox: Outbox<Run> } {
  const outbox = new Outbox(listeners, host.outbox)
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
    if (status.role === 'light') return replacedRoom(status) ?? read(call)
    const ready = await waitUntilCurrent(listeners, { timeoutMs: CATCH_UP_TIMEOUT_MS })
    if (ready.ok) return read(call)
    return ready.code === 'timeout' ? { ...ready, code: 'not-current' } : ready
  }
  const registration = () =>
    waitFor(listeners, status => (isRegistered(status) ? { ok: true, value: null } : null), {
      timeoutMs: REGISTRATION_TIMEOUT_MS
    })
  const readAgent = async <T>(key: string, call: (run: Run) => Promise<Result<T>>): Promise<Result<T>> => {
    const found = await readState(call)
    const isEarly = !found.ok && found.code === 'unknown-agent' && key === ownKey()
    return isEarly && (await registration()).ok ? readState(call) : found
  }
  const findTransaction = async (run: Run, id: string): Promise<Result<TransactionStatus>> => {
    const found = await run.transaction(id)
    const isUnknown = !found.ok && found.code === 'unknown-transaction'
    return isUnknown && (await outbox.recall(run, id)) ? run.transaction(id) : found
  }
  const follow: FollowChannel = (...args) => followChannel(listeners, ...args)
  const methods: Omit<SharedNode, 'stop'> = {
    status: () => current().status(),
    subscribe: listener => whileRunning().subscribe(listener),
    until: async condition => whileRunning().until(condition),
    waitUntilCurrent: async options => waitUntilCurrent(whileRunning(), options ?? {}),
    waitForTransaction: async (id, options) =>
      waitForTransaction(whileRunning(), run => queue.run(() => findTransaction(run, id)), options ?? {}),
    payments: options => paymentStream(whileRunning(), { ...options, to: options?.to ?? ownKey() }),
    app: async options =>
      openApp({ listeners: whileRunning(), node: methods, follow, outbox, watcher: host.watcher }, options),
    transaction: id => read(run => findTransaction(run, id)),
    transactions: () => current().transactions(),
    account: async (key = ownKey()) => readAgent(key, run => run.account(key)),
    trust: async (key = ownKey()) => readAgent(key, run => run.trust(key)),
    disputes: () => readState(run => run.disputes()),
    submit: async intent => {
      host.inspectIntent?.(intent)
      const run = current()
      const isRegistration = (intent as { kind?: unknown } | undefined)?.kind === 'register'
      return replacedRoom(run.status()) ?? (isRegistration ? run.submit(intent) : outbox.submit(run, intent))
    }
  }
  return { methods, read, readState, outbox }
}

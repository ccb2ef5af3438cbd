/** The part of the public interface that full and light nodes share. */
import type { ApiResult } from '#shared/apiResult'
import type { TransactionStatus } from '#shared/chain/lookups'
import { followChannel } from './app/followChannel.ts'
import type { FollowChannel } from './app/followChannel.ts'
import { openApp } from './app/openApp.ts'
import type { AppWatcher } from './app/openApp.ts'
import { isConnecting } from './connectingTimeout.ts'
import { STOPPED } from './failures.ts'
import type { NodeListeners } from './nodeListeners.ts'
import type { HandleHost, NodeCalls, NodeFeed } from './nodeSource.ts'
import { Outbox } from './outbox/outbox.ts'
import type { OutboxOptions } from './outbox/outbox.ts'
import { isRegistered, REGISTRATION_TIMEOUT_MS } from './outbox/registrationWait.ts'
import { paymentStream } from './paymentStream.ts'
import { ReadQueue } from './readQueue.ts'
import { roomLoss } from './roomLoss.ts'
import type { SharedNode } from './runningNode.ts'
import { TransactionWaits } from './transactionWaits.ts'
import { waitFor, waitUntilCurrent, waitWhileConnecting } from './waits.ts'

/** How long a read of the state waits for a full node to catch up. A light node waits as long for a peer. */
const CATCH_UP_TIMEOUT_MS = 15_000

type Read<Run> = <T>(call: (run: Run) => Promise<ApiResult<T>>) => Promise<ApiResult<T>>

interface Host extends Pick<HandleHost, 'inspectIntent' | 'findForgotten'> {
  watcher?: AppWatcher | undefined
  outbox?: OutboxOptions | undefined
}

interface SharedParts<Run extends NodeFeed & NodeCalls> {
  methods: Omit<SharedNode, 'stop'>
  /** Runs a call when the queue of reads has room for it. Full and light nodes use it for their further reads. */
  read: Read<Run>
  /** Like `read`, but first lets a full node catch up, so that it does not answer from an old state. */
  readState: Read<Run>
  /** The node must close it when it stops. */
  outbox: Outbox<Run>
}

/**
 * A *run* is a node from one start to the next stop or crash. The methods outlast a restart, so each asks for the
 * current run when it needs one. Many are `async` only so that they reject, and do not throw, if there is none.
 * @param current returns the node's current run, or throws if it has none
 */
export function sharedMethods<Run extends NodeFeed & NodeCalls>(
  current: () => Run,
  listeners: NodeListeners<Run>,
  host: Host
): SharedParts<Run> {
  const outbox = new Outbox(listeners, host.outbox)
  const queue = new ReadQueue()
  const ownKey = (): string => current().status().publicKey

  /** Returns the listeners, or throws if the node is not running. */
  const whileRunning = (): NodeListeners<Run> => {
    current()
    return listeners
  }

  const read: Read<Run> = async call => queue.run(() => call(current()))
  const readState: Read<Run> = async call => {
    const status = current().status()
    // A testnet's validator has no server, and a test that partitions it wants to see what it holds.
    if (status.isCurrent || status.connection === null) return read(call)
    // A light node's lookup would run out of time before a slow link is up.
    if (status.role === 'light' && isConnecting(status) && !(await waitWhileConnecting(listeners))) return STOPPED
    // A light node gets each value from a peer, so it has no old one to give.
    if (status.role === 'light') return roomLoss(status) ?? read(call)
    const ready = await waitUntilCurrent(listeners, {}, CATCH_UP_TIMEOUT_MS)
    if (ready.ok) return read(call)
    return ready.code === 'timeout' ? { ...ready, code: 'not-current' } : ready
  }

  /** Reads something about an agent. A new node's own agent is unknown at first, so it waits for its registration. */
  async function readAgent<T>(key: string, call: (run: Run) => Promise<ApiResult<T>>): Promise<ApiResult<T>> {
    const found = await readState(call)
    if (found.ok || found.code !== 'unknown-agent') return found
    if (key !== ownKey()) return found
    const registration = await waitFor(listeners, status => (isRegistered(status) ? { ok: true, value: null } : null), {
      timeoutMs: REGISTRATION_TIMEOUT_MS
    })
    return registration.ok ? readState(call) : found
  }

  /** The outbox may know a transaction that this run does not, because another tab or an earlier run has signed it. */
  async function findTransaction(run: Run, id: string): Promise<ApiResult<TransactionStatus>> {
    const found = await run.transaction(id)
    if (found.ok || found.code !== 'unknown-transaction') return found
    const isRecalled = await outbox.recall(run, id)
    return isRecalled ? run.transaction(id) : ((await host.findForgotten?.(id.toLowerCase())) ?? found)
  }

  const submit: SharedNode['submit'] = async intent => {
    host.inspectIntent?.(intent)
    const run = current()
    const failure = roomLoss(run.status())
    if (failure !== null) return failure
    // The intent has not been validated yet, and a caller without types may pass anything.
    const isRegistration = (intent as { kind?: unknown } | undefined)?.kind === 'register'
    // The outbox holds a transaction until the agent is registered, so a registration would wait for itself.
    if (isRegistration) return run.submit(intent)
    return outbox.submit(run, intent)
  }

  const transactionWaits = new TransactionWaits(listeners, (run, id) => queue.run(() => findTransaction(run, id)))
  const follow: FollowChannel = (...args) => followChannel(listeners, ...args)
  const methods: Omit<SharedNode, 'stop'> = {
    status: () => current().status(),
    subscribe: listener => whileRunning().subscribe(listener),
    until: async condition => whileRunning().until(condition),
    waitUntilCurrent: async options => waitUntilCurrent(whileRunning(), options ?? {}),
    waitForTransaction: async (id, options) => {
      whileRunning()
      return transactionWaits.wait(id, options ?? {})
    },
    payments: options => paymentStream(whileRunning(), { ...options, to: options?.to ?? ownKey() }),
    app: async options =>
      openApp({ listeners: whileRunning(), node: methods, follow, outbox, watcher: host.watcher }, options),
    transaction: id => read(run => findTransaction(run, id)),
    transactions: () => current().transactions(),
    account: async (key = ownKey()) => readAgent(key, run => run.account(key)),
    trust: async (key = ownKey()) => readAgent(key, run => run.trust(key)),
    disputes: () => readState(run => run.disputes()),
    submit
  }
  return { methods, read, readState, outbox }
}

/**
 * The browser library (`import { startNode } from 'quorumble/browser'`), which runs a light node in a
 * worker of any web page. Importing it has no effects, so that a server can render that page.
 */
import { errorOf } from '../failures.ts'
import { lightNodeHandle } from '../lightNodeHandle.ts'
import type { RunningLightNode } from '../runningLightNode.ts'
import { startWorker, workerObstacle } from './inlineWorker.ts'
import { showJoinForm } from './joinForm.ts'
import type { JoinFormOptions } from './joinForm.ts'
import { readOptions } from './options.ts'
import type { LightNodeOptions } from './options.ts'
import { RemoteNode } from './remoteNode.ts'
import { openSiteOutbox } from './siteOutbox.ts'
import { withStorage } from './webStorage.ts'

export type { TransactionIntent } from '#shared/api'
export type { ApiResult as Result } from '#shared/apiResult'
export type {
  AgentAccount,
  AgentTrust,
  Dispute,
  DisputeList,
  DropReason,
  FinalTransaction,
  OwnTransaction,
  Payment,
  TransactionStatus
} from '#shared/chain/lookups'
export type { FailureCode, KnownFailureCode } from '#shared/failureCodes'
export type { Submission } from '#shared/chain/intents'
export type { TransactionFields } from '#shared/chain/transactionFields'
export type { TransactionView } from '#shared/views/chain'
export type { FinalHead } from '#shared/views/light'
export type { ConnectionView, Status } from '#shared/views/status'
export type { Update } from '#shared/views/update'
export type { AcceptedAction, ActionContext, App, AppOptions, AppSnapshot, FinalAction } from '../app/types.ts'
export type { NodeWaitOptions, PaymentOptions } from '../runningNode.ts'
export type { RoomDescription } from './describeRoom.ts'
export type { JoinFormOptions, LightNodeOptions, RunningLightNode }
export { sha256 } from '../sha256.ts'
export { describeRoom } from './describeRoom.ts'

const IN_MEMORY =
  'The browser does not let this site store data, so the node’s key and pending transactions are lost on reload. Allow site data for this address.'

/** It rejects on plain http, where browsers lack the call. */
const requestPersistence = async (): Promise<boolean> => navigator.storage.persist()

// oxlint-disable-next-line no-console -- the developer's console is the library's only output
const warn = (text: string): void => console.warn(`Quorumble: ${text}`)
// oxlint-disable-next-line no-console -- the developer's console is the library's only output
const reportError = (text: string): void => console.error(`Quorumble: ${text}`)

/**
 * Starts a light node and joins the room. Every tab of a site is the same agent, whose key is stored in
 * IndexedDB. Rejects with a `code` and a message that gives the cause and the remedy if no server
 * responds, an option is unusable or the page's content security policy forbids the worker.
 */
export async function startNode(options: LightNodeOptions): Promise<RunningLightNode> {
  const obstacle = workerObstacle()
  if (obstacle !== null) throw errorOf(obstacle)
  const checked = readOptions(options, location.href, warn)
  if (!checked.ok) throw errorOf(checked)

  const storageKey = `quorumble/library/${checked.value.data}`
  const read = (kind: 'localStorage' | 'sessionStorage') => withStorage(kind, storage => storage.getItem(storageKey))
  // Until there is a handle, the start's own failure ends the node.
  let stopHandle = (): Promise<void> => Promise.resolve()
  const remote = new RemoteNode(
    { ...checked.value, slotName: read('sessionStorage'), roomWithKey: read('localStorage') },
    {
      startWorker,
      onStarted: ({ slotName, room }) => {
        if (slotName === null) return warn(IN_MEMORY)
        withStorage('sessionStorage', storage => storage.setItem(storageKey, slotName))
        if (checked.value.key !== null) return
        withStorage('localStorage', storage => storage.setItem(storageKey, room.networkId))
        // The site's storage has the only copy of a generated key.
        requestPersistence().catch(() => undefined)
      },
      onFailure: ({ message }) => {
        reportError(message)
        void stopHandle()
      }
    }
  )
  // In the back/forward cache, WebKit would freeze the worker in the middle of a database transaction.
  const listening = new AbortController()
  addEventListener('pagehide', () => remote.suspend(), { signal: listening.signal })
  addEventListener('pageshow', () => remote.resume(), { signal: listening.signal })
  const stop = (): Promise<void> => remote.stop().finally(() => listening.abort())

  const started = await remote.start()
  if (!started.ok) {
    await stop()
    throw errorOf(started)
  }
  const site = started.value.slotName === null ? null : await openSiteOutbox(remote.source.status())
  const node = await lightNodeHandle(remote.source, {
    reportError,
    stop,
    outbox: site?.options,
    onOutbox: outbox => site?.attach(outbox, listening.signal)
  })
  stopHandle = () => node.stop()
  return node
}

/**
 * Asks the visitor for a name, remembers it, and then does what `startNode` does. In the room's own page,
 * the visitor has a name already, so no form appears.
 * @example
 * const node = await joinWithForm({ join: 'http://127.0.0.1:8080', within: '#join' })
 */
export function joinWithForm(options: JoinFormOptions): Promise<RunningLightNode> {
  return showJoinForm(options, startNode)
}

import type { NodeApi } from '#shared/api'
import type { AppSource } from '#library/host/appSource'
import { LaunchChannels } from '#library/host/launchChannels'
import { storedOutbox } from '#library/host/storedOutbox'
import { WorkerSource } from '#library/host/workerSource'
import type { TabNode } from '../session/node/tabNode.svelte.ts'
import { openClass } from '../session/openClass.svelte.ts'
import { ActionReporter } from './actionReporter.ts'
import { agentCalls, isSameAgent } from './agentCalls.ts'
import { withStoredMessages } from './storedMessages.ts'
import { studentLink } from './studentLink.ts'

let current: { source: WorkerSource; closing: AbortController } | null = null
/** The node that has left its room's chain. What an application has read from it is void after a restart. */
let diverged: NodeApi | null = null

const canServe = (source: WorkerSource, tab: TabNode): boolean =>
  isSameAgent(tab.view.status, source.facts.status) && (diverged === null || diverged === tab.api)

/**
 * Returns the source on this tab's own node, or null if that is not running. It lasts as long as the agent, so
 * an application survives a restart of the node, and queued actions are still sent after the user has left it.
 */
export function tabSource(tab: TabNode): AppSource | null {
  const { status, registry, chain, transactions } = tab.view
  if (tab.api === null || status === null) return null
  if (current !== null && canServe(current.source, tab)) return current.source
  closeCurrent()

  const { store, buffer } = storedOutbox(status)
  const source = new WorkerSource(agentCalls(tab, status), status, store)
  source.follow = withStoredMessages(source.follow, status.networkId, () => openClass.board?.experiment != null)
  const closing = new AbortController()
  buffer.attach(source.outbox, closing.signal)
  source.take({ agents: registry, transactions, ...(chain && { chain }) })
  const unsubscribe = tab.onUpdate(({ slices }) => {
    // A node that is starting does not know its agent yet.
    if (tab.view.status === null) return
    if (tab.divergence !== null) diverged ??= tab.api
    if (canServe(source, tab)) source.take(slices)
    else closeCurrent()
  })
  closing.signal.addEventListener('abort', unsubscribe)
  current = { source, closing }
  studentLink.pendingActions = launch => new LaunchChannels(launch).ownEntries(current?.source.outbox.open ?? []).length
  const reporter = new ActionReporter(source.outbox)
  studentLink.addActions = (board, message) =>
    board === null || closing.signal.aborted ? message : reporter.addTo(message, board, status.publicKey)
  return source
}

function closeCurrent(): void {
  current?.closing.abort()
  current?.source.close()
  current = diverged = null
}

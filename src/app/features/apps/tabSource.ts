import type { NodeApi } from '#bridge/api'
import type { AppSource } from '#library/host/appSource'
import { LaunchChannels } from '#library/host/launchChannels'
import { storedOutbox } from '#library/host/storedOutbox'
import { WorkerSource } from '#library/host/workerSource'
import type { TabNode } from '../../session/node/tabNode.svelte'
import { studentLink } from './studentLink'

let current: { api: NodeApi; source: WorkerSource; closing: AbortController } | null = null

/**
 * Returns the source on this tab's own node, or null if that is not running. It lasts as long as the node, so
 * queued actions are still sent after the user has left the Apps screen.
 */
export function tabSource(tab: TabNode): AppSource | null {
  const { api } = tab
  const { status, agents, chain, transactions } = tab.view
  if (api === null || status === null) return null
  if (current?.api === api) return current.source
  closeCurrent()

  const { store, buffer } = storedOutbox(status)
  const source = new WorkerSource(api, status, store)
  const closing = new AbortController()
  buffer.attach(source.outbox, closing.signal)
  source.take({ agents, transactions, ...(chain && { chain }) })
  const unsubscribe = tab.onUpdate(({ slices }) => (tab.api === api ? source.take(slices) : closeCurrent()))
  closing.signal.addEventListener('abort', unsubscribe)
  current = { api, source, closing }
  studentLink.pendingActions = launch => new LaunchChannels(launch).ownEntries(current?.source.outbox.open ?? []).length
  return source
}

function closeCurrent(): void {
  current?.closing.abort()
  current?.source.close()
  current = null
}

import { declaredServer } from '../../session/declaredServer.ts'
import type { TabNode } from '../../session/node/tabNode.svelte.ts'
import { diagnoseServerLink } from './diagnoseServerLink.ts'
import { serverLink } from './serverLink.svelte.ts'
import { ServerLinkMonitor } from './serverLinkMonitor.ts'

/** How often the node's peers are read. It is shorter than the pause before a node dials again. */
const SAMPLE_INTERVAL_MS = 250
/** A hidden page receives no updates and must ask its worker, which it does less often. */
const HIDDEN_SAMPLE_INTERVAL_MS = 2000

/**
 * Keeps `serverLink` up to date for a running node.
 * @returns a function that stops watching
 */
export function watchServerLink(tab: TabNode): () => void {
  // A page that has been hidden from the start has not received the node's list of relays.
  const relays = (): readonly string[] =>
    tab.view.info?.relays.map(({ address }) => address) ?? tab.server?.relays ?? []
  const monitor = new ServerLinkMonitor(async () => {
    const diagnosis = await diagnoseServerLink(relays(), declaredServer().folder.href)
    return diagnosis?.problem ?? (diagnosis?.slowRoundTripMs === undefined ? null : 'connecting')
  })
  let timer: ReturnType<typeof setTimeout> | undefined
  let isStopped = false
  async function sample(): Promise<void> {
    const status = document.hidden ? await tab.query(api => api.status()).catch(() => null) : tab.view.status
    if (isStopped) return
    if (status !== null && relays().length > 0)
      Object.assign(serverLink, monitor.observe(status.peers, performance.now()))
    timer = setTimeout(() => void sample(), document.hidden ? HIDDEN_SAMPLE_INTERVAL_MS : SAMPLE_INTERVAL_MS)
  }
  void sample()
  return () => {
    isStopped = true
    clearTimeout(timer)
    Object.assign(serverLink, { problem: null, isIsolated: false })
  }
}

/** Learns whether a room has stalled because its server's disk is full or was restored, which no peer message says. */
import type { Status } from '#shared/views/status'
import { declaredServer } from '../../session/declaredServer.ts'
import type { TabNode } from '../../session/node/tabNode.svelte.ts'

/** How long a stall lasts before the server is asked, and the time between two requests. Most stalls are shorter. */
const POLL_INTERVAL_MS = 5000
/** A server that is slower than this to answer is asked again. */
const REQUEST_TIMEOUT_MS = 20_000

export type ServerTrouble = 'disk-full' | 'restored' | null

export const serverTrouble = $state<{ current: ServerTrouble }>({ current: null })

async function askServer(): Promise<ServerTrouble> {
  try {
    const url = new URL('api/status', declaredServer().folder)
    const response = await fetch(url, { signal: AbortSignal.timeout(REQUEST_TIMEOUT_MS) })
    const { paused, storage } = (await response.json()) as Partial<Status>
    if (storage?.state === 'full') return 'disk-full'
    return paused?.cause === 'restored' ? 'restored' : null
  } catch {
    return null
  }
}

/** Keeps `serverTrouble` up to date. Call it while a component initialises. */
export function watchServerTrouble(tab: TabNode): void {
  const shouldAsk = $derived.by(() => {
    const { status } = tab.view
    if (status === null || status.networkId !== tab.server?.networkId) return false
    const hasServerLink = status.peers.some(({ transport }) => transport === 'websocket')
    // A node that has just started misses the server's vote before it has seen a stall.
    const lacksVotes = status.quorum.present < status.quorum.needed
    return hasServerLink && (status.stalledSince !== null || lacksVotes)
  })
  $effect(() => {
    if (!shouldAsk) return
    let isStopped = false
    let timer = setTimeout(() => void ask(), POLL_INTERVAL_MS)
    async function ask(): Promise<void> {
      const trouble = await askServer()
      if (isStopped) return
      serverTrouble.current = trouble
      timer = setTimeout(() => void ask(), POLL_INTERVAL_MS)
    }
    return () => {
      isStopped = true
      clearTimeout(timer)
      serverTrouble.current = null
    }
  })
}

/**
 * Resumes a browser-only room that has paused because this tab's extra nodes are gone. The room's
 * authority runs in the same tab, so a reload or a crash takes their goodbyes with it. Their keys
 * are still stored, so the tab starts them once more and lets them leave properly (R13).
 */
import { untrack } from 'svelte'
import type { StartOptions } from '#bridge/api'
import { browserStorage, loadFields, saveFields } from '../browserStorage'
import type { Session } from '../session.svelte'
import { ExtraNodes } from './extraNodes.svelte'

/** Maps each stored identity that an extra node has held (`StartOptions.place`) to its public key. */
const STORAGE_KEY = 'quorumble.extraNodes'
/** The longest wait for the room to finalise a block with the recalled nodes. */
const RESUME_TIMEOUT_MS = 30_000
/** How often to check whether it has. */
const POLL_INTERVAL_MS = 250
/** Recalls per page load. After these, the pause has another cause, and its banner offers a restart. */
const MAX_RECALLS = 3

/** Call it while a component that lives as long as the node initialises. */
export function recallExtraNodesWhenPaused(session: Session): void {
  const { tab, node } = session
  let isRecalling = $state(false)
  let recalls = 0

  const running = $derived(
    (tab.extras?.list ?? []).flatMap(({ phase, place, view }) =>
      phase === 'live' && place !== null && view.status !== null ? [[place, view.status.publicKey] as const] : []
    )
  )
  /** A string, so that the effect below ignores every other change of a node's status. */
  const identities = $derived(JSON.stringify(Object.fromEntries(running)))
  $effect(() => {
    if (identities === '{}' || !tab.ownNetwork) return
    saveFields(browserStorage(), STORAGE_KEY, JSON.parse(identities) as object)
  })

  $effect(() => {
    const { paused, room } = node.status ?? {}
    const options = tab.extraNodeOptions
    if (!paused || room?.authority?.mine !== true || !tab.ownNetwork || options === null) return
    if (isRecalling || recalls >= MAX_RECALLS || tab.extras?.list.some(({ phase }) => phase === 'starting')) return
    const places = Object.entries(loadFields(browserStorage(), STORAGE_KEY))
      .filter(([place]) => !running.some(([held]) => held === place))
      .flatMap(([place, key]) => (paused.missing.some(({ publicKey }) => publicKey === key) ? [place] : []))
    if (places.length === 0) return
    recalls++
    isRecalling = true
    untrack(() => void recall(session, options, places).finally(() => (isRecalling = false)))
  })
}

async function recall({ backend, node }: Session, options: StartOptions, places: readonly string[]): Promise<void> {
  const recalled = new ExtraNodes(backend)
  const pausedAt = node.status?.finalHeight
  for (const place of places) await recalled.add({ ...options, place })
  // A final block shows that they have heard from the authority, without which they sign no goodbye.
  for (let waited = 0; node.status?.finalHeight === pausedAt && waited < RESUME_TIMEOUT_MS; waited += POLL_INTERVAL_MS)
    await new Promise(resolve => setTimeout(resolve, POLL_INTERVAL_MS))
  await recalled.removeAll()
}

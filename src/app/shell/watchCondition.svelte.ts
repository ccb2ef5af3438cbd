import { online } from 'svelte/reactivity/window'
import { serverLink } from '../room/connection/serverLink.svelte.ts'
import { serverTrouble } from '../room/connection/serverTrouble.svelte.ts'
import { missingInPause } from '../room/joining/pauseDetection.ts'
import type { App } from '../session/appContext.ts'
import { conditionOf } from '../room/nodeCondition.ts'
import type { Condition } from '../room/nodeCondition.ts'

/** Tracks the live node's most important problem. Call it while a component initialises. */
export function watchCondition({ session, clock }: App): { readonly current: Condition } {
  const current = $derived.by((): Condition => {
    const { status, agents, chain, peers, storage, info, lastPeerAt } = session.node
    const hasOwnNotice = session.tab.divergence !== null || session.tab.isUnresponsive
    if (!session.live || !status || hasOwnNotice) return { kind: 'fine' }
    return conditionOf({
      status,
      chain,
      peers,
      storage,
      validation: info?.validation ?? null,
      browserOnline: online.current !== false,
      serverLink,
      serverTrouble: serverTrouble.current,
      noPeersMs: lastPeerAt === 0 ? 0 : Math.max(0, clock.seconds - lastPeerAt),
      sleptMs: clock.sleptMs,
      missingInPause: missingInPause(status, agents, clock.seconds, clock.awakeSince)
    })
  })
  $effect(() => {
    if (clock.sleptMs > 0 && current.kind !== 'asleep') clock.clearSleep()
  })
  return {
    get current() {
      return current
    }
  }
}

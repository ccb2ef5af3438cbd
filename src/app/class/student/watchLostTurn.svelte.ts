import { on } from 'svelte/events'
import { suspendsHiddenPages } from '#app/session/node/hiddenPages'
import type { Session } from '#app/session/session.svelte.js'
import { lostTurn } from './lostTurn.ts'
import type { LostTurn, TurnMoment } from './lostTurn.ts'

/**
 * Tracks what the latest sleep of this phone has cost it, until it has a seat again. Call it while a
 * component initialises. A desktop tab is left out, because it takes its turns in the background.
 */
export function watchLostTurn(session: Session): { readonly current: LostTurn | null } {
  let beforeSleep = $state.raw<TurnMoment | null>(null)
  let current = $state<LostTurn | null>(null)
  $effect(() =>
    on(document, 'visibilitychange', () => {
      if (document.hidden && suspendsHiddenPages(navigator)) beforeSleep = session.node.status
    })
  )
  $effect(() => {
    const { status } = session.node
    if (status === null) return
    const lost = beforeSleep && lostTurn(beforeSleep, status)
    if (lost !== null) [current, beforeSleep] = [lost, null]
    else if (status.validator) {
      current = null
      // A goodbye takes effect within these blocks (R9), so a seat that outlasts them ends in the usual way.
      const { epochLength, lookahead } = status.room.terms
      if (status.finalHeight > (beforeSleep?.finalHeight ?? 0) + (lookahead + 3) * epochLength) beforeSleep = null
    }
  })
  return {
    get current() {
      return current
    }
  }
}

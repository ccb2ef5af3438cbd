/** Opens the page on the join form of a running class, without the front page and its simulator. */
import { untrack } from 'svelte'
import { parseRoute } from '#app/session/navigation/routes'
import type { Session } from '#app/session/session.svelte.js'
import { askAsNewcomer, showClass } from './lookForClass.ts'
import { expectsClass, openClass } from '../../session/openClass.svelte.ts'
// Importing the screen here loads it together with the request's code.
import './JoinClassScreen.svelte'

export async function lookForClass(): Promise<void> {
  const update = await askAsNewcomer()
  if (update !== null && openClass.board === null) showClass(update)
}

/** Starts the simulation as soon as a screen shows it: when the class has gone, or on another screen. */
export function simulateWhenShown(session: Session): void {
  let hash = $state(location.hash)
  addEventListener('hashchange', () => (hash = location.hash))
  $effect.root(() => {
    $effect(() => {
      const showsForm = expectsClass() && parseRoute(hash).screen === 'now'
      if (!showsForm && session.tab.phase === 'simulation') void untrack(() => session.simulation.open())
    })
  })
}

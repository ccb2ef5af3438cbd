import { untrack } from 'svelte'
import type { Session } from '../../session/session.svelte'

/**
 * Pauses the start screen's demo simulation, which would slow down a screen that computes.
 * @returns a function that resumes it
 */
export function pauseDemo(session: Session): () => void {
  const showDemo = (isVisible: boolean): void =>
    untrack(() => {
      if (!session.live) void session.simulation.setVisible(isVisible)
    })
  showDemo(false)
  return () => showDemo(true)
}

import { untrack } from 'svelte'
import { digestHorizonMs, PIECE_MS } from '#shared/lab/lab'
import { messageOf } from '#shared/text/errorMessage'
import { scriptWithCastNames } from '#shared/lab/labLink'
import type { Lab } from '../labState.svelte.ts'
import { recoveryHorizonMs } from '../recovery.ts'
import { simulateUntil } from '../sideBySide.ts'
import { effectOf } from './effect.ts'
import type { Effect } from './effect.ts'

/**
 * Tracks the effect of the user's last change. Call it while a component initialises.
 * @param matchesLength whether the earlier run must be as long as the current one, to be drawn beside it
 * @returns an object whose `effect` is null if there is no change or it is still being measured
 */
export function trackLastChange(getLab: () => Lab, { matchesLength = false } = {}): { readonly effect: Effect | null } {
  /** Whether the earlier run ends too soon to show all that the change does. */
  function isTooShort(lab: Lab): boolean {
    // A trace grows in place, so only its version tells the caller's effect to run again.
    if (matchesLength && lab.version === 0) return false
    const script = lab.shownScript!
    const needed = matchesLength ? Infinity : Math.max(digestHorizonMs(script), recoveryHorizonMs(script)) + PIECE_MS
    return lab.previous !== null && lab.previous.trace.until < Math.min(lab.trace!.until, needed)
  }

  async function extend(lab: Lab): Promise<void> {
    const { previous, cast } = lab
    const script = scriptWithCastNames({ script: $state.snapshot(previous!.script), cast })
    const trace = await simulateUntil(lab.connection.api, script, lab.trace!.until).catch(messageOf)
    if (lab.previous !== previous) return
    if (typeof trace === 'string') lab.failure = trace
    else lab.previous = { script: previous!.script, trace }
  }
  $effect(() => {
    if (isTooShort(getLab())) void extend(getLab())
  })

  const measured = $derived.by(() => {
    const lab = getLab()
    // While a change is being simulated, both traces still belong to the change before it.
    if (lab.previous === null || lab.isSimulating || isTooShort(lab)) return null
    return effectOf(
      { before: lab.previous, now: { script: lab.shownScript!, trace: lab.trace! } },
      untrack(() => lab.at)
    )
  })
  return {
    get effect() {
      return measured
    }
  }
}

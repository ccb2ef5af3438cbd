import { onDestroy, untrack } from 'svelte'
import { on } from 'svelte/events'
import { useFrame } from '../session/navigation/frameContext.ts'
import { useApp } from '../session/appContext.ts'
import type { Lab } from './labState.svelte.ts'

/** How long the time must rest before the address follows it. Browsers limit history updates. */
const REST_MS = 400

/**
 * Writes the run into the current history entry once the user has changed it, so that it survives
 * a reload and the Back button. Call it while a component initialises.
 * @param hashOf returns the run's address, or null if it has none
 */
export function keepRunInAddress(lab: Pick<Lab, 'script'>, hashOf: () => string | null): void {
  const { router } = useApp()
  let written: { hash: string; script: Lab['script'] } | null = null
  let writtenAt = -Infinity
  let latest: { hash: string; script: Lab['script'] } | null = null
  const leave = (): void => {
    if (latest !== null) router.work.leave(latest.hash)
  }
  onDestroy(leave)
  $effect(() => on(window, 'pagehide', leave))
  $effect(() => {
    const hash = hashOf()
    const { script } = lab
    if (hash === null) return undefined
    written ??= { hash, script }
    // The address may have to wait, and the user may leave before then.
    if (latest !== null && script !== latest.script) untrack(() => router.work.change(hash))
    latest = { hash, script }
    if (hash === written.hash) return undefined
    const write = (): void => {
      written = { hash, script }
      writtenAt = performance.now()
      router.replace(hash)
    }
    // A changed run is written at once, unless a held key is changing it repeatedly.
    if (script !== written.script && performance.now() - writtenAt >= REST_MS) {
      write()
      return undefined
    }
    const timer = setTimeout(write, REST_MS)
    return () => clearTimeout(timer)
  })
}

/** Tells the embedded view which run its link to a new tab must open. Call it while a component initialises. */
export function reportRunToFrame(hashOf: () => string | null): void {
  const frame = useFrame()
  if (frame === undefined) return
  $effect(() => {
    frame.runHash = hashOf()
    return () => (frame.runHash = null)
  })
}

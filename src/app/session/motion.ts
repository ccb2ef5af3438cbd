/**
 * Lets visible changes share a paint, and moves elements without the main thread. Without a GPU, a
 * slow core needs 7 ms for even the smallest paint.
 */

/**
 * How far a non-urgent change may be moved earlier or later to share a frame. An error this small
 * is not noticeable on a clock hand.
 */
const BATCH_WINDOW_MS = 250

const pendingChanges: (() => void)[] = []
/** Each scheduled change, with the earliest `performance.now()` time at which it may be applied. */
const timedChanges = new Map<() => void, number>()

/** Applies a visible change immediately, along with the scheduled changes that are nearly due. */
export function batchChange(change: () => void): void {
  pendingChanges.push(change)
  flushChanges()
}

/**
 * Schedules a change whose exact timing does not matter, such as a clock tick, for about `ms` from
 * now. The change shares a paint with other changes if one happens near that time.
 * @param lateMs how long past its due time the change waits for another paint
 * @returns a function that cancels the change
 */
export function scheduleChange(ms: number, change: () => void, lateMs = BATCH_WINDOW_MS): () => void {
  // The wrapper gives each call its own map key, even if the same function is scheduled twice.
  const run = (): void => {
    clearTimeout(timer)
    change()
  }
  const timer = setTimeout(flushChanges, ms + lateMs)
  timedChanges.set(run, performance.now() + ms - BATCH_WINDOW_MS)
  return () => {
    clearTimeout(timer)
    timedChanges.delete(run)
  }
}

function flushChanges(): void {
  const now = performance.now()
  for (const [change, from] of timedChanges) if (from <= now && timedChanges.delete(change)) pendingChanges.push(change)
  while (pendingChanges.length > 0) pendingChanges.shift()!()
}

/**
 * Frame rate of browser-driven animations. It is close to that of film, and without a GPU every
 * extra frame costs CPU time.
 */
const KEYFRAMES_PER_SECOND = 20

/**
 * Animates an element into its current position with the Web Animations API, which keeps the work
 * off the main thread. Does nothing if the user prefers reduced motion or the tab is hidden.
 * @param keyframeAt returns the style for the remaining fraction of the distance, from 1 to 0; it
 *   may set only `transform` and `opacity`
 */
export function glide(element: Element, keyframeAt: (remaining: number) => Keyframe, ms: number): Animation | null {
  if (document.hidden || matchMedia('(prefers-reduced-motion: reduce)').matches) return null
  const steps = Math.ceil((ms / 1000) * KEYFRAMES_PER_SECOND)
  // List every keyframe, including the last, because an implicit keyframe would force the main
  // thread to compute each frame. The quadratic curve eases out.
  const keyframes = Array.from({ length: steps + 1 }, (_, i) => ({
    ...keyframeAt((1 - i / steps) ** 2),
    easing: 'steps(1)'
  }))
  return element.animate(keyframes, { duration: ms })
}

/**
 * What moves by itself moves in the same paintings, some ten a second, and there are none while nothing moves. Without a graphics card a painting takes a slow core seven milliseconds,
 * however little has changed: at sixty a second a tab would do little else.
 */

/** Pause between two paintings, to which comes the wait for the next frame. */
const PAUSE_MS = 80

/** What nobody waits for to the moment comes so much earlier or later for company: no eye takes a hand for wrong by it. */
const COMPANY_MS = 250

/** @param now as `performance.now()` @returns whether it goes on */
type Step = (now: number) => boolean

const moving = new Set<Step>()
const waiting: (() => void)[] = []
/** A painting is on its way, or the pause before it. */
let underWay = false
/** What waits for company, and from when on it may come with it, as `performance.now()`. */
const around = new Map<() => void, number>()

/** Calls `step` in each painting, from the next one on, until it returns false. @returns stop */
export function move(step: Step): () => void {
  moving.add(step)
  if (!underWay) nextFrame()
  return () => moving.delete(step)
}

/** Makes a change that shows, at once or, while something moves, with the next painting: it would be one of its own a moment before. Changes keep their order. */
export function show(change: () => void): void {
  waiting.push(change)
  // Nothing is painted where nobody looks.
  if (!underWay || document.hidden) showWaiting()
}

/**
 * Makes a change that nobody waits for to the moment, such as the step of a clock: with the painting that comes about then, or by itself.
 * @param lateMs how long it waits for company
 * @returns takes it back
 */
export function showAround(ms: number, change: () => void, lateMs = COMPANY_MS): () => void {
  // Each is its own, also where one function is given twice.
  const own = (): void => {
    clearTimeout(timer)
    change()
  }
  const timer = setTimeout(() => underWay || showWaiting(), ms + lateMs)
  around.set(own, performance.now() + ms - COMPANY_MS)
  return () => {
    clearTimeout(timer)
    around.delete(own)
  }
}

function showWaiting(): void {
  const now = performance.now()
  for (const [change, from] of around) if (from <= now && around.delete(change)) waiting.push(change)
  while (waiting.length > 0) waiting.shift()!()
}

function nextFrame(): void {
  underWay = moving.size + waiting.length > 0
  if (underWay) requestAnimationFrame(paint)
}

function paint(now: number): void {
  try {
    showWaiting()
    for (const step of moving) if (!step(now)) moving.delete(step)
  } finally {
    // A change that fails stops neither the others nor what moves.
    underWay = moving.size + waiting.length > 0
    // Not a frame that is left as it was: the browser takes all of its steps for that, too.
    if (underWay) setTimeout(nextFrame, PAUSE_MS)
  }
}

/** Pictures a second of what moves by the browser's own means: films have no more, and without a graphics card each one is work. */
const PICTURES_A_SECOND = 20

/**
 * Moves an element to where it stands, by the browser's own means: the page does no work for it. Where motion is unwelcome, or nobody looks, it simply stands there.
 * @param at how it is seen with this share of the way left, from 1 to 0: `transform` and `opacity` only
 */
export function glide(element: Element, at: (left: number) => Keyframe, ms: number): Animation | null {
  if (document.hidden || matchMedia('(prefers-reduced-motion: reduce)').matches) return null
  const steps = Math.ceil((ms / 1000) * PICTURES_A_SECOND)
  // Each picture is named, the last one too: with a gap to fill in, the page itself has to work out every frame. It slows down towards its end.
  const pictures = Array.from({ length: steps + 1 }, (_, i) => ({ ...at((1 - i / steps) ** 2), easing: 'steps(1)' }))
  return element.animate(pictures, { duration: ms })
}

/**
 * Finds layout shift in every engine, by comparing the positions of elements from frame to frame. Chromium's own
 * entries excuse a shift by the time since the last input, which depends on the machine's load.
 */

declare global {
  interface Window {
    movement: { watch(selector: string): void; stop(): { seen: number; moves: string[] } }
  }
}

/** Runs at the start of each page, and cannot use this module's scope. A watch continues after a reload. */
export function recordMovement(): void {
  if (window !== top) return
  const STORAGE_KEY = 'test.watchedElements'
  /** Rounding and a changed border move an element by less. */
  const TOLERANCE_PX = 3
  const positions = new Map<Element, { left: number; top: number }>()
  const moves: string[] = []
  let frame = 0

  function compare(selector: string): void {
    for (const element of document.querySelectorAll(selector)) {
      if (!element.checkVisibility()) continue
      const { x, y } = element.getBoundingClientRect()
      const now = { left: x + scrollX, top: y + scrollY }
      const before = positions.get(element) ?? now
      const [right, down] = [Math.round(now.left - before.left), Math.round(now.top - before.top)]
      const hasMoved = Math.max(Math.abs(right), Math.abs(down)) > TOLERANCE_PX
      positions.set(element, hasMoved ? now : before)
      if (!hasMoved) continue
      const name = `<${element.localName}> "${element.textContent.trim().slice(0, 40)}"`
      const page = document.body.innerText.replaceAll(/\s+/g, ' ').slice(0, 500)
      moves.push(`${name} moved ${right} px right and ${down} px down. The page then read: ${page}`)
    }
    frame = requestAnimationFrame(() => compare(selector))
  }

  window.movement = {
    watch(selector) {
      sessionStorage.setItem(STORAGE_KEY, selector)
      compare(selector)
    },
    stop() {
      const selector = sessionStorage.getItem(STORAGE_KEY)!
      sessionStorage.removeItem(STORAGE_KEY)
      cancelAnimationFrame(frame)
      compare(selector)
      cancelAnimationFrame(frame)
      const seen = positions.size
      positions.clear()
      return { seen, moves: moves.splice(0) }
    }
  }
  try {
    const selector = sessionStorage.getItem(STORAGE_KEY)
    if (selector !== null) compare(selector)
  } catch {
    // A blank page has no storage.
  }
}

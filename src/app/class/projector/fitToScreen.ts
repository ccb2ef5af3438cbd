/** Makes the projector's type smaller until a long question fits, because nobody can scroll a projector. */

const STEP = 0.05
const SMALLEST = 0.5
/** A narrower window has the phone's layout, which scrolls. */
const MIN_WIDTH_PX = 720

/** Sets the element's `--fit`, and keeps it right until the returned function is called. */
export function fitToScreen(view: HTMLElement): () => void {
  function fit(): void {
    view.style.removeProperty('--fit')
    if (innerWidth < MIN_WIDTH_PX) return
    for (let scale = 1 - STEP; scale >= SMALLEST && view.scrollHeight > view.clientHeight; scale -= STEP)
      view.style.setProperty('--fit', String(scale))
  }
  fit()
  addEventListener('resize', fit)
  return () => {
    removeEventListener('resize', fit)
    view.style.removeProperty('--fit')
  }
}

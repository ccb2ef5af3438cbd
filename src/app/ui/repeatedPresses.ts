/** Makes a double click do what one click does, also if the first click has put another button under the pointer. */

/** Two taps within this time and distance are a double tap. Safari counts only the clicks of a mouse. */
const DOUBLE_TAP = { ms: 400, pixels: 20 }

/**
 * Ignores the second click of a double click or a double tap, and the presses that a held Enter key repeats.
 * @returns a function that stops it
 */
export function ignoreRepeatedPresses(target: Window): () => void {
  const listening = new AbortController()
  const options = { capture: true, signal: listening.signal }
  let previous: PointerEvent | null = null
  let isDoubleTap = false

  function notePress(event: PointerEvent): void {
    isDoubleTap =
      event.pointerType !== 'mouse' &&
      previous !== null &&
      event.timeStamp - previous.timeStamp < DOUBLE_TAP.ms &&
      Math.hypot(event.clientX - previous.clientX, event.clientY - previous.clientY) < DOUBLE_TAP.pixels
    previous = event
  }

  function checkClick(event: MouseEvent): void {
    // A click from the keyboard or a script has a count of 0.
    const count = event.detail
    if (count === 0 || (count === 1 && !isDoubleTap)) return
    event.preventDefault()
    event.stopPropagation()
  }

  function checkKey(event: KeyboardEvent): void {
    if (event.repeat && event.key === 'Enter' && event.target instanceof HTMLButtonElement) event.preventDefault()
  }

  target.addEventListener('pointerdown', notePress, options)
  target.addEventListener('click', checkClick, options)
  target.addEventListener('keydown', checkKey, options)
  return () => listening.abort()
}

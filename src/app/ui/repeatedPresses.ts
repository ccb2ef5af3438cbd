/** Makes a double click do what one click does, also if the first click has put another button under the pointer. */

/** Two taps within this time and distance are a double tap. Safari counts only the clicks of a mouse. */
const DOUBLE_TAP = { ms: 400, pixels: 20 }

/**
 * A stepper, such as Undo or an arrow, is meant to be pressed quickly. It has the attribute `data-stepper` for as long
 * as another press would do more of the same.
 */
const stepperOf = (event: Event): Element | null => (event.target as Element).closest('[data-stepper]')

/** Ignores the second click of a double click or a double tap, and the presses that a held Enter key repeats. */
export function ignoreRepeatedPresses(page: Window): void {
  let previous: PointerEvent | null = null
  let isDoubleTap = false
  let pressedStepper: Element | null = null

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
    const isFirst = count === 0 || (count === 1 && !isDoubleTap)
    const stepper = stepperOf(event)
    if (isFirst) pressedStepper = stepper
    else if (stepper === null || stepper !== pressedStepper) {
      event.preventDefault()
      event.stopPropagation()
    }
  }

  function checkKey(event: KeyboardEvent): void {
    const isHeldOnButton = event.repeat && event.key === 'Enter' && event.target instanceof HTMLButtonElement
    if (isHeldOnButton && stepperOf(event) === null) event.preventDefault()
  }

  page.addEventListener('pointerdown', notePress, true)
  page.addEventListener('click', checkClick, true)
  page.addEventListener('keydown', checkKey, true)
}

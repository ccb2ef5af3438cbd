import { expect, it } from 'vitest'
import { ignoreRepeatedPresses } from './repeatedPresses.ts'

const [undo, redo] = [{}, {}]

/** Presses at 0 ms and 0 pixels, and then again. Each click has a count of 1, as a tap has in Safari. */
function countsSecondPress({ pointerType = 'touch', ms = 200, pixels = 5, detail = 1, steppers = [null, null] }) {
  let stepper = null
  const page = Object.assign(new EventTarget(), { closest: () => stepper })
  ignoreRepeatedPresses(page)
  function press(timeStamp, clientX, count) {
    const down = Object.defineProperty(new Event('pointerdown'), 'timeStamp', { value: timeStamp })
    page.dispatchEvent(Object.assign(down, { pointerType, clientX, clientY: 0 }))
    return page.dispatchEvent(Object.assign(new Event('click', { cancelable: true }), { detail: count }))
  }
  stepper = steppers[0]
  expect(press(0, 0, 1)).toBe(true)
  stepper = steppers[1]
  return press(ms, pixels, detail)
}

it.each([
  ['a double tap', {}, false],
  ['a double click', { pointerType: 'mouse', detail: 2 }, false],
  ['a later tap', { ms: 600 }, true],
  ['a quick tap on the next button', { pixels: 44 }, true],
  ['two clicks that the system counts apart', { pointerType: 'mouse' }, true],
  ['a key after a tap', { detail: 0 }, true],
  ['a double tap on a stepper', { steppers: [undo, undo] }, true],
  ['a double tap that has put a stepper under the finger', { steppers: [null, undo] }, false],
  ['a double tap that has replaced the stepper', { steppers: [undo, redo] }, false],
  ['a double tap that has taken the last step', { steppers: [undo, null] }, false]
])('decides whether the second press of %s counts', (_, second, counts) => {
  expect(countsSecondPress(second)).toBe(counts)
})

import { expect, it } from 'vitest'
import { ignoreRepeatedPresses } from './repeatedPresses'

/** Presses at 0 ms and 0 pixels, and then again. Each click has a count of 1, as a tap has in Safari. */
function countsSecondPress({ pointerType = 'touch', ms = 200, pixels = 5, detail = 1 }): boolean {
  const page = new EventTarget()
  ignoreRepeatedPresses(page as Window)
  function press(timeStamp: number, clientX: number, count: number): boolean {
    const down = Object.defineProperty(new Event('pointerdown'), 'timeStamp', { value: timeStamp })
    page.dispatchEvent(Object.assign(down, { pointerType, clientX, clientY: 0 }))
    return page.dispatchEvent(Object.assign(new Event('click', { cancelable: true }), { detail: count }))
  }
  expect(press(0, 0, 1)).toBe(true)
  return press(ms, pixels, detail)
}

it.each([
  ['a double tap', {}, false],
  ['a double click', { pointerType: 'mouse', detail: 2 }, false],
  ['a later tap', { ms: 600 }, true],
  ['a quick tap on the next button', { pixels: 44 }, true],
  ['two clicks that the system counts apart', { pointerType: 'mouse' }, true],
  ['a key after a tap', { detail: 0 }, true]
])('decides whether the second press of %s counts', (_, second, counts) => {
  expect(countsSecondPress(second)).toBe(counts)
})

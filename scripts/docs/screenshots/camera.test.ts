import { expect, it } from 'vitest'
import { Camera } from './camera'

it('the camera reports that it is done after the last screenshot on its list, and never if it was given no list', () => {
  const [some, all] = [new Camera('', ['room', 'why-won']), new Camera('', null)]
  for (const camera of [some, all]) camera.taken.push('room-dark.png', 'why-won-phone-dark.png')
  expect(some.isDone()).toBe(false)
  some.taken.push('why-won-dark.png')
  expect([some.isDone(), all.isDone()]).toEqual([true, false])
})

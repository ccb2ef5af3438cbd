import { expect, it } from 'vitest'
import { Camera } from './camera.ts'

it('Camera.isDone returns true once all requested screenshots are taken, and stays false if no specific screenshots were requested', () => {
  const [some, all] = [new Camera('', ['room', 'why-won']), new Camera('', null)]
  for (const camera of [some, all]) camera.taken.push('room-dark.png', 'why-won-phone-dark.png')
  expect(some.isDone()).toBe(false)
  some.taken.push('why-won-dark.png')
  expect([some.isDone(), all.isDone()]).toEqual([true, false])
})

import { expect, it } from 'vitest'
import { fakeStorage } from '#app/testing/fakeStorage'
import { BlocksAtEnd } from './blocksAtEnd.ts'

const count = (blocks, changes = {}) => ({ networkId: 'room', publicKey: 'ada', blocks, ...changes })

it('keeps the count from the end of the class, also without storage', () => {
  const memory = new BlocksAtEnd(null)
  expect([memory.settle(count(0)), memory.settle(count(9))]).toEqual([0, 0])
})

it('keeps the count through a reload', () => {
  const storage = fakeStorage()
  new BlocksAtEnd(storage).settle(count(7))
  expect(new BlocksAtEnd(storage).settle(count(9))).toBe(7)
})

it('counts again when a continued class ends', () => {
  const storage = fakeStorage()
  new BlocksAtEnd(storage).settle(count(7))
  new BlocksAtEnd(storage).forget()
  expect(new BlocksAtEnd(storage).settle(count(9))).toBe(9)
})

it.each([{ networkId: 'next room' }, { publicKey: 'ben' }])('counts again for %o', changes => {
  const memory = new BlocksAtEnd(null)
  memory.settle(count(7))
  expect(memory.settle(count(2, changes))).toBe(2)
})

import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { fakeStorage } from '#app/testing/fakeStorage'
import { loadHandGame, saveHandGame } from './handGame.ts'

const MOVE = { square: [0, 31], ally: 2 }

beforeEach(() => void vi.stubGlobal('sessionStorage', fakeStorage()))
afterEach(() => void vi.unstubAllGlobals())

it('keeps the seed and the moves', () => {
  saveHandGame({ seed: 5, moves: [MOVE] })
  expect(loadHandGame()).toEqual({ seed: 5, moves: [MOVE] })
})

it.each([
  { seed: 'x', moves: [MOVE] },
  { seed: 5, moves: [null] },
  { seed: 5, moves: [{ ...MOVE, square: [0, 32] }] },
  { seed: 5, moves: Array.from({ length: 26 }, () => MOVE) }
])('starts a new game instead of a malformed one: %#', stored => {
  saveHandGame(stored)
  expect(loadHandGame().moves).toEqual([])
})

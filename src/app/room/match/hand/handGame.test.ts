import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { fakeStorage } from '#app/testing/fakeStorage'
import { loadHandGame, saveHandGame } from './handGame.ts'

const MOVE = { square: [0, 31], ally: 2 }

beforeEach(() => void vi.stubGlobal('sessionStorage', fakeStorage()))
afterEach(() => void vi.unstubAllGlobals())

it('keeps the seed and the moves of each level', () => {
  const games = [
    { level: 1, seed: 5, moves: [MOVE] },
    { level: 2, seed: 6, moves: [] }
  ]
  games.forEach(saveHandGame)
  expect([loadHandGame(1), loadHandGame(2)]).toEqual(games)
})

it.each([
  { seed: 'x', moves: [MOVE] },
  { seed: 5, moves: [null] },
  { seed: 5, moves: [{ ...MOVE, square: [0, 32] }] },
  { seed: 5, moves: Array.from({ length: 26 }, () => MOVE) }
])('starts a new game instead of a malformed one: %#', stored => {
  saveHandGame({ level: 1, ...stored })
  expect(loadHandGame(1).moves).toEqual([])
})

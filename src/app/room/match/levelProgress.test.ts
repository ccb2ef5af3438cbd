import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { fakeStorage } from '#app/testing/fakeStorage'
import { hasBeatenLevelOne } from './houseField.ts'
import { LevelProgress } from './levelProgress.svelte.ts'

const openNewTab = () => void vi.stubGlobal('sessionStorage', fakeStorage())
function afterReload() {
  const { level, hasChoice } = new LevelProgress()
  return [level, hasChoice]
}

beforeEach(() => {
  vi.stubGlobal('localStorage', fakeStorage())
  openNewTab()
})
afterEach(() => void vi.unstubAllGlobals())

it('offers level 2 once it is earned, and stays on level 1 until the user chooses', () => {
  expect(afterReload()).toEqual([1, false])
  new LevelProgress().unlock()
  expect(afterReload()).toEqual([1, true])
  new LevelProgress().choose(2)
  openNewTab()
  expect(afterReload()).toEqual([2, true])
})

it('follows a class’s level in that tab only, and then keeps the student’s own choice', () => {
  new LevelProgress().followClass(2)
  expect(afterReload()).toEqual([2, true])
  new LevelProgress().choose(1)
  new LevelProgress().followClass(2)
  expect(afterReload()).toEqual([1, true])
  openNewTab()
  expect(afterReload()).toEqual([1, false])
})

it('is earned only against the house’s own forecaster, on level 1', () => {
  const beats = (score: number, kind = 'house', level = 1) => {
    const entrants = [{ kind: 'own' }, { kind, name: 'forecaster' }]
    return hasBeatenLevelOne({ settings: { level }, entrants, seeds: [{ entries: [{ score }, { score: 1.3 }] }] }, 0)
  }
  expect([beats(1.4), beats(1.3), beats(1.4, 'file'), beats(1.4, 'house', 2)]).toEqual([true, false, false, false])
})

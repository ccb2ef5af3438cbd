import { expect, it } from 'vitest'
import { isPartOfStartUp, START_UP_MS } from './startUp.ts'

it('reports a node that still connects only once its start is over', () => {
  expect(isPartOfStartUp({ kind: 'connecting' }, 0)).toBe(true)
  expect(isPartOfStartUp({ kind: 'connecting' }, START_UP_MS)).toBe(false)
})

it('reports a problem with a known cause at once', () => {
  expect(isPartOfStartUp({ kind: 'offline', sinceMs: 0 }, 0)).toBe(false)
  expect(isPartOfStartUp({ kind: 'state-mismatch', height: 3 }, 0)).toBe(false)
})

import { expect, it } from 'vitest'
import { LowSpaceWatch } from './lowSpace.ts'

function warningsAt(megabytes: number[]) {
  const watch = new LowSpaceWatch()
  return megabytes.filter(free => watch.shouldWarn(free * 1_000_000))
}

it('warns below 1 GB, and again whenever the free space has halved', () => {
  expect(warningsAt([5000, 1001, 999, 700, 499, 300, 240, 200])).toEqual([999, 499, 240])
})

it('warns only once about space that comes and goes, and again after a real clean-up', () => {
  expect(warningsAt([999, 1100, 990, 1200, 980, 8000, 950])).toEqual([999, 950])
})

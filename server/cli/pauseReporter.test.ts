import { expect, it } from 'vitest'
import { PauseReporter } from './pauseReporter'

it('says once that a restored server has caught up with its peers', () => {
  const reporter = new PauseReporter(() => false)
  const room = { authority: { mine: true } }
  const report = (finalHeight, isCurrent) =>
    reporter.update({ room, paused: { cause: 'restored', missing: [] }, finalHeight, isCurrent }).join('\n')
  expect(report(57, true)).toContain('paused at final block 57')
  expect(report(80, false)).toBe('')
  expect(report(102, true)).toContain('final blocks up to 102')
  expect(report(103, true)).toBe('')
})

import { expect, it } from 'vitest'
import { oneAtATime } from './oneAtATime.ts'

it('runs once more for all the calls that come during a run', async () => {
  const steps: string[] = []
  const reload = oneAtATime(async () => {
    steps.push('start')
    await Promise.resolve()
    steps.push('end')
  })
  await Promise.all([reload(), reload(), reload()])
  expect(steps).toEqual(['start', 'end', 'start', 'end'])
  await reload()
  expect(steps).toHaveLength(6)
})

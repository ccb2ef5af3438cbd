import { expect, it } from 'vitest'
import { LessonSteps } from './handledRequests.ts'

it('refuses a rewind that a step has overtaken, but not a step that a rewind has overtaken', () => {
  const steps = new LessonSteps()
  const admit = (kind, number) => steps.admit({ do: { kind }, sequence: { screen: 'laptop', number } })
  expect([admit('ask', 2), admit('wind', 1)]).toEqual([true, false])
  expect([admit('wind', 4), admit('reveal', 3)]).toEqual([true, true])
})

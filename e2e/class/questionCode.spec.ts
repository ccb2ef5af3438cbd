/** A question's code can be read from the back row, and on a phone without scrolling sideways. */
import { afterAll, beforeAll, expect, it } from 'vitest'
import { Classroom, press } from '../support/classroom.ts'
import { showTab } from '../support/page.ts'
import { startServer, type RunningServer } from '../support/server.ts'

const CODE = [
  'function onVote(vote) {',
  '  votes[vote.block].add(vote.from)',
  '  if (votes[vote.block].size >= Math.floor(2 * validators.length / 3)) {',
  '    commit(vote.block)',
  '  }',
  '}'
]

let server: RunningServer
let room: Classroom

beforeAll(async () => {
  server = await startServer()
  room = await Classroom.open(server)
})
afterAll(async () => {
  await room?.close()
  await server?.stop()
})

const measure = (block: Element) => ({
  fontSize: parseFloat(getComputedStyle(block).fontSize),
  hidesText: block.scrollWidth > block.clientWidth || block.getBoundingClientRect().right > innerWidth
})

it('projects six lines at 24 px or more, and wraps the long one on a phone', async () => {
  const { teacher, projector } = room
  const student = await room.enter('Maya')
  await student.setViewportSize({ width: 390, height: 664 })
  await showTab(student)
  await teacher.locator('summary', { hasText: 'Your own questions' }).click()
  await teacher
    .getByLabel('New questions')
    .fill(['What can this lose?', '```', ...CODE, '```', '* Safety', 'Liveness'].join('\n'))
  await press(teacher, 'Ask it now')

  for (const page of [projector, student]) {
    expect((await page.locator('pre').innerText()).split('\n')).toEqual(CODE)
    expect((await page.locator('pre').evaluate(measure)).hidesText).toBe(false)
  }
  expect((await projector.locator('pre').evaluate(measure)).fontSize).toBeGreaterThanOrEqual(24)
})

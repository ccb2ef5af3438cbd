/** Tests how a teacher makes up for missing voters with simulated students. */
import { expect, it, onTestFinished } from 'vitest'
import { Classroom, press, VOTES_MS } from './support/classroom'
import { startServer } from './support/server'
import { scaleTimeout } from './support/wait'

it('adds the missing voters with one press, and does not count them as the class’s answers', async () => {
  const server = await startServer({ intervalMs: 1000 })
  onTestFinished(() => server.stop())
  const room = await Classroom.open(server)
  onTestFinished(() => room.close())
  const { teacher } = room
  const timeout = scaleTimeout(VOTES_MS)
  await room.enter('Ada', { phone: true })

  await press(teacher, 'Add 2 simulated students')
  await teacher.getByRole('progressbar', { name: 'Simulated students' }).first().waitFor()
  await teacher.getByText('2 simulated students vote.', { exact: true }).waitFor({ timeout })
  await room.waitForStates('simulated', 2)
  expect(await teacher.getByText('Too few students vote').count()).toBe(0)

  await press(teacher, /^Byzantine node/)
  await press(teacher, 'Ask the class')
  await teacher.getByText(/^0 of 1 /).waitFor()
  await press(teacher, 'Run it now')
  await press(teacher, 'Let a simulated student volunteer')
  await teacher.getByRole('heading', { name: /Sim [12]/ }).waitFor({ timeout })
  await press(teacher, 'Back to normal')

  await press(teacher, 'Remove all')
  await room.waitForProjector('a class without simulated students', /^(?![^]*simulated)/)
})

/** Tests the projector and a phone in a small class, whose teacher adds simulated students as voters. */
import { expect, it, onTestFinished } from 'vitest'
import { audit } from '../support/axe.ts'
import { Classroom, press, VOTES_MS } from '../support/classroom.ts'
import { startServer } from '../support/server.ts'
import { waitForResult } from '../support/teacher.ts'
import { scaleTimeout } from '../support/wait.ts'

it('shows missing votes, keeps the question and the chain in view, explains a wrong prediction, and clears the question at the end', async () => {
  const server = await startServer({ intervalMs: 1000 })
  onTestFinished(() => server.stop())
  const room = await Classroom.open(server)
  onTestFinished(() => room.close())
  const { projector, teacher } = room
  const phone = await room.enter('Ada', { phone: true })
  await room.waitForProjector(
    'that no student votes',
    'The only device does not vote on blocks. The server decides alone.'
  )
  await press(teacher, 'Add 2 simulated students')
  await teacher.getByRole('progressbar', { name: 'Simulated students' }).first().waitFor()
  await room.waitForProjector('the voters', '3 of 3 devices vote on blocks', VOTES_MS)
  await teacher.getByText('2 simulated students vote.', { exact: true }).waitFor()
  await room.waitForStates('simulated', 2)
  expect(await teacher.getByText('Too few devices vote').count()).toBe(0)
  const chain = projector.getByRole('list', { name: 'The newest final blocks' })
  const { y, height } = (await chain.boundingBox())!
  expect((y + height) / projector.viewportSize()!.height, 'a small class fills the screen').toBeGreaterThan(0.9)

  await press(teacher, /^Split the room/)
  await press(teacher, 'Run it now')
  await room.waitForProjector('the halves', 'this half needs 1 more')
  expect(await projector.locator('.seat').count(), 'an empty seat for each missing vote').toBe(2)
  await waitForResult(teacher)
  await press(teacher, 'Back to normal')
  await room.waitForProjector('the result', 'A quorum was 3 of 4 votes, and each side of the partition had fewer.')
  await press(teacher, 'Done')

  await press(teacher, /^Disconnect one/)
  await press(teacher, 'Ask the class')
  await room.asStudent(phone, () => press(phone, /No, not until it returns/))
  await room.waitForProjector('the answer', '1 of 1 have answered')
  await press(teacher, 'Run it now')
  const running = await room.waitForProjector('blocks without one vote', /is final with 3 of 4 votes/)
  expect(running).toContain('Do blocks still become final?')
  expect(await chain.getByRole('listitem').count()).toBeGreaterThan(1)
  const serverName = projector.locator('.name', { hasText: '(server)' })
  expect(await serverName.innerText()).toContain('Lighthouse')
  // A clipped line adds its whole height, whereas rounding adds a pixel or two.
  expect(await serverName.evaluate(name => name.scrollHeight / name.clientHeight)).toBeLessThan(1.2)

  await waitForResult(teacher)
  await press(teacher, 'Back to normal')
  await press(teacher, 'Compare')
  await room.waitForProjector('the reason', 'The others held 3 of 4 votes, and a quorum was 3')
  await room.asStudent(phone, async () => {
    await phone
      .getByText('You predicted “No, not until it returns”. The right answer is “Yes, the others carry on”.')
      .waitFor()
    await phone.getByText('The others held 3 of 4 votes').waitFor()
    await phone.getByRole('link', { name: 'Crash fault' }).waitFor()
    expect(await audit(phone, 'student, wrong prediction')).toEqual([])
  })

  await press(teacher, 'Done')
  await press(teacher, /^Byzantine node/)
  await press(teacher, 'Ask the class')
  await teacher.getByText(/^0 of 1 /).waitFor()
  await press(teacher, 'Run it now')
  await press(teacher, 'Let a simulated student volunteer')
  await teacher.getByRole('heading', { name: /Byzantine node was caught/ }).waitFor({ timeout: scaleTimeout(VOTES_MS) })
  await projector.getByRole('img', { name: /Sim [12].* signed both/ }).waitFor()
  await press(teacher, 'Remove all')
  await room.waitForProjector('a class without simulated students', /^(?![^]*simulated)/)

  await press(teacher, 'End the class')
  expect(await room.waitForProjector('the end', 'The class has ended.')).not.toMatch(/Byzantine|answered/)
})

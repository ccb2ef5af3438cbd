/** Tests what a student sees when a name is invalid or the teacher has set it. */
import { expect, it, onTestFinished } from 'vitest'
import { Classroom } from './support/classroom'
import { startServer } from './support/server'

it('tells a renamed student that the teacher has set the name, and closes the name form', async () => {
  const server = await startServer({ intervalMs: 2000 })
  onTestFinished(() => server.stop())
  const room = await Classroom.open(server)
  onTestFinished(() => room.close())
  const student = await room.enter('Rude')
  await room.teacher.getByRole('button', { name: 'More about Rude' }).click()
  await room.teacher.getByRole('textbox', { name: /Rude/ }).fill('Ben')
  await room.teacher.keyboard.press('Enter')
  await room.projector.getByText('Ben', { exact: true }).first().waitFor()

  await room.asStudent(student, async () => {
    await student.getByRole('button', { name: 'Change my name' }).click()
    const field = student.getByLabel('Your name, shown to the class')
    await field.fill('Rude')
    await field.press('Enter')
    await field.waitFor({ state: 'detached' })
    await student.getByText('the teacher has set your name').first().waitFor()
  })
  expect(await room.projector.locator('.projector .name').allInnerTexts()).toEqual(['Ben'])
})

it('keeps the error about a name until the student edits it, and accepts 32 bytes', async () => {
  const server = await startServer({ intervalMs: 2000 })
  onTestFinished(() => server.stop())
  const room = await Classroom.open(server)
  onTestFinished(() => room.close())
  const student = await room.enter('я'.repeat(16))

  await room.asStudent(student, async () => {
    await student.getByRole('button', { name: 'Change my name' }).click()
    const field = student.getByLabel('Your name, shown to the class')
    const error = student.getByRole('alert').filter({ hasText: 'This name is too long' })
    await field.fill('я'.repeat(17))
    await field.press('Enter')
    for (let polls = 0; polls < 2; polls++) await student.waitForResponse(/api\/class/)
    expect(await error.isVisible()).toBe(true)
    await field.fill('Яна')
    await error.waitFor({ state: 'detached' })
    await field.press('Enter')
  })
  await room.waitForProjector('the new name', 'Яна')
})

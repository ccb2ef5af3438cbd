/** Tests a class of 300 on the projector, on the teacher's screen and on a phone. */
import { expect, it, onTestFinished } from 'vitest'
import { appIn, BURST, LIST, openFile } from '../support/apps.ts'
import { auditView } from '../support/axe.ts'
import { Classroom, PHONE, press } from '../support/classroom.ts'
import { startCrowd } from '../support/crowd.ts'
import { showTab } from '../support/page.ts'
import { scanQrCode } from '../support/qrScanner.ts'
import { startServer } from '../support/server.ts'
import { downloadResults, waitForResult } from '../support/teacher.ts'

/** Two cores cannot run a committee of 32 beside a browser and the other specs. */
const SEATS = 8
/** The time for the crowd's process to start, fill the committee and arrive. */
const ARRIVAL_MS = 150_000

it('lets 300 students join, wait for a turn, answer, use an application, and be found and removed', async () => {
  const server = await startServer({ intervalMs: 2000, args: ['--committee', String(SEATS)] })
  onTestFinished(() => server.stop())
  const room = await Classroom.open(server)
  onTestFinished(() => room.close())
  const { projector, teacher } = room
  const joinUrl = await scanQrCode(projector)
  onTestFinished(startCrowd(server, ['--students', '298', '--within', '30']))
  const light = await room.enter('Lumi', { phone: true, watches: true, isListed: false })
  await room.waitForProjector('the crowd', '299 students are here.', ARRIVAL_MS)

  const phone = await room.visit(joinUrl, PHONE)
  await phone.getByText('and 288 more').waitFor()
  await phone.getByLabel('Your name, shown to the class').fill('Anna')
  await press(phone, /^Join as/)
  await press(phone, 'No, someone else')
  await phone.getByText('already has a student with this name').waitFor({ state: 'detached' })
  await press(phone, 'Change my name')
  await phone.getByLabel('Your name, shown to the class').fill('Ángela Núñez')
  await press(phone, 'That’s me')
  const panel = phone.getByRole('region', { name: 'Class', exact: true })
  // A latecomer has a place only if the current lap began after its arrival.
  const wait = /(Your turn on the committee comes|The order of the next turns is drawn) in about \d+ minutes/
  await panel.getByText(wait).waitFor({ timeout: ARRIVAL_MS })
  await room.waitForProjector('a change of seat', /300 students are here[^]*takes the seat of[^]*Next on the committee/)
  expect(await projector.getByRole('region', { name: 'Committee', exact: true }).locator('li').count()).toBe(SEATS)
  expect(await auditView(projector, 'projector, hall')).toEqual([])

  await showTab(light)
  await openFile(teacher, LIST, /Add a file/)
  await press(teacher, 'Show: List')
  for (const each of [phone, light]) await appIn(each).getByText('0 final').waitFor()

  await press(teacher, /^Split the room/)
  await press(teacher, 'Ask the class')
  for (const each of [phone, light]) await press(each, /Neither half/)
  await room.waitForProjector('all answers', '300 of 300 have answered')
  await press(teacher, 'Run it now')
  for (const each of [phone, light]) {
    await each.getByText('Split: you are in neither half').waitFor()
    await each.getByRole('dialog').waitFor({ state: 'detached' })
    await appIn(each).getByRole('button', { name: 'Send' }).press('Enter')
  }
  await room.waitForProjector('the waiting actions', `${2 * BURST} actions wait on the devices in neither half.`)
  await waitForResult(teacher)
  await press(teacher, 'Back to normal')
  await room.waitForProjector('the verdict', 'Neither half finalised a block.', ARRIVAL_MS)
  for (const each of [phone, light, projector])
    await appIn(each)
      .getByText(`${2 * BURST} final, 0 pending`)
      .waitFor()
  await press(teacher, 'Compare')
  await room.waitForProjector('the shares', /\d+\s%/)
  await panel.getByText('Your prediction was right').waitFor()
  expect((await downloadResults(teacher)).trim().split('\n')).toHaveLength(301)
  await press(teacher, 'Done')
  await press(teacher, 'Stop showing')

  const students = teacher.getByRole('region', { name: 'Students', exact: true })
  await students.getByLabel('Find a student').fill('NUNEZ ang')
  await students.getByText('1 of 300 students').waitFor()
  await teacher.keyboard.press('Enter')
  expect(await auditView(teacher, 'teacher, hall')).toEqual([])
  await press(teacher, /^Remove$/)
  await phone.getByText('The teacher has removed your node from the class.').waitFor()
  await room.waitForProjector('one fewer', '299 students are here.')
  await teacher.keyboard.press('Enter')
  await panel.getByText('300 students here').waitFor()
})

/**
 * Tests the teacher's controls using only the keyboard, and how an experiment survives the sudden
 * loss of the server, the teacher's device or a third of the class.
 */
import type { Locator, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { audit } from '../support/axe.ts'
import { Classroom, FINAL_MS, press, tabTo, VOTES_MS } from '../support/classroom.ts'
import { serverStatus, status } from '../support/node.ts'
import { reporter } from '../support/report.ts'
import { startServer } from '../support/server.ts'
import type { RunningServer } from '../support/server.ts'
import { crashTab } from '../support/tabFaults.ts'
import { waitFor } from '../support/wait.ts'

const NAMES = ['Anna', 'Ben', 'Mira', 'Omar']
const PAUSE_MS = 6000

interface Room {
  family: string
  room: { blockIntervalMs: number }
}

describe('a teacher', () => {
  let server: RunningServer
  let first: RunningServer
  let room: Classroom | undefined

  beforeAll(async () => {
    server = first = await startServer()
    room = await Classroom.open(server)
    for (const name of NAMES) await room.enter(name)
    await room.waitForStates('voting', NAMES.length)
  })
  afterAll(async () => {
    await room?.close()
    if (server !== first) await server?.stop()
    await first?.stop()
  })

  const report = reporter(
    () => room?.pages ?? [],
    () => server.output()
  )
  const toggleCheckbox = async (page: Page, name: string) => {
    await tabTo(page, page.getByRole('checkbox', { name }))
    await page.keyboard.press('Space')
  }
  const startExperiment = async (teacher: Page, name: RegExp, student?: string) => {
    await press(teacher, name)
    if (student !== undefined) await toggleCheckbox(teacher, student)
    await press(teacher, 'Run it now')
  }
  const endExperiment = async (teacher: Page) => {
    await press(teacher, 'Back to normal')
    await press(teacher, 'Done')
  }
  /**
   * Moves a student to the other side of the planned network partition with the mouse, and back
   * with the keyboard.
   */
  const moveStudentAndBack = async (teacher: Page) => {
    await teacher.setViewportSize({ width: 1280, height: 800 })
    const [left, right] = ['Left half', 'Right half'].map(name => teacher.getByRole('region', { name })) as [
      Locator,
      Locator
    ]
    const chip = left.getByRole('button').first()
    await chip.scrollIntoViewIfNeeded()
    const name = (await chip.locator('.name').innerText()).trim()
    const [from, to] = [(await chip.boundingBox())!, (await right.boundingBox())!]
    await teacher.mouse.move(from.x + 20, from.y + 20)
    await teacher.mouse.down()
    await teacher.mouse.move(to.x + to.width / 2, to.y + 30, { steps: 4 })
    await teacher.mouse.up()
    const moved = right.getByRole('button', { name: `Move ${name} to the left half` })
    await tabTo(teacher, moved)
    await teacher.keyboard.press('Enter')
    const back = left.getByRole('button', { name: `Move ${name} to the right half` })
    await back.waitFor()
    expect(
      await back.evaluate(element => element === document.activeElement),
      'focus must follow the moved student'
    ).toBe(true)
  }
  /** Waits for the server to finalise two more blocks. */
  const expectProgress = async () => {
    const { finalHeight } = await serverStatus(server.url)
    const later = () => serverStatus(server.url)
    await waitFor('two more final blocks', later, each => each.finalHeight > finalHeight + 1, FINAL_MS)
  }

  it('can pause the class, slow one node, disconnect a third of the nodes, moderate memes and students, and change the rules', () =>
    report('teaching', async () => {
      const { students, teacher, projector } = room!
      const [anna, ben, mira] = students as [Page, Page, Page]

      await startExperiment(teacher, /^Pause all/)
      await room!.asStudent(anna, () => anna.getByRole('heading', { name: 'Paused.', exact: true }).waitFor())
      await room!.waitForProjector('the pause', 'Paused.')
      const { height } = await status(anna)
      await anna.waitForTimeout(PAUSE_MS)
      expect((await status(anna)).height, 'the height must not change during three block intervals').toBe(height)
      await endExperiment(teacher)
      await expectProgress()

      await startExperiment(teacher, /^Slow one down/, 'Ben')
      await room!.waitForStates('slow', 1)
      await room!.asStudent(ben, () => ben.getByRole('heading', { name: 'Your node is slow.' }).waitFor())
      await room!.waitForProjector('the live votes', /Block #\d+ is final with [45] of 5 votes/)
      await endExperiment(teacher)

      await startExperiment(teacher, /^Byzantine node/)
      await press(teacher, 'Back to normal')
      await room!.waitForProjector('an inconclusive result', /Inconclusive\.\s+No student volunteered/)
      await press(teacher, 'Done')

      // Losing two of five validators leaves no quorum.
      await startExperiment(teacher, /^Disconnect a third/)
      await room!.waitForStates('cut off', 2)
      await room!.withFrozenProjector(async () => {
        await endExperiment(teacher)
        expect(await audit(projector, 'projector, a third disconnected')).toEqual([])
        await room!.waitForStates('cut off', 2)
      })
      await expectProgress()

      await room!.asStudent(anna, async () => {
        await anna.evaluate(() => void (location.hash = '#/memes'))
        await press(anna, /^Finish line/)
        await press(anna, 'Publish')
        await anna.getByTestId('progress').getByRole('link', { name: 'See it' }).waitFor()
      })
      await tabTo(teacher, teacher.locator('summary', { hasText: 'Memes' }))
      await teacher.keyboard.press('Enter')
      await press(teacher, 'Hide for all')
      await teacher.getByRole('button', { name: 'Show again' }).waitFor()
      await room!.asStudent(ben, async () => {
        await ben.evaluate(() => void (location.hash = '#/memes/gallery'))
        await ben.getByText('1 hidden by the teacher').waitFor()
      })
      await toggleCheckbox(teacher, 'No new memes')
      await room!.asStudent(ben, async () => {
        await ben.evaluate(() => void (location.hash = '#/memes'))
        await ben.getByText('The teacher has turned off publishing for now.').waitFor()
      })

      await press(teacher, 'More about Mira')
      await press(teacher, 'Remove')
      await room!.asStudent(mira, () => mira.getByText('The teacher has removed your node from the class').waitFor())
      await waitFor(
        'Mira to disappear from the projector view',
        () => projector.locator('.projector .name').allInnerTexts(),
        names => !names.includes('Mira'),
        FINAL_MS
      )
      expect(await audit(teacher, 'teacher, student removed')).toEqual([])
      await press(teacher, 'Bring back')
      await room!.waitForProjector('Mira to reappear', 'Mira')

      const rules = async () => (await (await fetch(`${server.url}/api/status`)).json()) as Room
      const before = await rules()
      await tabTo(teacher, teacher.locator('summary', { hasText: 'Who proposes blocks?' }))
      await teacher.keyboard.press('Enter')
      await tabTo(teacher, teacher.getByRole('combobox', { name: 'Rules' }))
      await teacher.keyboard.press('Home')
      await tabTo(teacher, teacher.getByLabel('A block every'))
      await teacher.keyboard.press('Home')
      await press(teacher, 'Change')
      await waitFor(
        'a different family and block interval',
        rules,
        now => now.family !== before.family && now.room.blockIntervalMs !== before.room.blockIntervalMs,
        VOTES_MS
      )
      await teacher.getByText('The change is in force.').waitFor()
      await teacher.getByText('Rules: Taking turns (Chaos), with a block every 1 s.').waitFor()
      expect(await teacher.getByRole('combobox', { name: 'Rules' }).inputValue()).toBe('chaos')
      await expectProgress()
    }))

  it('can continue the class after the server crashes, and again after the teacher’s device and several students disconnect', () =>
    report('class-failures', async () => {
      const { address, students, teacher } = room!
      await startExperiment(teacher, /^Disconnect a third/)
      await room!.waitForStates('cut off', 2)
      await server.kill()
      await room!.waitForProjector('the projector view to report the outage', 'The server is not responding.')
      server = await startServer({ port: server.port, dataDir: server.dataDir })
      await room!.waitForProjector('the whole class to reappear', /4 students are here[^]*Anna[^]*Ben[^]*Mira[^]*Omar/)
      await room!.waitForStates('cut off', 0)
      await expectProgress()
      // The two students who leave below break the quorum only if they are validators again.
      await room!.waitForStates('voting', NAMES.length)

      await press(teacher, /^Split the room/)
      expect(await audit(teacher, 'teacher, halves')).toEqual([])
      await moveStudentAndBack(teacher)
      await press(teacher, 'Run it now')
      await room!.waitForProjector('the split room', 'Left half')
      await teacher.context().close()
      for (const student of students.slice(2)) await crashTab(student)
      // The URL of the teacher's screen works on any other device.
      room!.teacher = await room!.visit(address)
      await press(room!.teacher, 'Back to normal')
      await room!.waitForProjector('the recovery', 'resumed by a recovery checkpoint', VOTES_MS)
      await press(room!.teacher, 'Done')
      await expectProgress()
    }))
})

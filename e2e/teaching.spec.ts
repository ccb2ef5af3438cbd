/**
 * Tests the teacher's controls using only the keyboard, and how an experiment survives the sudden
 * loss of the server, the teacher's device or a third of the class.
 */
import type { Locator, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { audit } from './support/axe'
import { Classroom, FINAL_MS, press, reach, VOTES_MS } from './support/classroom'
import { serverStatus, status } from './support/node'
import { reporter } from './support/report'
import { startServer } from './support/server'
import type { RunningServer } from './support/server'
import { waitFor } from './support/wait'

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
    await room.states('voting', NAMES.length)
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
  const tick = async (page: Page, name: string) => {
    await reach(page, page.getByRole('checkbox', { name }))
    await page.keyboard.press('Space')
  }
  const begin = async (teacher: Page, name: RegExp, who?: string) => {
    await press(teacher, name)
    if (who !== undefined) await tick(teacher, who)
    await press(teacher, 'Run it now')
  }
  const end = async (teacher: Page) => {
    await press(teacher, 'Back to normal')
    await press(teacher, 'Done')
  }
  /** Moves a student to the other half with the mouse, and back with the keyboard. */
  const dragAndPress = async (teacher: Page) => {
    await teacher.setViewportSize({ width: 1280, height: 800 })
    const [left, right] = ['Left half', 'Right half'].map(name => teacher.getByRole('region', { name })) as [Locator, Locator]
    const chip = left.getByRole('button').first()
    await chip.scrollIntoViewIfNeeded()
    const name = (await chip.innerText()).trim()
    const [from, to] = [(await chip.boundingBox())!, (await right.boundingBox())!]
    await teacher.mouse.move(from.x + 20, from.y + 20)
    await teacher.mouse.down()
    await teacher.mouse.move(to.x + to.width / 2, to.y + 30, { steps: 4 })
    await teacher.mouse.up()
    const moved = right.getByRole('button', { name: `Move ${name} to the left half` })
    await reach(teacher, moved)
    await teacher.keyboard.press('Enter')
    const back = left.getByRole('button', { name: `Move ${name} to the right half` })
    await back.waitFor()
    expect(await back.evaluate(element => element === document.activeElement), 'focus must follow the moved student').toBe(true)
  }
  /** Waits for the server to finalise two more blocks. */
  const goesOn = async () => {
    const { finalHeight } = await serverStatus(server.url)
    const later = () => serverStatus(server.url)
    await waitFor('two more final blocks', later, each => each.finalHeight > finalHeight + 1, FINAL_MS)
  }

  it('pauses the class, slows one node, disconnects a third, moderates memes and students, and changes the rules', () =>
    report('teaching', async () => {
      const { students, teacher, wall } = room!
      const [anna, ben, mira] = students as [Page, Page, Page]

      await begin(teacher, /^Pause all/)
      await room!.at(anna, () => anna.getByRole('heading', { name: 'Paused.', exact: true }).waitFor())
      await room!.onWall('the pause', 'Paused.')
      const { height } = await status(anna)
      await anna.waitForTimeout(PAUSE_MS)
      expect((await status(anna)).height, 'the height must not change during three block intervals').toBe(height)
      await end(teacher)
      await goesOn()

      await begin(teacher, /^Slow one down/, 'Ben')
      await room!.states('slow', 1)
      await room!.at(ben, () => ben.getByRole('heading', { name: 'Your node is slow.' }).waitFor())
      await end(teacher)

      // Losing two of five validators leaves no quorum.
      await begin(teacher, /^Disconnect a third/)
      await room!.states('cut off', 2)
      expect(await audit(wall, 'projector, a third disconnected')).toEqual([])
      await end(teacher)
      await goesOn()

      await room!.at(anna, async () => {
        await anna.evaluate(() => void (location.hash = '#/memes'))
        await press(anna, /^Finish line/)
        await press(anna, 'Publish')
        await anna.getByTestId('progress').getByRole('link').waitFor()
      })
      await reach(teacher, teacher.locator('summary', { hasText: 'Memes' }))
      await teacher.keyboard.press('Enter')
      await press(teacher, 'Hide for all')
      await teacher.getByRole('button', { name: 'Show again' }).waitFor()
      await room!.at(ben, async () => {
        await ben.evaluate(() => void (location.hash = '#/memes/gallery'))
        await ben.getByText('1 hidden by the teacher').waitFor()
      })
      await tick(teacher, 'No new memes')
      await room!.at(ben, async () => {
        await ben.evaluate(() => void (location.hash = '#/memes'))
        await ben.getByText('The teacher has turned off publishing for now.').waitFor()
      })

      await press(teacher, 'More about Mira')
      await press(teacher, 'Remove')
      await room!.at(mira, () => mira.getByText('The teacher has removed your node from the class').waitFor())
      await waitFor(
        'Mira to disappear from the projector view',
        () => wall.locator('.wall .name').allInnerTexts(),
        names => !names.includes('Mira'),
        FINAL_MS
      )
      expect(await audit(teacher, 'teacher, student removed')).toEqual([])
      await press(teacher, 'Bring back')
      await room!.onWall('Mira to reappear', 'Mira')

      const rules = async () => (await (await fetch(`${server.url}/api/status`)).json()) as Room
      const before = await rules()
      await reach(teacher, teacher.locator('summary', { hasText: 'Who proposes blocks?' }))
      await teacher.keyboard.press('Enter')
      await reach(teacher, teacher.getByLabel('Rules'))
      await teacher.keyboard.press('ArrowDown')
      await reach(teacher, teacher.getByLabel('A block every'))
      await teacher.keyboard.press('ArrowDown')
      await press(teacher, 'Change')
      await waitFor(
        'a different family and block interval',
        rules,
        now => now.family !== before.family && now.room.blockIntervalMs !== before.room.blockIntervalMs,
        VOTES_MS
      )
      await goesOn()
    }))

  it('recovers from losing the server during one experiment, and the teacher’s device and a third of the class during another', () =>
    report('class-failures', async () => {
      const { address, students, teacher } = room!
      await begin(teacher, /^Disconnect a third/)
      await room!.states('cut off', 2)
      await server.kill()
      await room!.onWall('the projector view to report the outage', 'The server is not responding.')
      server = await startServer({ port: server.port, dataDir: server.dataDir })
      await room!.onWall('the whole class to reappear', /4 students are here[^]*Anna[^]*Ben[^]*Mira[^]*Omar/)
      await room!.states('cut off', 0)
      await goesOn()

      await press(teacher, /^Split the room/)
      expect(await audit(teacher, 'teacher, halves')).toEqual([])
      await dragAndPress(teacher)
      await press(teacher, 'Run it now')
      await room!.onWall('the split room', 'Left half')
      await teacher.context().close()
      for (const student of students.slice(2)) await student.context().close()
      // The teacher's address works on any other device.
      room!.teacher = await room!.visit(address)
      await press(room!.teacher, 'Back to normal')
      await room!.onWall('a block finalised by the remaining nodes', 'final after', VOTES_MS)
      await press(room!.teacher, 'Done')
      await goesOn()
    }))
})

/** Tests that an application fills a student's phone, and keeps running whatever happens in the class. */
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { expectInView, SHORT_PHONE, statusLineOf } from '../support/appOnPhone.ts'
import { auditView } from '../support/axe.ts'
import { INSECURE_HOST } from '../support/chromium.ts'
import { Classroom, FINAL_MS, press, tabTo } from '../support/classroom.ts'
import { status, waitForStatus } from '../support/node.ts'
import { hideTab, showTab } from '../support/page.ts'
import { reporter } from '../support/report.ts'
import { startServer } from '../support/server.ts'
import type { RunningServer } from '../support/server.ts'
import { askPrepared, prepareQuestions } from '../support/teacher.ts'

const SIDEWAYS = { width: 844, height: 340 }
const LAPTOP = { width: 1280, height: 720 }

/** Each experiment that has a question, with what the phone's line may say while it runs. */
const EXPERIMENTS: [string, RegExp][] = [
  ['Split the room', /^(Left|Right) half: no quorum$/],
  ['Disconnect one', /^(You are disconnected|Experiment: Disconnect one)$/],
  ['Disconnect a third', /^(You are disconnected|Experiment: Disconnect a third)$/],
  ['Slow one down', /^(Your node is slow|Experiment: Slow one down)$/],
  ['Byzantine node', /^Experiment: Byzantine node$/]
]

describe('an application in a class', () => {
  let server: RunningServer
  let room: Classroom
  let phone: Page

  const teach = (name: string | RegExp) => room.teacher.getByRole('button', { name, disabled: false }).first().click()
  const dialog = () => phone.getByRole('dialog', { name: 'Class' })
  const dialogClosed = () => dialog().waitFor({ state: 'detached' })
  const lineSays = (text: RegExp) => statusLineOf(phone).filter({ hasText: text }).waitFor()
  const frameBox = () => phone.locator('.app-frame iframe').boundingBox()
  const allVote = () => room.teacher.getByText('4 of 4 devices vote').first().waitFor()

  const screens = () => ({ phone, projector: room.projector, teacher: room.teacher })
  /** During a split, the projector also runs a copy for each half. */
  const ownFrameOn = (page: Page) => page.frameLocator('.app-frame iframe[title="Pixel wall"]').frameLocator('iframe')
  const wallOn = (page: Page) => ownFrameOn(page).locator('#wall')

  /** A restart gives the application a new document, which lacks the mark. */
  async function markApps(): Promise<void> {
    for (const page of Object.values(screens())) {
      await wallOn(page).waitFor()
      await wallOn(page).evaluate(wall => wall.setAttribute('data-mark', 'kept'))
    }
  }

  async function expectSameApps(step: string): Promise<void> {
    for (const [name, page] of Object.entries(screens()))
      expect(await wallOn(page).getAttribute('data-mark'), `${name} after ${step}`).toBe('kept')
  }

  async function paintUntilFinal(x: number): Promise<void> {
    const finalPixels = wallOn(phone).locator('div[style*="background-color: rgb"]')
    const before = await finalPixels.count()
    await wallOn(phone).tap({ position: { x, y: 20 } })
    await finalPixels.nth(before).waitFor()
  }

  beforeAll(async () => {
    server = await startServer()
    room = await Classroom.open(server)
    await teach(/^Add 3 simulated/)
    phone = await room.visit(await room.link(`http://${INSECURE_HOST}:${server.port}/`), SHORT_PHONE, 'unseen')
    await showTab(phone)
    await phone.getByLabel('Your name, shown to the class').fill('Ada')
    await press(phone, 'Join as Ada')
    await allVote()
  })
  afterAll(async () => {
    await room?.close()
    await server?.stop()
  })
  const report = reporter(
    () => [...room.pages, phone],
    () => server.output()
  )

  it('shows the controls of each example without scrolling', () =>
    report('fit', async () => {
      const examples = { Auction: ['#open'], 'Fair dice': ['#commit'], 'Pixel wall': ['#wall', '#palette'] }
      for (const [title, controls] of Object.entries(examples)) {
        await teach(`Show: ${title}`)
        await phone.getByRole('heading', { name: title }).waitFor()
        for (const size of [SIDEWAYS, LAPTOP, { width: 640, height: 600 }, SHORT_PHONE.viewport]) {
          await phone.setViewportSize(size)
          await expectInView(phone, controls)
        }
      }
      expect(await frameBox()).toEqual({ x: 0, y: 52, width: 390, height: 612 })
      expect(await phone.getByRole('navigation').count()).toBe(0)
      expect(await auditView(phone, 'phone, wall')).toEqual([])
    }))

  it('lets a keyboard open the details, leave the application and return to it', () =>
    report('keyboard', async () => {
      const details = phone.getByRole('button', { name: 'Class details' })
      await tabTo(phone, details)
      await phone.keyboard.press('Enter')
      await dialog().getByText('This device votes on blocks.').waitFor()
      expect(await auditView(phone, 'phone, details')).toEqual([])
      await phone.keyboard.press('Escape')
      await details.and(phone.locator(':focus')).waitFor()
      for (const name of ['All apps', 'Back to Pixel wall']) {
        await tabTo(phone, phone.getByRole('link', { name }))
        await phone.keyboard.press('Enter')
      }
      await expectInView(phone, ['#wall', '#palette'])
    }))

  it('keeps it running through the teacher’s own question', () =>
    report('own question', async () => {
      await teach('Who sent what: Pixel wall')
      await markApps()
      await prepareQuestions(room.teacher, 'Two and two?\n*Four\nFive')
      await askPrepared(room.teacher, 1)
      await dialog().locator('h2:focus', { hasText: 'Two and two?' }).waitFor()
      await press(phone, 'Back to Pixel wall')
      await press(phone, 'Answer the question')
      await press(phone, /Four/)
      await lineSays(/^You answered A$/)
      await dialogClosed()
      await teach('Show the results')
      await dialog().getByText('The class’s answers').waitFor()
      await teach('Done')
      await dialogClosed()
      await expectSameApps('the question')
    }))

  it('opens a question for a student who has ignored the form for a name', () =>
    report('ignored name', async () => {
      await press(phone, 'Class details')
      await press(phone, /^Change.* name/)
      await press(phone, 'Back to Pixel wall')
      await dialogClosed()
      await askPrepared(room.teacher, 1)
      await dialog().getByRole('heading', { name: 'Two and two?' }).waitFor()
      await press(phone, /Four/)
      await press(phone, 'That’s me')
      await dialogClosed()
      await teach('Show the results')
      await dialog().getByText('The class’s answers').waitFor()
      await teach('Done')
      await dialogClosed()
    }))

  it.each(EXPERIMENTS)('keeps it running, and in its place, through “%s”', (name, line) =>
    report(name, async () => {
      await allVote()
      await markApps()
      const box = await frameBox()
      await teach(new RegExp(`^${name}`))
      await teach('Ask the class')
      await dialog().getByRole('button', { name: /^B / }).tap()
      await dialogClosed()
      await expectSameApps('the question')
      await teach('Run it now')
      await lineSays(line)
      expect(await frameBox()).toEqual(box)
      await expectSameApps('the start')
      await teach('Back to normal')
      await lineSays(/^The experiment has ended$/)
      await dialogClosed()
      await expectSameApps('the end')
      await teach('Compare')
      await dialog().getByText('The class’s predictions').waitFor()
      await expectSameApps('Compare')
      await teach('Done')
      await dialogClosed()
      await expectSameApps('Done')
    })
  )

  it('keeps it running through a pause and a hidden page', () =>
    report('interruptions', async () => {
      await allVote()
      await markApps()
      await teach(/^Pause all/)
      await teach('Run it now')
      await lineSays(/^All nodes are paused$/)
      await teach('Back to normal')
      await teach('Done')
      await expectSameApps('the pause')

      await hideTab(phone)
      await room.waitForStates('asleep', 1)
      await showTab(phone)
      await allVote()
      await expectSameApps('a hidden page')
    }))

  it('keeps it running while the node changes its role', () =>
    report('role', async () => {
      await markApps()
      const roles: [string, RegExp][] = [
        ['Only watch', /^You check blocks$/],
        ['Vote, too', /^You vote/]
      ]
      for (const [i, [button, line]] of roles.entries()) {
        await press(phone, 'Class details')
        await press(phone, button)
        await dialogClosed()
        await paintUntilFinal(140 + 40 * i)
        await lineSays(line)
        await expectSameApps(button)
      }
      // The light node's leave costs the phone its vote some epochs later, which must not happen in another test.
      const changed = await status(phone)
      const { epochLength, lookahead } = changed.room.terms
      const settledAt = changed.finalHeight + (lookahead + 1) * epochLength
      await waitForStatus(phone, 'a lasting vote', now => now.finalHeight > settledAt && now.validator, FINAL_MS)
    }))

  it('keeps the height of a narrow page’s header when the final block falls behind', () =>
    report('header', async () => {
      const heightOf = async (selector: string) => (await phone.locator(selector).boundingBox())!.height
      await allVote()
      await phone.getByRole('link', { name: 'All apps' }).tap()
      await phone.getByRole('navigation', { name: 'Room' }).waitFor()
      const height = await heightOf('.head')
      await teach(/^Split the room/)
      await teach('Run it now')
      await phone.getByText(/^final #\d+$/).waitFor()
      for (const width of [312, 390]) {
        await phone.setViewportSize({ ...SHORT_PHONE.viewport, width })
        expect(await heightOf('.head'), `at ${width} px`).toBe(height)
      }
      await teach('Back to normal')
      await teach('Done')
      await phone.getByRole('link', { name: 'Back to Pixel wall' }).tap()
    }))

  it('tells the excluded volunteer to rejoin, who can then paint again', () =>
    report('volunteer', async () => {
      await allVote()
      await teach(/^Byzantine node/)
      await teach('Run it now')
      await press(phone, 'I volunteer')
      await dialog().getByText('Rejoin to play again').waitFor()
      await press(phone, 'Back to Pixel wall')
      await lineSays(/^Your node is excluded$/)
      await wallOn(phone).tap({ position: { x: 60, y: 20 } })
      await phone.getByRole('alert').getByText('Press “Rejoin”').waitFor()
      await press(phone, 'Rejoin to play')
      await dialog().locator('[data-vote="not"]').waitFor()
      expect(await phone.getByRole('button', { name: 'Only watch' }).count()).toBe(0)
      await press(phone, 'Rejoin as a new node')
      await phone.getByRole('button', { name: 'Class details' }).waitFor()
      await paintUntilFinal(100)
    }))

  // The simulated students do not outlast the server, so this comes last.
  it('keeps it running, and in its place, through a restart of the server', () =>
    report('restart', async () => {
      await markApps()
      const box = await frameBox()
      await server.kill()
      await lineSays(/^Finality waits for the server$/)
      expect(await frameBox()).toEqual(box)
      server = await startServer({ port: server.port, dataDir: server.dataDir })
      await paintUntilFinal(20)
      await expectSameApps('the restart')
    }))
})

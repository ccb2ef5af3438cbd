/**
 * Repeats the main journeys of mainJob.spec.ts and newcomer.spec.ts as a restless user, who presses the selected tab,
 * goes Back and forward, and reloads after every step. Each step's result must still be there afterwards.
 */
import type { BrowserContext, Locator, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { sharedBrowser } from '../support/chromium.ts'
import { Classroom, press } from '../support/classroom.ts'
import { joinTab, status, waitForStatus } from '../support/node.ts'
import { hideTab, openPage, showTab } from '../support/page.ts'
import { reporter } from '../support/report.ts'
import { startServer } from '../support/server.ts'
import type { RunningServer } from '../support/server.ts'
import { withoutServer } from '../support/withoutServer.ts'

/** The timeout for anything that takes a few blocks. */
const BLOCKS_MS = 60_000
const LAPTOP = { viewport: { width: 1280, height: 800 }, reducedMotion: 'reduce' } as const

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true })
const tab = (page: Page, name: string) => page.locator('.head nav').getByRole('link', { name, exact: true })

/**
 * Waits for a step's result, and again after each way of leaving and returning.
 * @param onLoad shows a background tab, which every page load hides again
 */
async function expectToLast(result: Locator, onLoad?: (page: Page) => Promise<void>): Promise<void> {
  const page = result.page()
  const entries = () => page.evaluate(() => navigation.currentEntry!.index)
  await result.waitFor()
  const selected = page.locator('.head a[aria-current]').last()
  // The teacher's screen has no tabs.
  if ((await selected.count()) > 0) {
    const before = await entries()
    await selected.click()
    // From a block or a match, the tab leads up to its own screen.
    if ((await entries()) > before) await page.goBack()
    await result.waitFor()
  }
  await page.goBack()
  await page.goForward()
  await onLoad?.(page)
  await result.waitFor()
  await page.reload()
  await onLoad?.(page)
  await result.waitFor()
}

describe('a restless newcomer', () => {
  let server: RunningServer
  const contexts: BrowserContext[] = []
  let page: Page
  let friend: Page
  let friendName = ''
  let agentId = ''

  const nodeButton = (name: string) => page.getByRole('button', { name: new RegExp(`^${name}, online`) })

  beforeAll(async () => {
    server = await startServer({ intervalMs: 1000 })
    const browser = await sharedBrowser()
    contexts.push(await browser.newContext(LAPTOP), await browser.newContext(LAPTOP))
    page = await openPage(contexts[0]!, server.url)
    friend = await joinTab(contexts[1]!, server.url, 'unseen')
    friendName = (await status(friend)).name
  })
  afterAll(async () => {
    await Promise.all(contexts.map(context => context.close()))
    await server?.stop()
  })
  const report = reporter(
    () => [page, friend],
    () => server.output()
  )

  it('joins under a name of their choice', () =>
    report('restless join', async () => {
      await page.getByLabel('Your name').fill('Ada')
      await button(page, 'Take part').click()
      await nodeButton('Ada').waitFor()
      agentId = (await status(page)).agentId
      await expectToLast(nodeButton('Ada'))
    }))

  it('makes a meme and publishes it', () =>
    report('restless meme', async () => {
      await tab(page, 'Memes').click()
      await button(page, /^Finish line/).click()
      await expectToLast(page.getByTestId('recipe-size').filter({ hasText: /\d/ }))
      await button(page, 'Publish').click()
      await page.getByText(/Final in block #\d+/).waitFor()
      await page.locator('a[href="#/memes/gallery"]').first().click()
      await expectToLast(page.locator('[data-meme] [role="img"][aria-label*="Finish line"]').first())
    }))

  it('forms an alliance', () =>
    report('restless alliance', async () => {
      await tab(page, 'Allies').click()
      await button(page, `Propose to ${friendName}`).click()
      await expectToLast(page.locator('[data-alliance]').filter({ hasText: friendName }).first())
      await showTab(friend)
      await button(friend, 'Answer Ada').click()
      await button(friend, 'Accept').click()
      await expectToLast(page.locator('[data-alliance][data-status="active"]').filter({ hasText: friendName }))
      await hideTab(friend)
    }))

  it('sends units once', () =>
    report('restless transfer', async () => {
      const form = page.getByRole('region', { name: 'Send units' })
      await page.getByRole('navigation', { name: 'Screens' }).getByRole('link', { name: 'You' }).click()
      await page.getByRole('radio', { name: friendName }).check()
      await form.getByLabel('Amount').fill('3.5')
      await form.getByRole('button', { name: 'Send' }).click()
      await expectToLast(page.getByText(`3.5 to ${friendName}`).first())
    }))

  it('opens a block of their own', () =>
    report('restless block', async () => {
      await tab(page, 'Room').click()
      await tab(page, 'Blocks').click()
      await button(page, 'My blocks').click()
      await page
        .getByRole('link', { name: /^#\d+$/ })
        .last()
        .click()
      await expectToLast(page.locator('main').filter({ hasText: /proposed by\s*Ada\s*you/ }))
    }))

  it('chooses a script and runs it', () =>
    report('restless agent', async () => {
      const script = page
        .locator('.cm-content')
        .getByText(/attentive/i)
        .first()
      await tab(page, 'Agent').click()
      await page.getByRole('group', { name: 'Edit as' }).getByText('Script').click()
      await button(page, /^Attentive/).click()
      await expectToLast(script)
      await button(page, 'Run in the room').click()
      await button(page, 'Undo the run').waitFor()
      await expectToLast(script)
      const running = await page.evaluate(
        () =>
          new Promise(resolve => {
            window.quorumble!.subscribe(({ slices }) => {
              if ((slices.agent?.script?.decisions ?? 0) > 0) resolve(slices.agent!.script)
            })
          })
      )
      expect(running).toMatchObject({ state: 'running', problem: null })
    }))

  it('ends as the same agent, with the same goals as a patient newcomer', () =>
    report('restless end', async () => {
      await waitForStatus(page, 'the right to propose', each => each.eligible, BLOCKS_MS)
      expect(await status(page)).toMatchObject({ agentId, name: 'Ada' })
      await tab(page, 'Live').click()
      await button(page, /of 9 goals$/).click()
      for (const goal of ['join', 'block', 'ally', 'meme']) await page.locator(`.done[data-goal="${goal}"]`).waitFor()
    }))
})

describe('a restless class', () => {
  let server: RunningServer
  let room: Classroom | undefined

  beforeAll(async () => {
    server = await startServer()
  })
  afterAll(async () => {
    await room?.close()
    await server?.stop()
  })
  const report = reporter(
    () => room?.pages ?? [],
    () => server.output()
  )

  it('counts each student and each answer once', () =>
    report('restless class', async () => {
      room = await Classroom.open(server)
      await room.enter('Anna')
      await room.enter('Ben', { phone: true })
      await press(room.teacher, /^Split the room/)
      await press(room.teacher, 'Ask the class')
      await expectToLast(room.teacher.getByText(/0 of 2 have answered/))
      for (const student of room.students)
        await room.asStudent(student, async () => {
          const answer = student.getByRole('button', { name: /Neither half/ })
          await expectToLast(answer, showTab)
          await answer.click()
          await expectToLast(answer.and(student.locator('[aria-pressed="true"]')), showTab)
        })
      expect(await room.waitForProjector('both answers', /2 of \d+ have answered/)).toContain('2 of 2 have answered')
    }))
})

describe('a restless student in the lab', () => {
  const visit = withoutServer()

  it('splits the network, and steps to where neither side has a quorum', () =>
    visit(
      'restless lab',
      async ({ url, context, pages }) => {
        const page = await openPage(context, url)
        pages.push(page)
        await tab(page, 'Lab').click()
        await expectToLast(button(page, 'Split'))
        await button(page, 'Split').click()
        await expectToLast(button(page, 'Reconnect'))
        await page.keyboard.press('k')
        await expectToLast(page.getByRole('heading', { name: 'the sides have 3 and 2, so neither can finalise' }))
        expect(await page.getByRole('list', { name: 'Faults you have added' }).getByRole('listitem').count()).toBe(1)
      },
      LAPTOP
    ))
})

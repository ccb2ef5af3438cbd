/** Tests that phones vote in a class, can choose to watch, and resume after they were locked. */
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { audit } from '../support/axe.ts'
import { sharedBrowser } from '../support/chromium.ts'
import { Classroom, CODE_FIELD, PHONE, press, VOTES_MS } from '../support/classroom.ts'
import { serverStatus, status, waitForStatus } from '../support/node.ts'
import { stopDrawing, openPage, showTab } from '../support/page.ts'
import { reporter } from '../support/report.ts'
import { startServer } from '../support/server.ts'
import type { RunningServer } from '../support/server.ts'
import { freezePhone } from '../support/tabFaults.ts'
import { waitFor } from '../support/wait.ts'

/** The timeout for a silent validator's last heartbeat to expire, or for it to be chosen again. */
const SET_CHANGE_MS = 120_000
const NAME_FIELD = 'Your name, shown to the class'

describe('phones in a class', () => {
  let server: RunningServer
  let room: Classroom
  /** A phone that joined the room before the class began. */
  let early: Page
  let watcher: Page

  const panelOf = (phone: Page) => phone.getByRole('region', { name: 'Class', exact: true })
  const waitForPanel = (phone: Page, text: string) =>
    room.asStudent(phone, () => panelOf(phone).getByText(text).waitFor())
  const waitForVoters = (count: number) =>
    waitFor(
      `${count} validators`,
      () => serverStatus(server.url),
      ({ quorum }) => quorum.validators === count,
      SET_CHANGE_MS
    )

  beforeAll(async () => {
    server = await startServer({ intervalMs: 1000 })
    early = await openPage(await (await sharedBrowser()).newContext(PHONE), server.url, 'unseen')
  })
  afterAll(async () => {
    await early?.context().close()
    await room?.close()
    await server?.stop()
  })
  const report = reporter(
    () => [early, ...(room?.pages ?? [])],
    () => server.output()
  )

  it('turns a phone’s light node into a full node when it joins a class', () =>
    report('early-phone', async () => {
      await showTab(early)
      await press(early, 'Take part')
      await waitForStatus(early, 'a light node', each => each.role === 'light' && each.finalHeight > 0, VOTES_MS)
      const { agentId } = await status(early)
      room = await Classroom.open(server)
      await early.reload()
      await showTab(early)
      await waitForStatus(early, 'the node after the reload', each => each.finalHeight > 0, VOTES_MS)
      await press(early, 'Join the class')
      expect(await status(early), 'a visitor’s node stays as it is').toMatchObject({ role: 'light' })
      await early.getByLabel(CODE_FIELD).fill((await room.teach()).invitation.code)
      await early.getByLabel(NAME_FIELD).fill('Priya')
      await press(early, 'Join as Priya')
      await waitForStatus(early, 'a full node', each => each.role === 'full', VOTES_MS)
      await panelOf(early).getByText('This device is waiting to vote.').waitFor()
      expect(await status(early)).toMatchObject({ role: 'full', agentId })
      await room.waitForProjector('the name', 'Priya')
      await stopDrawing(early)
    }))

  it('shows the real class on the join page, and remembers the choice to watch', () =>
    report('watching-phone', async () => {
      watcher = await room.visit(await room.link(), PHONE)
      const present = watcher.getByRole('region', { name: 'Already here' })
      await present.getByRole('listitem').nth(1).waitFor()
      expect(await present.getByRole('listitem').count()).toBe(2)
      expect(await present.locator('strong').allInnerTexts(), 'a student has only a face').toEqual(['Lighthouse'])
      expect(await watcher.getByText('Moth').count()).toBe(0)
      await watcher.getByLabel(NAME_FIELD).fill('Quentin')
      await watcher.getByLabel('Only watch, without voting').tap()
      await press(watcher, 'Join as Quentin')
      await panelOf(watcher).getByText('This device only watches.').waitFor()
      await watcher.reload()
      await panelOf(watcher).getByText('This device only watches.').waitFor()
      expect(await audit(watcher, 'student, watching')).toEqual([])
    }))

  it('lets phones vote by default, and asks only those that vote to be the Byzantine node', () =>
    report('voting-phones', async () => {
      for (const name of ['Omar', 'Lea']) await room.enter(name, { phone: true })
      await waitForVoters(4)
      await waitForPanel(early, 'This device votes on blocks.')
      await press(room.teacher, /^Byzantine node/)
      await press(room.teacher, 'Run it now')
      await waitForPanel(early, 'I volunteer')
      await watcher.getByText('Only a device that votes can volunteer').waitFor()
      expect(await watcher.getByRole('button', { name: 'I volunteer' }).count()).toBe(0)
      await press(room.teacher, 'Back to normal')
      await press(room.teacher, 'Done')
      await press(watcher, 'Vote, too')
      await waitForVoters(5)
    }))

  it('counts a phone that locks without a goodbye as absent, and lets it vote again after unlocking, without a tap', () =>
    report('locked-phone', async () => {
      const unlock = await freezePhone(early)
      await panelOf(watcher).getByText('3 students here').waitFor()
      const { finalHeight } = await waitForVoters(4)
      await unlock()
      await waitForVoters(5)
      await waitForStatus(early, 'the phone to catch up', each => each.finalHeight > finalHeight, VOTES_MS)
      await early.getByRole('heading', { name: /Your node agreed/ }).waitFor()
      await panelOf(early).getByText('This device votes on blocks.').waitFor()
      await panelOf(watcher).getByText('4 students here').waitFor()
    }))
})

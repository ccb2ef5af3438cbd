/**
 * Tests a default class on plain http whose four phones answer a question, lock together and wake,
 * and an experiment during which one of them locks.
 */
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { INSECURE_HOST } from '../support/chromium.ts'
import { Classroom, FINAL_MS, PHONE, press, VOTES_MS } from '../support/classroom.ts'
import { serverStatus } from '../support/node.ts'
import { hideTab, showTab } from '../support/page.ts'
import { reporter } from '../support/report.ts'
import { startServer } from '../support/server.ts'
import type { RunningServer } from '../support/server.ts'
import { lockPhone } from '../support/tabFaults.ts'
import { askPrepared, prepareQuestions } from '../support/teacher.ts'
import { waitFor } from '../support/wait.ts'

const NAMES = ['Ada', 'Ben', 'Cy', 'Dee']

describe('a class whose phones lock together', () => {
  let server: RunningServer
  let room: Classroom
  const phones: Page[] = []
  /** The final heights at which the server has reported a pause. */
  const pauses: number[] = []

  const waitForServer = (
    what: string,
    isMet: (status: Awaited<ReturnType<typeof serverStatus>>) => boolean,
    ms: number
  ) =>
    waitFor(
      what,
      () => serverStatus(server.url),
      status => {
        if (status.paused !== null) pauses.push(status.finalHeight)
        return isMet(status)
      },
      ms
    )
  const allVote = () =>
    waitForServer(
      'five validators that vote',
      ({ quorum }) => quorum.validators === 5 && quorum.present === 5,
      VOTES_MS
    )
  async function waitForBlocks(count: number): Promise<void> {
    const { finalHeight } = await serverStatus(server.url)
    await waitForServer(`${count} more final blocks`, status => status.finalHeight >= finalHeight + count, FINAL_MS)
  }

  beforeAll(async () => {
    server = await startServer({ intervalMs: 2000 })
    room = await Classroom.open(server)
    await prepareQuestions(room.teacher, 'How many of five validators are a quorum?\na) Three\nb) Four *')
  })
  afterAll(async () => {
    await room?.close()
    await server?.stop()
  })
  const report = reporter(
    () => [...room.pages, ...phones],
    () => server.output()
  )

  it('lets four phones vote and answer a prepared question', () =>
    report('answering', async () => {
      for (const name of NAMES) {
        const phone = await room.visit(await room.link(`http://${INSECURE_HOST}:${server.port}/`), PHONE, 'unseen')
        phones.push(phone)
        await showTab(phone)
        await phone.getByLabel('Your name, shown to the class').fill(name)
        await press(phone, `Join as ${name}`)
      }
      await allVote()
      await askPrepared(room.teacher, 1)
      for (const phone of phones) await press(phone, phone === phones[0] ? /Three/ : /Four/)
      await room.waitForProjector('four answers', /4 of 4/)
    }))

  it.each(['first', 'second'])(
    'keeps finalising through the %s lock, after which all vote again without a tap',
    which =>
      report(`${which}-lock`, async () => {
        await Promise.all(phones.map(hideTab))
        await waitForServer('four goodbyes', ({ quorum }) => quorum.present === 1, FINAL_MS)
        const unlocks = await Promise.all(phones.map(lockPhone))
        await waitForBlocks(8)
        await room.teacher.getByText(/4 students have joined\.[^]*4 devices are asleep/).waitFor()
        if (which === 'first') await press(room.teacher, 'Show the results')
        await Promise.all(unlocks.map(unlock => unlock()))
        await allVote()
        await waitForBlocks(2)
        for (const phone of phones) await phone.getByText('This device votes on blocks.').waitFor()
        expect(pauses).toEqual([])
      })
  )

  it('shows each student the result that was revealed while the phone was locked', () =>
    report('results', async () => {
      for (const phone of phones.slice(1)) await phone.getByText('Your answer was right: “Four”.').waitFor()
      for (const phone of phones)
        expect(await phone.locator('body').innerText()).not.toMatch(/failed|has left|have left/i)
    }))

  it('does not blame a disconnected node for the quorum that was lost because another phone locked', () =>
    report('lock-during-experiment', async () => {
      const { teacher } = room
      const [ada, ben] = phones as [Page, Page]
      await press(teacher, 'Done')
      await press(teacher, /^Disconnect one/)
      await teacher.getByRole('checkbox', { name: 'Ada' }).check()
      await press(teacher, 'Run it now')
      await ada.getByRole('heading', { name: 'You are disconnected.' }).waitFor()
      await hideTab(ben)
      await waitForServer('a recovery without both phones', ({ quorum }) => quorum.validators === 1, VOTES_MS)
      // The experiment ends by itself, which a press on "Back to normal" could come too late for.
      await room.waitForProjector('the verdict', /Inconclusive\.\s+Other validators were missing too/)
      await showTab(ben)
      await allVote()
    }))
})

/** Tests what a class says about the room's anchor (R23): in a split, while the server is away, and without one. */
import type { Page } from 'playwright-core'
import { expect, it, onTestFinished } from 'vitest'
import { audit } from '../support/axe.ts'
import { Classroom, press, VOTES_MS } from '../support/classroom.ts'
import { showTab } from '../support/page.ts'
import { withReport } from '../support/report.ts'
import { openTeachersScreen, submitRoomForm } from '../support/roomScreens.ts'
import { startServer } from '../support/server.ts'
import type { RunningServer, ServerOptions } from '../support/server.ts'
import { waitForResult } from '../support/teacher.ts'
import { scaleTimeout, waitFor } from '../support/wait.ts'

const NO_ANCHOR = 'This room pauses if more than about a third of its validators vanish at once.'
const ADVICE = 'Under “This room…”, you can start another that the server anchors'

async function serve(options: ServerOptions = {}): Promise<RunningServer> {
  const server = await startServer(options)
  onTestFinished(() => server.stop())
  return server
}

async function openClass(server: RunningServer): Promise<Classroom> {
  const room = await Classroom.open(server)
  onTestFinished(() => room.close())
  return room
}

interface Status {
  networkId: string
  finalHeight: number
  finalHash: string
  paused: object | null
}

async function statusOf({ url }: RunningServer): Promise<Status> {
  return (await fetch(`${url}/api/status`)).json()
}

it('runs an even and an uneven split, and finalises again after Ctrl-C when everybody has left', async () => {
  let server = await serve()
  const room = await openClass(server)
  const { teacher } = room
  const allVote = () => room.waitForProjector('every vote', /is final with \d of 5 votes/, 2 * VOTES_MS)

  async function splitEvenly(phone: Page): Promise<void> {
    await press(teacher, /^Split the room/)
    await teacher.getByRole('region', { name: 'Left half' }).getByText('Server').waitFor()
    await teacher.getByRole('heading', { name: 'Left half 3 of 5 votes' }).waitFor()
    expect(await audit(teacher, 'teacher, halves with the server')).toEqual([])
    await press(teacher, 'Run it now')
    const halves = /The server votes in the left half[^]*3 of 5 votes[^]*needs 1 more[^]*2 of 5 votes[^]*needs 2 more/
    await room.waitForProjector('the even split', halves, VOTES_MS)
    await teacher.getByText('The left half has 3 votes including the server’s, and the right half has 2').waitFor()
    await phone.getByText(/short of a quorum, so it cannot finalise blocks/).waitFor()
    // The split runs until its time is up, which is long enough for the server to think the room paused.
    await room.waitForProjector('the result', 'A quorum was 4 of 5 votes, and each side', 3 * VOTES_MS)
    await press(teacher, 'Done')
  }

  async function splitUnevenly(phone: Page): Promise<void> {
    const ada = (await room.teach()).board.pupils.find(({ name }) => name === 'Ada')!
    await room.teach({ kind: 'begin', name: 'split', who: [ada.publicKey] })
    const halves = /The server votes in the right half[^]*1 of 5 votes[^]*Cannot[^]*4 of 5 votes[^]*Can finalise/
    await room.waitForProjector('the uneven split', halves, VOTES_MS)
    await phone.getByText('The server votes in the other half.').waitFor()
    await waitForResult(teacher)
    await press(teacher, 'Back to normal')
    await room.waitForProjector('the result', 'Only the bigger half finalised blocks.')
    await press(teacher, 'Done')
  }

  async function stopAndResume(phone: Page): Promise<void> {
    const before = await statusOf(server)
    await server.kill('SIGINT')
    expect(server.output()).not.toMatch(/is paused|--re-anchor|--new-network/)
    const panel = phone.getByRole('region', { name: 'Class', exact: true })
    await panel.getByText('Finality waits for the server').waitFor({ timeout: scaleTimeout(VOTES_MS) })
    for (const page of room.pages) await page.close()

    server = await serve({ port: server.port, dataDir: server.dataDir })
    const { finalHeight } = await statusOf(server)
    const hasResumed = (status: Status) => status.finalHeight > finalHeight + 3 && status.paused === null
    const after = await waitFor('new final blocks', () => statusOf(server), hasResumed, VOTES_MS)
    expect(after).toMatchObject({ networkId: before.networkId, anchor: 'seated' })
    expect(await (await fetch(`${server.url}/api/blocks/${before.finalHeight}`)).json()).toMatchObject({
      hash: before.finalHash
    })
    expect(server.output()).not.toMatch(/--re-anchor|--new-network/)
  }

  async function holdClass(): Promise<void> {
    const phone = await room.enter('Ada', { phone: true })
    for (const name of ['Ben', 'Cleo', 'Dev']) await room.enter(name)
    await showTab(phone)
    await allVote()
    expect(await teacher.getByText(NO_ANCHOR).count()).toBe(0)
    await splitEvenly(phone)
    await allVote()
    await splitUnevenly(phone)
    await allVote()
    await stopAndResume(phone)
  }

  await withReport(
    'classAnchor',
    () => room.pages,
    () => server.output(),
    holdClass
  )
})

it('offers another room as the way to an anchored one', async () => {
  const { teacher } = await openClass(await serve({ args: ['--recovery', 'proven'] }))
  await teacher.getByText(`${NO_ANCHOR} ${ADVICE}`).waitFor()

  await press(teacher, 'This room…')
  await press(teacher, 'Start another room…')
  const { url } = await submitRoomForm(teacher, 'Anchored')
  await openTeachersScreen(teacher)
  expect(await teacher.getByText(NO_ANCHOR).count()).toBe(0)
  expect(await (await fetch(`${url}api/status`)).json()).toMatchObject({ room: { recovery: 'anchored' } })
})

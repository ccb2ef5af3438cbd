/** Tests what a class says about the room's anchor (R23): around a split, while the server is away, and without one. */
import { expect, it, onTestFinished } from 'vitest'
import { audit } from './support/axe'
import { Classroom, press, VOTES_MS, withFrozenBoard } from './support/classroom'
import { showTab } from './support/page'
import { withReport } from './support/report'
import { startServer } from './support/server'
import type { RunningServer, ServerOptions } from './support/server'
import { scaleTimeout } from './support/wait'

const NO_ANCHOR = 'This room pauses if more than about a third of its voters vanish at once.'
const ADVICE = '“Next class” opens an anchored room'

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

it('hands the room over for a split, takes it back after the split’s end or a restart, and is awaited while away', async () => {
  let server = await serve()
  const room = await openClass(server)
  const { teacher } = room
  const allVote = () => room.waitForProjector('the server’s vote', /is final with \d of 5 votes/, 2 * VOTES_MS)

  async function splitTwice(): Promise<void> {
    const phone = await room.enter('Ada', { phone: true })
    for (const name of ['Ben', 'Cleo', 'Dev']) await room.enter(name)
    await showTab(phone)
    await allVote()
    expect(await teacher.getByText(NO_ANCHOR).count()).toBe(0)

    await press(teacher, /^Split the room/)
    await teacher.getByText('The server gives up its vote for the split. A quorum is 3 votes.').waitFor()
    await press(teacher, 'Run it now')
    await teacher.getByRole('progressbar', { name: 'The server is handing the room over…' }).waitFor()
    await withFrozenBoard(teacher, async () => {
      await room.waitForProjector('the split', /The server has given up its vote[^]*Left half\s+2 of 4 votes/, VOTES_MS)
      expect(await audit(teacher, 'teacher, handover')).toEqual([])
    })
    await phone.getByText(/which has 2 of 4 votes/).waitFor()
    // The split runs until its time is up, which is long enough for the server to think the room paused.
    await room.waitForProjector('the result', 'A quorum was 3 of 4 votes, and each side', 3 * VOTES_MS)
    await press(teacher, 'Done')
    await allVote()
    expect(server.output()).not.toMatch(/is paused|restart the server/)

    await press(teacher, /^Split the room/)
    await press(teacher, 'Run it now')
    await room.waitForProjector('the second split', 'The server has given up its vote', VOTES_MS)
    await server.kill()
    server = await serve({ port: server.port, dataDir: server.dataDir })
    await allVote()

    await server.kill()
    const panel = phone.getByRole('region', { name: 'Class', exact: true })
    await panel.getByText('Finality waits for the server').waitFor({ timeout: scaleTimeout(VOTES_MS) })
  }

  await withReport(
    'classAnchor',
    () => room.pages,
    () => server.output(),
    splitTwice
  )
})

it('offers “Next class” as the way to an anchored room only if it opens one', async () => {
  const old = await serve({ args: ['--recovery', 'proven'] })
  const { teacher } = await openClass(old)
  await teacher.getByText(NO_ANCHOR).waitFor()
  expect(await teacher.getByText(ADVICE).count()).toBe(0)

  await old.kill('SIGTERM')
  const { url } = await serve({ port: old.port, dataDir: old.dataDir })
  await teacher.getByText(ADVICE).waitFor()
  await press(teacher, 'Next class')
  await press(teacher, 'Open a new room')
  await teacher.getByText(NO_ANCHOR).waitFor({ state: 'detached' })
  expect(await (await fetch(`${url}/api/status`)).json()).toMatchObject({ room: { recovery: 'anchored' } })
})

/** Tests that the projector and a phone stay useful while a class joins and its phones lock. */
import type { Browser, Page } from 'playwright-core'
import { expect, it, onTestFinished } from 'vitest'
import { audit } from '../support/axe.ts'
import { INSECURE_HOST, sharedBrowser } from '../support/chromium.ts'
import { Classroom, PHONE, press } from '../support/classroom.ts'
import type { TeachersBoard } from '../support/classroom.ts'
import { startCrowd } from '../support/crowd.ts'
import { hideTab, openPage, showScreen, showTab } from '../support/page.ts'
import { scanQrCode } from '../support/qrScanner.ts'
import { startServer } from '../support/server.ts'
import { waitFor } from '../support/wait.ts'

/** The time for a crowd to start and fill the committee, or for a phone's turn to come and go. */
const CROWD_MS = 150_000

async function openClass(args: string[] = []): Promise<Classroom> {
  const server = await startServer({ intervalMs: 1000, args })
  onTestFinished(() => server.stop())
  const room = await Classroom.open(server)
  onTestFinished(() => room.close())
  return room
}

async function joinByPhone(room: Classroom, name: string): Promise<Page> {
  const url = (await room.link()).replace('127.0.0.1', INSECURE_HOST)
  const phone = await room.visit(url, { ...PHONE, viewport: { width: 390, height: 760 } }, 'unseen')
  await showTab(phone)
  await phone.getByLabel('Your name, shown to the class').fill(name)
  await press(phone, /^Join as/)
  return phone
}

/** Counts the calls that pages make to Chromium's wake lock service while `action` runs. */
async function wakeLockCalls(browser: Browser, action: () => Promise<void>): Promise<number> {
  await browser.startTracing(undefined, { categories: ['toplevel', 'mojom'] })
  await action()
  return (await browser.stopTracing()).toString().match(/device[.:]+mojom[.:]+WakeLock\b/g)?.length ?? 0
}

it('keeps the QR code large enough to scan in a class of any size, and enlarges it for the teacher', async () => {
  const room = await openClass()
  const { projector, teacher } = room
  let count = 0
  await projector.route(/\/api\/class\?/, async route => {
    const update = (await (await route.fetch({ url: `${room.server.url}/api/class?wall&since=0` })).json()) as {
      board: object
    }
    const pupils = Array.from({ length: count }, (_, place) => ({
      publicKey: place.toString(16).padStart(64, '0'),
      name: `Student ${place}`,
      place,
      state: 'here',
      votes: false,
      answered: false,
      part: null
    }))
    await route.fulfill({ json: { ...update, board: { ...update.board, pupils } } })
  })
  const share = async () => (await projector.locator('.qr').boundingBox())!.height / projector.viewportSize()!.height
  for (count of [1, 16, 41, 300]) {
    await room.waitForProjector('the students', count === 1 ? 'One student is' : `${count} students are`)
    expect(await share(), `with ${count} students`).toBeGreaterThan(1 / 4)
  }

  await press(teacher, /^Split the room/)
  await press(teacher, 'Ask the class')
  await room.waitForProjector('the question', 'Everyone can answer.')
  expect(await share(), 'during a question').toBeGreaterThan(1 / 5)
  await press(teacher, 'Enlarge the QR code')
  await waitFor('a large code', share, each => each > 1 / 2, CROWD_MS)
  await room.waitForProjector('the options beside the code', 'Neither half')
  expect(await scanQrCode(projector)).toBe(await room.link())
  expect(await audit(projector, 'projector, large code')).toEqual([])
  await projector.unrouteAll({ behavior: 'ignoreErrors' })
})

it('tells a projector without the key where to get it, and shows it no code', async () => {
  const server = await startServer()
  onTestFinished(() => server.stop())
  const context = await (await sharedBrowser()).newContext()
  onTestFinished(() => context.close())
  const keyless = await openPage(context, `${server.url}/#/class`)
  await keyless.getByText(/^No class is open\..*“Projector view”/).waitFor()

  const room = await Classroom.open(server)
  onTestFinished(() => room.close())
  await keyless.getByText(/^For the class code.*“Projector view”/).waitFor()
  expect(await keyless.locator('.join-code').count()).toBe(0)
  expect(await scanQrCode(keyless)).toBe(`${server.url}/`)
  expect(await audit(keyless, 'projector without the key')).toEqual([])
})

it('keeps the screen of a student who is about to vote on without the Wake Lock API', async () => {
  const room = await openClass()
  const phone = await joinByPhone(room, 'Anna')
  expect(await phone.evaluate(() => 'wakeLock' in navigator)).toBe(false)
  const isPlaying = () =>
    phone.evaluate(() => [...document.querySelectorAll('video')].some(each => !each.paused && each.videoWidth > 0))
  await waitFor('a playing video', isPlaying, Boolean, CROWD_MS)

  // Chromium calls the service only when its lock changes, so a call shows that it held one.
  const browser = await sharedBrowser()
  const interrupt = async () => {
    await phone.locator('video').evaluate((video: HTMLVideoElement) => video.pause())
    await phone.evaluate(() => new Promise(requestAnimationFrame))
    await phone.evaluate(() => document.dispatchEvent(new Event('visibilitychange')))
    await waitFor('the video to play again', isPlaying, Boolean, CROWD_MS)
  }
  await waitFor('a call to the wake lock service', () => wakeLockCalls(browser, interrupt), Boolean, CROWD_MS)
  expect(await audit(phone, 'student, plain http')).toEqual([])

  await press(phone, 'Only watch')
  await phone.getByText('This device only watches.').waitFor()
  expect(await isPlaying()).toBe(false)
})

it(
  'tells a phone about a lost seat, a near turn and a pause, and the projector whose phones to unlock',
  { timeout: 600_000 },
  async () => {
    const room = await openClass(['--committee', '5', '--recovery', 'proven'])
    const stopCrowd = startCrowd(room.server, ['--students', '12', '--within', '1'])
    onTestFinished(stopCrowd)
    await room.waitForProjector('a full committee', 'The committee is 4 students and the server. 8 wait', CROWD_MS)
    const phone = await joinByPhone(room, 'Maya')
    const panel = phone.getByRole('region', { name: 'Class', exact: true })
    const header = phone.getByRole('region', { name: 'Status' })

    const waitForMaya = (what: string, isMet: (student: TeachersBoard['pupils'][number]) => boolean) =>
      waitFor(
        what,
        () => room.teach(),
        ({ board }) => board.pupils.some(each => each.name === 'Maya' && isMet(each)),
        CROWD_MS
      )

    await panel.getByText('You have a seat on the committee').waitFor({ timeout: CROWD_MS })
    // The board is up to half a second old, so it may still show the time before this seat.
    await waitForMaya('the board to show the seat', ({ votes }) => votes)
    await hideTab(phone)
    await waitForMaya('the locked phone to give up its seat', ({ votes }) => !votes)
    await showTab(phone)
    await panel.getByText('Your seat was passed on while this device was asleep.').waitFor()
    expect(await phone.locator('body').innerText()).not.toMatch(/has left|does not vote|You have a seat/)

    await press(room.teacher, /^Split the room/)
    await press(room.teacher, 'Ask the class')
    const warning = panel.getByText('Your turn is near.')
    await warning.waitFor({ timeout: CROWD_MS })
    expect((await warning.boundingBox())!.y, 'the warning is above the question').toBeLessThan(
      (await panel.getByRole('heading').boundingBox())!.y
    )

    await waitForMaya('the phone to wait for a seat', each => each.isWaiting === true && each.votesSoon !== true)
    await stopCrowd()
    await room.waitForProjector('the names', /The room is paused\. Unlock the phones of .* Any .*enough\./, CROWD_MS)
    await panel.getByText('The room is paused, but you can answer.').waitFor()
    await header.getByText('You wait for a seat').waitFor()
    const promisedTurn = /(comes|drawn|again) in|turn in|turn is soon|No new final block/
    await showScreen(phone, '#/you')
    await phone.getByText(/\. You keep your place in the queue/).waitFor()
    expect(await phone.locator('body').innerText()).not.toMatch(promisedTurn)
    await showScreen(phone, '#/')
    await panel.getByText('You keep your place in the queue').waitFor()
    expect(await phone.locator('body').innerText()).not.toMatch(promisedTurn)
    expect(await audit(phone, 'student, paused')).toEqual([])

    await press(room.teacher, 'More about Maya')
    await press(room.teacher, /^Remove$/)
    await header.getByText('Removed from the class').waitFor()
  }
)

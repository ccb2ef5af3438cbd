/** Tests students' own files in a class on plain http: their keyboard, their store, their errors and their harm. */
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { SHORT_PHONE } from '../support/appOnPhone.ts'
import { appIn, openFile, waitAcrossRestart } from '../support/apps.ts'
import { INSECURE_HOST } from '../support/chromium.ts'
import { Classroom, press } from '../support/classroom.ts'
import { startServer } from '../support/server.ts'
import type { RunningServer } from '../support/server.ts'

let server: RunningServer
let room: Classroom
let student: Page

const teach = (name: string | RegExp) => room.teacher.getByRole('button', { name }).first().click()
const addFile = (title: string, body: string, fileName = `${title}.html`) =>
  openFile(room.teacher, `<!doctype html><title>${title}</title><output></output>${body}`, /Add a file/, fileName)
const noticeOn = (page: Page) => page.locator('.app-frame [role=alert]')

async function show(title: string, body: string, fileName?: string): Promise<void> {
  await addFile(title, body, fileName)
  await teach(`Show: ${title}`)
  await student.getByRole('heading', { name: title }).waitFor()
  await appIn(student).locator('output').waitFor({ state: 'attached' })
}

beforeAll(async () => {
  server = await startServer()
  room = await Classroom.open(server)
  student = await room.visit(await room.link(`http://${INSECURE_HOST}:${server.port}/`), {
    viewport: SHORT_PHONE.viewport
  })
  await student.getByLabel('Your name, shown to the class').fill('Ada')
  await press(student, 'Join as Ada')
  await room.waitForProjector('the student', 'Ada')
})
afterAll(async () => {
  await room?.close()
  await server?.stop()
})

it('gives a game the keyboard at once and after a click, and lets a keyboard user leave', async () => {
  await show(
    'Maze',
    `<canvas></canvas><script>
      onfocus = () => document.body.className = 'focused'
      onkeydown = event => { document.querySelector('output').append(event.key); return false }
      document.querySelector('canvas').onmousedown = () => false
    </script>`
  )
  await appIn(student).locator('.focused').waitFor()
  const address = student.url()
  await student.keyboard.press('2')
  await student.getByRole('heading', { name: 'Maze' }).click()
  await student.keyboard.press('4')
  await appIn(student).locator('canvas').click()
  await student.keyboard.press('5')
  await appIn(student).getByText('25').waitFor()
  expect(student.url()).toBe(address)
  await student.keyboard.press('Shift+Tab')
  await student.locator('.running-app header :focus').waitFor()
})

it('gives the application most of the projector, in large type', async () => {
  const frame = (await room.projector.locator('.app-frame iframe').boundingBox())!
  expect((frame.width * frame.height) / (1280 * 720)).toBeGreaterThan(0.55)
  expect(
    frame.height /
      (await appIn(room.projector)
        .locator('html')
        .evaluate(() => innerHeight))
  ).toBeGreaterThan(1.4)
})

it('keeps a launch’s store across both kinds of reload, and from other launches', async () => {
  const counter = `<button onclick="location.reload()">Again</button><script>
    document.querySelector('output').value = 'Start ' + (localStorage.starts = Number(localStorage.starts ?? 0) + 1)
  </script>`
  await show('Counter', counter)
  await appIn(student).getByText('Start 1').waitFor()
  await student.reload()
  await appIn(student).getByText('Start 2').waitFor()
  await appIn(student).getByRole('button').click()
  await waitAcrossRestart(appIn(student).getByText('Start 3'))
  await show('Other', counter)
  await appIn(student).getByText('Start 1').waitFor()
})

it('tells the teacher of an error, and shows it to no player', async () => {
  await show(
    'Careless',
    `<link rel="icon" href="/vite.svg"><meta http-equiv="Content-Security-Policy" content="default-src 'self' 'unsafe-inline'">
    <script type="module">
      const { startNode } = await import(location.origin + '/quorumble.js')
      await startNode()
      document.querySelector('output').value = crypto.randomUUID()
      crypto.subtle.digest('SHA-256', new Uint8Array())
    </script>`
  )
  await appIn(student)
    .getByText(/^[\da-f]{8}-[\da-f]{4}-4/)
    .waitFor()
  await room.teacher.getByText(/An error on 1 device\. The first was: Line 6: TypeError.*digest/).waitFor()
  expect([await noticeOn(student).count(), await noticeOn(room.projector).count()]).toEqual([0, 0])
})

it('gives the true reason for whatever the sandbox blocks', async () => {
  const attempts = {
    'save files': "Object.assign(document.createElement('a'), { download: 'a.csv', href: 'data:,a' }).click()",
    print: 'print()',
    'use the full screen': 'document.body.requestFullscreen()',
    'read the clipboard': 'navigator.clipboard.readText()',
    'open other pages': "window.open('/')",
    'go to another address': "location.href = '#game'"
  }
  const buttons = Object.entries(attempts).map(([name, code]) => `<button onclick="${code}">${name}</button>`)
  await show('Kit', `${buttons.join('')}<script></script>`)
  for (const name of Object.keys(attempts)) {
    await appIn(student).getByRole('button', { name }).click()
    await noticeOn(student).getByText(`An application cannot ${name}`).waitFor()
  }
  await student.getByText('it can set location.hash').waitFor()
})

it('keeps a second index.html private, and asks before it replaces the first', async () => {
  const hosted = async () => (await (await fetch(`${server.url}/api/apps`)).json()).items.map(({ title }) => title)
  await show('Connect Four', '<script></script>', 'index.html')
  await addFile('Coin chase', '<script></script>', 'index.html')
  await room.teacher.getByRole('heading', { name: 'Not on the list yet' }).waitFor()
  expect(await room.teacher.getByRole('region', { name: 'Applications' }).innerText()).not.toMatch(/offered/i)
  await teach('Add to the list: Coin chase')
  await room.teacher.getByText(/Connect Four.? has the same file name/).waitFor()
  expect(await hosted()).not.toContain('Coin chase')
  await teach('Keep both')
  await room.teacher.getByRole('button', { name: 'Withdraw: Coin chase' }).waitFor()
  await room.teacher.getByRole('button', { name: 'Stop showing: Connect Four' }).waitFor()

  await addFile('Connect Five', '<script></script>', 'index.html')
  await teach('Show: Connect Five')
  await teach('Replace it')
  await student.getByRole('heading', { name: 'Connect Five' }).waitFor()
  expect((await hosted()).filter(title => /^Co(nnect|in)/.test(title))).toEqual(['Connect Five', 'Coin chase'])
})

it('continues the teacher’s trial with an edited file, and shows that version', async () => {
  const counterOf = (step: number) => `<button hidden>Count</button><script type="module">
    const { startNode } = await import('/quorumble.js')
    const node = await startNode()
    const app = await node.app({ channel: 'tally', initial: 0, apply: count => count + ${step} })
    app.subscribe(count => (document.querySelector('output').value = count + ' in steps of ${step}'))
    Object.assign(document.querySelector('button'), { hidden: false, onclick: () => app.send('click') })
  </script>`
  const player = appIn(room.teacher.locator('.players > *').first())
  await addFile('Tally', counterOf(1))
  await teach('Try: Tally')
  await player.getByRole('button').click()
  await room.teacher.getByText('1 final').waitFor()
  await addFile('Tally', counterOf(5))
  await waitAcrossRestart(player.getByText('5 in steps of 5'))
  expect(await room.teacher.getByRole('button', { name: 'Show: Tally' }).count()).toBe(1)

  // A namesake adds the file's name to the listed title while both wait, and a number once both are hosted.
  await addFile('Tally', counterOf(2), 'Copy.html')
  await room.teacher.getByRole('button', { name: 'Try: Tally (Copy.html)' }).waitFor()
  await addFile('Tally', counterOf(7))
  await waitAcrossRestart(player.getByText('7 in steps of 7'))
  await teach('Show: Tally (Copy.html)')
  await waitAcrossRestart(appIn(student).getByText('0 in steps of 2'))
  await room.teacher.locator('.offers').getByRole('button', { name: 'Show: Tally', exact: true }).click()
  await waitAcrossRestart(appIn(student).getByText('0 in steps of 7'))
  await teach('Try: Tally (2)')
  await waitAcrossRestart(player.getByText('0 in steps of 7'))
  await addFile('Tally', counterOf(9))
  await waitAcrossRestart(player.getByText('0 in steps of 9'))
})

it('closes a tried loop of dialogs, and brings back the projector’s application in the same browser', async () => {
  await teach('Show: Pixel wall')
  const [projector] = await Promise.all([
    room.teacher.context().waitForEvent('page'),
    room.teacher.getByText('Projector view').first().click()
  ])
  const wall = appIn(projector).locator('#wall')
  await wall.waitFor()
  await addFile('Loop', "<script>setTimeout(() => { for (let name; !name; ) name = prompt('Name?') }, 500)</script>")
  await teach('Try: Loop')
  await room.teacher.getByText('It may be in an endless loop.').nth(1).waitFor()
  await teach('Discard: Loop')
  await waitAcrossRestart(wall)
  expect(await wall.locator('div').count()).toBeGreaterThan(0)
})

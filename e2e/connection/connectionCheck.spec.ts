/** Tests what a student and the teacher see when a device cannot connect, or has a wrong clock. */
import type { Page } from 'playwright-core'
import { beforeEach, expect, it, onTestFinished } from 'vitest'
import { audit } from '../support/axe.ts'
import { sharedBrowser } from '../support/chromium.ts'
import { Classroom, PHONE, press, VOTES_MS } from '../support/classroom.ts'
import { startFilterProxy } from '../support/filterProxy.ts'
import { joinTab, status, waitForStatus } from '../support/node.ts'
import { tap } from '../support/pace.ts'
import { showTab } from '../support/page.ts'
import { startServer, type RunningServer } from '../support/server.ts'
import { waitFor } from '../support/wait.ts'

const HOUR_MS = 3_600_000

let server: RunningServer
beforeEach(async () => {
  server = await startServer({ intervalMs: 2000 })
  return () => server.stop()
})

const waitForRow = (page: Page, text: string) => page.getByRole('heading', { name: text, exact: true }).waitFor()

/** Joins from a device of its own, on which `prelude` runs first in the page and its workers. */
async function joinWith(prelude: string): Promise<Page> {
  const proxy = await startFilterProxy(server.port, prelude)
  onTestFinished(() => proxy.stop())
  const context = await (await sharedBrowser()).newContext({ reducedMotion: 'reduce', serviceWorkers: 'block' })
  onTestFinished(() => context.close())
  return joinTab(context, `${proxy.url}/#/check`, 'unseen')
}

const clockAhead = (ms: number) => `
  const RealDate = Date
  globalThis.Date = class extends RealDate {
    constructor(...parts) { super(...(parts.length === 0 ? [RealDate.now() + ${ms}] : parts)) }
    static now() { return RealDate.now() + ${ms} }
  }`

it('names each kind of block in the connection check, before the device has joined', async () => {
  const proxy = await startFilterProxy(server.port)
  onTestFinished(() => proxy.stop())
  const context = await (await sharedBrowser()).newContext({ ...PHONE, reducedMotion: 'reduce' })
  onTestFinished(() => context.close())
  const page = await context.newPage()
  await page.goto(`${proxy.url}/#/check`)
  await waitForRow(page, 'No problem found.')
  expect(await page.locator('[data-row] h2').allInnerTexts()).toEqual([
    'Page: works',
    'WebSocket: works',
    'Direct links: no other device to try',
    'Storage: works',
    'Clock: correct'
  ])
  for (const [mode, row] of [
    ['refuse', 'WebSocket: blocked'],
    ['cut', 'WebSocket: cut after opening'],
    ['strip', 'WebSocket: blocked'],
    ['portal', 'Page: blocked by a sign-in page']
  ] as const) {
    proxy.setMode(mode)
    await tap(page.getByRole('button', { name: 'Check again', disabled: false }))
    await page.getByRole('region', { name: 'Summary' }).getByText(`${row}.`).waitFor()
    await waitForRow(page, row)
  }
  expect(await audit(page, 'connection check')).toEqual([])
})

it('tells the student and the teacher that the WebSocket is blocked, and joins once it is not', async () => {
  const proxy = await startFilterProxy(server.port)
  proxy.setMode('redirect')
  onTestFinished(() => proxy.stop())
  const room = await Classroom.open(server)
  onTestFinished(() => room.close())
  const student = await room.visit(await room.link(`${proxy.url}/`), PHONE)
  await student.getByLabel('Your name, shown to the class').fill('Anna')
  await press(student, /^Join as/)
  const list = room.teacher.getByRole('region', { name: 'Students' })

  for (const [mode, cause] of [
    ['redirect', 'a filter or proxy refuses its live connection (WebSocket)'],
    ['drop', 'a firewall or proxy silently drops its live connection (WebSocket)']
  ] as const) {
    proxy.setMode(mode)
    await student.locator('.banner').getByText(cause).waitFor()
    expect(await student.locator('main').innerText()).not.toMatch(/votes? (is|are) (missing|online)/)
    await list.getByText(cause).waitFor()
    await list.getByRole('listitem').filter({ hasText: 'Anna' }).getByText('WebSocket blocked').waitFor()
    await student.getByText('no students yet').waitFor()
  }

  proxy.setMode('pass')
  await waitForStatus(student, 'Anna to register', ({ registration }) => registration.registeredAt !== null, VOTES_MS)
  await list.getByText('WebSocket blocked').waitFor({ state: 'detached' })
  await student.getByText('1 student here').waitFor()
  expect(await student.getByText('cannot connect').count()).toBe(0)
})

it('links devices directly whose clocks are three hours ahead and behind', async () => {
  const ahead = await joinWith(clockAhead(3 * HOUR_MS))
  const behind = await joinWith(clockAhead(-3 * HOUR_MS))
  for (const [page, offset] of [
    [ahead, '3 hours ahead'],
    [behind, '3 hours behind']
  ] as const) {
    await waitForStatus(
      page,
      'a registered node with a direct link',
      ({ peers, registration }) =>
        registration.registeredAt !== null && peers.some(({ transport }) => transport === 'webrtc'),
      VOTES_MS
    )
    await showTab(page)
    await waitForRow(page, `Clock: ${offset}`)
    await waitForRow(page, 'Direct links: work')
  }
})

it('reports no direct link between devices that cannot reach each other', async () => {
  // Without the other side's candidates, ICE finds no route, as on a Wi-Fi with client isolation.
  // A peer's candidates are plain objects. Those of the check's test within the page still pass.
  const isolated = `if (globalThis.document) {
    const { addIceCandidate } = RTCPeerConnection.prototype
    RTCPeerConnection.prototype.addIceCandidate = async function (candidate) {
      if (candidate instanceof RTCIceCandidate) await addIceCandidate.call(this, candidate)
    }
  }`
  const pages = [await joinWith(isolated), await joinWith(isolated)]
  const seen = new Set<string>()
  const read = async (): Promise<number> => {
    for (const page of pages) for (const { transport } of (await status(page)).peers) seen.add(transport)
    return pages[1]!.evaluate(() => performance.now())
  }
  await waitFor('a relayed link', read, () => seen.has('relayed'), VOTES_MS)
  // The false link appeared when the dialler gave up, which it does after 20 s.
  const linkedAt = await read()
  await waitFor('the direct dial to time out', read, now => now > linkedAt + 25_000, VOTES_MS)
  expect([...seen].sort()).toEqual(['relayed', 'websocket'])
  await showTab(pages[1]!)
  await waitForRow(pages[1]!, 'Direct links: none, all relayed')
})

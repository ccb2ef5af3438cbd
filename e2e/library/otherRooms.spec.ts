/** Reaches a room below `/r/` from another site: with the browser library, a static copy of the page and an invitation. */
import { execFile } from 'node:child_process'
import { mkdtemp, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { promisify } from 'node:util'
import type { BrowserContext, Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, beforeEach, expect, it, onTestFinished } from 'vitest'
import { programFile } from '#scripts/build/testPrograms'
import { sharedBrowser } from '../support/chromium.ts'
import { FINAL_MS, press } from '../support/classroom.ts'
import { askAsOperator, askAsOwner, hostRoom, type HostedRoom } from '../support/hostedRoom.ts'
import { openLibraryPage, run } from '../support/libraryPage.ts'
import { join, serverStatus, waitForStatus } from '../support/node.ts'
import { openPage } from '../support/page.ts'
import { startServer, type RunningServer } from '../support/server.ts'
import { startStaticServer } from '../support/staticServer.ts'
import { startUserSite, type UserSite } from '../support/userSite.ts'
import { waitFor } from '../support/wait.ts'

let server: RunningServer
let site: UserSite
let context: BrowserContext

beforeAll(async () => {
  ;[server, site] = await Promise.all([startServer({ args: ['--sleep-after', '3'] }), startUserSite()])
})
afterAll(() => Promise.all([server.stop(), site.stop()]))
beforeEach(async () => {
  context = await (await sharedBrowser()).newContext({ reducedMotion: 'reduce' })
})
afterEach(() => context.close())

const bare = ({ url }: HostedRoom) => url.slice(0, -1)
const openSite = (library: string) => openLibraryPage(context, `http://127.0.0.1:${site.port}/`, library)
/** A new owner's link closes the room, whoever is in it. */
const close = ({ name }: HostedRoom) => askAsOperator(server, { kind: 'replace-owner-link', name })

async function fallsAsleep({ url }: HostedRoom): Promise<void> {
  const health = async () => (await (await fetch(`${url}healthz`)).json()) as { asleep?: boolean }
  await waitFor('the room to sleep', health, ({ asleep }) => asleep === true, FINAL_MS)
}

async function expectFollows(page: Page, room: HostedRoom): Promise<void> {
  const { finalHeight } = await waitForStatus(page, 'a final block', each => each.finalHeight > 0, FINAL_MS)
  await close(room)
  const later = await waitForStatus(page, 'later blocks', each => each.finalHeight > finalHeight + 2, FINAL_MS)
  expect(later.networkId).toBe((await serverStatus(bare(room))).networkId)
}

it('makes a site one agent in each of two rooms, wherever it imports the library from', async () => {
  const [a, b] = [await hostRoom(server, 'A'), await hostRoom(server, 'B')]
  const [inA, inB] = [await openSite(bare(a)), await openSite(server.url)]
  const keys = [await run(inA, 'start()'), await run(inB, `start({ join: '${b.url}' })`)]
  expect(keys[0]).not.toBe(keys[1])
  await close(a)
  expect(await Promise.all([run(inA, "pay('10')"), run(inB, "pay('20')")])).toEqual(['final', 'final'])

  await inA.goto('about:blank')
  await fallsAsleep(a)
  await inB.reload()
  expect(await run(inB, `start({ join: '${a.url}' })`)).toBe(keys[0])
  expect(await run(inB, 'spent()')).toBe(10)
})

it('tells a site that its room has been deleted, while its node runs and at the next start', async () => {
  const room = await hostRoom(server, 'Deleted')
  const page = await openSite(server.url)
  const start = `start({ join: '${room.url}' })`
  await run(page, `${start}.then(registered)`)
  await askAsOwner(room, { kind: 'delete' })
  await run(page, "node.until(({ connection }) => connection.state === 'no-such-room')")
  const gone = { code: 'no-such-room', message: expect.stringContaining('may have been deleted') as string }
  expect(await run(page, "send('1')")).toMatchObject(gone)
  await page.reload()
  expect(await run(page, `failure(${start})`)).toEqual(gone)
})

it('leads the visitors of a static copy to the room of `page --room`, and says so once it is deleted', async () => {
  const room = await hostRoom(server, 'Static')
  const folder = await mkdtemp(`${tmpdir()}/quorumble-page-`)
  onTestFinished(() => rm(folder, { recursive: true }))
  await promisify(execFile)(process.execPath, [await programFile('command'), 'page', folder, '--room', bare(room)])
  const host = await startStaticServer({ folder: '/site/', isBare: true })
  onTestFinished(() => host.stop())
  const body = await readFile(`${folder}/index.html`, 'utf8')
  await context.grantPermissions(['local-network-access'])
  await context.route(host.url, route => route.fulfill({ contentType: 'text/html', body }))
  const page = await openPage(context, host.url)
  await join(page)
  await expectFollows(page, room)

  await askAsOperator(server, { kind: 'delete', name: room.name })
  await page.reload()
  await page.getByText(/There is no room at this address.*ask its owner/).waitFor()
})

it('joins a sleeping room by an invitation, also on the main room’s page', async () => {
  const room = await hostRoom(server, 'Invited')
  const { networkId, relays } = await (await fetch(`${room.url}api/bootstrap`)).json()
  for (const pageUrl of [room.url, `${server.url}/`]) {
    await fallsAsleep(room)
    const page = await openPage(context, `${pageUrl}#/room/${networkId}?relay=${encodeURIComponent(relays[0])}`)
    await press(page, /^Join/)
    await expectFollows(page, room)
    await page.close()
  }
})

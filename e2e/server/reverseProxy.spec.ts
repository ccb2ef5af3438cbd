/** Tests the page below a path of a reverse proxy, during a restart, and with a default room. */
import { execFile } from 'node:child_process'
import { mkdtemp, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { promisify } from 'node:util'
import type { Browser, Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, expect, it, onTestFinished } from 'vitest'
import { launchBrowser } from '../support/chromium.ts'
import { join, serverStatus, waitForStatus } from '../support/node.ts'
import { openPage, showScreen } from '../support/page.ts'
import { reporter } from '../support/report.ts'
import { startReverseProxy } from '../support/reverseProxy.ts'
import type { ReverseProxy } from '../support/reverseProxy.ts'
import { startServer } from '../support/server.ts'
import type { RunningServer } from '../support/server.ts'
import { startStaticServer } from '../support/staticServer.ts'
import type { StaticServer } from '../support/staticServer.ts'
import { teacherUrlOf } from '../support/teacherUrl.ts'

const LINKED_MS = 40_000

let server: RunningServer
let proxy: ReverseProxy
let host: StaticServer
let browser: Browser
/** Not a loopback name, to which the browser would send headers that plain http normally lacks. */
let origin = ''
const pages: Page[] = []
const report = reporter(
  () => pages,
  () => server.output()
)

beforeAll(async () => {
  server = await startServer()
  proxy = await startReverseProxy(server.port)
  host = await startStaticServer({ folder: '/site/', isBare: true })
  browser = await launchBrowser(['--host-resolver-rules=MAP school.test 127.0.0.1'])
  origin = `http://school.test:${proxy.port}`
})
afterEach(async () => {
  proxy.isDown = false
  for (const page of pages.splice(0)) await page.context().close()
})
afterAll(async () => {
  await browser?.close()
  proxy?.stop()
  await Promise.all([host?.stop(), server?.stop()])
})

async function visit(url: string, prepare?: (page: Page) => Promise<unknown>): Promise<Page> {
  const page = await openPage(await browser.newContext({ reducedMotion: 'reduce' }), 'about:blank')
  pages.push(page)
  await prepare?.(page)
  await page.goto(url, { waitUntil: 'commit' })
  return page
}

const takePart = (page: Page) => page.getByRole('button', { name: 'Take part' }).first()

async function expectInServersRoom(page: Page): Promise<void> {
  const { networkId } = await waitForStatus(page, 'a final block', each => each.finalHeight > 0, LINKED_MS)
  expect(networkId).toBe((await serverStatus(server.url)).networkId)
}

it('links tabs directly below a path, stripped or not, opened without the closing slash', () =>
  report('below a path', async () => {
    for (const path of ['/stripped', '/kept']) {
      const page = await visit(`${origin}${path}?role=full#/`)
      await takePart(page).waitFor()
      expect(page.url()).toBe(`${origin}${path}/?role=full#/`)
      await join(page)
      await expectInServersRoom(page)
    }
    const isDirect = ({ transport }: { transport: string }) => transport === 'webrtc'
    await waitForStatus(pages[0]!, 'a direct link', ({ peers }) => peers.some(isDirect), LINKED_MS)
  }))

it('waits for a server that restarts, says so, and then joins its room', () =>
  report('restart', async () => {
    const page = await visit(`${origin}/stripped/`)
    await takePart(page).waitFor()
    proxy.isDown = true
    await takePart(page).click()
    await page.getByText('is restarting or stopped (HTTP 502)').waitFor()
    await page.getByRole('button', { name: 'Cancel' }).click()
    await takePart(page).click()
    await showScreen(page, '#/chain')
    await page.getByText('Loading continues when it is back').waitFor()
    proxy.isDown = false
    await page.getByRole('heading', { name: 'Blocks', exact: true, level: 1 }).waitFor()
    await expectInServersRoom(page)
  }))

it('starts by itself if the server went down just after delivering the HTML', () =>
  report('first files', async () => {
    const stopServer = async (route: { continue(): Promise<void> }) => {
      proxy.isDown = true
      await route.continue()
    }
    const page = await visit(`${origin}/kept/`, blank => blank.route('**/assets/**', stopServer, { times: 1 }))
    await page.getByText('Waiting for this page’s files').waitFor()
    expect(await page.getByText('newer browser').isVisible()).toBe(false)
    proxy.isDown = false
    await takePart(page).waitFor()
  }))

it.each([
  ['another origin', () => `${origin}/count.js`],
  ['its own origin', () => `${host.url}count.js`]
])('ignores the failure of a script that a host has added from %s', (_, scriptUrl) =>
  report('added script', async () => {
    const script = `<script defer crossorigin="anonymous" src="${scriptUrl()}"></script>`
    const html = (await (await fetch(host.url)).text()).replace('</body>', `${script}</body>`)
    const page = await visit(host.url, async blank => {
      await blank.route(host.url, route => route.fulfill({ contentType: 'text/html', body: html }))
      await blank.route(scriptUrl(), route => route.fulfill({ status: 403 }))
      // A recovery begins with this request, before the page's load event.
      await blank.addInitScript(`{
        const send = fetch
        window.fetch = (url, options) => (options?.method === 'HEAD' && (sessionStorage.recovered = url), send(url, options))
      }`)
    })
    await page.waitForLoadState('load')
    await takePart(page).waitFor()
    expect(await page.evaluate(() => sessionStorage.getItem('recovered'))).toBeNull()
  })
)

it('leads the visitors of a static site to its default room, also after that room was away', () =>
  report('default room', async () => {
    const folder = await mkdtemp(`${tmpdir()}/quorumble-page-`)
    onTestFinished(() => rm(folder, { recursive: true }))
    await promisify(execFile)(process.execPath, ['server/cli/command.ts', 'page', folder, '--room', `${origin}/kept/`])
    const html = await readFile(`${folder}/index.html`, 'utf8')
    proxy.isDown = true
    const page = await visit(host.url, async blank => {
      await blank.context().grantPermissions(['local-network-access'])
      await blank.route(host.url, route => route.fulfill({ contentType: 'text/html', body: html }))
    })
    await takePart(page).click()
    await page.getByText(`school.test:${proxy.port}/kept cannot be reached`).waitFor()
    await page.getByRole('button', { name: 'Start a room in this browser only' }).waitFor()
    proxy.isDown = false
    await expectInServersRoom(page)
  }))

it('opens the teacher’s screen although the proxy rewrites the Host header', () =>
  report('class', async () => {
    const teacher = await visit(`${origin}/stripped/${new URL(await teacherUrlOf(server)).hash}`)
    await teacher.getByRole('heading', { name: 'Class', exact: true }).waitFor()
  }))

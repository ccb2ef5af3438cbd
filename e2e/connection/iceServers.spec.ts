/** Follows the operator's STUN and TURN servers into the peer connections of real browsers. */
import { spawn } from 'node:child_process'
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join as joinPath } from 'node:path'
import type { Browser, BrowserContext, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { which } from '#scripts/test/systemPackages'
import { launchBrowser } from '../support/chromium.ts'
import { join, joinTab, logOf, waitForStatus } from '../support/node.ts'
import { consoleOf, openPage } from '../support/page.ts'
import { withReport } from '../support/report.ts'
import { probePort, startServer } from '../support/server.ts'
import { startStaticServer } from '../support/staticServer.ts'

const LINK_MS = 60_000
/** Forbids every path except the one through a TURN server, as two strict NATs would. */
const RELAY_ONLY_SCRIPT = `window.RTCPeerConnection = class extends RTCPeerConnection {
  constructor(configuration) { super({ ...configuration, iceTransportPolicy: 'relay' }) }
}`

/** Starts coturn on loopback, with the configuration that the manual gives. */
async function startCoturn(): Promise<{ port: number; secret: string }> {
  const manual = await readFile(new URL('../../docs/guides/hosting.md', import.meta.url), 'utf8')
  const settings = /```ini\n(realm=[^`]+)```/.exec(manual)![1]!
  const folder = await mkdtemp(joinPath(tmpdir(), 'quorumble-coturn-'))
  await writeFile(joinPath(folder, 'turnserver.conf'), settings)
  const port = await probePort(0)
  const files = ['-c', './turnserver.conf', '--log-file=stdout', '--pidfile=turn.pid', '--db=turn.db']
  const network = ['-L', '127.0.0.1', '-p', String(port), '--allow-loopback-peers', '--no-tls', '--no-dtls']
  const coturn = spawn('turnserver', [...files, ...network], { cwd: folder, stdio: 'ignore' })
  onTestFinished(async () => {
    coturn.kill('SIGKILL')
    await rm(folder, { recursive: true, force: true })
  })
  return { port, secret: /static-auth-secret=(.+)/.exec(settings)![1]! }
}

const waitForDirectLink = (page: Page) =>
  waitForStatus(page, 'a direct link', ({ peers }) => peers.some(({ transport }) => transport === 'webrtc'), LINK_MS)

describe('STUN and TURN servers', () => {
  let browser: Browser
  beforeAll(async () => {
    browser = await launchBrowser(['--allow-loopback-in-peer-connection'])
  })
  afterAll(() => browser.close())

  async function newDevice(): Promise<BrowserContext> {
    const context = await browser.newContext()
    onTestFinished(() => context.close())
    return context
  }

  it('link a static page and a server’s page through coturn, with credentials from a shared secret', async ({
    skip
  }) => {
    if (which(['turnserver']) === undefined) skip('turnserver is not on the PATH. It comes with coturn.')
    const { port, secret } = await startCoturn()
    const url = `turn:127.0.0.1:${port}?transport=tcp`
    const server = await startServer({ args: ['--ice-server', url], env: { QUORUMBLE_TURN_SECRET: secret } })
    onTestFinished(() => server.stop())
    const site = await startStaticServer()
    onTestFinished(() => site.stop())
    const pages: Page[] = []
    await withReport(
      'links through TURN',
      () => pages,
      () => server.output(),
      async () => {
        const answer = await (await fetch(`${server.url}/api/bootstrap`)).text()
        const { networkId, relays } = JSON.parse(answer) as { networkId: string; relays: string[] }
        const [laptop, other] = [await newDevice(), await newDevice()]
        for (const device of [laptop, other]) await device.addInitScript({ content: RELAY_ONLY_SCRIPT })

        const visitor = await openPage(laptop, `${site.url}#/room/${networkId}?relay=${encodeURIComponent(relays[0]!)}`)
        pages.push(visitor)
        await visitor.locator('.room .button.primary').click()
        await join(visitor)
        const member = await joinTab(other, server.url)
        pages.push(member)

        await waitForDirectLink(visitor)
        await waitForDirectLink(member)
        expect(server.output()).toContain(`Direct links use ${url}`)
        for (const text of [answer, server.output(), await logOf(member), ...consoleOf(member)])
          expect(text).not.toContain(secret)
      }
    )
  })

  it('do not prevent direct links if the browser rejects them', async () => {
    const server = await startServer()
    onTestFinished(() => server.stop())
    const pages: Page[] = []
    await withReport(
      'rejected ICE servers',
      () => pages,
      () => server.output(),
      async () => {
        for (const device of [await newDevice(), await newDevice()]) {
          await device.route('**/api/bootstrap', async route => {
            const answer = (await (await route.fetch()).json()) as object
            await route.fulfill({
              json: { ...answer, iceServers: [{ urls: ['nonsense'] }, { urls: ['turn:127.0.0.1'] }] }
            })
          })
          pages.push(await joinTab(device, server.url, 'unseen'))
        }
        for (const page of pages)
          expect((await waitForDirectLink(page)).peers).toContainEqual(expect.objectContaining({ transport: 'webrtc' }))
      }
    )
  })
})

/** Checks what a visitor downloads, and is told, in a room that many people have visited. */
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { BrowserContext, Page } from 'playwright-core'
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import { writeOldRoom } from '#scripts/test/fixtures/oldRoom'
import { auditView } from '../support/axe.ts'
import { sharedBrowser } from '../support/chromium.ts'
import { countStoredChunks } from '../support/database.ts'
import { joinTab, waitForStatus } from '../support/node.ts'
import type { NodeStatus } from '../support/node.ts'
import { openPage, showScreen } from '../support/page.ts'
import { startServer } from '../support/server.ts'
import type { RunningServer } from '../support/server.ts'
import { waitFor } from '../support/wait.ts'
import { startWireMeter } from '../support/wireMeter.ts'
import type { WireMeter } from '../support/wireMeter.ts'

const VISITORS = 36_500
const MAX_FIRST_DOWNLOAD_BYTES = 2_000_000
const SYNC_MS = 90_000

type Status = NodeStatus & { role: string; isCurrent: boolean; registration: { registeredAt: number | null } }

let dataDir: string
let server: RunningServer
let meter: WireMeter

beforeAll(async () => {
  dataDir = await mkdtemp(join(tmpdir(), 'quorumble-large-room-'))
  await writeOldRoom(dataDir, { visitors: VISITORS })
  server = await startServer({ dataDir })
  meter = await startWireMeter(server.port)
})
afterAll(async () => {
  await meter.stop()
  await server.stop()
  await rm(dataDir, { recursive: true, force: true })
})

async function newContext(): Promise<BrowserContext> {
  const context = await (await sharedBrowser()).newContext({ reducedMotion: 'reduce' })
  onTestFinished(() => context.close())
  return context
}

function waitForMember(page: Page, role: string): Promise<NodeStatus> {
  const isMember = (own: Status) => own.role === role && own.isCurrent && own.registration.registeredAt !== null
  return waitForStatus(page, `a registered ${role} node`, own => isMember(own as Status), SYNC_MS)
}

const noticeOf = (page: Page) => page.getByRole('region', { name: 'Large room' })

it('starts a visitor as a light node, and downloads the stated size when they choose to vote', async () => {
  const page = await joinTab(await newContext(), meter.url)
  const { agentId } = await waitForMember(page, 'light')
  expect(meter.bytes()).toBeLessThan(MAX_FIRST_DOWNLOAD_BYTES)
  const [size, megabytes] = /([\d.]+) MB/.exec(await noticeOf(page).innerText())!
  expect(await auditView(page, 'a large room')).toEqual([])
  await page.getByRole('button', { name: `Add bots and vote (${size})` }).waitFor()
  await showScreen(page, '#/node?open=membership')
  await page.getByText(`a download of about ${size}`).waitFor()
  await showScreen(page, '#/')

  meter.reset()
  await page.getByRole('button', { name: 'Become a voting node' }).click()
  await page.getByRole('progressbar', { name: 'State download progress' }).waitFor()
  expect((await waitForMember(page, 'full')).agentId).toBe(agentId)
  const shareOfStated = meter.bytes() / (Number(megabytes) * 1e6)
  expect(shareOfStated).toBeGreaterThan(0.8)
  expect(shareOfStated).toBeLessThan(1.25)
  expect(await noticeOf(page).count()).toBe(0)
})

it('obeys a role in the address, and keeps a tab that has the state a full node', async () => {
  const page = await joinTab(await newContext(), `${meter.url}/?role=full`)
  const { networkId } = await waitForMember(page, 'full')
  const storedChunks = () => countStoredChunks(page, networkId, 0)
  await waitFor('a stored part of the state', storedChunks, count => count > 0, SYNC_MS)
  await page.goto(meter.url)
  expect(await waitForStatus(page, 'a node', () => true, SYNC_MS)).toMatchObject({ role: 'full' })
})

it('names the download before it runs an agent, and remembers a dismissed notice', async () => {
  const context = await newContext()
  // As on a slow link, the presets arrive only after the button has been pressed.
  let sendPresets = (): void => undefined
  const isPressed = new Promise<void>(resolve => (sendPresets = resolve))
  await context.route('**/agents/*.toml', route => isPressed.then(() => route.continue()))
  const page = await openPage(context, `${meter.url}/#/agent`)
  await page.getByRole('button', { name: 'Run Basic' }).click()
  sendPresets()
  await page.getByText(/running one starts a download of about [\d.]+ MB/).waitFor()
  await waitForMember(page, 'light')
  await showScreen(page, '#/')
  await page.getByRole('button', { name: 'Not now' }).click()
  await page.reload()
  await waitForMember(page, 'light')
  await page.getByRole('button', { name: /^Add bots and vote/ }).waitFor()
  expect(await noticeOf(page).count()).toBe(0)
})

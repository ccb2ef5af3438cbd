/** Tests that a tab never changes its agent, or runs it twice, without saying so. */
import { readFile } from 'node:fs/promises'
import type { Page } from 'playwright-core'
import { expect, it, onTestFinished } from 'vitest'
import { sharedBrowser } from '../support/chromium.ts'
import { joinTab, status, waitForStatus } from '../support/node.ts'
import { openPage, showScreen } from '../support/page.ts'
import { startServer } from '../support/server.ts'

const TIMEOUT_MS = 90_000
const PASSPHRASE = 'correct horse'

async function openRoom() {
  const server = await startServer()
  onTestFinished(() => server.stop())
  const agents = async () => ((await (await fetch(`${server.url}/api/agents`)).json()) as { total: number }).total
  return { url: server.url, agents }
}

async function newBrowser() {
  const context = await (await sharedBrowser()).newContext({ reducedMotion: 'reduce' })
  onTestFinished(() => context.close())
  return context
}

const press = (page: Page, name: string | RegExp) => page.getByRole('button', { name }).click()

async function savedKey(page: Page, button: string | RegExp): Promise<string> {
  const [download] = await Promise.all([page.waitForEvent('download'), press(page, button)])
  return readFile(await download.path(), 'utf8')
}

async function followsBlocks(page: Page): Promise<void> {
  const { finalHeight } = await waitForStatus(page, 'a peer', each => each.peers.length > 0, TIMEOUT_MS)
  await waitForStatus(page, 'new final blocks', each => each.finalHeight > finalHeight + 2, TIMEOUT_MS)
}

it('a key is replaced only after it could be saved, and stops in the second place where it runs', async () => {
  const { url } = await openRoom()
  const laptop = await joinTab(await newBrowser(), `${url}/#/node`)
  const desktop = await joinTab(await newBrowser(), `${url}/#/node`)
  const [first, second] = [await status(laptop), await status(desktop)]
  const firstKey = await savedKey(laptop, 'Save key')
  await followsBlocks(laptop)
  const offerKey = async () => {
    await press(desktop, 'Use another key')
    await desktop.getByLabel('Key text').fill(firstKey)
    await press(desktop, 'Continue')
    await desktop.getByRole('button', { name: 'Replace the key' }).waitFor()
  }

  await offerKey()
  await desktop.keyboard.press('Escape')
  expect(await savedKey(desktop, 'Save key')).toContain(second.agentId)

  await offerKey()
  expect(await savedKey(desktop, /^Save .+’s key$/)).toContain(second.agentId)
  await press(desktop, 'Replace the key')
  await desktop.getByRole('heading', { name: 'This key is running somewhere else' }).waitFor()
  expect(await desktop.evaluate(() => window.quorumble!.status())).toBeNull()
  await showScreen(desktop, '#/lab')
  await desktop.getByRole('region', { name: 'Status' }).getByRole('link', { name: 'Join a room' }).waitFor()
  await showScreen(desktop, '#/')
  await followsBlocks(laptop)
  await laptop.reload()
  await followsBlocks(laptop)

  await laptop.close()
  await press(desktop, 'Try again')
  await followsBlocks(desktop)
  expect((await status(desktop)).agentId).toBe(first.agentId)
})

it('a second tab asks for a name, and a locked one can watch the room without an agent', async () => {
  const { url, agents } = await openRoom()
  const context = await newBrowser()
  const first = await joinTab(context, `${url}/#/node`)
  const second = await openPage(context, url)
  await second.getByLabel('Your name').fill('Grace')
  await press(second, 'Take part')
  await waitForStatus(second, 'the typed name', each => each.name === 'Grace', TIMEOUT_MS)
  await expect.poll(agents, { timeout: TIMEOUT_MS }).toBe(3)
  await first.close()

  await showScreen(second, '#/node')
  await press(second, 'Add a passphrase')
  await second.getByLabel('New passphrase').fill(PASSPHRASE)
  await second.getByLabel('Repeat the passphrase').fill(PASSPHRASE)
  await press(second, 'Set the passphrase')
  await second.getByText('Encrypted with a passphrase, which').waitFor()
  await showScreen(second, '#/')
  await second.reload()
  await press(second, 'Only watch')
  await second.getByText('You are only watching').waitFor()
  await followsBlocks(second)
  expect(await second.getByText('won with your ticket').count()).toBe(0)
  expect(await agents()).toBe(3)

  await press(second, 'Use my key')
  await second.getByLabel('Passphrase', { exact: true }).fill(PASSPHRASE)
  await press(second, 'Unlock and join')
  await waitForStatus(second, 'the unlocked agent', each => each.name === 'Grace', TIMEOUT_MS)
})

it('a node file replaces a key only after asking, and takes effect even if the user then goes Back', async () => {
  const { url } = await openRoom()
  const laptop = await joinTab(await newBrowser(), url, 'unseen')
  const desktop = await joinTab(await newBrowser(), url)
  const [first, second] = [await status(laptop), await status(desktop)]
  await followsBlocks(laptop)
  const bytes = await laptop.evaluate(async () => {
    const file = await window.quorumble!.exportNode({ withKey: true })
    if (!file.ok) throw new Error(file.message)
    return [...file.value]
  })
  await laptop.close()

  await showScreen(desktop, '#/node?open=storage')
  await press(desktop, /^Import a node$/)
  const file = { name: 'laptop.node', mimeType: 'application/octet-stream', buffer: Buffer.from(bytes) }
  await desktop.getByLabel('The exported file').setInputFiles(file)
  await press(desktop, 'Check and import')
  expect(await savedKey(desktop, /^Save .+’s key$/)).toContain(second.agentId)
  await press(desktop, 'Replace the key')
  await desktop.getByRole('button', { name: 'Continue as this node' }).waitFor()
  await desktop.goBack()
  await waitForStatus(desktop, 'the imported agent', each => each.agentId === first.agentId, TIMEOUT_MS)
})

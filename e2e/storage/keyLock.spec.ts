/**
 * Tests protecting a tab's key with a passphrase: what is stored, unlocking at start-up, a crash
 * during a passphrase change, a forgotten passphrase, and the files that hold the key.
 */
import { readFile } from 'node:fs/promises'
import type { Page } from 'playwright-core'
import { describe, expect, it, onTestFinished } from 'vitest'
import { sharedBrowser } from '../support/chromium.ts'
import { readStoredKey } from '../support/database.ts'
import { crashTab } from '../support/tabFaults.ts'
import { join, joinTab, status, waitForStatus } from '../support/node.ts'
import { openPage, showScreen } from '../support/page.ts'
import { startServer } from '../support/server.ts'
import { withoutServer } from '../support/withoutServer.ts'

const TIMEOUT_MS = 60_000
const PHONE = {
  viewport: { width: 390, height: 844 },
  hasTouch: true,
  isMobile: true,
  reducedMotion: 'reduce'
} as const
const OLD_PASSPHRASE = 'correct horse'
const NEW_PASSPHRASE = 'battery staple'

async function setPassphrase(page: Page, passphrase: string): Promise<void> {
  await showScreen(page, '#/node')
  await page.getByRole('button', { name: 'Add a passphrase' }).click()
  await page.getByLabel('New passphrase').fill(passphrase)
  await page.getByLabel('Repeat the passphrase').fill(passphrase)
  await page.getByRole('button', { name: 'Set the passphrase' }).click()
  await page.getByText('Encrypted with a passphrase, which').waitFor()
}

const prompt = (page: Page) => page.getByLabel('Passphrase', { exact: true })

async function unlock(page: Page, passphrase: string): Promise<void> {
  await prompt(page).fill(passphrase)
  await page.getByRole('button', { name: 'Unlock and join' }).click()
}

// The tests run concurrently in separate browser contexts, because they mostly wait for blocks and
// key derivation.
describe.concurrent('a passphrase-protected key', () => {
  const visit = withoutServer()

  it('is stored encrypted, unlocks only with the correct passphrase, and is not shared with a second tab', async () => {
    await visit('locked key', async ({ url, context, pages }) => {
      const page = await openPage(context, url)
      pages.push(page)
      const { agentId } = await join(page)
      const { networkId } = await status(page)
      const exported = await page.evaluate(() => window.quorumble!.exportKey())
      if (!exported.ok) throw new Error(exported.message)
      const { secretKey } = JSON.parse(exported.value) as { secretKey: string }
      expect(await readStoredKey(page, networkId, 0)).toContain(secretKey)
      await setPassphrase(page, OLD_PASSPHRASE)
      await page.getByText('which you enter at each start').waitFor()
      expect(await readStoredKey(page, networkId, 0)).not.toContain(secretKey)

      const second = await joinTab(context, url, 'unseen')
      pages.push(second)
      expect((await status(second)).agentId).not.toBe(agentId)

      await page.reload()
      await prompt(page).waitFor()
      await unlock(page, 'wrong horse')
      await page.getByRole('alert').getByText('This is not the passphrase').waitFor()
      await unlock(page, OLD_PASSPHRASE)
      const back = await waitForStatus(page, 'the unlocked agent', each => each.agentId === agentId, TIMEOUT_MS)
      // New final blocks show that the node can vote with the unlocked key.
      await waitForStatus(page, 'new final blocks', each => each.finalHeight > back.finalHeight + 1, TIMEOUT_MS)
      // A role change, for example, restarts the node. The tab must then reuse the passphrase
      // instead of asking for it again.
      await page.evaluate(() => window.quorumble!.restart())
      await waitForStatus(page, 'the agent after a restart', each => each.agentId === agentId, TIMEOUT_MS)
    })
  })

  it('unlocks with the old or the new passphrase after a crash during a passphrase change', async () => {
    await visit('crash during a passphrase change', async ({ url, context, pages }) => {
      pages.push(await openPage(context, url))
      const { agentId } = await join(pages[0]!)
      let known = OLD_PASSPHRASE
      await setPassphrase(pages[0]!, known)
      // Changing the passphrase takes several hundred milliseconds. These delays place the crash
      // before, during and after the write.
      for (const pause of [50, 700, 1400]) {
        const next = known === OLD_PASSPHRASE ? NEW_PASSPHRASE : OLD_PASSPHRASE
        await pages[0]!.evaluate(([from, to]) => void window.quorumble!.changePassphrase(from, to), [
          known,
          next
        ] as const)
        await pages[0]!.waitForTimeout(pause)
        await crashTab(pages[0]!)
        pages[0] = await openPage(context, url)
        await prompt(pages[0]).waitFor()
        await unlock(pages[0], next)
        const wrongPassphrase = pages[0].getByRole('alert').getByText('This is not the passphrase')
        const opened = waitForStatus(pages[0], 'a running node', each => each.agentId !== '', TIMEOUT_MS).then(
          () => true
        )
        const changed = await Promise.race([opened, wrongPassphrase.waitFor().then(() => false)])
        if (changed) known = next
        else await unlock(pages[0], known)
        await waitForStatus(
          pages[0],
          `the agent after a crash ${pause} ms into a change`,
          each => each.agentId === agentId,
          TIMEOUT_MS
        )
      }
    })
  })

  it('can be erased on a phone if the passphrase is forgotten, after which the tab gets a new identity', async () => {
    await visit(
      'lost passphrase on a phone',
      async ({ url, context, pages }) => {
        const page = await openPage(context, `${url}?role=full`)
        pages.push(page)
        const { agentId } = await join(page)
        await setPassphrase(page, OLD_PASSPHRASE)
        await page.reload()
        await prompt(page).waitFor()
        expect(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth)).toBe(true)
        await page.getByRole('button', { name: 'I forgot the passphrase' }).click()
        await page.getByRole('button', { name: /^Erase .* and start again$/ }).click()
        const newAgent = await waitForStatus(
          page,
          'a new agent',
          each => each.agentId !== '' && each.agentId !== agentId,
          TIMEOUT_MS
        )
        await page.reload()
        await waitForStatus(
          page,
          'the new agent to start without a passphrase prompt',
          each => each.agentId === newAgent.agentId,
          TIMEOUT_MS
        )
      },
      PHONE
    )
  })
})

it('saves a protected key only in encrypted files, with which a fresh browser continues as the same agent', async () => {
  const [server, browser] = await Promise.all([startServer(), sharedBrowser()])
  onTestFinished(() => server.stop())
  const [laptop, phone] = await Promise.all([browser.newContext(), browser.newContext(PHONE)])
  onTestFinished(() => Promise.all([laptop.close(), phone.close()]).then(() => undefined))
  const agents = async () => ((await (await fetch(`${server.url}/api/agents`)).json()) as { total: number }).total

  const old = await joinTab(laptop, server.url)
  const { agentId } = await status(old)
  const plain = await old.evaluate(() => window.quorumble!.exportKey())
  if (!plain.ok) throw new Error(plain.message)
  const { secretKey } = JSON.parse(plain.value) as { secretKey: string }
  await setPassphrase(old, OLD_PASSPHRASE)
  const [download] = await Promise.all([
    old.waitForEvent('download'),
    old.getByRole('button', { name: 'Save key' }).click()
  ])
  const buffer = await readFile(await download.path())
  expect(buffer.includes(secretKey)).toBe(false)
  const nodeFile = await old.evaluate(async () => {
    const file = await window.quorumble!.exportNode({ withKey: true })
    if (!file.ok) throw new Error(file.message)
    return new TextDecoder().decode(file.value)
  })
  expect(nodeFile.includes(secretKey)).toBe(false)
  await expect.poll(agents, { timeout: TIMEOUT_MS }).toBe(2)
  await laptop.close()

  const fresh = await openPage(phone, server.url)
  await showScreen(fresh, '#/node')
  await fresh.getByRole('button', { name: 'Import a key' }).click()
  const dialog = fresh.getByRole('dialog')
  await dialog.getByLabel('Open a key file').setInputFiles({ name: 'key.json', mimeType: 'application/json', buffer })
  await dialog.getByRole('button', { name: 'Import the key' }).click()
  await dialog.getByText('This key file is encrypted').waitFor()
  await dialog.getByLabel('Passphrase').fill(OLD_PASSPHRASE)
  await dialog.getByRole('button', { name: 'Import the key' }).click()
  await dialog.getByRole('button', { name: 'Take part' }).click()
  const back = await waitForStatus(fresh, 'the saved agent', each => each.agentId === agentId, TIMEOUT_MS)
  await fresh.getByText('Encrypted with a passphrase, which').waitFor()
  await waitForStatus(fresh, 'new final blocks', each => each.finalHeight > back.finalHeight + 1, TIMEOUT_MS)
  expect(await agents()).toBe(2)
})
